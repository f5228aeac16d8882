//! The clusters on which suggestions are tried, and their suggestions as the JSON report has them.

use std::collections::BTreeSet;

use cib_lint::{Config, Linter, Review, Safety};
use cib_model::text::Language;
use cib_model::{SourceFile, facts, parse};
use cib_rules::{ALL, Example, Rule};
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::release::{DEBIAN_12, downgrade};
use cib_tests::sample_size::sample_or_full;
use cib_tests::{corpus, pacemaker_release};
use serde_json::Value;

use crate::drill::prepared;

const NODES: &str = r#"<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>"#;

/// A CIB that the real tools can change, with its related files and settings.
pub(super) struct Case {
    pub(super) name: String,
    pub(super) cib: String,
    files: &'static [(&'static str, &'static str)],
    config: Config,
}

/// The command of one tool for a finding, and its announced effect.
pub(super) struct Suggestion {
    pub(super) rule: &'static str,
    pub(super) tool: Language,
    pub(super) command: String,
    pub(super) summary: Option<String>,
    /// The actions, such as `restart vip`. `None` if they were not simulated.
    pub(super) actions: Option<BTreeSet<String>>,
    /// The CIB after the fix of the same finding, if it has one.
    pub(super) fixed: Option<String>,
}

impl Case {
    pub(super) fn linter(&self, rule: Option<&str>, tool: Language) -> Linter {
        let mut config = self.config.clone();
        config.rules.retain(|it| rule.is_none_or(|id| id == it.id));
        config.commands = Some(tool);
        Linter::new(config)
    }

    fn review(&self, cib: &str, rule: Option<&str>, tool: Language) -> Review {
        let sources = [("cib.xml", cib)]
            .into_iter()
            .chain(self.files.iter().copied());
        let sources: Vec<_> = sources
            .map(|(name, text)| SourceFile::new(name, text))
            .collect();
        self.linter(rule, tool).review(&sources)
    }

    /// Returns the number of findings of a rule in a version of the CIB.
    pub(super) fn count(&self, rule: &str, cib: &str) -> usize {
        self.review(cib, Some(rule), Language::Xml)
            .report
            .findings()
            .count()
    }

    pub(super) fn rules_with_fixes(&self) -> BTreeSet<&'static str> {
        let report = self.review(&self.cib, None, Language::Xml).report;
        let fixable = report.findings().filter(|it| {
            it.fix
                .as_ref()
                .is_some_and(|fix| fix.safety > Safety::Manual)
        });
        fixable.map(|it| it.rule.id).collect()
    }

    /// Returns the summary of the effect of each finding of a rule.
    pub(super) fn effects(&self, rule: &str) -> Vec<Option<String>> {
        let json = serde_json::to_value(self.review(&self.cib, Some(rule), Language::Pcs)).unwrap();
        let findings = json["findings"].as_array().unwrap().iter();
        findings
            .map(|it| it["effect"]["summary"].as_str().map(str::to_owned))
            .collect()
    }

    /// Returns the suggestions of crm and pcs for each finding that has any.
    pub(super) fn suggestions(&self, rule: Option<&str>) -> Vec<Vec<Suggestion>> {
        let [by_crm, by_pcs] = [Language::Crm, Language::Pcs].map(|tool| {
            let mut json = serde_json::to_value(self.review(&self.cib, rule, tool)).unwrap();
            let findings: Vec<Value> = serde_json::from_value(json["findings"].take()).unwrap();
            findings
                .into_iter()
                .map(move |it| Suggestion::new(&it, tool, &self.cib))
        });
        let pairs = by_crm
            .zip(by_pcs)
            .map(|(crm, pcs)| crm.into_iter().chain(pcs).collect::<Vec<_>>());
        pairs.filter(|it| !it.is_empty()).collect()
    }
}

