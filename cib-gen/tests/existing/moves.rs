//! A guest that has moved is fenced only through its new hypervisor, also if the user has devices for it.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::{Problem, Spec};
use cib_tests::text::Assertions as _;

use crate::bases::{
    ON, ban, board, cib, device, findings, host_table, merge_into, nodes, note_text, parsed_spec,
};

fn base(resources: &str, constraints: &str) -> String {
    cib([ON, &nodes(&["a", "b", "c"]), resources, constraints])
}

fn with_boards(hosts: &[(&str, &str)]) -> Spec {
    let tables = hosts
        .iter()
        .map(|(host, guests)| host_table(host, &format!("guests = [{guests}]\n{}", board(host))));
    parsed_spec(&tables.collect::<String>())
}

fn first_generation() -> String {
    merge_into(
        &with_boards(&[("h1", "'a'"), ("h2", "'b', 'c'")]),
        &base("", ""),
    )
    .unwrap()
    .document
}

#[test]
fn old_host_loses_its_second_level() {
    // pcs replaces the ids of nvsets and levels.
    let from_pcs = first_generation()
        .replace("-params", "-instance_attributes")
        .replace("fence-a-level-", "fl-a-");
    for before in [first_generation(), from_pcs] {
        let after =
            merge_into(&with_boards(&[("h9", "'a'"), ("h2", "'b', 'c'")]), &before).unwrap();
        after.document.assert_lacks("h1");
        note_text(&after).assert_has("removing `fence-host-h1`");
        assert_eq!(findings(&after.document), [""; 0]);
    }
}

#[test]
fn guest_outside_specification_keeps_its_fencing() {
    let after = merge_into(&with_boards(&[("h1", "'a', 'b'")]), &first_generation()).unwrap();
    note_text(&after).assert_has("`fence-host-h2` no longer fences `b`");
    after
        .document
        .assert_has(r#"target="c" index="2" devices="fence-host-h2""#);
    assert_eq!(findings(&after.document), [""; 0]);
}

#[test]
fn refuses_users_device_for_another_machine() {
    let spec = parsed_spec(&host_table("h1", "guests = ['a:a']"));
    for (host, map, reason) in [
        ("h2", "a:a", "through `h2`"),
        ("h1", "a:old", "domain `old`"),
    ] {
        let own = device("own", &[("ip", host), ("pcmk_host_map", map)], "")
            .replace("external/libvirt", "fence_virsh");
        let error = merge_into(&spec, &base(&own, "")).unwrap_err();
        assert!(
            matches!(error.problem, Problem::WrongMachine { .. })
                && error.to_string().contains(reason),
            "{error}"
        );
    }
}

#[test]
fn warns_about_users_board_after_a_move() {
    let own = device("own", &[("ip", "bmc"), ("pcmk_host_list", "a")], "")
        .replace("external/libvirt", "fence_ipmilan");
    let on = |host| parsed_spec(&host_table(host, "guests = ['a']"));
    let before = merge_into(&on("h1"), &base(&own, "")).unwrap();
    note_text(&before).assert_lacks("has left");
    let after = merge_into(&on("h2"), &before.document).unwrap();
    note_text(&after).assert_has("`a` has left `h1`, but `own` still fences it");
}

#[test]
fn adoption_replaces_only_contradictions() {
    let values = [
        ("ipaddr", "h0"),
        ("login", "root"),
        ("port", "old"),
        ("pcmk_host_list", "a"),
        ("login_timeout", "30"),
    ];
    let monitor =
        r#"<operations><op id="m" name="monitor" interval="1h" timeout="120s"/></operations>"#;
    let own = device("own", &values, monitor).replace("external/libvirt", "fence_virsh");
    let spec = parsed_spec(&host_table(
        "h1",
        "agent = 'fence_virsh'\nguests = ['a:new']",
    ));
    let after = merge_into(
        &spec.clone().adopting(),
        &base(&own, &ban("own", "a", "-INFINITY")),
    )
    .unwrap();
    note_text(&after)
        .assert_has("in `own`, `ipaddr` changes from `h0` to `h1`, `port=old` is removed\n");
    for (text, is_there) in [
        (monitor, true),
        ("login_timeout", true),
        ("a:new", true),
        (r#""ip""#, false),
        ("old", false),
    ] {
        assert_eq!(
            after.document.contains(text),
            is_there,
            "{text}: {}",
            after.document
        );
    }
    assert_eq!(merge_into(&spec, &after.document).unwrap().edits, []);
}

#[test]
fn second_level_without_outlet_asks_for_plug() {
    let table = host_table(
        "h1",
        &format!("guests = ['a']\n{}", board("h1").replace("ipmilan", "apc")),
    );
    let error = merge_into(&parsed_spec(&table), &base("", "")).unwrap_err();
    error.problem.help().unwrap().assert_starts("set `plug`");
}
