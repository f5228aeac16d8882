//! Compares the reports of the lint, `fencing` and the drill on one cluster with the truth.

use std::path::Path;

use serde_json::Value;

use crate::cluster::{Cluster, Node, SERVICE};
use crate::command::{Report, elements, text};
use crate::evidence::{
    has_shared_outlet, lacks_targets, stale_entry_decides_loss, stale_entry_decides_quorum,
};
use crate::mistakes::Mistake;
use crate::period::{self, LATER, NOW};
use crate::tally::{Answer, Evidence, Expected, Grade, Graded, Question};
use crate::truth::{Split, Truth};

/// The areas of the rules about the core checks.
const CORE_AREAS: [&str; 4] = ["fencing", "fencing-topology", "quorum", "corosync"];

/// The rules that report a fence race.
const RACE_RULES: [&str; 3] = [
    "fence-race",
    "fence-delays-equal",
    "priority-fencing-delay-without-priority",
];

struct Grading<'c> {
    cluster: &'c Cluster,
    truth: Truth,
    answers: Vec<Graded>,
}

/// Returns the truth, and the graded answers of all commands for the files in `folder`.
pub(crate) fn grade(cluster: &Cluster, planted: &[Mistake], folder: &Path) -> (Truth, Vec<Graded>) {
    let mut grading = Grading {
        cluster,
        truth: Truth::at(cluster, NOW),
        answers: Vec::new(),
    };
    assert!(
        !planted.is_empty() || !grading.truth.has_problem(cluster),
        "the generator calls this healthy: {cluster:#?}\n{:?}",
        grading.truth
    );

    let lint = Report::of_lint(folder);
    grading.exit_status(&lint, planted);
    grading.core_checks(&lint);
    grading.race_finding(&lint);
    grading.later_finding(&lint);

    // No other node waits for the fencing of a single one.
    if cluster.size() > 1 {
        let fencing = Report::of(&["fencing"], folder);
        grading.fencing(&fencing);
        grading.split(&fencing.json["split"]);
        grading.drill(&Report::of(&["drill"], folder));
    }
    (grading.truth, grading.answers)
}

