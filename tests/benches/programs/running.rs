//! Adds the status section of a running cluster to a configuration.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use cib_tests::run::Invocation;

use crate::Outcome;

/// Writes the CIB of the running cluster. `crm_simulate` would take many minutes for the probes, so they are added here.
pub(crate) fn start(idle: &Path, running: &Path) -> Outcome<()> {
    const NO_PROBES: &str = r#"<cluster_property_set id="q"><nvpair id="q-p" name="enable-startup-probes" value="false"/></cluster_property_set>"#;
    let configuration = fs::read_to_string(idle)?;
    fs::write(
        running,
        configuration.replace("</crm_config>", &format!("{NO_PROBES}</crm_config>")),
    )?;
    Invocation::new("crm_simulate")
        .arg("-Sx")
        .arg(running)
        .arg("-O")
        .arg(running)
        .run()?;
    let mut text = String::new();
    for node in fs::read_to_string(running)?.split_inclusive("<lrm_resources>") {
        for primitive in configuration.split("<primitive ").skip(1) {
            let attributes = primitive.split('>').next().unwrap_or_default();
            let id = attributes.split('"').nth(1).unwrap_or_default();
            if !text.is_empty() && !node.contains(&format!(r#"<lrm_resource id="{id}""#)) {
                writeln!(
                    text,
                    r#"<lrm_resource {attributes}><lrm_rsc_op id="{id}_last_0" operation_key="{id}_monitor_0" operation="monitor" transition-key="1:0:7:x" call-id="1" rc-code="7" op-status="0" interval="0"/></lrm_resource>"#
                )?;
            }
        }
        text.push_str(node);
    }
    Ok(fs::write(running, text)?)
}

/// Returns the CIB of a running cluster as a scheduler input at a `time`. Its resources have run since `started`, and its first
/// monitors with this `interval` now have `failures`.
pub(crate) fn scheduler_input(
    cib: &str,
    [started, time]: [usize; 2],
    interval: &str,
    failures: usize,
) -> String {
    // `crm_simulate` records the present time.
    let parts: Vec<_> = cib
        .split(r#"last-rc-change=""#)
        .map(|part| part.trim_start_matches(char::is_numeric))
        .collect();
    let result = |code, time| {
        format!(r#"rc-code="{code}" op-status="0" interval="{interval}" last-rc-change="{time}""#)
    };
    parts
        .join(&format!(r#"last-rc-change="{started}"#))
        .replacen("<cib ", &format!(r#"<cib execution-date="{time}" "#), 1)
        .replacen(&result(0, started), &result(7, time), failures)
}
