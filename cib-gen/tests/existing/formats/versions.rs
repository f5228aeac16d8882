//! Tests the version check that Pacemaker applies to a patch before it reads any change.
//!
//! The rule (`lib/common/patchset.c`): `source` must equal the cluster's version, and one number of `target` must be
//! higher. A missing `source` defaults to the cluster's version. So does a missing number up to 3.0.1; 3.0.2 rejects
//! it.

use std::cmp::Ordering;

use cib_gen::{ClusterContext, Format};
use cib_model::{SourceFile, Version};
use cib_tests::cib_file::CibFile;
use cib_tests::release::downgrade;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;

use crate::bases::{ON, cib, nodes, output, spec};
use crate::formats::apply_patch;

const NUMBERS: [&str; 3] = ["admin_epoch", "epoch", "num_updates"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Verdict {
    Applied,
    /// The cluster is ahead of the patch.
    Old,
    /// The cluster is behind the patch.
    Behind,
    Invalid,
}

/// Models this release's version check of a patch.
fn check_version(patch: &str, cluster: [u32; 3], release: Version) -> Verdict {
    let mut source = cluster;
    let mut target = cluster;
    target[2] += 1;
    for (tag, numbers) in [("source", &mut source), ("target", &mut target)] {
        let Some((_, rest)) = patch.split_once(&format!("<{tag}")) else {
            continue;
        };
        let version = rest.split('>').next().unwrap();
        for (name, number) in NUMBERS.iter().zip(numbers) {
            match version.split_once(&format!(" {name}=\"")) {
                Some((_, value)) => *number = value.split('"').next().unwrap().parse().unwrap(),
                None if release >= Version::new(3, 0, 2) => return Verdict::Invalid,
                None => {}
            }
        }
    }
    let is_newer = target.iter().zip(source).any(|(new, old)| *new > old);
    match cluster.cmp(&source) {
        Ordering::Less => Verdict::Behind,
        Ordering::Equal if is_newer => Verdict::Applied,
        Ordering::Equal | Ordering::Greater => Verdict::Old,
    }
}

/// Builds a configuration with version 0.5.7 and an optional `dc-version`.
fn base(writer: Option<&str>) -> String {
    let base = cib([ON, &nodes(&["a", "b"]), "", ""])
        .replace(&downgrade(r#" crm_feature_set="3.16.1""#), "");
    let Some(writer) = writer else { return base };
    let pair = format!(r#"<nvpair id="dc" name="dc-version" value="{writer}"/></cluster_p"#);
    base.replace("</cluster_p", &pair)
}

fn patch_of(base: &str) -> String {
    let source = SourceFile::new("base", base);
    output(
        Format::Patch,
        &spec(&["a", "b"]),
        &ClusterContext::of(&source),
    )
    .unwrap()
}

#[test]
fn every_release_accepts_patch_until_configuration_changes() {
    let [before, whole] = [Version::new(2, 1, 5), Version::new(3, 0, 2)];
    for (writer, releases) in [
        (Some("1.1.16-1"), vec![Version::new(1, 1, 16)]),
        (Some("2.1.5-a3f44794f94"), vec![before]),
        (Some("3.0.0-1"), vec![Version::new(3, 0, 0)]),
        // A snapshot may follow the rule of either release.
        (
            Some("3.0.1+20250807.16e74fc4da-1"),
            vec![Version::new(3, 0, 1), whole],
        ),
        (Some("3.0.2-1"), vec![whole]),
        (None, vec![before, whole]),
    ] {
        let patch = patch_of(&base(writer));
        for release in releases {
            let says = |cluster| check_version(&patch, cluster, release);
            assert_eq!(says([0, 5, 7]), Verdict::Applied, "{release}: {patch}");
            assert_eq!(says([0, 5, 0]), Verdict::Applied, "{release}: {patch}");
            assert_eq!(says([0, 5, 70_000]), Verdict::Applied, "{release}: {patch}");
            for changed in [[0, 6, 0], [0, 6, 7], [0, 9, 1], [1, 6, 0]] {
                assert_eq!(says(changed), Verdict::Old, "{release}: {patch}");
            }
        }
    }
}

#[test]
#[ignore = "offline: needs cibadmin"]
fn cibadmin_matches_modelled_version_check() {
    if !require("the versions of patches", &[Tool::Cibadmin]) {
        return;
    }
    let older = patch_of(&base(Some("2.1.5")));
    let newer = patch_of(&base(None));
    older.assert_has("<source");
    newer.assert_lacks("<source");
    let exact = newer.replace(
        "<target",
        r#"<source admin_epoch="0" epoch="5" num_updates="7"/><target"#,
    );
    for patch in [older, newer, exact] {
        for cluster in [
            [0, 5, 7],
            [0, 5, 6],
            [0, 5, 77],
            [0, 6, 0],
            [0, 4, 9],
            [1, 0, 0],
            [1, 6, 0],
        ] {
            let [admin_epoch, epoch, updates] = cluster;
            let version =
                format!(r#"admin_epoch="{admin_epoch}" epoch="{epoch}" num_updates="{updates}""#);
            let moved =
                base(None).replace(r#"admin_epoch="0" epoch="5" num_updates="7""#, &version);
            moved.assert_has(&version);
            let file = CibFile::with(moved.as_bytes()).unwrap();
            let expected = match check_version(&patch, cluster, cib_tests::pacemaker_release()) {
                Verdict::Applied => 0,
                Verdict::Old => crate::formats::patch::OLD,
                Verdict::Behind => crate::formats::patch::AHEAD,
                Verdict::Invalid => crate::formats::patch::INVALID,
            };
            assert_eq!(
                apply_patch(&file, &patch).code,
                expected,
                "{cluster:?}\n{patch}"
            );
        }
    }
}
