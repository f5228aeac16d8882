//! Tests what a merge changes and what it preserves.

use cib_gen::{ClusterContext, Encryption, Note, Spec};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::text::Assertions as _;

use crate::bases::{
    MONITOR, ON, URI, ban, cib, device, edits, forced, generate, merged, nodes, pairs, spec,
};

#[test]
fn merge_follows_indentation_and_line_endings() {
    let base = "<?xml version='1.0'?>\r\n<!-- é -->\r\n<cib epoch='1' num_updates='0' admin_epoch='0' validate-with='pacemaker-3.9'>\r\n\t<configuration>\r\n\t\t<crm_config />\r\n\t\t<nodes/>\r\n\t\t<resources>\r\n\t\t</resources>\r\n\t\t<constraints></constraints>\r\n\t</configuration>\r\n\t<status/>\r\n</cib>\r\n<!-- end -->";
    let base = format!("\u{feff}{base}");
    let document = merged(&base, &["a"]).document;
    document.assert_starts(
        "\u{feff}<?xml version='1.0'?>\r\n<!-- é -->\r\n<cib epoch='1' num_updates='10000' ",
    );
    document.assert_ends("</cib>\r\n<!-- end -->");
    document.assert_has("\r\n\t\t<crm_config>\r\n\t\t\t<cluster_property_set id=\"cib-bootstrap-options\">\r\n\t\t\t\t<nvpair ");
    document.assert_has("\r\n\t\t</crm_config>\r\n\t\t<nodes/>\r\n\t\t<resources>\r\n\t\t\t<primitive id=\"fence-a\"");
    document.assert_has(
        "\r\n\t\t\t</primitive>\r\n\t\t</resources>\r\n\t\t<constraints>\r\n\t\t\t<rsc_location ",
    );
    assert_eq!(
        document.matches('\n').count(),
        document.matches("\r\n").count()
    );
}

#[test]
fn a_base_on_one_line_stays_on_one_line() {
    let document = merged(&cib([""; 4]), &["a", "b"]).document;
    document.assert_lacks("\n");
}

