//! Tests changing the specification of a cluster: leftovers of the old one have no influence, and `--prune` removes
//! them.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{ClusterContext, Encryption, Error, Generated, Note, Spec};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{ON, cib, findings, generate, nodes};

const VIRSH: &str = r#"
[[hypervisor]]
uri = "qemu+ssh://root@h1/system?keyfile=/root/.ssh/id"
agent = "fence_virsh"
guests = ["a", "b"]
"#;

const OTHER_AGENT: &str = r#"
[[hypervisor]]
uri = "qemu+ssh://root@h1/system"
guests = ["a", "b"]
"#;

const DISK: &str = "[sbd]\ndevices = [\"/dev/disk/by-id/x\"]\n";
const WATCHDOG: &str = "[sbd]\nwatchdog-timeout = \"10s\"\n";

fn two_node_cib() -> String {
    cib([ON, &nodes(&["a", "b"]), "", ""])
}

fn merge(spec: &str, base: &str, prunes: bool) -> Result<Generated, Error> {
    let spec = Spec::from_toml(spec, Encryption::Required)?;
    let spec = if prunes { spec.pruning() } else { spec };
    generate(&spec, &ClusterContext::of(&SourceFile::new("base", base)))
}

#[track_caller]
fn generate_document(spec: &str, base: &str) -> String {
    merge(spec, base, false).unwrap().document
}

fn delays(generated: &Generated) -> Vec<(&str, &str)> {
    let devices = generated.plan.devices.iter();
    let delay = devices.filter_map(|device| {
        let delay = device.parameter("pcmk_delay_base")?;
        Some((device.id.as_str(), delay))
    });
    delay.collect()
}

#[test]
fn stale_second_level_does_not_remove_delay() {
    let before = generate_document(&format!("{DISK}{VIRSH}"), &two_node_cib());
    let after = merge(VIRSH, &before, false).unwrap();
    assert_eq!(delays(&after), [("fence-a", "10s")]);
    after.document.assert_lacks("fence_sbd");
}

#[test]
fn new_agent_gets_delay_despite_stale_devices() {
    for sbd in ["", DISK, WATCHDOG] {
        let before = generate_document(&format!("{sbd}{VIRSH}"), &two_node_cib());
        let after = merge(OTHER_AGENT, &before, false).unwrap();
        assert_eq!(delays(&after), [("fence-a", "10s")], "{sbd}");
        assert_eq!(findings(&after.document), [""; 0], "{sbd}");
    }
}

