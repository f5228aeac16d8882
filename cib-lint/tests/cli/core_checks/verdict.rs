//! Every command gives the library's verdict on each node, and the exit status that belongs to it.
//!
//! With `CIB_OTHER_BUILD`, the commands are those of that program.

#![expect(clippy::print_stdout, reason = "the test prints its figures")]

mod mistakes;
mod three_nodes;

use std::collections::BTreeMap;
use std::env;
use std::process::Command;

use cib_lint::fencing::{FencingCheck, Kind};
use cib_lint::hazards::{ChangeReview, HazardKind};
use cib_lint::{Config, Fenceability, Gate, Linter, Outcome, Project, SourceFile};
use cib_model::Version;
use cib_tests::differences::{Differences, Known};
use cib_tests::sample_size::one_in;
use cib_tests::{cases, corpus};
use serde_json::{Value, json};

use crate::support::sandbox::{RunOutput, Sandbox};

const DIFFERENT: &[Known] = &[
    Known {
        reason: "the finding is about a level that Pacemaker ignores, so the verdict does not name it",
        release: "",
        cases: &[
            "finding and exit status of the lint: fencing-level-heuristic-late: Another level that the fencer does not take",
        ],
    },
    Known {
        reason: "the drill says that the node cannot be fenced, but exits with 2 because it cannot simulate the present state",
        release: "",
        cases: &["drill: monitor-onfail-stop", "drill: remote-orphaned"],
    },
    Known {
        reason: "monitoring also counts the nodes whose devices have failed according to the status section",
        release: "",
        cases: &[
            "monitoring: bug-5025-2",
            "monitoring: bug-5025-3",
            "monitoring: bundle-order-stop-on-remote",
            "monitoring: order-expired-failure",
            "monitoring: remote-connection-shutdown",
            "monitoring: year-2038",
        ],
    },
];

/// A cluster, and the answer of the library.
struct Case {
    name: String,
    sandbox: Sandbox,
    arguments: Vec<String>,
    check: FencingCheck,
    /// Whether there is no other node that would have to wait for fencing.
    has_one_node: bool,
}

impl Case {
    fn run(&self, command: &[&str]) -> RunOutput {
        let program =
            env::var_os("CIB_OTHER_BUILD").unwrap_or_else(|| env!("CARGO_BIN_EXE_cib-lint").into());
        let mut program = Command::new(program);
        program
            .args(command)
            .args(&self.arguments)
            .env_clear()
            .current_dir(self.sandbox.path(""));
        program.output().unwrap().into()
    }

    fn count(&self, verdict: Fenceability) -> usize {
        self.check
            .nodes
            .iter()
            .filter(|node| node.verdict == verdict)
            .count()
    }
}

#[derive(Default)]
struct Comparison {
    differences: Differences,
    /// For each question, the number of answers that agree, and of all answers.
    counts: BTreeMap<&'static str, (usize, usize)>,
    verdicts: BTreeMap<String, usize>,
}

impl Comparison {
    fn expect(&mut self, case: &Case, question: &'static str, agrees: bool, answer: impl ToString) {
        let count = self.counts.entry(question).or_default();
        *count = (count.0 + usize::from(agrees), count.1 + 1);
        self.differences.add(
            &format!("{question}: {}", case.name),
            (!agrees).then(move || answer.to_string()),
        );
    }

    fn add(&mut self, name: String, sources: &[SourceFile], pacemaker: Option<Version>) {
        let mut config = Config::standard();
        config.pacemaker = pacemaker;
        let Ok(check) = FencingCheck::new(sources, &config) else {
            *self.verdicts.entry("no cluster".to_owned()).or_default() += 1;
            return;
        };

        let sandbox = Sandbox::new(&[]);
        let mut arguments =
            Vec::from_iter(pacemaker.map(|release| format!("--pacemaker={release}")));
        for source in sources {
            let path = source.name().trim_start_matches('/');
            sandbox.write(path, source.text());
            arguments.push(path.to_owned());
        }

        let has_one_node =
            Project::load(sources, &config, |project| project.cluster.has_one_node()).unwrap();
        let case = Case {
            name,
            sandbox,
            arguments,
            check,
            has_one_node,
        };
        self.compare_reports(&case);
        let linter = Linter::new(config);
        self.compare_lint(&case, linter.review(sources).outcome(Gate::default()));
        self.compare_diff(&case, sources, pacemaker);
        self.compare_monitoring(&case);
        self.compare_drill(&case);
    }

