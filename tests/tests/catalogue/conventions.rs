//! The conventions for the names and texts of rules.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cib_rules::internal::{
    CHANGE_CAUSES_OUTAGE, DISK_OF_ANOTHER_CLUSTER, MACHINE_OF_ANOTHER_CLUSTER,
    MACHINE_OF_ANOTHER_NODE,
};
use cib_rules::{ALL, Example, Rule, find};
use cib_tests::cases;

use crate::example_reports::findings;
use crate::layers::rust_files;

#[test]
fn rule_ids_are_sorted_and_unique() {
    let ids: Vec<_> = ALL.iter().map(|rule| rule.id).collect();
    let sorted: BTreeSet<_> = ids.iter().copied().collect();
    assert_eq!(ids, sorted.into_iter().collect::<Vec<_>>());
}

#[test]
fn finds_rule_by_id() {
    for rule in ALL {
        assert_eq!(find(rule.id).map(|found| found.id), Some(rule.id));
    }
}

#[test]
fn rule_file_matches_id_and_area() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../rules/src/catalogue");
    for rule in ALL {
        let file = format!("{}.rs", rule.id.replace('-', "_"));
        let area = rule.area.name().replace('-', "_");
        let files = rust_files(&folder.join(area));
        assert!(files.iter().any(|path| path.ends_with(&file)), "{file}");
    }
}

#[test]
fn every_case_file_belongs_to_a_rule() {
    let files: BTreeSet<_> = ALL.iter().map(|rule| cases::file(rule)).collect();
    for area in fs::read_dir(cases::folder()).unwrap() {
        let area = area.unwrap().path();
        if area.is_dir() {
            for file in fs::read_dir(area).unwrap() {
                let file = file.unwrap().path();
                assert!(files.contains(&file), "{}", file.display());
            }
        }
    }
}

/// A rule's page should fit on one screen.
#[test]
fn rule_has_few_bad_examples_and_one_good() {
    for rule in ALL {
        let shown = (rule.bad.len(), rule.good.len());
        // An example is one configuration, and these rules need two.
        let needs_two = [
            CHANGE_CAUSES_OUTAGE,
            DISK_OF_ANOTHER_CLUSTER,
            MACHINE_OF_ANOTHER_CLUSTER,
            MACHINE_OF_ANOTHER_NODE,
        ]
        .contains(rule);
        assert_eq!(
            matches!(shown, (1 | 2, 1)),
            !needs_two,
            "{}: {shown:?}",
            rule.id
        );
    }
}

#[test]
fn ids_name_the_problem_not_the_fix() {
    const CURES: [&str; 8] = [
        "avoid", "use", "prefer", "no-use", "enable", "should", "check", "require",
    ];
    for rule in ALL {
        let kebab = |c: char| c.is_ascii_lowercase() || c == '-';
        assert!(rule.id.chars().all(kebab), "{}", rule.id);
        for cure in CURES {
            assert!(!rule.id.starts_with(&format!("{cure}-")), "{}", rule.id);
        }
    }
}

#[test]
fn every_rule_is_documented() {
    for rule in ALL {
        let id = rule.id;
        assert!(
            rule.summary.chars().count() <= 80 && !rule.summary.ends_with('.'),
            "{id}"
        );
        assert!(rule.why.ends_with('.') && rule.why.len() > 40, "{id}");
        assert!(rule.remedy.ends_with('.') && rule.remedy.len() > 15, "{id}");
        assert!(!rule.references.is_empty(), "{id}");
        assert!(
            rule.references
                .iter()
                .all(|page| page.starts_with("https://")),
            "{id}"
        );
        assert!(rule.since.split('.').count() == 3, "{id}");
    }
}

/// Catches mistakes from wrapping string literals by hand or escaping quotes twice.
#[test]
fn texts_have_no_split_names_or_stray_backslashes() {
    for rule in ALL {
        let titles = cases::all(rule).map(|example| example.title);
        for text in [rule.summary, rule.why, rule.remedy]
            .into_iter()
            .chain(titles)
        {
            assert!(
                !has_broken_name(text) && !text.contains('\\'),
                "{}: {text}",
                rule.id
            );
        }
    }

    for (rule, example, text) in finding_texts() {
        let is_quoted = |part: &str| example.texts().any(|(_, own)| own.contains(part));
        let is_plain = |part: &str| !part.contains('\\') || is_quoted(part);
        assert!(
            !has_broken_name(text) && text.split('`').all(is_plain),
            "{}: {text}",
            rule.id
        );
    }
}

/// Returns whether a text contains a name split after a hyphen, such as `failure- timeout`.
fn has_broken_name(text: &str) -> bool {
    let is_letter = |c: char| c.is_ascii_lowercase();
    text.match_indices("- ").any(|(at, hyphen)| {
        text[..at].ends_with(is_letter) && text[at + hyphen.len()..].starts_with(is_letter)
    })
}

/// Phrases that confused readers and have plainer equivalents.
const CONFUSING_PHRASES: [&str; 16] = [
    " is none",
    " are none",
    " stands ",
    " says ",
    " of its own accord",
    " and the like",
    " takes for ",
    " passes over",
    " reckon",
    " whom ",
    " nobody ",
    " somebody ",
    " anybody ",
    " that there is not",
    " shoots",
    " from then on",
];

#[test]
fn texts_avoid_confusing_phrases() {
    let of_rules = ALL
        .iter()
        .flat_map(|rule| [rule.summary, rule.why, rule.remedy].map(|text| (rule.id, text)));
    let of_findings = finding_texts().map(|(rule, _, text)| (rule.id, text.as_str()));
    for (id, text) in of_rules.chain(of_findings) {
        let words = format!(" {} ", text.to_lowercase());
        let found = CONFUSING_PHRASES
            .iter()
            .find(|phrase| words.contains(*phrase));
        assert!(
            found.is_none(),
            "{id}: readers stumble over {found:?}; write it in plainer words: {text}"
        );
    }
}

#[test]
fn findings_have_no_unfilled_placeholders() {
    for (rule, example, text) in finding_texts() {
        let is_of_user = example.texts().any(|(_, own)| own.contains('{'));
        assert!(is_of_user || !text.contains('{'), "{}: {text}", rule.id);
    }
}

/// Returns every message, help text, fix title and label of the findings for the examples.
fn finding_texts() -> impl Iterator<Item = (&'static Rule, &'static Example, &'static String)> {
    findings().flat_map(|(example, finding)| {
        [&finding.message, &finding.primary.text]
            .into_iter()
            .chain(&finding.help)
            .chain(finding.fix.iter().map(|fix| &fix.title))
            .chain(finding.related.iter().map(|place| &place.text))
            .map(move |text| (finding.rule, example, text))
    })
}