#[test]
fn equivalent_existing_values_need_no_edit() {
    let resources = [
        device(
            "fence-a",
            &[
                ("hostlist", "a:a"),
                ("hypervisor_uri", URI),
                ("pcmk_delay_base", "10"),
            ],
            MONITOR,
        ),
        device(
            "fence-B-2",
            &[
                ("hostlist", "b:B"),
                ("hypervisor_uri", URI),
                ("reset_method", "power_cycle"),
            ],
            &MONITOR.replace("60s", "1min").replace("\"m\"", "\"n\""),
        ),
    ];
    let constraints = [
        ban("fence-a", "a", "-INFINITY"),
        ban("fence-B-2", "B", "-2000000"),
    ];
    let base = cib([
        ON,
        &nodes(&["a", "B"]),
        &resources.concat(),
        &constraints.concat(),
    ]);
    let generated = merged(&base, &["A:a", "B"]);
    assert_eq!(generated.edits, []);
    assert_eq!(generated.configuration, base);
    assert_eq!(
        generated.document,
        base.replace(r#"num_updates="7""#, r#"num_updates="10007""#)
    );
    assert_eq!(generated.plan.notes, [Note::NothingToChange]);
}

#[test]
fn updates_generated_device_in_place() {
    let user =
        r#"<meta_attributes id="mm"><nvpair id="mn" name="priority" value="5"/></meta_attributes>"#;
    let monitor = MONITOR.replace(r#"interval="60s" timeout="60s""#, r#"interval="2min""#);
    let own = device(
        "fence-a",
        &[
            ("hostlist", "a"),
            ("hypervisor_uri", "lxc+ssh://old/"),
            ("pcmk_reboot_timeout", "90s"),
        ],
        &format!("{monitor}{user}"),
    );
    let ban = ban("fence-a", "a", "100").replace("fence-a-l", "fence-a-ban-2");
    let base = cib([ON, "", &own, &ban]);
    let generated = merged(&base, &["a:vm-a"]);
    let expected = pairs([
        ("a", "a:vm-a"),
        ("lxc+ssh://old/", URI),
        ("", r#" timeout="60s""#),
        ("2min", "60s"),
        ("100", "-INFINITY"),
    ]);
    assert_eq!(edits(&base, &generated), expected);
}

#[test]
fn new_values_are_escaped_for_the_quotes_around_them() {
    let base = cib([
        ON,
        "",
        &device(
            "fence-a",
            &[("hostlist", "a"), ("hypervisor_uri", "x")],
            MONITOR,
        ),
        "",
    ]);
    let base = base.replace(r#"value="x""#, "value='x'");
    let uri = "qemu+ssh://h/system?keyfile=/'k'&no_tty=1";
    let spec = Spec::new(uri, ["a"], Encryption::Required).unwrap();
    let source = SourceFile::new("base", base);
    let document = generate(&spec, &ClusterContext::of(&source))
        .unwrap()
        .document;
    document.assert_has("value='qemu+ssh://h/system?keyfile=/&apos;k&apos;&amp;no_tty=1'");
}

#[test]
fn adds_missing_settings_to_generated_device() {
    let lacking = r#"<primitive id="fence-a" class="stonith" type="external/libvirt"><instance_attributes id="fence-a-params"><nvpair id="fence-a-hypervisor_uri" name="hostlist" value="a"/></instance_attributes></primitive>"#;
    let base = cib([ON, "", lacking, ""]);
    let generated = merged(&base, &["a"]);
    let source = SourceFile::new("result", generated.document);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let device = &cluster.fence_devices()[0];
    let uri = device.parameter("hypervisor_uri").unwrap();
    assert_eq!(
        (uri.value.as_str(), uri.pair.id.as_ref().unwrap().as_str()),
        (URI, "fence-a-hypervisor_uri-2")
    );
    assert!(cluster.recurring_monitor(&device.resource).is_some());
    assert_eq!(cluster.cib.locations().count(), 1);
}

#[test]
fn new_ids_avoid_existing_ids() {
    let ipmi = r#"<primitive id="fence-a" class="stonith" type="fence_ipmilan"/><primitive id="fence-a-2" class="ocf" provider="p" type="t"><operations id="fence-a-3-ban"/></primitive>"#;
    let generated = merged(&cib([ON, "", ipmi, ""]), &["a"]);
    assert_eq!(generated.plan.devices[0].id, "fence-a-3");
    generated
        .document
        .assert_has(r#"<rsc_location id="fence-a-3-ban-2" rsc="fence-a-3""#);
    let again = merged(&generated.document, &["a"]);
    assert_eq!(again.edits, []);
    let own = merged(&cib([ON, "", "", ""]), &["a", "a-ban", "a-monitor", "a-2"]);
    assert_eq!(
        merged(&own.document, &["a", "a-ban", "a-monitor", "a-2"]).edits,
        []
    );
}

#[test]
fn uses_node_spelling_of_base() {
    let generated = merged(&cib([ON, &nodes(&["Web1"]), "", ""]), &["web1"]);
    let device = &generated.plan.devices[0];
    assert_eq!(
        (&*device.id, &*device.bans[0], device.parameter("hostlist")),
        ("fence-Web1", "Web1", Some("web1:Web1"))
    );
    assert_eq!(merged(&generated.document, &["web1"]).edits, []);
    let base = cib([ON, &nodes(&["Web1"]), "", ""]);
    let named = merged(&base, &["WEB1:web1"]);
    assert_eq!(named.plan.devices[0].parameter("hostlist"), Some("web1"));
    let unlisted = merged(&cib([ON, "", "", ""]), &["wEb1"]);
    let hostlist = unlisted.plan.devices[0].parameter("hostlist");
    assert_eq!(hostlist, Some("web1:wEb1"));
}

#[test]
fn removes_noop_action_overrides() {
    let base = |name: &str, action: &str| {
        let parameters = [("hostlist", "a:a"), ("hypervisor_uri", URI), (name, action)];
        cib([
            ON,
            &nodes(&["a"]),
            &device("fence-a", &parameters, MONITOR),
            "",
        ])
    };
    // The new ban leaves the only node without fencing.
    let merge = |base: String| forced(&spec(&["a"]), &base).unwrap().generated.document;
    for name in ["action", "pcmk_reboot_action", "pcmk_off_action"] {
        let pretends = merge(base(name, "monitor"));
        pretends.assert_lacks(name);
        // An override that really fences is kept.
        let fences = merge(base(name, "off"));
        fences.assert_has(name);
    }
}
