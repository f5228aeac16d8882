//! Maps each check of other tools to the cib-lint rules that cover it, and lists the totals in
//! `docs/reference/accuracy.md`, and every check in `coverage.md` beside this file.
//!
//! The tables in `coverage/` have one entry per check, grouped by area, with the equivalent rules or the reason why
//! there are none. `UPDATE=1` rewrites both pages.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

use cib_rules::{Area, find};
use serde::Deserialize;

use crate::accuracy_page::assert_section_up_to_date;

/// The total number of checks in the other tools, so that an entry cannot be lost from the tables unnoticed.
const CHECKS: usize = 535;

/// The tools whose checks were reviewed.
const PEERS: [&str; 8] = [
    "azure",
    "crm_verify",
    "crmsh",
    "ha_cluster",
    "hawk",
    "pacemaker-log",
    "pcs",
    "trento",
];

#[derive(Deserialize)]
struct Table {
    check: Vec<Check>,
}

/// A check of another tool.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Check {
    name: String,
    peers: BTreeSet<String>,
    /// The rules that find the same problem.
    #[serde(default)]
    rules: Vec<String>,
    /// The reason why no rule covers the check.
    reason: Option<Reason>,
    note: Option<String>,
}

/// A reason why no rule covers a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Reason {
    NotInFiles,
    WriteTime,
    Obsolete,
    NotAMistake,
}

impl Reason {
    const ALL: [Self; 4] = [
        Self::NotInFiles,
        Self::WriteTime,
        Self::Obsolete,
        Self::NotAMistake,
    ];

    const fn label(self) -> &'static str {
        match self {
            Self::NotInFiles => "not in files",
            Self::WriteTime => "about a change",
            Self::Obsolete => "obsolete",
            Self::NotAMistake => "not a mistake",
        }
    }

    const fn meaning(self) -> &'static str {
        match self {
            Self::NotInFiles => {
                "needs the host, the network or the present state, which are not in the files"
            }
            Self::WriteTime => "checks a change that a tool is about to make, not a configuration",
            Self::Obsolete => "is about a feature that no supported release has",
            Self::NotAMistake => "reports something harmless, or only describes a tool",
        }
    }
}

/// Loads the checks of an area.
fn checks(area: Area) -> Vec<Check> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/other_tools/coverage");
    let path = folder.join(format!("{area}.toml"));
    let table: Table = toml::from_str(&fs::read_to_string(path).unwrap()).unwrap();
    table.check
}

fn tables() -> Vec<(Area, Vec<Check>)> {
    let mut areas = Area::ALL.to_vec();
    areas.sort_by_key(|area| area.name());
    let tables = areas.into_iter().map(|area| (area, checks(area)));
    tables.collect()
}

#[test]
fn every_check_has_rules_or_a_reason() {
    let mut names = BTreeSet::new();
    for (area, checks) in tables() {
        for check in checks {
            let name = format!("{area}: {}", check.name);
            assert!(names.insert(check.name), "{name} stands there twice");
            let peers = check
                .peers
                .iter()
                .find(|peer| !PEERS.contains(&peer.as_str()));
            assert_eq!(peers, None, "{name}: who is that?");
            let missing = check.rules.iter().find(|id| find(id).is_none());
            assert_eq!(missing, None, "{name}: there is no such rule");
            let is_decided = check.rules.is_empty() == check.reason.is_some();
            assert!(is_decided, "{name}: rules, or a reason");
            assert!(
                check.reason.is_none() || check.note.is_some(),
                "{name}: why?"
            );
        }
    }
    assert_eq!(names.len(), CHECKS);
}

fn totals_section(tables: &[(Area, Vec<Check>)]) -> String {
    let checks = tables.iter().flat_map(|(_, checks)| checks);
    let covered = checks.filter(|check| !check.rules.is_empty()).count();
    format!(
        "Together, `crm_verify`, Pacemaker's daemons, crmsh, pcs, hawk, the SAP checks of Trento and Azure, and the Ansible role \
         `ha_cluster` have {CHECKS} checks.\n\
         For {covered} of them, cib-lint has a rule that finds the same problem. The repository lists\n\
         [every check with its rules](../../tests/tests/other_tools/coverage.md), or the reason why it has none.\n"
    )
}

fn checks_page(tables: &[(Area, Vec<Check>)]) -> String {
    let mut page = String::from(
        "# Checks of other tools, by area\n\n\
         This page is generated from the files in `coverage/`. The manual has the [totals](../../../docs/reference/accuracy.md#coverage).\n\n",
    );
    write_reasons(&mut page);
    for (area, checks) in tables {
        write!(
            page,
            "\n## {area}\n\n| check | tool | cib-lint |\n|---|---|---|\n"
        )
        .unwrap();
        for check in checks {
            let peers: Vec<_> = check.peers.iter().map(String::as_str).collect();
            let _ = writeln!(
                page,
                "| {} | {} | {} |",
                check.name,
                peers.join(", "),
                coverage_cell(check)
            );
        }
    }
    page
}

/// Explains the reasons why a check has no rule.
fn write_reasons(page: &mut String) {
    page.push_str("| no rule | the check |\n|---|---|\n");
    for reason in Reason::ALL {
        let _ = writeln!(page, "| {} | {} |", reason.label(), reason.meaning());
    }
}

/// Formats the table cell with a check's rules, or the reason why it has none.
fn coverage_cell(check: &Check) -> String {
    let link = |id: &String| format!("[`{id}`](../../../docs/reference/rules/{id}.md)");
    let rules: Vec<_> = check.rules.iter().map(link).collect();
    let reason = check.reason.map(|reason| format!("*{}*", reason.label()));
    let what = reason.unwrap_or_else(|| rules.join(", "));
    match &check.note {
        Some(note) => format!("{what}: {note}"),
        None => what,
    }
}

#[test]
fn coverage_pages_are_up_to_date() {
    let tables = tables();
    assert_section_up_to_date("Coverage", &totals_section(&tables));

    let name = "tests/other_tools/coverage.md";
    let page = checks_page(&tables);
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(name);
    if env::var_os("UPDATE").is_some() {
        fs::write(&path, &page).unwrap();
    }
    let written = fs::read_to_string(&path).unwrap_or_default();
    assert!(written == page, "{name} is out of date: run with UPDATE=1");
}
