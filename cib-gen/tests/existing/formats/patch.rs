//! Tests when `cibadmin` accepts a patch, and that it gives the right result.

use std::fmt::Write as _;

use cib_gen::{ClusterContext, Format};
use cib_model::SourceFile;
use cib_model::value::Version;
use cib_tests::cib_file::CibFile;
use cib_tests::release::{downgrade, pacemaker_release};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;
use proptest::prelude::*;

use crate::bases::{ON, cib, generate, nodes, output, spec};
use crate::formats::summary::elements;
use crate::formats::{VIP, apply_patch, emit_change, output_for_installed};

/// The exit status of `cibadmin` for "Update was older than existing configuration".
pub(crate) const OLD: i32 = 103;
/// The exit status of `cibadmin` if the patch expects a newer version than the CIB has.
pub(crate) const AHEAD: i32 = 1;
/// The exit status of `cibadmin` 3.0.2 and later for a version that lacks a number.
pub(crate) const INVALID: i32 = 70;

#[test]
#[ignore = "offline: needs cibadmin"]
fn patch_applies_once_and_detects_concurrent_change() {
    if !require("patches on a file that moves", &[Tool::Cibadmin]) {
        return;
    }
    let base = cib([ON, &nodes(&["a", "b"]), VIP, ""]);
    assert_applies_once(&base);
    // Without a feature set, the target release is unknown.
    assert_applies_once(&base.replace(&downgrade(r#" crm_feature_set="3.16.1""#), ""));
}

/// Asserts that a patch for this base (version 0.5.7) applies exactly once.
fn assert_applies_once(base: &str) {
    let source = SourceFile::new("base", base);
    let generated = generate(&spec(&["a", "b"]), &ClusterContext::of(&source)).unwrap();
    let patch = output_for_installed(Format::Patch, &spec(&["a", "b"]), &source);
    let file = |version: &str| {
        let moved = base.replace(r#"epoch="5" num_updates="7""#, version);
        moved.assert_has(version);
        CibFile::with(moved.as_bytes()).unwrap()
    };

    // Only the status changed in the meantime.
    let moved = file(r#"epoch="5" num_updates="77""#);
    assert_eq!(apply_patch(&moved, &patch).code, 0);
    let once = moved.text().unwrap();
    once.assert_has(r#"epoch="6" num_updates="0""#);
    assert_eq!(elements(&once), elements(&generated.document));
    assert_eq!(apply_patch(&moved, &patch).code, OLD);
    assert_eq!(moved.text().unwrap(), once);

    // The configuration changed in the meantime.
    let changed = file(r#"epoch="6" num_updates="0""#);
    assert_eq!(apply_patch(&changed, &patch).code, OLD);

    // A second run gives an empty patch.
    let source = SourceFile::new("base", once.as_str());
    let nothing = output_for_installed(Format::Patch, &spec(&["a", "b"]), &source);
    nothing.assert_lacks("<change");
    assert_eq!(apply_patch(&moved, &nothing).code, 0);
    assert_eq!(elements(&moved.text().unwrap()), elements(&once));
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn patch_without_base_applies_to_empty_cib() {
    if !require("a patch of an empty CIB", &[Tool::Cibadmin]) {
        return;
    }
    let generated = generate(&spec(&["a", "b"]), &ClusterContext::default()).unwrap();
    let patch = output(
        Format::Patch,
        &spec(&["a", "b"]),
        &ClusterContext::default(),
    )
    .unwrap();
    let file = CibFile::empty().unwrap();
    assert_eq!(apply_patch(&file, &patch).code, 0);
    let result = file.text().unwrap();
    assert_eq!(elements(&result), elements(&generated.document));
    assert_eq!(apply_patch(&file, &patch).code, OLD);
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn patches_base_with_missing_sections() {
    if !require("patches of bases without sections", &[Tool::Cibadmin]) {
        return;
    }
    let head = r#"<cib validate-with="none" admin_epoch="0" epoch="1" num_updates="0">"#;
    for rest in [
        "</cib>",
        "<status/></cib>",
        "<!-- x --><configuration/><status/></cib>",
        "<configuration><!-- x --><resources/><!-- y --></configuration></cib>",
        "<configuration><fencing-topology/></configuration></cib>",
    ] {
        let base = format!("{head}{rest}");
        let source = SourceFile::new("base", base.as_str());
        let generated = generate(&spec(&["a", "b"]), &ClusterContext::of(&source)).unwrap();
        let patch = output(
            Format::Patch,
            &spec(&["a", "b"]),
            &ClusterContext::of(&source),
        )
        .unwrap();
        let file = CibFile::with(base.as_bytes()).unwrap();
        let ran = apply_patch(&file, &patch);
        assert_eq!(ran.code, 0, "{base}\n{patch}\n{ran:?}");
        let result = file.text().unwrap();
        assert_eq!(
            elements(&result),
            elements(&generated.document),
            "{base}\n{patch}"
        );
    }
}

prop_compose! {
    /// Generates resources in random order, with random parameters and comments.
    fn resources()(
        ids in Just(["a", "b", "c", "d", "e", "é"]).prop_shuffle(),
        count in 0..6_usize,
        comments in proptest::collection::vec(any::<bool>(), 6),
        // After a non-ASCII letter, Pacemaker 2.1.5 fails to escape `"` and `<`, and then cannot read its own output.
        values in proptest::collection::vec("[a-c<&'\" ;$]{1,3}|[a-cé]{1,3}", 6),
        parameters in proptest::collection::vec(0..3_usize, 6),
    ) -> String {
        let mut text = String::new();
        for (at, id) in ids.iter().take(count).enumerate() {
            let pairs = (0..parameters[at]).map(|number| {
                let value = values[at].replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;");
                format!(r#"<nvpair id="{id}-{number}" name="n{number}" value="{value}"/>"#)
            });
            let pairs: String = if comments[at] { pairs.rev().collect() } else { pairs.collect() };
            let _ = write!(text, r#"<primitive id="{id}" class="stonith" type="external/libvirt"><instance_attributes id="{id}-i">{pairs}</instance_attributes></primitive>"#);
        }
        text
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(100))]

    #[test]
    #[ignore = "offline: needs cibadmin"]
    fn patch_transforms_random_configurations(before in resources(), after in resources()) {
        if !require("patches between configurations of chance", &[Tool::Cibadmin]) {
            return Ok(());
        }
        // Pacemaker 2.0.5 garbles every non-ASCII letter that it stores.
        let letter = if pacemaker_release() < Version::new(2, 1, 0) { "z" } else { "é" };
        let comment = |text: &str| cib(["", "", &format!("<!-- first -->{}<!-- last -->", text.replace('é', letter)), ""]);
        let (before, after) = (comment(&before), comment(&after));
        let patch = emit_change(&before, &after, Format::Patch).unwrap();
        let file = CibFile::with(before.as_bytes()).unwrap();
        let ran = apply_patch(&file, &patch);
        prop_assert_eq!(ran.code, 0, "{}\n{:?}", patch, ran);
        prop_assert_eq!(elements(&file.text().unwrap()), elements(&after), "{}", patch);
    }
}
