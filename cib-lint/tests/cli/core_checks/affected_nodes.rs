//! A mistake is charged to the nodes and the checks that it concerns, and to no others.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;
use crate::support::small_cluster::{checks, files, nodes, reports, verdicts, with_bmcs};

const VIRSH: &str =
    "primitive st stonith:fence_virsh params ip=kvm username=root identity_file=/etc/key";

#[test]
fn shared_device_breaks_only_the_missed_nodes() {
    let kdump = "primitive dump stonith:fence_kdump params pcmk_host_list=n3\nfencing_topology n1: st n2: st n3: dump";
    for (map, rest, expected) in [
        (
            "n1:vm1;vm2:n2;n3:vm3",
            "",
            ["fenceable", "broken", "fenceable"],
        ),
        (
            "n1:vm1;vm2:n2;vm3:n3",
            "",
            ["fenceable", "broken", "broken"],
        ),
        (
            "n1:vm1;n2:vm2",
            "fencing_topology pattern:n.* st",
            ["fenceable", "fenceable", "broken"],
        ),
        (
            "n1:vm1;n2:vm2;n3:vm3",
            kdump,
            ["fenceable", "fenceable", "broken"],
        ),
    ] {
        let sandbox = files(
            &format!("{}{VIRSH} pcmk_host_map=\"{map}\"\n{rest}\n", nodes(3, "")),
            3,
            "",
        );
        assert_eq!(verdicts(&sandbox), expected, "{map}");
        assert_eq!(checks(&sandbox)[3], "passed", "{map}");
    }
}

#[test]
fn bans_select_the_bmcs_of_a_pair() {
    let cib = with_bmcs(2, "").replace("pcmk_host_list=n", "pcmk_delay_max=1");
    assert_eq!(verdicts(&files(&cib, 2, "two_node: 1")), ["disputed"; 2]);
}

#[test]
fn switch_fences_without_unfencing() {
    let cib = nodes(3, "")
        + "primitive san stonith:fence_brocade params ip=san username=fencer password_script=/bin/pw pcmk_host_map=\"n1:1;n2:2;n3:3\"\n";
    let sandbox = files(&cib, 3, "");
    assert!(reports(&sandbox, "fence-device-never-unfences"));
    assert_eq!(verdicts(&sandbox), ["fenceable"; 3]);
}

/// Returns two nodes with a health attribute, and a device whose template has this address.
fn xml(address: &str, health: &str) -> Sandbox {
    let [n1, n2] = [1, 2].map(|id| format!(r##"<node id="{id}" uname="n{id}"><instance_attributes id="a{id}"><nvpair id="h{id}" name="#health-azure" value="{health}"/></instance_attributes></node>"##));
    let cib = format!(
        r##"<configuration><nodes>{n1}{n2}</nodes>
<crm_config><cluster_property_set id="o"><nvpair id="s" name="node-health-strategy" value="custom"/></cluster_property_set></crm_config>
<resources><template id="t" class="stonith" type="fence_apc_snmp"><instance_attributes id="p">
<nvpair id="ip" name="ip" value="{address}"/><nvpair id="map" name="pcmk_host_map" value="n1:1;n2:2"/>
</instance_attributes></template><primitive id="pdu" template="t"/></resources>
<constraints><rsc_location id="health" rsc-pattern="!health-.*"><rule id="r" score-attribute="#health-azure">
<expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location></constraints></configuration>"##
    );
    Sandbox::new(&[("cib.xml", cib.as_bytes())])
}

#[test]
fn health_attribute_is_an_ordinary_one() {
    assert_eq!(checks(&xml("pdu", "0"))[0], "passed");
    assert_eq!(checks(&xml("pdu", "-1000000"))[0], "failed");
}

#[test]
fn only_a_real_address_is_valid() {
    for (address, result) in [
        ("192.0.2.7", "passed"),
        ("&quot;192.0.2.7&quot;", "passed"),
        ("", "failed"),
        ("xxx.xxx.xxx.xxx", "not-checked"),
        ("10.0.x.x", "not-checked"),
        ("YOUR_ADDRESS", "not-checked"),
        ("CHANGEME", "not-checked"),
    ] {
        assert_eq!(checks(&xml(address, "0"))[2], result, "{address}");
    }
}

#[test]
fn login_counts_for_connections() {
    for (login, result) in [
        ("password_script=/bin/pw privlvl=admin", "failed"),
        ("password_script=Winter24", "not-checked"),
        ("password=\"\"", "not-checked"),
        ("password=\"\" password_script=/bin/pw", "passed"),
    ] {
        let cib = with_bmcs(3, "").replace("password_script=/bin/pw", login);
        assert_eq!(checks(&files(&cib, 3, ""))[2], result, "{login}");
    }
}

#[test]
fn old_fencer_sends_the_configured_plug_last() {
    for (release, is_reported) in [("1.1.20", false), ("1.1.21", true), ("2.0.1", false)] {
        let cib = nodes(3, "").replace("2.1.5", release) + VIRSH + " plug=vm1 pcmk_host_list=n1\n";
        assert_eq!(
            reports(&files(&cib, 3, ""), "fence-plug-fixed"),
            is_reported,
            "{release}"
        );
    }
}

#[test]
fn dlm_as_a_unit_needs_freeze() {
    for (policy, result) in [("stop", "failed"), ("freeze", "passed")] {
        let cib = with_bmcs(3, &format!("no-quorum-policy={policy}"))
            + "primitive dlm systemd:dlm\nclone locks dlm\n";
        assert_eq!(checks(&files(&cib, 3, ""))[3], result);
    }
}

#[test]
fn ban_by_rule_shows_the_node_name() {
    for (prefix, is_reported) in [("n", false), ("host", true)] {
        let cib = with_bmcs(2, "").replace(&nodes(2, ""), "");
        let cib = cib.replace("-inf: n", &format!("rule -inf: #uname eq {prefix}"));
        let sandbox = Sandbox::new(&[("cib.crm", cib.as_bytes())]);
        assert_eq!(reports(&sandbox, "fence-target-unknown"), is_reported);
    }
}

#[test]
fn refresh_spares_only_what_has_changed_before() {
    let cib = with_bmcs(3, "maintenance-mode=true")
        + "primitive vip IPaddr2 params ip=192.0.2.50\ngroup g vip\nprimitive db systemd:db\n";
    let sandbox = files(&cib, 3, "");
    let update = "update vip ip=192.0.2.51";
    for (first, second, restarts) in [
        (update, "refresh vip", false),
        (update, "refresh db", true),
        ("refresh vip", update, true),
        (
            "create first systemd:first --group g --before vip",
            "refresh",
            true,
        ),
    ] {
        sandbox.write(
            "change.sh",
            format!("pcs resource {first}\npcs resource {second}\n"),
        );
        let text = sandbox.run(&["diff", "cib.crm", "change.sh"]).stdout;
        assert_eq!(text.contains("ends: 1 restart"), restarts, "{text}");
        text.assert_has("assumed: a refresh finds");
    }
}
