//! Tests `--prune`, which removes stale elements that cib-gen created.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{ClusterContext, Encryption, Error, Generated, Note, Problem, Spec};
use cib_model::SourceFile;
use cib_model::text::apply_edits;
use cib_tests::cib_file::CibFile;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::bases::{ON, cib, generate, generate_forced, merged, nodes, spec};

/// Merges with `--force`, because a pruned guest that is still a node loses its fencing.
fn merge(spec: &Spec, base: &str) -> Result<Generated, Error> {
    let source = SourceFile::new("base", base);
    generate_forced(spec, &ClusterContext::of(&source))
}

/// Merges with pruning, and asserts that the edits apply to the original base.
#[track_caller]
fn pruned(base: &str, spec: &Spec) -> Generated {
    let generated = merge(&spec.clone().pruning(), base).unwrap();
    assert_eq!(apply_edits(base, &generated.edits), generated.configuration);
    generated
}

/// Returns a generated three-node configuration, with one element per line.
fn three_node_cib() -> String {
    let fresh = generate(&spec(&["a", "b", "c"]), &ClusterContext::default()).unwrap();
    let nodes = nodes(&["a", "b", "c"]);
    fresh
        .document
        .replace("<nodes/>", &format!("<nodes>{nodes}</nodes>"))
}

/// Returns the text of the element with this id, starting at the preceding line break.
fn element<'t>(text: &'t str, tag: &str, id: &str) -> &'t str {
    let start = text.find(&format!("<{tag} id=\"{id}\"")).unwrap();
    let line = text[..start].rfind('\n').unwrap();
    let end = match tag {
        "primitive" => text[start..].find("</primitive>").unwrap() + "</primitive>".len(),
        _ => text[start..].find("/>").unwrap() + 2,
    };
    &text[line..start + end]
}

fn in_layout(layout: &str, guests: &str) -> Spec {
    let text = format!(
        "layout = \"{layout}\"\n[[hypervisor]]\nuri = \"lxc+ssh://root@h/\"\nguests = {guests}"
    );
    Spec::from_toml(&text, Encryption::Required).unwrap()
}

fn left_behind_note(device: &str) -> Note {
    Note::LeftBehind {
        id: device.to_owned(),
    }
}

fn pruned_note(device: &str) -> Note {
    Note::Pruned {
        id: device.to_owned(),
    }
}

#[test]
fn keeps_and_notes_stale_device() {
    let base = three_node_cib();
    let generated = merged(&base, &["a", "b"]);
    assert_eq!(generated.edits, []);
    assert_eq!(
        generated.plan.notes,
        [left_behind_note("fence-c"), Note::NothingToChange]
    );
}

