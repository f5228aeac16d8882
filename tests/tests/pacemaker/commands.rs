//! Applies suggested commands with the real crmsh and pcs, and fixes, to the examples of the rules and to real clusters.
//!
//! The finding must be gone, a command must do what the fix does and change only what it names, and `crm_simulate` must have no action on a service
//! that was not announced. [`super::diff`] describes the program that runs `crm_simulate`.

#![expect(
    clippy::print_stdout,
    reason = "this file has only tests, which print their figures"
)]

mod cases;
mod known;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use cases::{Case, Suggestion};
use cib_lint::Safety;
use cib_model::diff::{ChangeKind, ObjectKind, changes_between};
use cib_model::text::Language;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::cib_file::CibFile;
use cib_tests::differences::Differences;
use cib_tests::pacemaker_release;
use cib_tests::run::Invocation;
use cib_tests::sample_size::{one_in, sample_or_full};
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;

use crate::diff;

/// Shell wrappers for the tools. pcs is pointed at the file. Both refuse to change a CIB with other mistakes, as most
/// examples have, so the wrappers force the change as a user would.
const TOOL_WRAPPERS: &str = r#"
pcs() { command pcs -f "$CIB_file" "$@" || command pcs --force -f "$CIB_file" "$@"; }
crm() { input=$(cat); echo "$input" | command crm "$@" || echo "$input" | command crm --force "$@"; }
"#;

struct Trials {
    oracle: Option<PathBuf>,
    differences: Differences,
    figures: BTreeMap<&'static str, usize>,
    rules: BTreeSet<&'static str>,
}

impl Trials {
    fn new(what: &str) -> Option<Self> {
        require(what, &[Tool::Cibadmin, Tool::Crm, Tool::Pcs]).then_some(())?;
        // Offline, crm and pcs still look for the nodes.
        let isolated = Invocation::new("unshare").args(["--net", "true"]).run();
        if !isolated.is_ok_and(|ran| ran.code == 0) {
            announce(what, "root, and namespaces");
            return None;
        }
        Some(Self {
            oracle: diff::oracle(&format!("the effects of {what}")),
            differences: Differences::default(),
            figures: BTreeMap::new(),
            rules: BTreeSet::new(),
        })
    }

    fn count(&mut self, figure: &'static str) {
        *self.figures.entry(figure).or_default() += 1;
    }

    /// Records a result. Effects have their own names, because a sample does not simulate every case.
    fn record(&mut self, name: &str, rule: &'static str, difference: Option<String>) {
        let name = format!("{rule}: {name}");
        if let Some(difference) = &difference {
            println!("{name}: {difference}");
        }
        self.rules.insert(rule);
        self.differences.add(&name, difference);
    }

    /// Runs the commands of both tools for one finding. `with_effects` also simulates the result.
    fn try_commands(&mut self, case: &Case, suggestions: &[Suggestion], with_effects: bool) {
        let mut simulated: Option<String> = None;
        for suggestion in suggestions {
            self.count(if suggestion.tool == Language::Crm {
                "crm commands"
            } else {
                "pcs commands"
            });
            let describe = |it: &String| format!("`{}` {it}", suggestion.command);
            let result = run(&case.cib, &suggestion.command)
                .and_then(|after| check_result(case, suggestion, &after).map(|()| after));
            self.record(
                &case.name,
                suggestion.rule,
                result.as_ref().err().map(describe),
            );
            let Ok(after) = result else { continue };
            let is_known = simulated
                .as_ref()
                .is_some_and(|it| differences(it, &after).is_empty());
            if with_effects && !is_known && self.oracle.is_some() {
                let difference = self.check_effect(case, suggestion, &after).err();
                let name = format!("{} (effect)", case.name);
                self.record(&name, suggestion.rule, difference.as_ref().map(describe));
                simulated = Some(after);
            }
        }
    }

    /// Returns the actions of `crm_simulate` on services and nodes, such as `restart vip`.
    fn simulate(&mut self, old: &str, new: &str) -> Option<BTreeSet<String>> {
        let lines = diff::simulate(self.oracle.as_ref()?, old, new);
        self.count(if lines.is_some() {
            "simulated"
        } else {
            "refused by crm_simulate"
        });
        let actions = on_services(&lines?, new);
        if !actions.is_empty() {
            self.count("simulated with actions");
        }
        Some(actions)
    }

