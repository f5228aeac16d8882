//! A finding does not disappear silently when its cluster grows.

#![expect(
    clippy::unwrap_used,
    clippy::print_stdout,
    reason = "this file has only tests and their helpers, and prints its figures"
)]

use std::fmt::Write as _;

use cib_model::text::apply_edits;
use cib_model::{SourceFile, parse};
use cib_rules::{ALL, Example};
use cib_tests::cases::{self, unmark};
use cib_tests::sample_size::one_in;

use crate::examples::linter;

/// Returns the files of an example with 1,000 unrelated resources more. `None` if it has no section for them.
fn padded(example: &Example) -> Option<Vec<SourceFile>> {
    let source = SourceFile::new("cib.xml", unmark(example.xml).0);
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
fn unrelated_resources_hide_no_finding() {
    let (mut kept, mut skipped, mut lost) = (0, 0, Vec::new());
    for rule in ALL {
        for example in one_in(usize::MAX, 0, cases::bad(rule)) {
            let Some(sources) = padded(example) else {
                continue;
            };
            let linter = linter(&[rule], example);
            if linter.lint_cluster(&sources).worst().is_some() {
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
