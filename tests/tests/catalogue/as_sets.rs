//! A constraint gets the same findings if it is written with resource sets.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use cib_model::SourceFile;
use cib_rules::{ALL, Area, Example, Rule, Severity};
use cib_tests::cases::{self, unmark};
use cib_tests::lint::ReportOnly as _;
use roxmltree::{Document, Node};

use crate::examples::linter;

/// The rules about the syntax of a constraint, besides those about the schema.
const ABOUT_SYNTAX: &[&str] = &["colocation-of-templates"];

/// Separates the id of a constraint from the rest in the id of its set.
const SET_MARK: &str = "-set-for-";

/// The attributes that only a constraint without sets can have.
const ONLY_PLAIN: [&str; 7] = [
    "first-instance",
    "node-attribute",
    "require-all",
    "rsc-instance",
    "rsc-pattern",
    "then-instance",
    "with-rsc-instance",
];

/// Returns the attributes that name the resources of a constraint, each with that for its action or role.
fn references(tag: &str) -> &'static [[&'static str; 2]] {
    match tag {
        "rsc_order" => &[["first", "first-action"], ["then", "then-action"]],
        "rsc_colocation" => &[["rsc", "rsc-role"], ["with-rsc", "with-rsc-role"]],
        "rsc_location" => &[["rsc", "role"]],
        "rsc_ticket" => &[["rsc", "rsc-role"]],
        _ => &[],
    }
}

/// Writes a constraint with one set for each resource. Returns `None` if it has no such form.
fn as_sets(text: &str, constraint: Node<'_, '_>) -> Option<String> {
    let tag = constraint.tag_name().name();
    let references = references(tag);
    if references.is_empty()
        || ONLY_PLAIN
            .iter()
            .any(|name| constraint.has_attribute(*name))
    {
        return None;
    }

    let mut written = format!("<{tag}");
    for attribute in constraint.attributes() {
        if !references.as_flattened().contains(&attribute.name()) {
            write!(written, " {}", &text[attribute.range()]).unwrap();
        }
    }
    written += ">";

    let id = constraint.attribute("id")?;
    for [reference, detail] in references {
        write!(written, r#"<resource_set id="{id}{SET_MARK}{reference}""#).unwrap();
        // A template or tag does not order its own resources.
        if tag == "rsc_order" {
            written += r#" sequential="false""#;
        }
        // `then-action` defaults to `first-action`.
        if let Some(value) = constraint
            .attribute(*detail)
            .or(constraint.attribute("first-action"))
        {
            let name = if tag == "rsc_order" { "action" } else { "role" };
            write!(written, r#" {name}="{value}""#).unwrap();
        }
        let resource = constraint.attribute(*reference)?;
        write!(
            written,
            r#"><resource_ref id="{resource}"/></resource_set>"#
        )
        .unwrap();
    }
    written.extend(constraint.children().map(|child| &text[child.range()]));
    Some(format!("{written}</{tag}>"))
}

fn rewritten(text: &str) -> String {
    let mut changed = text.to_owned();
    for constraint in Document::parse(text)
        .iter()
        .flat_map(|document| document.descendants().rev())
    {
        if let Some(sets) = as_sets(text, constraint) {
            changed.replace_range(constraint.range(), &sets);
        }
    }
    changed
}

fn findings(
    rules: &[&'static Rule],
    example: &Example,
    edit: fn(&str) -> String,
) -> BTreeSet<(&'static str, Severity, String)> {
    let texts = example
        .texts()
        .map(|(name, text)| SourceFile::new(name, edit(&unmark(text).0)));
    let report = linter(rules, example).report_only(&texts.collect::<Vec<_>>());
    let constraint = |id: &str| id.split(SET_MARK).next().unwrap().to_owned();
    let findings = report.findings();
    findings
        .map(|finding| {
            (
                finding.rule.id,
                finding.severity,
                constraint(&finding.subject.id),
            )
        })
        .collect()
}

#[test]
#[ignore = "slow: many combinations"]
fn sets_get_the_findings_of_plain_constraints() {
    let is_about_meaning =
        |rule: &&Rule| rule.area != Area::Schema && !ABOUT_SYNTAX.contains(&rule.id);
    let rules: Vec<_> = ALL.iter().copied().filter(is_about_meaning).collect();
    let (mut count, mut differences) = (0, Vec::new());
    for rule in &rules {
        for example in cases::all(rule) {
            let (text, _) = unmark(example.xml);
            if rewritten(&text) == text {
                continue;
            }

            count += 1;
            let [plain, sets] =
                [str::to_owned, rewritten].map(|edit| findings(&rules, example, edit));
            for finding in plain.symmetric_difference(&sets) {
                let form = if plain.contains(finding) {
                    "without"
                } else {
                    "with"
                };
                differences.push(format!(
                    "only {form} sets: {finding:?} in {}: {}",
                    rule.id, example.title
                ));
            }
        }
    }
    assert!(differences.is_empty(), "\n{}", differences.join("\n"));
    assert!(count > 500, "{count}");
}
