//! Compares what `cib-lint status` shows as active and as about to be fenced with `crm_simulate`.

mod commands;
pub(crate) mod histories;

use std::collections::BTreeSet;
use std::time::SystemTime;

use cib_lint::drill::Role;
use cib_lint::status::{StatusOptions, StatusReport};
use cib_lint::{Config, Project};
use cib_model::SourceFile;
use cib_model::value::DateTime;
use cib_tests::differences::{Differences, Known};
use cib_tests::release::pacemaker_release;
use cib_tests::sample_size::one_in;
use cib_tests::tools::{Tool, crm_simulate};
use cib_tests::{corpus, skip};

/// The CIBs of Pacemaker's scheduler tests whose active instances or fenced nodes differ.
const DIFFERENT: &[Known] = &[
    Known {
        reason: "after a failed migration and a stop, Pacemaker lists the stopped resource on the target",
        release: "",
        cases: &["migrate-fail-7"],
    },
    Known {
        reason: "Pacemaker shows one role for a resource that is active on several nodes",
        release: "",
        cases: &["bug-rh-880249"],
    },
];

#[derive(Debug, PartialEq, Eq)]
struct Answer {
    /// The resource and node of each active instance, and whether it is promoted.
    active: BTreeSet<(String, String, bool)>,
    fenced: BTreeSet<String>,
}

/// Returns our answer, and the reason if the next actions are not known.
fn ours(cib: &[u8]) -> Option<(Answer, Option<String>)> {
    let source = SourceFile::from_bytes("cib.xml", cib.to_vec()).ok()?;
    let mut config = Config::live();
    config.pacemaker = Some(pacemaker_release());
    let now = SystemTime::UNIX_EPOCH.elapsed().unwrap().as_secs();
    let options = StatusOptions::at(DateTime::from_epoch_seconds(now.try_into().unwrap()));
    let report = Project::load(&[source], &config, |project| {
        StatusReport::of_project(project, &options)
    });
    let report = report.ok()?.ok()?;
    let now = report.now.into_iter();
    let answer = Answer {
        active: now
            .filter_map(|it| Some((it.resource, it.node?, it.role == Role::Promoted)))
            .collect(),
        fenced: report.next.fenced.into_iter().collect(),
    };
    Some((answer, report.next.reason))
}

fn theirs(cib: &[u8]) -> Option<Answer> {
    let output = crm_simulate(cib, &["--output-as=xml"]).unwrap();
    parse_answer(&roxmltree::Document::parse(&output.stdout).ok()?)
}

fn parse_answer(document: &roxmltree::Document<'_>) -> Option<Answer> {
    let status = document
        .descendants()
        .find(|it| it.has_tag_name("cluster_status"))?;
    let resources = status
        .descendants()
        .filter(|it| it.attribute("active") == Some("true"));
    let active = resources.flat_map(|resource| {
        let id = resource.attribute("id").unwrap().split(':').next().unwrap();
        let is_promoted = matches!(resource.attribute("role"), Some("Promoted" | "Master"));
        let nodes = resource.children().filter_map(|it| it.attribute("name"));
        nodes.map(move |node| (id.to_owned(), node.to_owned(), is_promoted))
    });
    let fenced = document.descendants().filter(|action| {
        let task = action.attribute("task").unwrap_or_default();
        task.starts_with("Fence") && task != "Fence (on)"
    });
    // A guest node is shown as `NODE (resource: CONTAINER)`.
    let fenced = fenced.filter_map(|it| it.attribute("node")?.split(' ').next());
    Some(Answer {
        active: active.collect(),
        fenced: fenced.map(str::to_owned).collect(),
    })
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn saved_faults_agree_with_crm_simulate() {
    if !skip::require("status of saved faults", &[Tool::CrmSimulate]) {
        return;
    }
    for cib in [
        &include_bytes!("../../../cib-lint/tests/status/active-twice.xml")[..],
        include_bytes!("../../../cib-lint/tests/status/fencing-failed.xml"),
        include_bytes!("../../../cib-lint/tests/status/stop-failed.xml"),
    ] {
        assert_eq!(ours(cib), Some((theirs(cib).unwrap(), None)));
    }
}

#[test]
#[ignore = "corpus: needs crm_simulate and the corpus"]
fn corpus_agrees_with_crm_simulate() {
    const WHAT: &str = "status of the corpus";
    if !skip::require(WHAT, &[Tool::CrmSimulate]) {
        return;
    }
    let Some(files) = corpus::files(WHAT).unwrap() else {
        return;
    };
    let (mut answers, mut all, mut known) = (Differences::default(), 0, 0);
    for file in one_in(10, &files, |file| file.name()) {
        let Some((ours, doubt)) = ours(&file.bytes) else {
            continue;
        };
        let Some(theirs) = theirs(&file.bytes) else {
            continue;
        };
        let name = file.name();
        let active: Vec<_> = ours.active.symmetric_difference(&theirs.active).collect();
        let difference = format!(
            "active {active:?}; fenced {:?}, not {:?}",
            ours.fenced, theirs.fenced
        );
        answers.add(&name, (ours != theirs).then_some(difference));
        all += 1;
        known += usize::from(doubt.is_none());
    }
    answers.assert_known(DIFFERENT);
    assert!(
        known * 100 >= all * 85,
        "the next actions are known for only {known} of {all}"
    );
}
