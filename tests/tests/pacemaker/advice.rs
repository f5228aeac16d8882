//! Damages the fence devices of healthy clusters, applies each suggested command and fix alone, and lints again.
//!
//! The finding must be gone, there must be no new error, and no node may be fenced through another machine. A repair
//! may reveal another damage of the same cluster, so the result is compared with each subset of the damages.

#![expect(
    clippy::print_stdout,
    reason = "this file has only tests, which print their figures"
)]

mod agents;
mod clusters;
mod damage;

use std::collections::{BTreeMap, BTreeSet};

use cib_lint::{Config, Linter, Report, ReportedFinding, Severity};
use cib_model::change::{Change, Commands};
use cib_model::cluster::Connection;
use cib_model::input::Companions;
use cib_model::schema::ValidationReport;
use cib_model::text::{Language, apply_edits};
use cib_model::{Cluster, SourceFile, parse};
use cib_rules::Context;
use cib_rules::finding::Subject;
use cib_tests::cib_file::CibFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::random::Random;
use cib_tests::run::Invocation;
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;
use clusters::Layout;
use damage::{Damage, LISTS};

/// A command or fix of a finding.
struct Suggestion {
    rule: &'static str,
    subject: Subject,
    message: String,
    changes: Vec<Change>,
    /// The text after the fix, if there is one.
    fixed: Option<String>,
}

/// The findings of a configuration, and the machines that it stops.
struct State {
    report: Report,
    /// Each node with a host and a plug through which it is fenced.
    machines: BTreeSet<[String; 3]>,
}

/// A damaged cluster, and its states with each subset of the damages. The last state has them all.
struct Case {
    layout: Layout,
    states: Vec<State>,
}

impl State {
    fn new(xml: &str) -> Self {
        let source = SourceFile::new("cib.xml", xml);
        let report = Linter::new(Config::default()).report_only(std::slice::from_ref(&source));
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let has_error = report.findings().any(|it| it.severity == Severity::Error);
        let unfenceable = cluster.unfenceable_nodes(&Companions::default()).count();
        assert!(
            has_error || unfenceable == 0,
            "no error for an unfenceable node:\n{xml}"
        );
        let mut machines = BTreeSet::new();
        for device in cluster.fence_devices() {
            let endpoint = cluster.endpoint(device).map(|endpoint| endpoint.host);
            let is_implicit = device.known.is_some_and(|agent| agent.endpoint.is_empty());
            let Some(host) = endpoint.or(is_implicit.then(String::new)) else {
                continue;
            };
            if cluster.connection(device) == Connection::Refused {
                continue;
            }
            let nodes = cluster.nodes().unwrap().iter().map(|node| &*node.name);
            for node in nodes.filter(|node| device.can_fence(node) == Some(true)) {
                let plug = if agents::is_board(device.agent()) {
                    ""
                } else {
                    cluster.plug(device, node).unwrap_or(node)
                };
                machines.insert([node, &host, plug].map(str::to_owned));
            }
        }
        Self { report, machines }
    }

    /// Counts the findings of the rule about the same object, and those with the same message. The first count misses
    /// that a repair reveals the next mistake in a value, and the second that a report masks parts of messages.
    fn counts(&self, suggestion: &Suggestion) -> [usize; 2] {
        let count = |is_same: &dyn Fn(&ReportedFinding) -> bool| {
            let findings = self.report.findings();
            findings
                .filter(|it| it.rule.id == suggestion.rule && is_same(it))
                .count()
        };
        [
            count(&|it| it.subject == suggestion.subject),
            count(&|it| it.message == suggestion.message),
        ]
    }

    fn errors(&self) -> impl Iterator<Item = String> {
        let errors = self
            .report
            .findings()
            .filter(|it| it.severity == Severity::Error);
        errors.map(|it| format!("{} {}", it.rule.id, it.subject))
    }
}

