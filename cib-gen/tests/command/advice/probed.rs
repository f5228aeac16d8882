//! Collects the advice that `cib-gen probe` gives for failing programs.

use cib_gen::internal::{Question, Reply, Subject, connections, details, verdicts};
use cib_gen::{Agent, ClusterContext, Encryption, Spec, plan};

use crate::advice::errors::hypervisor;

/// Returns the advice for every known error message and every agent.
pub(crate) fn helps() -> Vec<String> {
    let source = include_str!("../../../../cib-lint/src/probe/diagnose.rs");
    let complaints = source.split("words: \"").skip(1);
    let complaints = complaints.filter_map(|rest| rest.split('"').next());
    let others = [
        "Failed to connect socket",
        "existing name/UUID",
        "something else",
    ];
    let complaints: Vec<_> = complaints.chain(others).collect();
    let mut helps = Vec::new();
    for agent in Agent::ALL {
        let uri = "qemu+ssh://root@192.0.2.1/system?keyfile=/k";
        let text = hypervisor(uri, &format!("agent = \"{}\"", agent.name()));
        let spec = Spec::from_toml(&text, Encryption::Required).unwrap();
        for complaint in &complaints {
            helps.extend(advice_for(&spec, complaint));
        }
    }
    helps
}

/// Returns the advice if all checks fail with this message, and if only the second round does.
fn advice_for(spec: &Spec, complaint: &str) -> Vec<String> {
    let plan = plan(spec, &ClusterContext::default()).unwrap();
    let reply = |code: i32, (stdout, stderr): (&str, &str)| Reply::Ended {
        code: Some(code),
        stdout: stdout.to_owned(),
        stderr: stderr.to_owned(),
    };
    let wrong = reply(1, ("", complaint));
    let to = |questions: Vec<Question>, reply: &Reply| -> Vec<(Subject, Reply)> {
        let subjects = questions.into_iter().map(|question| question.subject);
        subjects.map(|subject| (subject, reply.clone())).collect()
    };
    let mut helps = Vec::new();
    for first in [wrong.clone(), reply(0, ("a\nb\n", ""))] {
        let mut replies = to(connections(spec), &first);
        replies.extend(to(details(spec, &plan, &replies), &wrong));
        let problems = verdicts(spec, &plan, &replies).into_iter();
        let problems = problems.filter_map(|verdict| verdict.problem);
        helps.extend(problems.filter_map(|problem| problem.help));
    }
    helps
}