#[test]
fn ignores_foreign_delay_in_later_level() {
    let board = |level: &str| {
        let board = r#"<primitive id="board" class="stonith" type="fence_ipmilan"><instance_attributes id="bp"><nvpair id="b1" name="ip" value="bmc"/><nvpair id="b2" name="pcmk_host_list" value="a"/><nvpair id="b3" name="pcmk_delay_base" value="5s"/></instance_attributes></primitive>"#;
        let made = generate_document(OTHER_AGENT, &two_node_cib());
        let made = made.replace(r#"value="10s""#, r#"value="0s""#);
        let made = made.replace("</resources>", &format!("{board}</resources>"));
        let levels = format!("</constraints><fencing-topology>{level}</fencing-topology>");
        made.replace("</constraints>", &levels)
    };
    let level = |index: u8, device: &str| {
        format!(r#"<fencing-level id="l{index}" target="a" index="{index}" devices="{device}"/>"#)
    };
    let behind = board(&format!("{}{}", level(1, "fence-a"), level(2, "board")));
    let after = merge(OTHER_AGENT, &behind, false).unwrap();
    assert_eq!(delays(&after), [("fence-a", "10s")]);
    let before = board(&format!("{}{}", level(1, "board"), level(2, "fence-a")));
    let after = merge(OTHER_AGENT, &before, false).unwrap();
    assert_eq!(delays(&after), []);
}

#[test]
fn prune_removes_stale_second_level_completely() {
    let plain = generate_document(VIRSH, &two_node_cib());
    let second = VIRSH.replace("\"a\", \"b\"]", "\"a\"]\nsecond-level = { agent = \"fence_ipmilan\", parameters = { ip = \"bmc\", username = \"u\", password_script = \"/p\" } }");
    let other = VIRSH.replace("h1", "h2").replace("\"a\", ", "");
    for (head, guests) in [
        (DISK, VIRSH.to_owned()),
        (WATCHDOG, VIRSH.to_owned()),
        ("", format!("{second}{other}")),
    ] {
        let before = generate_document(&format!("{head}{guests}"), &plain);
        before.assert_has("fencing-level");
        let after = merge(VIRSH, &before, true).unwrap();
        after.document.assert_lacks("<fencing-level");
        let again = merge(VIRSH, &after.document, true).unwrap();
        assert_eq!(again.edits, []);
        assert_eq!(findings(&after.document), [""; 0]);
    }
}

#[test]
fn notes_leftover_watchdog_timeout() {
    let before = generate_document(&format!("{WATCHDOG}{VIRSH}"), &two_node_cib());
    let stays = Note::WatchdogsStay {
        name: "stonith-watchdog-timeout".to_owned(),
    };
    let removed = Note::Pruned {
        id: "fence-a-level-2".to_owned(),
    };
    let after = merge(VIRSH, &before, false).unwrap();
    assert!(after.plan.notes.contains(&stays), "{:?}", after.plan.notes);
    assert!(
        after.plan.notes.contains(&removed),
        "{:?}",
        after.plan.notes
    );
    let after = merge(VIRSH, &before, true).unwrap();
    assert!(after.plan.notes.contains(&stays), "{:?}", after.plan.notes);
    let after = merge(&format!("{WATCHDOG}{VIRSH}"), &before, false).unwrap();
    assert!(!after.plan.notes.contains(&stays), "{:?}", after.plan.notes);
}

#[test]
fn moved_guest_loses_device_of_old_host() {
    let on_hosts = |first: &str, second: &str| {
        let one = VIRSH.replace("\"a\", \"b\"", first);
        let two = VIRSH.replace("h1", "h2").replace("\"a\", \"b\"", second);
        format!("layout = \"hypervisor\"\n{one}{two}")
    };
    let before = generate_document(&on_hosts("\"a\"", "\"b\""), &two_node_cib());
    let both = format!("layout = \"guest\"\n{VIRSH}");
    let after = merge(&both, &before, false).unwrap();
    let removed = Note::Pruned {
        id: "fence-h2".to_owned(),
    };
    assert!(
        after.plan.notes.contains(&removed),
        "{:?}",
        after.plan.notes
    );
    let after = merge(&both, &before, true).unwrap();
    let ids: Vec<_> = after
        .plan
        .devices
        .iter()
        .map(|own| own.id.as_str())
        .collect();
    assert_eq!(ids, ["fence-h1", "fence-b"]);
    after.document.assert_lacks("fence-h2");
}

#[test]
fn guests_share_second_level_with_any_agent() {
    for agent in ["external/libvirt", "fence_virt", "fence_xvm"] {
        for layout in ["guest", "hypervisor"] {
            let host = |host: &str, guests: &str| {
                format!(
                    "[[hypervisor]]\nuri = \"qemu+ssh://root@{host}/system\"\nguests = {guests}\nparameters = {{ @{host} }}\n"
                )
            };
            let key = |host: &str| match agent {
                "fence_xvm" => format!("key_file = \"/etc/cluster/{host}.key\""),
                "fence_virt" => format!("ipaddr = \"{}\"", host.replace('h', "192.0.2.")),
                _ => String::new(),
            };
            let second = "second-level = { agent = \"fence_ipmilan\", parameters = { ip = \"bmc\", username = \"u\", password_script = \"/p\" } }";
            let text = format!(
                "agent = \"{agent}\"\nlayout = \"{layout}\"\n{}{second}\n{}{}\n",
                host("h1", "[\"a\", \"b\"]"),
                host("h2", "[\"c\"]"),
                second.replace("bmc", "bmc2"),
            );
            let text = text
                .replace("@h1 }", &format!("{} }}", key("h1")))
                .replace("@h2 }", &format!("{} }}", key("h2")));
            let base = cib([ON, &nodes(&["a", "b", "c"]), "", ""]);
            assert_eq!(
                findings(&generate_document(&text, &base)),
                [""; 0],
                "{text}"
            );
        }
    }
}

#[test]
fn new_agent_names_the_additions_that_are_lost() {
    let added =
        r#"<nvpair id="mine" name="pcmk_reboot_action" value="off"/></instance_attributes>"#;
    let before =
        generate_document(VIRSH, &two_node_cib()).replacen("</instance_attributes>", added, 1);
    let notes = merge(OTHER_AGENT, &before, false).unwrap().plan.notes;
    assert!(
        notes
            .iter()
            .any(|note| note.to_string().contains("`pcmk_reboot_action` is removed")),
        "{notes:?}"
    );
}

#[test]
fn prune_keeps_handmade_device_of_another_host() {
    let own = crate::bases::device(
        "fence-c",
        &[("hostlist", "c"), ("hypervisor_uri", "lxc+ssh://h9/")],
        "",
    );
    merge(VIRSH, &cib([ON, &nodes(&["a", "b", "c"]), &own, ""]), true)
        .unwrap()
        .document
        .assert_has(&own);
}