impl Case {
    fn new(random: &mut Random, agents: &[&'static str]) -> Self {
        let healthy = Layout::healthy(random, agents);
        let damages: Vec<_> = (0..=random.below(3))
            .map(|_| Damage(random.number()))
            .collect();
        let subsets = (0..1 << damages.len()).map(|subset| {
            let mut layout = healthy.clone();
            let chosen = damages
                .iter()
                .enumerate()
                .filter(|(at, _)| subset >> at & 1 == 1);
            chosen.for_each(|(_, damage)| damage.apply(&mut layout));
            layout
        });
        let mut layouts: Vec<_> = subsets.collect();
        let states: Vec<_> = layouts.iter().map(|it| State::new(&it.xml())).collect();
        let serious = states[0]
            .report
            .findings()
            .find(|it| it.severity > Severity::Info);
        assert!(serious.is_none(), "{serious:?}\n{}", healthy.xml());
        Self {
            layout: layouts.pop().unwrap(),
            states,
        }
    }

    fn suggestions(&self) -> Vec<Suggestion> {
        let source = SourceFile::new("cib.xml", self.layout.xml());
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let (validation, companions) = (
            ValidationReport::new(&parsed, None, None),
            Companions::default(),
        );
        let commands = Commands::new(&cluster, Language::Crm);
        let mut cx = Context::new(&cluster, &validation, &companions);
        let mut suggestions = Vec::new();
        for rule in cib_rules::ALL {
            (rule.check)(&mut cx);
            for finding in cx.take_findings() {
                let edits = finding.fix.as_ref().map(|fix| &fix.edits);
                let changes = match edits.filter(|_| finding.changes.is_empty()) {
                    Some(edits) => commands.changes_by(edits),
                    None => finding.changes,
                };
                suggestions.push(Suggestion {
                    rule: rule.id,
                    subject: finding.subject,
                    message: finding.message,
                    changes,
                    fixed: edits.map(|edits| apply_edits(source.text(), edits)),
                });
            }
        }
        // The user must fill in the placeholder for a missing parameter.
        suggestions.retain(|it| {
            it.rule != "parameter-missing" && (it.fixed.is_some() || !it.changes.is_empty())
        });
        suggestions
    }

    /// Describes the harm of a suggestion that led to `xml`.
    fn harm(&self, suggestion: &Suggestion, xml: &str) -> Option<String> {
        let after = State::new(xml);
        let (before, others) = self.states.split_last().unwrap();
        let errors: BTreeSet<_> = self.states.iter().flat_map(State::errors).collect();
        // A new list must not confirm what the broken one did.
        let rewrites_list = suggestion.changes.iter().any(
            |it| matches!(it, Change::Value { name, value: Some(_), .. } if LISTS.contains(&&**name)),
        );
        let states = others.iter().chain((!rewrites_list).then_some(before));
        let machines: BTreeSet<_> = states.flat_map(|it| &it.machines).collect();
        let mut counts = after
            .counts(suggestion)
            .into_iter()
            .zip(before.counts(suggestion));
        let harm = if counts.all(|(after, before)| after >= before) {
            "the finding remains".to_owned()
        } else if let Some(error) = after.errors().find(|it| !errors.contains(it)) {
            format!("new error: {error}")
        } else {
            format!(
                "another machine: {:?}",
                after.machines.iter().find(|it| !machines.contains(it))?
            )
        };
        let Suggestion {
            rule,
            message,
            changes,
            ..
        } = suggestion;
        Some(format!(
            "{rule}: {harm}\n  {message}\n  {changes:?}\n  {:?}",
            self.layout
        ))
    }

    /// Runs the command of a suggestion on a file, without a network. Returns `None` if the tool has no such command.
    fn run(&self, suggestion: &Suggestion, tool: Language) -> Option<Result<String, String>> {
        let source = SourceFile::new("cib.xml", self.layout.xml());
        let parsed = parse(&source).unwrap();
        let command = Commands::new(&Cluster::new(&parsed, None), tool).of(&suggestion.changes)?;
        let file = CibFile::with(source.text().as_bytes()).unwrap();
        let home = tempfile::tempdir().unwrap();
        // Both tools refuse to change a device that has other mistakes, unless they are forced.
        let force = if self.states.len() > 2 { "--force" } else { "" };
        let script = format!(
            r#"pcs() {{ command pcs {force} -f "$CIB_file" "$@"; }}; crm() {{ command crm {force} "$@"; }}; {command}"#
        );
        let shell = Invocation::new("unshare").args(["--net", "sh", "-c", &script]);
        let ran = shell
            .env("CIB_file", file.path())
            .env("HOME", home.path())
            .run()
            .unwrap();
        Some(match ran.code {
            0 => Ok(file.text().unwrap()),
            _ => Err(format!(
                "{}: `{command}` fails: {}",
                suggestion.rule, ran.stderr
            )),
        })
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn suggestions_repair_damage_and_do_no_harm() {
    let rules = try_suggestions(agents::LIBVIRT_AND_IPMI);
    assert!(rules.len() >= 20, "{rules:?}");
}

#[test]
#[ignore = "slow: many combinations"]
fn suggestions_for_other_agents_do_no_harm() {
    let rules = try_suggestions(agents::OTHERS);
    assert!(rules.len() >= 12, "{rules:?}");
}

/// Checks the suggestions for damaged clusters with these agents, and counts them by rule.
fn try_suggestions(agents: &[&'static str]) -> BTreeMap<&'static str, usize> {
    let random = &mut Random::new(seed());
    let (mut tried, mut harms) = (BTreeMap::<_, usize>::new(), Vec::new());
    let clusters = sample_or_full(300, 5000);
    for _ in 0..clusters {
        let case = Case::new(random, agents);
        for suggestion in case.suggestions() {
            *tried.entry(suggestion.rule).or_default() += 1;
            let mut changed = case.layout.clone();
            suggestion
                .changes
                .iter()
                .for_each(|change| changed.apply(change));
            let changed = (!suggestion.changes.is_empty()).then(|| changed.xml());
            let mut results = changed.iter().chain(&suggestion.fixed);
            harms.extend(results.find_map(|xml| case.harm(&suggestion, xml)));
        }
    }
    println!(
        "{clusters} clusters, {} suggestions: {tried:#?}",
        tried.values().sum::<usize>()
    );
    assert!(
        harms.is_empty(),
        "{} did harm:\n{}",
        harms.len(),
        harms.join("\n")
    );
    tried
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn real_tools_repair_damage_and_do_no_harm() {
    if !require(
        "suggested fencing commands with crm and pcs",
        &[Tool::Cibadmin, Tool::Crm, Tool::Pcs],
    ) {
        return;
    }
    if !Invocation::new("unshare")
        .args(["--net", "true"])
        .run()
        .is_ok_and(|ran| ran.code == 0)
    {
        return announce(
            "suggested fencing commands with crm and pcs",
            "root, and namespaces",
        );
    }
    let random = &mut Random::new(seed());
    let (mut tried, mut harms, mut commands) = (BTreeMap::<_, usize>::new(), Vec::new(), 0);
    for _ in 0..sample_or_full(100, 1000) {
        let case = Case::new(random, agents::LIBVIRT_AND_IPMI);
        for suggestion in case.suggestions() {
            let count = tried.entry(suggestion.rule).or_default();
            *count += 1;
            let is_sampled = *count <= sample_or_full(1, 6);
            let tools = [Language::Crm, Language::Pcs]
                .into_iter()
                .filter(|_| is_sampled);
            for result in tools.filter_map(|tool| case.run(&suggestion, tool)) {
                commands += 1;
                harms.extend(result.map_or_else(Some, |xml| case.harm(&suggestion, &xml)));
            }
        }
    }
    println!("{commands} commands of {} rules", tried.len());
    assert!(
        harms.is_empty(),
        "{} did harm:\n{}",
        harms.len(),
        harms.join("\n")
    );
    assert!(commands >= 20);
}