impl Grading<'_> {
    fn add(&mut self, question: Question, grade: Grade, detail: String) {
        self.answers.push(Graded {
            question,
            grade,
            detail,
        });
    }

    /// Returns the evidence for the fencing of the whole cluster. The node of a stale entry may exist, and need a device.
    fn fencing_evidence(&self) -> Evidence {
        Evidence::incomplete_if(
            self.cluster.corosync.has_stale_entry
                || lacks_targets(self.cluster)
                || has_shared_outlet(self.cluster),
        )
    }

    fn exit_status(&mut self, lint: &Report, planted: &[Mistake]) {
        let expected = if self.truth.has_problem(self.cluster) {
            Expected::Bad
        } else if planted.is_empty() {
            Expected::Good
        } else {
            Expected::Either
        };

        // A warning about something else does not tell the user of the problem.
        let is_core = |finding: &Value| CORE_AREAS.contains(&text(&finding["area"]));
        let has_expired_ban = self.cluster.expired_bans(NOW).next().is_some();
        let is_reported = lint.alarms().any(|alarm| alarm["rule"] == "rule-expired");
        assert_eq!(is_reported, has_expired_ban, "{:#?}", self.cluster);
        let is_alarm = lint.code == 1 && (expected != Expected::Bad || lint.alarms().any(is_core));
        let mut checks = lint.list("core_checks").iter();
        let is_undecided = checks.any(|check| check["result"] == "not-checked");
        let evidence = self.fencing_evidence();
        // A script sees only the exit status: 0 is a pass if the files show the problem.
        let hides_problem = expected == Expected::Bad && evidence == Evidence::Complete;
        let answer = if is_alarm {
            Answer::Bad
        } else if is_undecided && !hides_problem {
            Answer::Undecided
        } else {
            Answer::Good
        };
        let grade = Grade::of(answer, expected, evidence);
        let detail = format!("exit {} with {}", lint.code, rules(lint));
        self.add(Question::Lint, grade, detail);
    }

    fn core_checks(&mut self, lint: &Report) {
        let cluster = self.cluster;
        let fails = self.truth.fails;
        // A single node with a stale entry waits for another node, so fencing does apply.
        let awaits_second_node = cluster.size() == 1 && cluster.corosync.has_stale_entry;
        let checks = [
            (
                "fencing",
                fails.fencing || awaits_second_node,
                self.fencing_evidence(),
            ),
            (
                "self-fencing",
                fails.self_fencing,
                Evidence::incomplete_if(lacks_targets(cluster) || awaits_second_node),
            ),
            ("connections", fails.connections, Evidence::Complete),
            (
                "quorum",
                fails.quorum,
                Evidence::incomplete_if(stale_entry_decides_quorum(cluster)),
            ),
        ];
        for (name, must_fail, evidence) in checks {
            let check = lint.core_check(name);
            let result = text(&check["result"]);
            let answer = match result {
                "passed" | "not-applicable" => Answer::Good,
                "failed" => Answer::Bad,
                _ => Answer::Undecided,
            };
            let grade = Grade::of(answer, Expected::bad_if(must_fail), evidence);
            let detail = format!("{result} ({}) with {}", text(&check["reason"]), rules(lint));
            self.add(Question::Check(name), grade, detail);
        }
    }

    fn race_finding(&mut self, lint: &Report) {
        if self.cluster.size() != 2 {
            return;
        }
        let mut alarms = lint.alarms();
        let is_reported = alarms.any(|finding| RACE_RULES.contains(&text(&finding["rule"])));
        let expected = match self.truth.split {
            Some(Split::Race) if self.fencing_evidence() == Evidence::Complete => Expected::Bad,
            Some(Split::Race) => Expected::Either,
            Some(Split::Faster(_) | Split::ByPriority | Split::ByRandomDelay) => Expected::Good,
            // The lint also reports the race that begins once a broken node can be fenced.
            _ if !self.truth.broken.is_empty() => Expected::Either,
            // The race may be that of a later period.
            _ if self.cluster.changes_later() => Expected::Either,
            _ => Expected::Good,
        };
        let answer = if is_reported {
            Answer::Bad
        } else {
            Answer::Good
        };
        let grade = Grade::of(answer, expected, Evidence::Complete);
        self.add(Question::RaceFinding, grade, rules(lint));
    }

    /// Grades the finding about a cluster that is sound now, and fails a check later.
    fn later_finding(&mut self, lint: &Report) {
        let cluster = self.cluster;
        if !cluster.changes_later()
            || self.truth.has_problem(cluster)
            || !Truth::at(cluster, LATER).fails.any()
        {
            return;
        }
        let mut findings = lint.list("findings").iter();
        let is_named = findings.any(|finding| period::is_named_in(text(&finding["message"])));
        let grade = match (is_named, self.fencing_evidence()) {
            (true, _) => Grade::Right,
            (false, Evidence::Complete) => Grade::WrongPass,
            (false, Evidence::Incomplete) => Grade::Open,
        };
        let detail = format!("no message names the period, with {}", rules(lint));
        self.add(Question::LaterFinding, grade, detail);
    }

    fn fencing(&mut self, fencing: &Report) {
        let outcome = text(&fencing.json["outcome"]);
        assert_eq!(fencing.code == 1, outcome == "failed");
        let answer = match outcome {
            "passed" => Answer::Good,
            "failed" => Answer::Bad,
            _ => Answer::Undecided,
        };
        let expected = Expected::bad_if(self.truth.fails.fencing);
        let grade = Grade::of(answer, expected, self.fencing_evidence());
        self.add(Question::FencingOutcome, grade, outcome.to_owned());

        for node in self.cluster.targets() {
            let verdict = verdict_on(node, fencing.list("verdicts"));
            let grade = self.grade_node(node, verdict_answer(verdict));
            self.add(Question::FencingVerdict, grade, verdict.to_string());
        }
    }

    fn drill(&mut self, drill: &Report) {
        for node in self.cluster.nodes() {
            let is_loss = |event: &&Value| {
                event["event"] == "node-fails" && event["subject"] == node.to_string()
            };
            let event = drill.list("events").iter().find(is_loss).unwrap();
            let verdict = verdict_on(node, elements(&event["fencing"]));
            let is_outage = elements(&event["harms"])
                .iter()
                .any(|harm| harm["kind"] == "runs-nowhere" && harm["subject"] == SERVICE);

            let answer = match verdict_answer(verdict) {
                _ if is_outage => Answer::Bad,
                Answer::Good if event["known"] == false => Answer::Undecided,
                answer => answer,
            };
            let detail = format!("{node} fails: {verdict}, harms: {}", event["harms"]);
            self.add(Question::Drill, self.grade_node(node, answer), detail);
        }
    }

    fn grade_node(&self, node: Node, answer: Answer) -> Grade {
        let cluster = self.cluster;
        let is_broken = self.truth.broken.contains(&node);
        let expected = if !is_broken && node == Node(1) && has_shared_outlet(cluster) {
            Expected::Either
        } else {
            Expected::bad_if(is_broken)
        };
        let evidence = Evidence::incomplete_if(
            (stale_entry_decides_loss(cluster, node) && !self.truth.ignores_quorum)
                || lacks_targets(cluster)
                || has_shared_outlet(cluster),
        );
        Grade::of(answer, expected, evidence)
    }

    fn split(&mut self, reported: &Value) {
        // Whether a wrong outlet changes a split depends on the level that succeeds first.
        let Some(real) = self
            .truth
            .split
            .filter(|_| !has_shared_outlet(self.cluster))
        else {
            return;
        };
        let is_bad = matches!(real, Split::Race | Split::Nobody);
        let grade = match read_split(reported) {
            // The quorum device or tie breaker selects one half, and the report does not say which.
            None if reported["outcome"] == "by-quorum" => {
                if self.is_decided_by_quorum(real) {
                    Grade::Right
                } else {
                    Grade::WrongPass
                }
            }
            None => Grade::of(Answer::Undecided, Expected::Either, self.fencing_evidence()),
            Some(split) if split == real => Grade::Right,
            Some(Split::Race | Split::Nobody) if !is_bad => Grade::FalseAlarm,
            Some(_) => Grade::WrongPass,
        };
        let detail = format!("{}, but really {real:?}", reported["outcome"]);
        self.add(Question::FencingSplit, grade, detail);
    }

    /// Returns whether a quorum device or a tie breaker selects the half that may fence. If that half cannot, the verdicts
    /// on the nodes say so.
    fn is_decided_by_quorum(&self, real: Split) -> bool {
        let corosync = &self.cluster.corosync;
        let has_arbiter = corosync.device.is_some() || corosync.tie_breaker.is_some();
        let is_explained = matches!(real, Split::Only(_)) || !self.truth.broken.is_empty();
        let needs_quorum = !self.truth.ignores_quorum || self.cluster.has_diskless_sbd();
        has_arbiter && needs_quorum && is_explained
    }
}

