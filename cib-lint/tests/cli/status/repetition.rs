//! Below its first line, the text has each cause and each command once.

use cib_tests::text::Assertions as _;

use super::{edited, fields, report, run};
use crate::support::running_cib::running;

const DISABLED_DEVICE: &str = r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="9" have-quorum="1" dc-uuid="3">
<configuration><crm_config/>
<nodes><node id="1" uname="ash"/><node id="2" uname="birch"/><node id="3" uname="cedar"/></nodes>
<resources><primitive id="xvm" class="stonith" type="fence_xvm">
<instance_attributes id="p"><nvpair id="l" name="pcmk_host_list" value="ash birch cedar"/></instance_attributes>
<meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>
</primitive><primitive id="web" class="systemd" type="nginx"/></resources><constraints/></configuration>
<status><node_state id="1" uname="ash" in_ccm="false" crmd="offline" join="down" expected="member"/>
<node_state id="2" uname="birch" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="3" uname="cedar" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"#;
const LOST: &str = r#"in_ccm="false" crmd="offline" join="down""#;
const ONLINE: &str = r#"in_ccm="true" crmd="online" join="member""#;

/// Returns the text below the first line, without line breaks.
fn body(cib: &str) -> String {
    let text = run(cib, &[]).stdout;
    let words = text.lines().skip(1).flat_map(str::split_whitespace);
    words.collect::<Vec<_>>().join(" ")
}

#[test]
fn names_disabled_device_and_its_command_once() {
    let text = body(DISABLED_DEVICE);
    for words in ["is disabled", "left the cluster", "crm_resource"] {
        assert_eq!(text.matches(words).count(), 1, "{words}: {text}");
    }
    text.assert_has("birch depends on the same fence device");
}

#[test]
fn second_lost_node_refers_to_the_command() {
    let text = body(&DISABLED_DEVICE.replacen(ONLINE, LOST, 1));
    assert_eq!(text.matches("crm_resource").count(), 1, "{text}");
    text.assert_has("run: the same command as for ash");
}

#[test]
fn disabled_device_without_lost_node_keeps_its_block() {
    let text = body(&edited(DISABLED_DEVICE, LOST, ONLINE));
    text.assert_has("xvm stopped it is disabled");
    text.assert_has("crm_resource");
    text.assert_lacks("the same");
}

#[test]
fn different_commands_all_appear() {
    let services = "primitive a systemd:a\nprimitive b systemd:b\n";
    let text = body(&running(services, &[("n1", "sbd a! b!"), ("n2", "a! b!")]));
    assert_eq!(text.matches("--cleanup").count(), 2, "{text}");
}

#[test]
fn json_keeps_each_problem_with_its_command() {
    let problems = &report(DISABLED_DEVICE, &[])["problems"];
    assert_eq!(fields(problems, &["node", "resource"]), ["ash", "xvm"]);
    assert_eq!(
        problems[0]["step"]["commands"],
        problems[1]["step"]["commands"]
    );
}