    fn compare_reports(&mut self, case: &Case) {
        let fencing = case.run(&["fencing", "--format=json"]);
        let is_broken = case.count(Fenceability::Broken) > 0;
        self.expect(
            case,
            "exit status of fencing",
            (fencing.code == 1) == is_broken,
            fencing.code,
        );

        let report = parse(&fencing);
        let export = parse(&case.run(&["export"]));
        for (at, node) in case.check.nodes.iter().enumerate() {
            *self
                .verdicts
                .entry(format!("{:?}", node.verdict))
                .or_default() += 1;
            let allowed: &[&str] = match node.verdict {
                Fenceability::Fenceable => &["covered", "with-its-host", "by-watchdog"],
                Fenceability::Broken => &["disabled", "uncovered", "only-by-itself"],
                _ => &["undecided"],
            };
            for (question, nodes) in [
                ("fencing", &report["nodes"]),
                ("export", &export["fencing"]),
            ] {
                let coverage = nodes[at]["coverage"].as_str().unwrap_or_default();
                self.expect(case, question, allowed.contains(&coverage), coverage);
            }
        }
    }

    fn compare_lint(&mut self, case: &Case, outcome: Outcome) {
        let lint = case.run(&["--format=json"]);
        self.expect(
            case,
            "outcome of the lint",
            lint.code == i32::from(outcome.exit_status()),
            lint.code,
        );

        let report = parse(&lint);
        let check = &report["core_checks"][0];
        let result = check["result"].as_str().unwrap_or_default();

        let agrees = match (case.check.outcome, result) {
            (_, "not-applicable") => case.has_one_node,
            (Outcome::Failed, "failed")
            | (Outcome::Unknown, "not-checked")
            | (Outcome::Passed, "passed") => true,
            // Failures in the status section leave the check alone, but keep both outcomes from passing.
            (Outcome::Unknown, "passed") => {
                let mut entries = case.check.not_checked.iter();
                let mut verdicts = case.check.nodes.iter().map(|node| node.verdict);
                entries.any(|entry| entry.cause.name() == "status")
                    && verdicts.all(|verdict| {
                        matches!(verdict, Fenceability::Fenceable | Fenceability::Unused)
                    })
                    && outcome != Outcome::Passed
            }
            // The check also asks whether the cluster waits for fencing, and whether fencing endangers data.
            (_, "failed") => cib_rules::ALL.iter().any(|rule| {
                rule.category == cib_rules::Category::Safety && check.to_string().contains(rule.id)
            }),
            _ => false,
        };
        self.expect(
            case,
            "closing line",
            agrees,
            format!("{:?}, but {check}", case.check.outcome),
        );

        for node in &case.check.nodes {
            if node.verdict == Fenceability::Broken && !case.has_one_node {
                let has_finding = node
                    .rules
                    .iter()
                    .any(|rule| lint.stdout.contains(&json!(rule).to_string()));
                self.expect(
                    case,
                    "finding and exit status of the lint",
                    has_finding && lint.code == 1,
                    json!(node),
                );
            }
        }
    }

