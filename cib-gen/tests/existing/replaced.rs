//! After a change of agent, the merge says how to remove the user's devices that are no longer needed.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_tests::text::Assertions as _;

use crate::bases::{ON, URI, ban, cib, device, nodes, parsed_spec, reviewed, with_section};

fn base(hostlist: &str, constraints: &str) -> String {
    let old = device("st", &[("hostlist", hostlist), ("hypervisor_uri", URI)], "");
    cib([ON, &nodes(&["a", "b", "c"]), &old, constraints])
}

/// Changes the agent of `a` and `b`, and returns the help of the note that `st` is no longer needed.
fn removal_help(base: &str) -> Option<String> {
    let spec = format!(
        "agent = 'fence_virsh'\n[[hypervisor]]\nuri = '{URI}?keyfile=/k'\nguests = ['a', 'b']"
    );
    let result = reviewed(&parsed_spec(&spec), base).unwrap();
    result.generated.document.assert_has(r#"id="st""#);
    let mut notes = result.notes().into_iter();
    notes
        .find(|note| note.text.starts_with("`st` is no longer needed"))?
        .help
}

#[test]
fn removes_the_ban_before_the_device() {
    let help = removal_help(&base("a", &ban("st", "a", "-INFINITY"))).unwrap();
    let commands: Vec<_> = help.split('`').skip(1).step_by(2).collect();
    assert!(
        matches!(commands[..], [
            "cib-gen probe",
            ban,
            "crm_resource --delete --resource st --resource-type primitive",
        ] if ban.starts_with("cibadmin --delete --xml-text '<rsc_location ")),
        "{help}"
    );
}

#[test]
fn has_no_commands_if_more_refers_to_the_device() {
    let tag = r#"<tag id="t"><obj_ref id="st"/></tag>"#;
    let help = removal_help(&with_section(&base("a", ""), "tags", tag)).unwrap();
    help.assert_ends("and all references to it");
}

#[test]
fn device_for_another_node_is_still_needed() {
    assert_eq!(removal_help(&base("a,c", "")), None);
}

#[test]
fn device_in_a_level_is_still_needed() {
    let level = r#"<fencing-level id="l" target="a" index="2" devices="st"/>"#;
    let base = with_section(&base("a", ""), "fencing-topology", level);
    assert_eq!(removal_help(&base), None);
}
