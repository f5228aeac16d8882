//! Records a failed operation of `app` as the controller would. `crm_simulate --op-inject` would turn a guest node into a member.

use std::time::SystemTime;

use roxmltree::Document;

use crate::drill::simulation::with_attribute;

/// Returns the CIB with a failure of an action on a node. For a monitor, it is the first in the configuration.
pub(super) fn record(cib: &str, node: &str, action: &str) -> Option<String> {
    let cib = &with_old_results(cib);
    let document = Document::parse(cib).ok()?;
    let mut elements = document.descendants();
    let seconds = match action {
        "monitor" => elements
            .find(|it| it.attribute("id") == Some("app-0"))?
            .attribute("interval")?,
        _ => "0",
    };
    let interval = seconds.trim_end_matches('s').parse::<u64>().ok()? * 1000;
    let state =
        elements.find(|it| it.has_tag_name("node_state") && it.attribute("uname") == Some(node))?;
    let history = state
        .descendants()
        .find(|it| it.has_tag_name("lrm_resource") && it.attribute("id") == Some("app"))?;
    let calls = history
        .children()
        .filter_map(|it| it.attribute("call-id")?.parse::<u32>().ok());
    let call = calls.max()? + 1;
    // With another digest, Pacemaker would take the failure for one of an older definition.
    let mut results = history.children();
    let result = results.find(|it| it.attribute("interval") == Some(&interval.to_string()))?;
    let digest = result.attribute("op-digest")?;

    let peer = if node == "n2" { "n1" } else { "n2" };
    let migration = match action {
        "migrate_to" => format!(r#"migrate_source="{node}" migrate_target="{peer}""#),
        "migrate_from" => format!(r#"migrate_source="{peer}" migrate_target="{node}""#),
        _ => String::new(),
    };
    // The scheduler orders the results of different nodes by their times, so the failure needs a second of its own.
    let now = (SystemTime::UNIX_EPOCH.elapsed().ok()?.as_secs() - 5).to_string();
    let key = "1:1:0:00000000-0000-4000-8000-000000000001";
    let failure = format!(
        r#"<lrm_rsc_op id="app_last_failure_0" operation_key="app_{action}_{interval}" operation="{action}" interval="{interval}"
call-id="{call}" rc-code="1" op-status="0" transition-key="{key}" transition-magic="0:1;{key}" last-rc-change="{now}" op-digest="{digest}" {migration}/>"#
    );
    let mut text = cib.to_owned();
    text.insert_str(result.range().start, &failure);

    let count = match action {
        "migrate_to" | "migrate_from" => return Some(text),
        "start" if cib.contains(r#"name="start-failure-is-fatal" value="false""#) => "1",
        "start" | "stop" => "INFINITY",
        _ => "1",
    };
    let text = with_attribute(
        &text,
        node,
        &format!("fail-count-app#{action}_{interval}"),
        count,
    )?;
    with_attribute(
        &text,
        node,
        &format!("last-failure-app#{action}_{interval}"),
        &now,
    )
}

/// Dates all results far back.
fn with_old_results(cib: &str) -> String {
    let mut parts = cib.split(r#"last-rc-change=""#);
    let mut text = parts.next().unwrap().to_owned();
    for part in parts {
        text += r#"last-rc-change="1700000000"#;
        text += part.trim_start_matches(|it: char| it.is_ascii_digit());
    }
    text
}
