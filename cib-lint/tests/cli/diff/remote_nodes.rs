//! With a remote node, the failure of a resource can harm another one that no constraint connects it to.

use cib_tests::text::Assertions as _;

use super::{fields, report};

const OLD: &str = r#"node 1: n1
node 2: n2
node 3: n3
primitive st stonith:fence_xvm params pcmk_host_list="n1 n2 n3 far" op monitor interval=60s
primitive far ocf:pacemaker:remote params server=far.example op monitor interval=30s
primitive job systemd:job op monitor interval=10s
primitive other systemd:other op monitor interval=10s on-fail=ON_FAIL
location job-home job 50: far
location other-home other 50: far
property cib-bootstrap-options: dc-version=2.1.5
rsc_defaults resource-stickiness=100
"#;

#[test]
fn failure_of_an_unchanged_resource_counts_if_it_takes_the_node_down() {
    let bans = ["n1", "n2", "n3"].map(|node| format!("location not-{node} job -inf: {node}\n"));
    for (on_fail, is_harmful) in [("standby", true), ("restart", false)] {
        let old = OLD.replace("ON_FAIL", on_fail);
        let report = report(&old, &format!("{old}{}", bans.concat()));
        let worse = fields(&report["worse"], &["message"]).join("\n");
        worse.assert_has("if far fails");
        assert_eq!(worse.contains("other fails"), is_harmful, "{worse}");
    }
}