#[test]
fn prune_removes_only_device_and_ban() {
    check_pruning_of_one_guest();
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn cibadmin_accepts_pruned_configuration() {
    if !require("a pruned configuration with cibadmin", &[Tool::Cibadmin]) {
        return;
    }
    let (base, document) = check_pruning_of_one_guest();
    let file = CibFile::with(base.as_bytes()).unwrap();
    let ran = file.replace(document).unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    file.text().unwrap().assert_lacks("fence-c");
}

/// Prunes the guest `c`, checks what is removed, and returns the base and the result.
fn check_pruning_of_one_guest() -> (String, String) {
    let base = three_node_cib().replace("    <resources>", "    <resources><!-- of the host -->");
    let generated = pruned(&base, &spec(&["a", "b"]));
    let expected = base
        .replace(element(&base, "primitive", "fence-c"), "")
        .replace(element(&base, "rsc_location", "fence-c-ban"), "");
    assert_eq!(generated.configuration, expected);
    let uncovered = Note::Uncovered {
        nodes: vec!["c".to_owned()],
    };
    let (hazard, planned) = generated.plan.notes.split_last().unwrap();
    assert_eq!(planned, [pruned_note("fence-c"), uncovered.clone()]);
    assert!(matches!(hazard, Note::Hazard(_)), "{hazard:?}");
    let again = pruned(&generated.document, &spec(&["a", "b"]));
    assert_eq!(again.plan.notes, [uncovered, Note::NothingToChange]);
    (base, generated.document)
}

#[test]
fn layout_change_prunes_devices_and_keeps_delay() {
    let nodes = format!("<nodes>{}</nodes>", nodes(&["a", "b"]));
    let fresh = |spec: &Spec| {
        let fresh = generate(spec, &ClusterContext::default()).unwrap().document;
        fresh.replace("<nodes/>", &nodes)
    };
    let each = in_layout("guest", "[\"a\", \"b\"]");
    let one = in_layout("hypervisor", "[\"a\", \"b\"]");
    let generated = pruned(&fresh(&each), &one);
    assert_eq!(
        generated.plan.notes,
        [pruned_note("fence-a"), pruned_note("fence-b")]
    );
    assert_eq!(
        generated.plan.devices[0].parameter("pcmk_delay_base"),
        Some("a:10s")
    );
    generated.document.assert_lacks("fence-a");
    let back = pruned(&generated.document, &each);
    assert_eq!(back.plan.notes, [pruned_note("fence-h")]);
    back.document.assert_has("fence-b-ban");
    back.document.assert_lacks("fence-h");
    assert_eq!(merge(&each, &back.document).unwrap().edits, []);
    // Without pruning, the devices of the same guests are replaced too.
    let both = merge(&one, &fresh(&each)).unwrap();
    assert_eq!(both.document, generated.document);
    assert_eq!(merge(&one, &both.document).unwrap().edits, []);
}

#[test]
fn refuses_to_prune_referenced_device() {
    let base = three_node_cib();
    let end = "  </configuration>";
    for (behind, text, named) in [
        (
            "<constraints>",
            r#"<rsc_location id="u" rsc="fence-c" node="b" score="5"/>"#,
            "rsc_location `u` still refers to `fence-c`",
        ),
        (
            "<constraints>",
            r#"<rsc_location id="u" node="b" score="5"><resource_set id="us"><resource_ref id="fence-c"/></resource_set></rsc_location>"#,
            "resource_ref `us` still refers to `fence-c`",
        ),
        (
            "<constraints>",
            r#"<rsc_colocation id="u" rsc="fence-c" with-rsc="fence-a" score="5"/>"#,
            "rsc_colocation `u`",
        ),
        (
            "<constraints>",
            r#"<rsc_order id="u" first="fence-a" then="fence-c"/>"#,
            "rsc_order `u`",
        ),
        (
            end,
            r#"<tags><tag id="u"><obj_ref id="fence-c"/></tag></tags>"#,
            "obj_ref `u`",
        ),
        (
            end,
            r#"<tags><tag id="u"><obj_ref id="fence-c-ban"/></tag></tags>"#,
            "refers to `fence-c-ban`",
        ),
        (
            end,
            r#"<acls><acl_role id="r"><acl_permission id="u" kind="read" reference="fence-c-params"/></acl_role></acls>"#,
            "acl_permission `u` still refers to `fence-c-params`",
        ),
        (
            end,
            r#"<acls><acl_role id="r"><acl_permission id="u" kind="read" xpath="//primitive[@id='fence-c']"/></acl_role></acls>"#,
            "acl_permission `u`",
        ),
        (
            end,
            r#"<fencing-topology><fencing-level id="u" target="c" index="1" devices="fence-c,ipmi"/></fencing-topology>"#,
            "fencing-level `u`",
        ),
        (
            "<resources>",
            r#"<primitive id="u" class="stonith" type="fence_dummy"><operations id-ref="fence-c-monitor"/></primitive>"#,
            "operations `u` still refers to `fence-c-monitor`",
        ),
    ] {
        let base = if behind == end {
            base.replace(end, &format!("    {text}\n{end}"))
        } else {
            base.replace(behind, &format!("{behind}{text}"))
        };
        let error = merge(&spec(&["a", "b"]).pruning(), &base).unwrap_err();
        assert!(
            matches!(error.problem, Problem::StillNamed { .. }),
            "{error}"
        );
        assert!(error.to_string().contains(named), "{error}");
        let span = error.place.unwrap().span;
        assert!(base[span.range()].contains("fence-c"), "{text}");
        assert_eq!(merge(&spec(&["a", "b"]), &base).unwrap().edits, []);
    }
}

#[test]
fn prunes_only_generated_devices() {
    let plain = |id: &str, agent: &str, host: &str| {
        format!(
            r#"<primitive id="{id}" class="stonith" type="{agent}"><instance_attributes id="{id}-p"><nvpair id="{id}-1" name="hostlist" value="{host}"/><nvpair id="{id}-2" name="hypervisor_uri" value="lxc+ssh://root@h9/"/></instance_attributes></primitive>"#
        )
    };
    let libvirt = "external/libvirt";
    let theirs = [
        plain("p_fence_x", libvirt, "x"),
        plain("fence-other", libvirt, "x"),
        plain("fence-x", "fence_ipmilan", "x"),
        format!("<group id=\"g\">{}</group>", plain("fence-y", libvirt, "y")),
        r#"<primitive id="fence-xvm" class="stonith" type="fence_xvm"><instance_attributes id="fence-xvm-instance_attributes"><nvpair id="v1" name="pcmk_host_map" value="x:1;y:2"/></instance_attributes></primitive>"#.to_owned(),
    ];
    let base = cib([ON, "", &theirs.concat(), ""]);
    let generated = pruned(&base, &spec(&["a"]));
    for device in &theirs {
        generated.document.assert_has(device);
    }
    let monitored = |id: &str, hosts| {
        let monitor = crate::bases::MONITOR.replace(r#"id="m""#, &format!(r#"id="{id}-m""#));
        plain(id, libvirt, hosts).replace("</primitive>", &format!("{monitor}</primitive>"))
    };
    let own = [
        monitored("fence-z-2", "z"),
        monitored("fence-h9", "x,y"),
        r#"<primitive id="fence-h8" class="stonith" type="fence_xvm"><instance_attributes id="fence-h8-params"><nvpair id="w1" name="pcmk_host_map" value="x:1;y:2"/></instance_attributes></primitive>"#.to_owned(),
    ];
    let base = cib([ON, "", &own.concat(), ""]);
    let generated = pruned(&base, &spec(&["a"]));
    for id in ["fence-z-2", "fence-h9", "fence-h8"] {
        assert!(generated.plan.notes.contains(&pruned_note(id)), "{id}");
        generated.document.assert_lacks(id);
    }
}

#[test]
fn errors_after_pruning_point_into_original_base() {
    let theirs = r#"<primitive id="p_fence_a" class="stonith" type="external/libvirt"><instance_attributes id="i"><nvpair id="i1" name="hostlist" value="a"/></instance_attributes></primitive></resources>"#;
    let fresh = generate(&spec(&["b", "c"]), &ClusterContext::default())
        .unwrap()
        .document;
    let base = fresh.replace("</resources>", theirs);
    let error = merge(&spec(&["a"]).pruning(), &base).unwrap_err();
    assert!(matches!(error.problem, Problem::Foreign { .. }), "{error}");
    assert_eq!(&base[error.place.unwrap().span.range()], "p_fence_a");
}

#[test]
fn references_survive_device_updates() {
    check_update_of_referenced_device();
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn cibadmin_accepts_update_of_referenced_device() {
    if !require("what names owned devices, with cibadmin", &[Tool::Cibadmin]) {
        return;
    }
    let (base, document, uri) = check_update_of_referenced_device();
    let file = CibFile::with(base.as_bytes()).unwrap();
    let ran = file.replace(document).unwrap();
    assert_eq!(ran.code, 0, "{ran:?}");
    file.text().unwrap().assert_has(uri);
}

/// Changes the URI of a device that other elements refer to. Returns the base, the result and the new URI.
fn check_update_of_referenced_device() -> (String, String, &'static str) {
    let own = r#"<meta_attributes id="m"><nvpair id="m1" name="priority" value="5"/></meta_attributes><!-- mine --><utilization id="u"><nvpair id="u1" name="cpu" value="1"/></utilization>"#;
    let rest = r#"    <acls><acl_role id="r"><acl_permission id="p" kind="read" reference="fence-c"/><acl_permission id="q" kind="deny" xpath="//nvpair[@id='fence-c-hypervisor_uri']"/></acl_role></acls>
    <tags><tag id="fencing"><obj_ref id="fence-c"/><obj_ref id="fence-c-ban"/></tag></tags>
    <alerts><alert id="fence-d" path="/bin/true"/></alerts>
  </configuration>"#;
    let base = three_node_cib();
    let device = element(&base, "primitive", "fence-c");
    let changed = device.replace(
        "<instance_attributes",
        &format!("{own}<instance_attributes"),
    );
    let template = format!(
        "\n      <template id=\"t\" class=\"stonith\" type=\"external/libvirt\"><instance_attributes id-ref=\"fence-c-params\"/></template>{changed}"
    );
    let base = base
        .replace(device, &template)
        .replace("  </configuration>", rest);
    let uri = "lxc+ssh://root@h2/";
    let spec = Spec::new(uri, ["a", "b", "c", "d"], Encryption::Required).unwrap();
    let base = base.replace("</nodes>", r#"<node id="9" uname="d"/></nodes>"#);
    let generated = merge(&spec, &base).unwrap();
    let same = base.replace("lxc+ssh://root@h/", uri);
    let (before, behind) = same.split_once("    </resources>").unwrap();
    let (_, constraints) = behind.split_once("    </constraints>").unwrap();
    assert!(generated.configuration.starts_with(before.trim_end()));
    generated.configuration.assert_ends(constraints);
    // An alert already uses the id that the device would get.
    generated
        .document
        .assert_has(r#"<primitive id="fence-d-2""#);
    (base, generated.document, uri)
}
