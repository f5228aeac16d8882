//! Groups diagnoses into trees, each with a root cause and its consequences.

use cib_model::internal::StableSort as _;
use cib_model::text::quote_value;
use foldhash::HashMap;

use crate::status::causes::Subject;
use crate::status::diagnosis::Diagnosis;
use crate::status::snapshot::Snapshot;
use crate::status::{Cause, State};

/// Returns each root cause followed by its consequences, alarms first. With `services`, keeps only the chains that lead
/// to them.
pub(super) fn by_root_cause<'v>(
    snapshot: &Snapshot<'_>,
    mut diagnoses: Vec<Diagnosis<'v>>,
    services: Option<&[usize]>,
) -> Vec<Vec<Diagnosis<'v>>> {
    // An alarm must come first to be the root of a cause that it shares.
    diagnoses.stable_sort_by_key(|it| !it.is_alarm);
    let (parents, shares_cause) = parents(&diagnoses);
    for index in (0..diagnoses.len()).filter(|it| shares_cause[*it]) {
        let parent = parents[index].map(|parent| &diagnoses[parent].subject);
        if let Some(&Subject::Service(service)) = parent {
            let other = quote_value(snapshot.services[service].id());
            diagnoses[index].explanation.message = format!("for the same reason as {other}");
        }
    }

    let mut is_kept = vec![services.is_none(); diagnoses.len()];
    for (index, diagnosis) in diagnoses.iter().enumerate() {
        if matches!(diagnosis.subject, Subject::Service(service) if services.is_some_and(|it| it.contains(&service)))
        {
            for at in std::iter::successors(Some(index), |at| parents[*at]) {
                is_kept[at] = true;
            }
        }
    }

    let mut children = vec![Vec::new(); diagnoses.len()];
    let mut roots = Vec::new();
    for index in (0..diagnoses.len()).filter(|it| is_kept[*it]) {
        parents[index]
            .map_or(&mut roots, |it| &mut children[it])
            .push(index);
    }

    // A service with the same cause belongs directly below the one that states it.
    for children in &mut children {
        children.stable_sort_by_key(|child| !shares_cause[*child]);
    }

    let groups = roots.into_iter().map(|root| {
        let mut group = Vec::new();
        let mut stack = vec![root];
        while let Some(index) = stack.pop() {
            group.push(diagnoses[index].clone());
            stack.extend(children[index].iter().rev());
        }
        spread_intention(&mut group);
        group
    });
    let mut groups: Vec<_> = groups.collect();
    groups.stable_sort_by_key(|group| {
        (
            !group[0].is_alarm,
            matches!(group[0].explanation.cause, Cause::Pending | Cause::Unknown),
        )
    });
    groups
}

/// Returns the index of the diagnosis that each one follows from, without cycles, and whether it only has the same cause.
fn parents(diagnoses: &[Diagnosis<'_>]) -> (Vec<Option<usize>>, Vec<bool>) {
    let mut main = HashMap::default();
    for (index, diagnosis) in diagnoses.iter().enumerate() {
        // A notice explains no other problem.
        if !matches!(
            diagnosis.state,
            State::Unmanaged | State::Recovered | State::Slow
        ) {
            main.entry(diagnosis.subject.clone()).or_insert(index);
        }
    }

    let mut parents = vec![None; diagnoses.len()];
    let mut shares_cause = vec![false; diagnoses.len()];
    // For each diagnosis, one that is closer to the root of its tree.
    let mut above: Vec<_> = (0..diagnoses.len()).collect();
    let mut first_with_cause = HashMap::default();
    for (index, diagnosis) in diagnoses.iter().enumerate() {
        let explanation = &diagnosis.explanation;
        let origin = explanation
            .origin
            .as_ref()
            .and_then(|it| main.get(it))
            .copied();
        let shared = || {
            let key = explanation.shared.clone()?;
            Some(*first_with_cause.entry(key).or_insert(index))
        };
        let Some(parent) = origin.or_else(shared) else {
            continue;
        };

        let mut root = parent;
        while above[root] != root {
            above[root] = above[above[root]];
            root = above[root];
        }

        if root != index {
            (parents[index], above[index]) = (Some(parent), root);
            shares_cause[index] = origin.is_none();
        }
    }
    (parents, shares_cause)
}

/// Makes the consequences of a state that an administrator has asked for as harmless as that state.
fn spread_intention(group: &mut [Diagnosis<'_>]) {
    if group[0].explanation.is_intended {
        for diagnosis in group
            .iter_mut()
            .filter(|it| matches!(it.state, State::Down | State::Stopping | State::Unpromoted))
        {
            diagnosis.is_alarm = false;
            if diagnosis.state == State::Down {
                diagnosis.state = State::Stopped;
            }
        }
    }
    group[0].is_alarm = group.iter().any(|it| it.is_alarm);
}
