//! Changes each setting of the facts to each of its values. If `diff` passes, `crm_simulate` must show no harm.
//!
//! The judge applies the change to a healthy cluster, and to one that has recovered from a failure. It then lets each node fail, and
//! each operation of `app` once. A normal run takes a sample, and `CIB_FULL=1` all cases.

#![expect(clippy::print_stdout, reason = "prints the figures")]

mod edits;
mod failure;
mod places;

use std::collections::BTreeSet;
use std::thread;

use cib_lint::compare::{DiffGate, DiffReport};
use cib_lint::{Config, Linter, Outcome};
use cib_model::SourceFile;
use cib_model::drill::{Event, InstanceRole};
use cib_tests::sample_size::one_in;
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use edits::{Edit, Scope};
use places::Place;

use super::simulation::{Entry, Simulation};

/// The services whose outage counts.
const SERVICES: [&str; 3] = ["app", "other", "vip"];

/// The harms of a configuration, each with its event.
type Harms = BTreeSet<String>;

/// A cluster before any edit.
struct Original {
    place: Place,
    /// The status section after a cold start, and after a failed monitor from which `app` has recovered.
    statuses: [String; 2],
    harms: Harms,
}

impl Original {
    fn new(place: Place) -> Self {
        let simulation = Simulation::start(&place.cib(None, "<status/>")).unwrap();
        let healthy = status_of(&simulation);
        let node = node_of_app(simulation.started()).unwrap();
        simulation
            .after_edit(|cib| failure::record(cib, node, "monitor"))
            .unwrap();
        let statuses = [healthy, status_of(&simulation)];
        let harms = later_harms(place, &place.cib(None, &statuses[0]));
        Self {
            place,
            statuses,
            harms,
        }
    }

    /// Returns the harms that `crm_simulate` shows for an edit of the cluster with one of its statuses.
    fn harms_of(&self, edit: &Edit, status: usize) -> Harms {
        let new = self.place.cib(Some(edit), &self.statuses[status]);
        let Some(simulation) = Simulation::from_status(&new) else {
            return Harms::from(["the change never settles".to_owned()]);
        };
        let disruptions = simulation.last_actions().into_iter();
        let mut harms: Harms = disruptions
            .filter(|(action, resource, _)| {
                matches!(*action, "stop" | "demote" | "fence") && resource != "fence"
            })
            .map(|(action, resource, node)| format!("at once: {action} {resource} on {node}"))
            .collect();
        if status == 0 {
            harms.extend(&later_harms(self.place, &new) - &self.harms);
        }
        harms
    }

    fn passes(&self, edit: &Edit, status: usize) -> bool {
        let [old, new] = [None, Some(edit)].map(|edit| {
            [SourceFile::new(
                "cib.xml",
                self.place.cib(edit, &self.statuses[status]),
            )]
        });
        let report = DiffReport::new(&old, &new, &Linter::new(Config::standard())).unwrap();
        report.outcome(&DiffGate::default()) == Outcome::Passed
    }
}

fn status_of(simulation: &Simulation) -> String {
    let cib = simulation.cib().unwrap();
    cib[cib.find("<status").unwrap()..cib.rfind("</cib>").unwrap()].to_owned()
}

/// Returns the node on which `app` has its highest role.
fn node_of_app(placement: &[Entry]) -> Option<&str> {
    let instances = placement.iter().filter(|it| it.0 == "app");
    instances.max_by_key(|it| it.3)?.2.as_deref()
}

/// Simulates the failure of each node, and of each operation of `app`.
fn later_harms(place: Place, cib: &str) -> Harms {
    let mut harms = Harms::new();
    let Some(simulation) = Simulation::from_status(cib) else {
        return harms;
    };
    let before = simulation.started();
    for node in ["n1", "n2"] {
        let after = simulation.after(&Event::NodeFails(node));
        harms.extend(outages(before, after.as_deref()).map(|harm| format!("{node} fails: {harm}")));
    }

    let Some(node) = node_of_app(before) else {
        return harms;
    };
    let migrates = cib.contains(r#"name="allow-migrate" value="true""#);
    for action in place
        .actions()
        .filter(|action| migrates || !action.starts_with("migrate"))
    {
        let after = simulation.after_edit(|cib| failure::record(cib, node, action));
        let mut found: Vec<_> = outages(before, after.as_deref()).collect();
        let reactions = simulation.last_actions();
        if !reactions
            .iter()
            .any(|(name, resource, _)| *name == "fence" || resource == "app")
        {
            found.push("app is not recovered".to_owned());
        }
        for (name, resource, target) in reactions {
            if name == "fence" {
                found.push(if target == node {
                    "its node is fenced".to_owned()
                } else {
                    format!("{target} is fenced")
                });
            } else if resource == "other" {
                found.push("other is interrupted".to_owned());
            }
        }
        harms.extend(found.iter().map(|harm| format!("{action} fails: {harm}")));
    }
    harms
}

/// Describes the services that have a lower role afterwards. Without a placement, the cluster has never settled.
fn outages(before: &[Entry], after: Option<&[Entry]>) -> impl Iterator<Item = String> {
    let role = |placement: &[Entry], id: &str| {
        placement
            .iter()
            .filter(|it| it.0 == id)
            .map(|it| it.3)
            .max()
    };
    SERVICES.into_iter().filter_map(move |id| {
        let remaining = after.and_then(|after| role(after, id));
        (remaining < role(before, id) && role(before, id) > Some(InstanceRole::Stopped))
            .then(|| format!("{id} is down"))
    })
}

/// Tries the edits in one place. Returns the numbers of changes and of passes, and describes the wrong passes.
fn try_edits(place: Place) -> (usize, usize, Vec<String>) {
    let original = Original::new(place);
    let (mut changes, mut passes, mut wrong) = (0, 0, Vec::new());
    for edit in one_in(40, edits::all(), |edit| format!("{edit} {place:?}")) {
        for status in 0..original.statuses.len() {
            changes += 1;
            if !original.passes(&edit, status) {
                continue;
            }
            passes += 1;
            let harms = original.harms_of(&edit, status);
            if !harms.is_empty() {
                wrong.push(format!(
                    "{edit} for {place:?} with status {status}: {harms:?}"
                ));
            }
        }
    }
    (changes, passes, wrong)
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn no_harmful_setting_passes() {
    if !require("changed settings", &[Tool::CrmSimulate]) {
        return;
    }
    let results = thread::scope(|scope| {
        let threads = Place::ALL.map(|place| scope.spawn(move || try_edits(place)));
        threads.map(|thread| thread.join().unwrap())
    });
    let changes: usize = results.iter().map(|result| result.0).sum();
    let passes: usize = results.iter().map(|result| result.1).sum();
    let wrong = results.map(|result| result.2).concat();
    println!(
        "{passes} of {changes} changes pass, {} of them wrongly",
        wrong.len()
    );
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(passes > changes / 4, "too few changes pass");
}

#[test]
#[ignore = "offline: needs crm_simulate"]
fn judge_sees_harm_in_each_place() {
    if !require("the judge of changed settings", &[Tool::CrmSimulate]) {
        return;
    }
    let edit = Edit::new(Scope::Operation("monitor"), "on-fail", "stop");
    for place in Place::ALL {
        let original = Original::new(place);
        assert!(
            original
                .harms_of(&edit, 0)
                .contains("monitor fails: app is down"),
            "{place:?}"
        );
        assert!(
            original
                .harms_of(&edit, 1)
                .iter()
                .any(|harm| harm.starts_with("at once: stop app")),
            "{place:?}"
        );
        assert!(!original.passes(&edit, 0), "{place:?}");
    }
}