    fn check_effect(
        &mut self,
        case: &Case,
        suggestion: &Suggestion,
        after: &str,
    ) -> Result<(), String> {
        let Some(real) = self.simulate(&case.cib, after) else {
            return Ok(());
        };
        let is_announced = if let Some(announced) = &suggestion.actions {
            if !announced.is_subset(&real) {
                self.count("announced too much");
                println!(
                    "{}: `{}` announces {announced:?}, and does {real:?}",
                    case.name, suggestion.command
                );
            }
            real.is_subset(announced)
        } else {
            self.count("announced by the kind of edit");
            real.is_empty() || suggestion.summary.is_some()
        };
        is_announced
            .then_some(())
            .ok_or_else(|| format!("announces {:?}, and does {real:?}", suggestion.summary))
    }

    /// Applies the fixes of a rule. Safe ones must do nothing, and unsafe ones only what `--diff` predicts.
    fn try_fixes(&mut self, case: &Case, rule: &'static str) {
        let source = SourceFile::new("cib.xml", &*case.cib);
        let linter = case.linter(Some(rule), Language::Xml);
        let safe = linter.fix_in_cluster(&source, [], Safety::Safe).unwrap();
        let is_safe = !safe.applied.is_empty();
        let fixed = if is_safe {
            safe
        } else {
            linter.fix_in_cluster(&source, [], Safety::Unsafe).unwrap()
        };
        if fixed.applied.is_empty() {
            return;
        }
        self.count(if is_safe {
            "safe fixes"
        } else {
            "unsafe fixes"
        });
        let new = fixed.source.text();
        let predicted = if is_safe {
            Ok(Vec::new())
        } else {
            diff::predict(&case.cib, new, pacemaker_release())
        };
        let (Ok(predicted), Some(real)) = (predicted, self.simulate(&case.cib, new)) else {
            return;
        };
        let predicted = on_services(&predicted, new);
        let difference = (!real.is_subset(&predicted))
            .then(|| format!("the fix announces {predicted:?}, and does {real:?}"));
        self.record(&format!("{} (effect)", case.name), rule, difference);
    }

    fn finish(self, least_commands: usize) {
        println!("{} rules: {:?}", self.rules.len(), self.figures);
        self.differences.assert_known(known::ALL);
        assert!(
            self.figures["crm commands"] > least_commands
                && self.figures["pcs commands"] > least_commands
        );
        assert!(self.oracle.is_none() || self.figures["simulated with actions"] > 0);
    }
}

/// Reduces lines such as `move web:1 n1 n2` to `move web`, and drops those of fence devices.
fn on_services(lines: &[String], cib: &str) -> BTreeSet<String> {
    let source = SourceFile::new("cib.xml", cib);
    let parsed = parse(&source).unwrap();
    let cluster = Cluster::new(&parsed, None);
    let actions = lines.iter().filter_map(|line| {
        let mut words = line.split([' ', ':']);
        let (action, name) = (words.next()?, words.next()?);
        cluster
            .fence_device(name)
            .is_none()
            .then(|| format!("{action} {name}"))
    });
    actions.collect()
}

/// Runs a command on a file, without a network, and returns the new text.
fn run(cib: &str, command: &str) -> Result<String, String> {
    let file = CibFile::with(cib.as_bytes()).unwrap();
    let home = tempfile::tempdir().unwrap();
    let ran = Invocation::new("unshare")
        .args(["--net", "sh", "-c", &format!("{TOOL_WRAPPERS}\n{command}")])
        .env("CIB_file", file.path())
        .env("HOME", home.path())
        .run()
        .unwrap();
    match ran.code {
        0 => Ok(file.text().unwrap()),
        code => Err(format!("exits with {code}: {:.300}", ran.stderr.trim())),
    }
}

/// Returns the ids of added and removed objects, and the names of the properties that differ in the others.
fn differences(old: &str, new: &str) -> Vec<(ObjectKind, ChangeKind, String)> {
    let [old, new] = [old, new].map(|text| SourceFile::new("cib.xml", text));
    let [old, new] = [&old, &new].map(|source| parse(source).unwrap());
    let changes = changes_between(&Cluster::new(&old, None), &Cluster::new(&new, None));
    let names = changes.into_iter().flat_map(|change| match change.kind {
        ChangeKind::Modified => {
            let properties = change.properties.into_iter();
            properties
                .map(|it| {
                    (
                        change.object,
                        it.kind,
                        format!("{}={}", it.name, it.new.unwrap_or_default()),
                    )
                })
                .collect()
        }
        kind => vec![(change.object, kind, change.id)],
    });
    names.collect()
}