    /// Disables fencing in a copy. The comparison must then name exactly the cluster nodes that were not broken.
    fn compare_diff(&mut self, case: &Case, sources: &[SourceFile], pacemaker: Option<Version>) {
        const OFF: &str = r#"<crm_config><cluster_property_set id="off"><nvpair id="off-1" name="stonith-enabled" value="false"/></cluster_property_set>"#;
        let text = sources[0]
            .text()
            .replace("<crm_config/>", "<crm_config></crm_config>");
        let text = text
            .replace("stonith-enabled\"", "former\"")
            .replace("fencing-enabled\"", "former-2\"");
        let new = sources[0].with_text(text.replace("<crm_config>", OFF));

        let mut config = Config::standard();
        config.pacemaker = pacemaker;
        config.rules.clear();
        let review = ChangeReview::new(sources, &[new], &Linter::new(config));
        let (Ok(review), true) = (
            review,
            text.contains("<crm_config>") && text.contains("<node "),
        ) else {
            *self
                .verdicts
                .entry("no whole XML to compare".to_owned())
                .or_default() += 1;
            return;
        };

        let lost = review
            .hazards
            .iter()
            .find(|hazard| hazard.kind == HazardKind::FencingLost);
        let message = lost.map_or("", |hazard| &hazard.message);
        let has_word = |word: &str| message.split([' ', ',']).any(|own| own == word);
        for (node, shown) in case.check.nodes.iter().zip(&case.check.report.nodes) {
            let agrees = match node.verdict {
                Fenceability::Broken => !has_word(&node.node),
                // A long list ends with "and 3 more". A guest node needs no fencing.
                _ => {
                    has_word(&node.node)
                        || has_word("more")
                        || matches!(shown.kind, Kind::Guest | Kind::Leftover)
                }
            };
            self.expect(case, "diff", agrees, format!("{node:?}, but {message}"));
        }
    }

    fn compare_monitoring(&mut self, case: &Case) {
        let run = case.run(&["status", "--format=nagios"]);
        let Some((_, gauge)) = run.stdout.split_once(" nodes_unfenceable=") else {
            return self.expect(case, "monitoring without a status", run.code == 3, run.code);
        };

        let broken = if case.has_one_node {
            0
        } else {
            case.count(Fenceability::Broken)
        };
        let needs_warning = broken + case.count(Fenceability::Disputed) > 0;
        let agrees = gauge.starts_with(&format!("{broken};"))
            && (!needs_warning || matches!(run.code, 1 | 2));
        self.expect(
            case,
            "monitoring",
            agrees,
            format!("{broken} broken, but {}", run.stdout.trim()),
        );
    }

    fn compare_drill(&mut self, case: &Case) {
        for node in &case.check.nodes {
            let event = format!("--event=node {} fails", node.node);
            let run = case.run(&["drill", "--fail-on=harm", &event]);
            let text = run.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
            let says = |what: &str| text.contains(&what.replace('@', &node.node));

            let agrees =
                if says("@ CANNOT BE FENCED") || says("@ is NOT FENCED: fencing is disabled") {
                    node.verdict == Fenceability::Broken && run.code == 1
                } else if says("the fencing of @ may not work") {
                    node.verdict == Fenceability::Disputed && run.code != 0
                } else {
                    // Without quorum, or if the node is down already, the drill fences nothing.
                    let is_all_clear = says("fences @") || says("fence @") || run.code == 0;
                    !is_all_clear
                        || !matches!(node.verdict, Fenceability::Broken | Fenceability::Disputed)
                };
            let question = if text.is_empty() {
                "drill without this event"
            } else {
                "drill"
            };
            self.expect(
                case,
                question,
                agrees,
                format!("{:?}, but {}: {text}", node.verdict, run.code),
            );
        }
    }

    fn finish(self) {
        println!("{:?}\n{:?}", self.verdicts, self.counts);
        self.differences.assert_known(DIFFERENT);
    }
}

fn parse(run: &RunOutput) -> Value {
    serde_json::from_str(&run.stdout).unwrap_or_default()
}

#[test]
#[ignore = "slow: many combinations"]
fn commands_agree_on_examples() {
    let mut examples = cases::small_sample(10);
    examples.retain(|(rule, _)| cases::is_core(rule));

    let mut comparison = Comparison::default();
    for (rule, example) in examples {
        comparison.add(
            cases::name(rule, example),
            &cases::completed(example),
            example.pacemaker,
        );
    }
    comparison.finish();
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn commands_agree_on_corpus() {
    let Some(files) = corpus::files("the verdicts on real CIBs").unwrap() else {
        return;
    };

    let mut comparison = Comparison::default();
    for file in one_in(20, files, corpus::CorpusFile::name) {
        let name = file.name();
        comparison.add(
            name,
            &[SourceFile::from_bytes("cib.xml", file.bytes).unwrap()],
            None,
        );
    }
    comparison.finish();
}
