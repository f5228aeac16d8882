//! A service that is still down after the pending actions is an outage, as it is for `status`.

use super::one_line;
use crate::support::running_cib::running;
use crate::support::sandbox::{RunOutput, Sandbox};

const APP: &str = "primitive app systemd:app op monitor interval=30s\n";
const PROMOTABLE: &str = "primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=20s role=Unpromoted
clone copies db meta promotable=true\n";

fn drill(cib: &str, arguments: &[&str]) -> RunOutput {
    Sandbox::new(&[("cib.xml", cib.as_bytes())])
        .run(&[&["drill"], arguments, &["cib.xml"]].concat())
}

/// Returns a cluster whose device fences these nodes, and in which `n1` has crashed with `app`.
fn after_crash(targets: &str) -> String {
    let device = format!("primitive xvm stonith:fence_xvm params pcmk_host_list={targets}\n");
    let cib = running(&format!("{device}{APP}"), &[("n1", "app"), ("n2", "xvm")]);
    let (start, rest) = cib.split_once("<primitive id=\"sbd\"").unwrap();
    let (_, end) = rest.split_once("</primitive>").unwrap();
    format!("{start}{end}").replace(
        r#""n1" in_ccm="true" crmd="online" join="member""#,
        r#""n1" in_ccm="false" crmd="offline" join="down""#,
    )
}

#[test]
fn pending_actions_respect_the_verdicts() {
    let ran = drill(&after_crash("n2"), &["--event=now"]);
    let text = one_line(&ran.stdout);
    assert!(
        text.contains("pending actions DOWN app") && text.contains("n1 CANNOT BE FENCED"),
        "{ran:?}"
    );
    assert!(
        ran.code == 1 && text.ends_with("Failed: an outage of app"),
        "{ran:?}"
    );
    assert_eq!(drill(&after_crash("n2"), &["--event=start"]).code, 0);

    let ran = drill(&after_crash("n1,n2"), &["--event=now"]);
    assert!(ran.code == 0 && !ran.stdout.contains("DOWN"), "{ran:?}");
}

#[test]
fn running_instance_gets_no_assumed_score() {
    let unscored = running(PROMOTABLE, &[("n1", "sbd db"), ("n2", "db")]);
    let ran = drill(&unscored, &["--fail-on=outage"]);
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stderr_has("now: db is not promoted");
    assert_eq!(drill(&unscored, &["--event=now"]).code, 1);

    let unstarted = running(PROMOTABLE, &[("n1", "sbd"), ("n2", "")]);
    let ran = drill(&unstarted, &["--event=now"]);
    assert_eq!(ran.code, 0, "{ran:?}");
    ran.assert_stdout_has("db (promoted)");
}

#[test]
fn service_that_is_stopped_on_purpose_is_no_outage() {
    let disabled = APP.replace("30s", "30s meta target-role=Stopped");
    let demoted = PROMOTABLE.replace("promotable=true", "promotable=true target-role=Unpromoted");
    let cib = running(
        &format!("{disabled}{demoted}"),
        &[("n1", "sbd db"), ("n2", "db")],
    );
    for gate in ["--event=now", "--fail-on=outage"] {
        let ran = drill(&cib, &[gate]);
        assert_eq!(ran.code, 0, "{ran:?}");
    }
}

#[test]
fn blocked_service_is_down_once_it_has_failed() {
    let frozen = running(
        &format!("{APP}rsc_ticket with-site site: app loss-policy=freeze\n"),
        &[("n1", "sbd app"), ("n2", "")],
    );
    let frozen = frozen.replace(
        "<status>",
        r#"<status><tickets><ticket_state id="site" granted="false" last-granted="1"/></tickets>"#,
    );
    assert_eq!(drill(&frozen, &["--event=now"]).code, 0);
    let ran = drill(&frozen, &["--event=app fails"]);
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stdout_has("app STAYS DOWN");

    let blocks = running(
        &APP.replace("30s", "30s op start interval=0 on-fail=block"),
        &[("n1", "sbd app"), ("n2", "")],
    );
    assert_eq!(drill(&blocks, &["--event=now"]).code, 0);
    let start = r#"operation_key="app_start_0" operation="start" call-id="2" rc-code="#;
    let failed = blocks.replace(&format!("{start}\"0\""), &format!("{start}\"1\""));
    let ran = drill(&failed, &["--event=now"]);
    assert_eq!(ran.code, 1, "{ran:?}");
    ran.assert_stdout_has("an outage of app");
}

#[test]
fn guest_that_waits_for_its_contents_stays_down() {
    let services = "primitive vm VirtualDomain params config=/etc/vm.xml op monitor interval=30s meta remote-node=guest
primitive storage systemd:storage op monitor interval=30s\nclone everywhere storage\norder storage-first Mandatory: everywhere vm\n";
    let ran = drill(&running(services, &[]), &[]);
    assert!(
        ran.code == 1 && one_line(&ran.stdout).contains("DOWN vm"),
        "{ran:?}"
    );

    let banned = format!("{services}location not-in-guest everywhere -inf: guest\n");
    assert_eq!(drill(&running(&banned, &[]), &[]).code, 0);
}
