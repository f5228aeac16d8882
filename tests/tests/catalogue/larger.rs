//! A finding does not disappear silently when its cluster grows.

#![expect(
    clippy::print_stdout,
    reason = "this file has only tests and their helpers, and prints its figures"
)]

use std::fmt::Write as _;

use cib_lint::{Config, CoreStatus, Linter};
use cib_model::text::apply_edits;
use cib_model::{SourceFile, parse};
use cib_rules::{ALL, Example};
use cib_tests::cases::{self, unmark};
use cib_tests::lint::ReportOnly as _;

use crate::examples::linter;

/// Returns the files of an example with 1,000 unrelated resources more. `None` if it has no section for them.
fn padded(example: &Example) -> Option<Vec<SourceFile>> {
    let mut xml = unmark(example.xml).0;
    // A lone primitive only implies its section, which then has no text to append to.
    if xml.starts_with("<primitive") {
        xml = format!("<resources>{xml}</resources>");
    }
    let source = SourceFile::new("cib.xml", xml);
    let parsed = parse(&source).ok()?;
    let section = parsed.cib.configuration.as_ref()?.resources.as_ref()?;
    let mut resources = String::new();
    for number in 0..1000 {
        let id = format!("unrelated-{number}");
        write!(
            resources,
            r#"<primitive id="{id}" class="systemd" type="{id}"/>"#
        )
        .unwrap();
    }
    let cluster = cib_model::Cluster::new(&parsed, None);
    let mut edits = cluster.edits();
    edits.append(section.place, resources);
    let mut sources = vec![source.with_text(apply_edits(source.text(), &edits.finish()))];
    for (name, text) in example.files {
        sources.push(SourceFile::new(*name, unmark(text).0));
    }
    Some(sources)
}

#[test]
#[ignore = "slow: many combinations"]
fn unrelated_resources_hide_no_finding() {
    let (mut kept, mut skipped, mut lost) = (0, 0, Vec::new());
    for rule in ALL {
        for example in cases::sample_of(rule, 1, cases::bad(rule)) {
            let Some(sources) = padded(example) else {
                continue;
            };
            let linter = linter(&[rule], example);
            if linter.report_only(&sources).worst().is_some() {
                kept += 1;
                continue;
            }
            let entries = linter.review(&sources).not_checked;
            if entries.iter().any(|entry| entry.message.contains(rule.id)) {
                skipped += 1;
            } else {
                lost.push(format!("{}: {}", rule.id, example.title));
            }
        }
    }
    println!("{kept} examples keep their finding, and {skipped} name the rule as skipped");
    assert!(lost.is_empty(), "{}", lost.join("\n"));
    assert!(kept > 200 && skipped > 0, "{kept}, {skipped}");
}

#[test]
fn many_colocated_mounts_are_named_as_skipped() {
    let rule = ALL
        .iter()
        .find(|rule| rule.id == "start-before-needed-resource")
        .unwrap();
    for (mounts, is_skipped) in [(16, false), (17, true)] {
        let mut xml = r#"<resources><group id="g">"#.to_owned();
        for number in 0..mounts {
            write!(
                xml,
                r#"<primitive id="fs{number}" class="ocf" provider="heartbeat" type="Filesystem"/>"#
            )
            .unwrap();
        }
        xml += r#"<primitive id="db" class="systemd" type="mariadb"/></group></resources>"#;
        let cib = format!(
            "<cib><configuration><crm_config/><nodes/>{xml}<constraints/></configuration></cib>"
        );
        let review = linter(&[rule], &rule.bad[0]).review(&[SourceFile::new("cib.xml", cib)]);
        let mut notes = review.not_checked.iter();
        assert_eq!(notes.any(|note| note.message.contains(rule.id)), is_skipped);
    }
}

/// Returns the result of the check of fencing for a cluster with one device for each node. `@` stands for that node.
fn fencing_with_last_device(nodes: usize, usual: &str, last: &str) -> CoreStatus {
    let mut text =
        "property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync\n"
            .to_owned();
    for number in 1..=nodes {
        let device = if number == nodes { last } else { usual };
        let device = device.replace('@', &format!("n{number}"));
        writeln!(
            text,
            "node {number}: n{number}\nprimitive f{number} stonith:{device}"
        )
        .unwrap();
    }

    let review = Linter::new(Config::default()).review(&[SourceFile::new("cib.crm", text)]);
    review.core_checks()[0].outcome.status
}

#[test]
#[ignore = "slow: many combinations"]
fn more_nodes_hide_no_verdict() {
    let usual = "fence_xvm params pcmk_host_list=@";
    for nodes in [3, 33, 200] {
        for (last, expected) in [
            (usual, CoreStatus::Passed),
            (
                "fence_of_our_own params pcmk_host_list=@",
                CoreStatus::NotChecked,
            ),
            (
                "fence_xvm params pcmk_host_list=@ meta target-role=Stopped",
                CoreStatus::Failed,
            ),
            (
                "external/libvirt params hostlist=@ hypervisor_uri=\"lxc:///\"",
                CoreStatus::Failed,
            ),
        ] {
            assert_eq!(
                fencing_with_last_device(nodes, usual, last),
                expected,
                "{nodes}: {last}"
            );
        }
    }
}

#[test]
fn nodes_beyond_the_limit_are_not_checked() {
    let for_all = "fence_xvm params pcmk_host_check=none";
    assert_eq!(
        fencing_with_last_device(40, for_all, for_all),
        CoreStatus::Passed
    );
    assert_eq!(
        fencing_with_last_device(80, for_all, for_all),
        CoreStatus::NotChecked
    );
}