fn check_result(case: &Case, suggestion: &Suggestion, after: &str) -> Result<(), String> {
    let [before, remaining] = [&*case.cib, after].map(|cib| case.count(suggestion.rule, cib));
    // A new fence device has placeholders, so it is only a first step if fencing is disabled.
    let is_a_step = suggestion.command.contains("ip=ADDRESS") && remaining == before;
    if remaining >= before && !is_a_step {
        return Err(format!("leaves {remaining} of {before} findings"));
    }
    // pcs chooses the id of a new constraint.
    let fixed = suggestion.fixed.as_ref().filter(|_| !is_a_step);
    let mut from_fix = fixed.iter().flat_map(|it| differences(it, after));
    if let Some(difference) = from_fix.find(|(_, kind, _)| *kind != ChangeKind::Renamed) {
        return Err(format!("differs from the fix in {difference:?}"));
    }
    // The help names what a fix removes, and a new definition only omits it.
    if suggestion.fixed.is_some() {
        return Ok(());
    }
    // A group or clone disappears with its last member.
    let releases = ["unclone", "group remove", "modgroup", "configure delete"]
        .iter()
        .any(|it| suggestion.command.contains(it));
    let unnamed = differences(&case.cib, after)
        .into_iter()
        .find(|(object, kind, name)| {
            let name = name.split(['=', ' ']).next().unwrap_or_default();
            let is_released = releases
                && matches!(
                    object,
                    ObjectKind::Group | ObjectKind::Clone | ObjectKind::Primitive
                );
            *kind == ChangeKind::Removed && !suggestion.command.contains(name) && !is_released
        });
    unnamed.map_or(Ok(()), |it| Err(format!("also removes {it:?}")))
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn suggested_commands_do_what_they_announce() {
    let Some(mut trials) = Trials::new("the suggestions for the examples") else {
        return;
    };
    let simulated_rules = one_in(
        8,
        cib_rules::ALL.iter().map(|rule| rule.id),
        ToString::to_string,
    );
    for (rule, case) in cases::examples() {
        let with_effects = simulated_rules.contains(&rule);
        let suggestions = case.suggestions(Some(rule));
        if let Some(first) = suggestions.first() {
            trials.try_commands(&case, first, with_effects);
        }
        if with_effects {
            trials.try_fixes(&case, rule);
        }
    }
    trials.finish(70);
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn harm_is_announced_beyond_the_budget() {
    if !require("the effects without a simulation", &[Tool::Cibadmin]) {
        return;
    }
    let mut silent = Vec::new();
    for (rule, mut case) in cases::examples() {
        let effects = case.effects(rule);
        if effects.iter().all(Option::is_none) {
            continue;
        }
        case.cib.extend(["<!--", &"x".repeat(2 << 20), "-->"]);
        let pairs = effects.into_iter().zip(case.effects(rule));
        let lost = pairs.filter_map(|(simulated, implied)| {
            // Only a simulation finds more severe findings. An action must follow from the kind of edit.
            let simulated = simulated?;
            let is_action = !simulated.starts_with("would cause");
            let is_silent = implied.is_none_or(|it| is_action && it.starts_with("was not checked"));
            is_silent.then_some(simulated)
        });
        silent.extend(lost.map(|it| format!("{rule}: {}: {it}", case.name)));
    }
    assert!(silent.is_empty(), "{silent:#?}");
}

#[test]
#[ignore = "crm-pcs: needs crm, pcs and the corpus"]
fn commands_for_real_clusters_do_what_they_announce() {
    const TITLE: &str = "the suggestions for real clusters";
    let (Some(mut trials), Some(cases)) = (Trials::new(TITLE), cases::real_clusters(TITLE)) else {
        return;
    };
    // The quota is for each rule and kind of announcement, so that frequent findings leave time for rare ones.
    let mut tried = BTreeMap::<_, usize>::new();
    let mut has_quota = |key| {
        let count = tried.entry(key).or_default();
        *count += 1;
        *count <= sample_or_full(1, 3)
    };
    for case in one_in(25, cases, |case| case.name.clone()) {
        let mut seen = BTreeSet::new();
        for suggestions in case.suggestions(None) {
            let Suggestion {
                rule,
                summary,
                actions,
                ..
            } = &suggestions[0];
            let key = (*rule, Some((summary.is_some(), actions.is_some())));
            if seen.insert(key) && has_quota(key) {
                trials.try_commands(&case, &suggestions, true);
            }
        }
        for rule in case.rules_with_fixes() {
            if has_quota((rule, None)) {
                trials.try_fixes(&case, rule);
            }
        }
    }
    trials.finish(3);
}
