//! A dependency mistake added to a cluster from a guide is found, and the original has no such finding.

use std::fs;
use std::ops::Range;
use std::path::Path;

use cib_lint::{Config, Linter, Severity};
use cib_model::{Cluster, SourceFile, parse};
use cib_rules::find;
use cib_tests::lint::ReportOnly as _;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Mistakes {
    mistake: Vec<Mistake>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Mistake {
    file: String,
    rule: String,
    #[serde(default)]
    remove: Vec<String>,
    swap: Option<[String; 2]>,
    write: Option<[String; 2]>,
}

impl Mistake {
    fn apply(&self, text: &str) -> String {
        let mut mistaken = text.to_owned();
        for id in &self.remove {
            let place = constraint_range(&mistaken, id);
            mistaken.replace_range(place, "");
        }
        if let Some([first, then]) = &self.swap {
            let [first, then] = [first, then].map(|id| resource_range(text, id));
            let between = &text[first.end..then.start];
            let swapped = [&text[then.clone()], between, &text[first.clone()]].concat();
            mistaken.replace_range(first.start..then.end, &swapped);
        }
        if let Some([written, instead]) = &self.write {
            mistaken = mistaken.replacen(written, instead, 1);
        }
        mistaken
    }
}

/// Returns the byte range of a constraint.
fn constraint_range(text: &str, id: &str) -> Range<usize> {
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let orders = parsed.cib.orders().map(|it| (&it.id, it.place));
    let colocations = parsed.cib.colocations().map(|it| (&it.id, it.place));
    let mut all = orders.chain(colocations);
    let found = all.find(|(own, _)| own.as_ref().is_some_and(|own| own.as_str() == id));
    found
        .unwrap_or_else(|| panic!("there is no {id}"))
        .1
        .whole
        .range()
}

/// Returns the byte range of a resource.
fn resource_range(text: &str, id: &str) -> Range<usize> {
    let source = SourceFile::new("cib.xml", text);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    cluster.resource(id).unwrap().place().whole.range()
}

/// Counts the warnings and errors of one rule.
fn count_warnings(rule: &str, text: String) -> usize {
    let mut config = Config::default();
    config.rules = vec![find(rule).unwrap()];
    let report = Linter::new(config).report_only(&[SourceFile::new("cib.xml", text)]);
    let findings = report.findings();
    findings
        .filter(|it| it.severity >= Severity::Warning)
        .count()
}

#[test]
fn finds_dependency_mistakes() {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let table = fs::read_to_string(here.join("tests/catalogue/needs/mistakes.toml")).unwrap();
    let table = toml::from_str::<Mistakes>(&table).unwrap().mistake;
    assert!(table.len() >= 25);
    let mut wrong = Vec::new();
    for mistake in table {
        let path = here.join(format!("fixtures/healthy/{}.xml", mistake.file));
        let text = fs::read_to_string(path).unwrap();
        let mistaken = mistake.apply(&text);
        assert_ne!(mistaken, text, "{mistake:?}");
        let [before, after] = [text, mistaken].map(|text| count_warnings(&mistake.rule, text));
        // Removing a set constraint can cause more than one finding.
        if before != 0 || after == 0 {
            wrong.push(format!("{before} before, {after} after: {mistake:?}"));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
}

#[test]
fn copied_agent_lowers_severity() {
    let warnings = |provider: &str| {
        let text = format!(
            r#"<resources><primitive id="db" class="ocf" provider="{provider}" type="pgsql"><instance_attributes id="p">
<nvpair id="p1" name="pgdata" value="/srv/pg"/></instance_attributes></primitive>
<primitive id="files" class="systemd" type="srv.mount"/></resources>"#
        );
        count_warnings(
            "needed-resource-elsewhere",
            format!("<configuration>{text}<constraints/></configuration>"),
        )
    };
    assert_eq!([warnings("heartbeat"), warnings("example")], [1, 0]);
}