impl Suggestion {
    fn new(finding: &Value, tool: Language, cib: &str) -> Option<Self> {
        let (_, command) = finding["help"].as_str()?.split_once('\n')?;
        let effect = &finding["effect"];
        let list = |name: &str| effect[name].as_array().unwrap().iter();
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let actions =
            list("actions").map(|it| format!("{} {}", text(&it["action"]), text(&it["resource"])));
        let fenced = list("fenced").map(|it| format!("fence {}", text(it)));
        let unfenced = list("unfenced").map(|it| format!("unfence {}", text(it)));
        Some(Self {
            rule: cib_rules::find(&text(&finding["rule"]))?.id,
            tool,
            command: command.trim_matches('`').to_owned(),
            summary: effect["summary"].as_str().map(str::to_owned),
            actions: effect["reason"]
                .is_null()
                .then(|| actions.chain(fenced).chain(unfenced).collect()),
            fixed: finding["fix"]["edits"]
                .as_array()
                .filter(|edits| !edits.is_empty())
                .map(|edits| apply(cib, edits)),
        })
    }
}

fn apply(cib: &str, edits: &[Value]) -> String {
    let mut text = cib.to_owned();
    for edit in edits.iter().rev() {
        let [start, end] = ["start", "end"].map(|it| edit[it].as_u64().unwrap());
        let range = usize::try_from(start).unwrap()..usize::try_from(end).unwrap();
        text.replace_range(range, edit["text"].as_str().unwrap());
    }
    text
}

/// Returns the bad examples of all rules, each with its rule.
pub(super) fn examples() -> impl Iterator<Item = (&'static str, Case)> {
    ALL.iter().flat_map(|rule| {
        let examples = sample_or_full(rule.bad.get(..1).unwrap_or_default(), cases::bad(rule));
        examples
            .iter()
            .filter_map(|it| Some((rule.id, example(rule, it)?)))
    })
}

fn example(rule: &Rule, example: &Example) -> Option<Case> {
    let text = unmark(example.xml).0;
    parse(&SourceFile::new("example", text.as_str())).ok()?;
    let (mut cib, schema) = whole_document(&text);
    if !cib.contains(" crm_feature_set=") {
        cib = cib.replacen("<cib ", r#"<cib crm_feature_set="3.16.1" "#, 1);
    }
    if !cib.contains("<status") {
        cib = cib.replace("\n</cib>", "\n  <status/>\n</cib>");
    }
    let mut config = Config::default();
    // Most examples are written for the newest release, but Pacemaker 2.0 needs other role names in commands.
    let older = Some(pacemaker_release()).filter(|release| *release < DEBIAN_12);
    config.pacemaker = example
        .pacemaker
        .or(older)
        .or(Some(facts::newest_release()));
    config.target = example.target;
    config.platform = example.platform.and_then(facts::platform);
    config.now = example.now;
    config.profiles = example
        .profiles
        .iter()
        .map(|name| facts::profile(name).unwrap())
        .collect();
    let mut case = Case {
        name: example.title.to_owned(),
        cib: downgrade(&cib),
        files: example.files,
        config,
    };
    // Some commands read the agent's metadata, and nothing runs without nodes, or with fencing but no device.
    let steps: [fn(&str) -> Option<String>; 3] = [
        |cib| {
            Some(cib.replace(
                r#"provider="example" type="database""#,
                r#"provider="pacemaker" type="Stateful""#,
            ))
        },
        |cib| Some(cib.replace("<nodes/>", NODES)),
        |cib| {
            prepared::with_status(&cib.replace("<crm_config/>", r#"<crm_config><cluster_property_set id="cib-bootstrap-options"> </cluster_property_set></crm_config>"#))
        },
    ];
    let findings = case.count(rule.id, &case.cib);
    for step in steps {
        if let Some(cib) = step(&case.cib).filter(|cib| case.count(rule.id, cib) == findings) {
            case.cib = cib;
        }
    }
    (schema != "none").then_some(case)
}

/// Returns the clusters of the corpus, except for the largest ones, for which the tools need seconds.
pub(super) fn real_clusters(what: &str) -> Option<impl Iterator<Item = Case>> {
    let files = corpus::files(what).unwrap()?.into_iter();
    Some(
        files
            .filter(|it| it.bytes.len() < 60_000)
            .filter_map(|file| {
                let cib = std::str::from_utf8(&file.bytes).ok()?;
                // The oracle ignores a status section that has no resource history.
                let cib = if cib.contains("<lrm_rsc_op") {
                    prepared::with_status(cib)?
                } else {
                    prepared::without_status(cib)?
                };
                let mut config = Config::default();
                config.pacemaker = Some(pacemaker_release());
                Some(Case {
                    name: file.path.file_stem()?.to_string_lossy().into_owned(),
                    cib,
                    files: &[],
                    config,
                })
            }),
    )
}
