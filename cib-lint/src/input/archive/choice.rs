//! Chooses the CIBs of an archive that are checked: one for each cluster, and each that is not well-formed.
//!
//! An archive contains the same configuration several times: from each node, from the running cluster and from disk, as
//! XML and as text.

use std::cmp::Reverse;

use cib_model::internal::{StableSort as _, values_in_key_order};
use foldhash::HashMap;

use super::DecodedFile;
use super::candidate::{Candidate, CibSource};
use super::texts::NodeMarkers;
use crate::input::Note;
use crate::report::not_checked::{Cause, NotChecked};
use crate::text::sanitize::plain;

/// A CIB that was chosen for linting.
#[derive(Debug)]
pub(super) struct ChosenCib {
    /// The index of the CIB among the texts.
    pub(super) cib: usize,
    /// The folders with a CIB of this cluster.
    folders: Vec<String>,
    /// Notes on which CIB was chosen, and how the others of its cluster differ.
    pub(super) notes: Vec<Note>,
}

/// Returns the CIBs to check.
pub(super) fn choose(texts: &[DecodedFile], marks: &NodeMarkers) -> Vec<ChosenCib> {
    let mut candidates = Candidate::all(texts, marks);
    candidates.stable_sort_by_key(|candidate| {
        let is_current = candidate.state >= CibSource::Saved;
        let quality = (
            is_current,
            is_current && candidate.is_from_node,
            candidate.state,
            candidate.version(),
        );
        (
            Reverse((quality, candidate.is_from_controller)),
            candidate.at,
        )
    });

    let (whole, broken): (Vec<_>, Vec<_>) = candidates.iter().partition(|it| it.content.is_some());
    // The first CIB of each cluster is its best one.
    let mut clusters: Vec<Vec<&Candidate<'_>>> = Vec::new();
    for candidate in whole {
        match clusters.iter_mut().find(|it| belongs_to(candidate, it)) {
            Some(cluster) => cluster.push(candidate),
            None => clusters.push(vec![candidate]),
        }
    }

    clusters.stable_sort_by_key(|cluster| cluster[0].at);
    let choices = clusters.iter().map(|cluster| ChosenCib {
        cib: cluster[0].at,
        folders: cluster.iter().map(|it| it.folder.to_owned()).collect(),
        notes: notes(cluster, !broken.is_empty()),
    });
    // The linter shows what is wrong with a broken CIB. It gets related files only if there is no other CIB.
    let broken = broken.iter().map(|malformed| ChosenCib {
        cib: malformed.at,
        folders: Vec::from_iter(clusters.is_empty().then(|| malformed.folder.to_owned())),
        notes: Vec::new(),
    });
    choices.chain(broken).collect()
}

/// Returns the index of the cluster whose folder shares the longest prefix with a path. `None` in case of a tie.
pub(super) fn closest(choices: &[ChosenCib], path: &str) -> Option<usize> {
    let common = |folder: &String| {
        let steps = folder.split(['/', '!']).zip(path.split(['/', '!']));
        steps.take_while(|(one, other)| one == other).count()
    };
    let closeness: Vec<_> = choices
        .iter()
        .map(|it| it.folders.iter().map(common).max())
        .collect();
    let best = closeness.iter().flatten().max()?;
    let mut closest = (0..choices.len()).filter(|at| closeness[*at] == Some(*best));
    closest.next().filter(|_| closest.next().is_none())
}

/// Returns whether a CIB is another copy or version of this cluster's CIBs.
fn belongs_to(candidate: &Candidate<'_>, cluster: &[&Candidate<'_>]) -> bool {
    let best = cluster[0];
    let contents = candidate.content.as_ref().zip(best.content.as_ref());
    if contents.is_some_and(|(one, other)| one.identity.differs_from(&other.identity)) {
        return false;
    }
    if candidate.state < CibSource::Saved
        || cluster
            .iter()
            .any(|it| it.has_same_configuration(candidate))
    {
        return true;
    }
    // A running cluster has one configuration for each version.
    let is_rival = candidate.state == CibSource::Live && candidate.epoch() == best.epoch();
    candidate.is_from_node && !is_rival
}

fn notes(cluster: &[&Candidate<'_>], has_broken: bool) -> Vec<Note> {
    let chosen = cluster[0];
    let state = match chosen.state {
        CibSource::Live => "the CIB of the running cluster",
        CibSource::Saved => "a saved CIB, which can be outdated",
        CibSource::Copy => "a copy of a CIB, which can be outdated",
        CibSource::SchedulerInput if has_broken => "the last input of the scheduler",
        CibSource::SchedulerInput => "the last input of the scheduler, because there is no CIB",
        CibSource::CrmOrPcs if has_broken => "there is no well-formed CIB in XML",
        CibSource::CrmOrPcs => "there is no CIB in XML",
    };
    let mut notes = vec![Note::Choice(format!(
        "checked `{}`: {state}",
        plain(chosen.name)
    ))];

    // The best CIB of each node.
    let mut of_nodes = HashMap::default();
    for candidate in cluster
        .iter()
        .filter(|it| it.state >= CibSource::Saved && it.is_from_node)
    {
        of_nodes.entry(candidate.folder).or_insert(candidate);
    }

    let versions = values_in_key_order(&of_nodes).filter(|it| it.epoch() != chosen.epoch());
    notes.extend(versions.map(|other| {
        Note::OtherVersion(NotChecked::new(
            Cause::Skipped,
            other.name,
            describe_version_difference(other, chosen),
        ))
    }));
    let others = cluster[1..].iter().filter(|candidate| {
        let is_worth_a_note = match candidate.state {
            CibSource::Copy => true,
            // Every report includes the output of crm or pcs, but a `*.crm` file is the user's own.
            CibSource::CrmOrPcs => {
                chosen.state == CibSource::CrmOrPcs || is_crm_file(candidate.name)
            }
            // Other versions already have a note.
            CibSource::Saved => {
                chosen.state == CibSource::Saved && candidate.epoch() == chosen.epoch()
            }
            CibSource::SchedulerInput | CibSource::Live => false,
        };
        is_worth_a_note && !candidate.has_same_configuration(chosen)
    });
    notes.extend(others.map(|other| {
        let message = format!(
            "not checked: `{}` is another version of `{}`; unpack the file to check it",
            plain(other.name),
            plain(chosen.name)
        );
        Note::skipped(other.name, message)
    }));
    notes
}

fn is_crm_file(name: &str) -> bool {
    name.strip_suffix(".crm").is_some()
}

fn describe_version_difference(other: &Candidate<'_>, chosen: &Candidate<'_>) -> String {
    let is_newer = other.epoch() > chosen.epoch();
    let consequence = match (other.state, chosen.state) {
        (CibSource::Live, _) => {
            "both nodes were running: the cluster is split, or somebody changed it in the meantime"
        }
        (_, CibSource::Live) if is_newer => {
            "when its node joins the cluster, this configuration replaces the running one"
        }
        (_, CibSource::Live) => "its node gets the current one when it joins the cluster",
        _ => "if only its node starts, the cluster runs with the old configuration",
    };
    let age = if is_newer { "newer" } else { "older" };
    let version = |[admin_epoch, epoch]: [u32; 2]| format!("{admin_epoch}.{epoch}");
    format!(
        "`{}` is {age} than the checked CIB (version {}, not {}): {consequence}",
        plain(other.name),
        version(other.epoch()),
        version(chosen.epoch()),
    )
}