/// Returns the split of a fencing report, or `None` if it does not say which half fences.
fn read_split(split: &Value) -> Option<Split> {
    // The report has no split if fencing is disabled.
    if split.is_null() {
        return Some(Split::Nobody);
    }
    let is_random = |half: &Value| half["delay"]["min_ms"] != half["delay"]["max_ms"];
    Some(match text(&split["outcome"]) {
        "first-wins" => Split::Faster(0),
        "second-wins" => Split::Faster(1),
        "either" if elements(&split["halves"]).iter().any(is_random) => Split::ByRandomDelay,
        "either" => Split::Race,
        "by-priority" => Split::ByPriority,
        "only-first" => Split::Only(0),
        "only-second" => Split::Only(1),
        "nobody" => Split::Nobody,
        _ => return None,
    })
}

fn verdict_on(node: Node, verdicts: &[Value]) -> &Value {
    let mut verdicts = verdicts.iter();
    let found = verdicts.find(|verdict| verdict["node"] == node.to_string());
    found.unwrap_or(&Value::Null)
}

fn verdict_answer(verdict: &Value) -> Answer {
    match text(&verdict["verdict"]) {
        "fenceable" => Answer::Good,
        "broken" => Answer::Bad,
        _ => Answer::Undecided,
    }
}

/// Returns the rules of the warnings and errors, as in `[fence-race, two-node-missing]`.
fn rules(lint: &Report) -> String {
    let mut rules: Vec<_> = lint.alarms().map(|alarm| text(&alarm["rule"])).collect();
    rules.sort_unstable();
    rules.dedup();
    format!("[{}]", rules.join(", "))
}
