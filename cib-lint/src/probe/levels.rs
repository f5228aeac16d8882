//! Combines the answers of a node's devices as the fencer would: level by level, until one reports success.

use cib_model::cluster::WATCHDOG;
use cib_model::facts::Through;

use super::check::Check;
use super::machine::{Machine, Power, machine_name};
use super::obstacle::{Obstacle, ObstacleKind};
use super::report::{Outcome, ProbedDevice};

/// A level of a node's topology, or all its devices if it has none.
pub(super) struct Level<'p> {
    pub(super) index: Option<u8>,
    /// Whether every device must succeed. Without a topology, one is enough.
    pub(super) needs_all: bool,
    /// Whether the configuration shows that the level can succeed without stopping the node.
    pub(super) stops_nothing: bool,
    /// Whether the level has more than a device such as `fence_kdump`, which fails for a running node.
    pub(super) can_stop: bool,
    pub(super) attempts: Vec<Attempt<'p>>,
}

/// One device of a level.
pub(super) struct Attempt<'p> {
    pub(super) name: &'p str,
    /// The check, if the device was asked.
    pub(super) check: Option<&'p Check>,
    pub(super) finding: Finding,
}

#[derive(Clone)]
pub(super) enum Finding {
    Machine(Machine),
    Obstacle(Obstacle),
    /// This node may not run the device.
    Elsewhere,
}

impl Finding {
    fn is(&self, kind: ObstacleKind) -> bool {
        matches!(self, Self::Obstacle(obstacle) if obstacle.kind == kind)
    }

    fn is_missing_domain(&self) -> bool {
        matches!(self, Self::Obstacle(obstacle) if obstacle.is_missing_domain)
    }

    fn outcome(&self) -> Outcome {
        match self {
            Self::Machine(_) => Outcome::Passed,
            Self::Elsewhere => Outcome::Elsewhere,
            Self::Obstacle(_) if self.is(ObstacleKind::NotChecked) => Outcome::NotChecked,
            Self::Obstacle(_) => Outcome::Failed,
        }
    }
}

/// Returns whether this node can fence another one, and the result of each device.
pub(super) fn combine(
    levels: &[Level<'_>],
    is_online: Option<bool>,
) -> (Outcome, Vec<ProbedDevice>) {
    let mut devices = Vec::new();
    // The result of each level that the fencer reaches.
    let mut outcomes = Vec::new();
    let mut is_fenced_falsely = false;
    for level in levels {
        let findings = judge(level, is_online);
        let is_reached = !is_fenced_falsely && !outcomes.contains(&Outcome::Passed);
        if is_reached && ends_falsely(level, &findings) {
            is_fenced_falsely = true;
        } else if is_reached && (level.can_stop || levels.len() == 1) {
            outcomes.push(outcome(level, &findings));
        }
        // Without a topology, the fencer asks every device that has no host list, and most are for other nodes.
        let is_unused = |finding: &Finding| !level.needs_all && finding.is(ObstacleKind::NotListed);
        let has_used = !findings.iter().all(is_unused);

        for (attempt, finding) in level.attempts.iter().zip(&findings) {
            if !(has_used && is_unused(finding)) {
                devices.push(describe(level, attempt, finding));
            }
        }
    }

    let result = if is_fenced_falsely {
        Outcome::Failed
    } else {
        best(&outcomes)
    };
    (result, devices)
}

/// What is known about the node that runs the probe.
#[derive(Clone, Copy)]
pub(super) struct OwnNode {
    pub(super) is_online: Option<bool>,
    pub(super) knows_uuid: bool,
    /// Whether it can also be fenced without libvirt.
    pub(super) has_fallback: bool,
}

/// Returns whether the devices for this node name its domain, or else the reason why that is not known.
///
/// A failed connection proves nothing here, because other nodes run these devices. A missing domain is missing for them too.
pub(super) fn combine_own(
    levels: &[Level<'_>],
    node: OwnNode,
) -> Result<(Outcome, Vec<ProbedDevice>), String> {
    let is_missing = is_domain_missing(levels);
    let mut devices = Vec::new();
    let mut is_fenced_falsely = false;
    let mut reason = if node.knows_uuid {
        "the agent does not report the UUID of a domain".to_owned()
    } else {
        "this node cannot read its UUID".to_owned()
    };
    for level in levels {
        for (attempt, finding) in level.attempts.iter().zip(judge(level, node.is_online)) {
            match (&finding, attempt.check) {
                (Finding::Machine(machine), Some(check))
                    if node.knows_uuid
                        && machine.power == Power::On
                        && machine.known_uuid(check).is_some() =>
                {
                    devices.push(describe(level, attempt, &finding));
                }
                _ if finding.is(ObstacleKind::FalseSuccess) => {
                    is_fenced_falsely = true;
                    devices.push(describe(level, attempt, &finding));
                }
                _ if is_missing && finding.is_missing_domain() => {
                    devices.push(describe(level, attempt, &finding));
                }
                (Finding::Obstacle(obstacle), _) if node.knows_uuid => {
                    reason.clone_from(&obstacle.message);
                }
                _ => {}
            }
        }
    }

    if devices.is_empty() {
        return Err(reason);
    }

    let result = if is_fenced_falsely || (is_missing && !node.has_fallback) {
        Outcome::Failed
    } else if is_missing {
        // Its devices fail the probe, but only another node can probe the fallback.
        Outcome::NotChecked
    } else {
        Outcome::Passed
    };
    Ok((result, devices))
}

/// Returns whether a hypervisor lacks the domain, and no other may run it.
fn is_domain_missing(levels: &[Level<'_>]) -> bool {
    let attempts = levels.iter().flat_map(|level| &level.attempts);
    // A device that fails without being asked, such as a disabled one, uses no hypervisor.
    let mut asked = attempts.filter(|attempt| {
        attempt.check.is_some()
            || (attempt.finding.is(ObstacleKind::NotChecked) && attempt.name != WATCHDOG)
    });
    let runs_no_domain = |attempt: &Attempt<'_>| match &attempt.finding {
        Finding::Machine(machine) => matches!(machine.power, Power::Off | Power::Missing),
        finding => finding.is_missing_domain() || finding.is(ObstacleKind::NotListed),
    };
    asked
        .clone()
        .any(|attempt| attempt.finding.is_missing_domain())
        && asked.all(runs_no_domain)
}

/// Returns the findings of a level, in which "off" for a node that is online has become an obstacle.
fn judge(level: &Level<'_>, is_online: Option<bool>) -> Vec<Finding> {
    let is_hypervisor = |attempt: &Attempt<'_>| {
        let through = attempt.check.and_then(Check::through);
        matches!(through, Some(Through::Hypervisor | Through::Multicast))
    };
    // A guest that migrates has one device for each hypervisor in its level, and runs on only one of them. That may be
    // a hypervisor that did not answer.
    let may_run_on_another = level.needs_all
        && level.attempts.iter().any(|attempt| match &attempt.finding {
            Finding::Machine(machine) => machine.power == Power::On && is_hypervisor(attempt),
            Finding::Obstacle(obstacle) => {
                obstacle.kind != ObstacleKind::FalseSuccess && is_hypervisor(attempt)
            }
            Finding::Elsewhere => false,
        });
    let judge_attempt = |attempt: &Attempt<'_>| match (&attempt.finding, attempt.check) {
        (Finding::Machine(machine), Some(check))
            if matches!(machine.power, Power::Off | Power::Missing) =>
        {
            match is_online {
                _ if may_run_on_another && is_hypervisor(attempt) => attempt.finding.clone(),
                Some(false) => attempt.finding.clone(),
                Some(true) => Finding::Obstacle(machine.contradiction(check)),
                None => Finding::Obstacle(Obstacle::not_checked(
                    "the device reports the machine as off, and the cluster does not know the state of the node",
                )),
            }
        }
        _ if level.stops_nothing && attempt.finding.is(ObstacleKind::NotChecked) => {
            Finding::Obstacle(Obstacle::false_success(
                "the device can report success without stopping the node",
                "put the device into one level with a device that switches the node",
            ))
        }
        _ => attempt.finding.clone(),
    };
    level.attempts.iter().map(judge_attempt).collect()
}

/// Returns whether the fencer may stop at this level, although the node still runs.
fn ends_falsely(level: &Level<'_>, findings: &[Finding]) -> bool {
    let has = |kind| findings.iter().any(|finding| finding.is(kind));
    let fails = level.needs_all && (has(ObstacleKind::Failure) || has(ObstacleKind::NotListed));
    has(ObstacleKind::FalseSuccess) && !fails
}

fn outcome(level: &Level<'_>, findings: &[Finding]) -> Outcome {
    let outcomes: Vec<_> = findings.iter().map(Finding::outcome).collect();
    if !level.needs_all {
        return best(&outcomes);
    }
    let worst_first = [Outcome::Failed, Outcome::Elsewhere, Outcome::NotChecked];
    let worst = worst_first.into_iter().find(|it| outcomes.contains(it));
    worst.unwrap_or(Outcome::Passed)
}

/// Returns the result of alternatives, of which one is enough.
fn best(outcomes: &[Outcome]) -> Outcome {
    let best_first = [
        Outcome::Passed,
        Outcome::NotChecked,
        Outcome::Failed,
        Outcome::Elsewhere,
    ];
    let best = best_first.into_iter().find(|it| outcomes.contains(it));
    best.unwrap_or(Outcome::Failed)
}

fn describe(level: &Level<'_>, attempt: &Attempt<'_>, finding: &Finding) -> ProbedDevice {
    let (message, help) = match (finding, attempt.check) {
        (Finding::Obstacle(obstacle), _) => (obstacle.message.clone(), obstacle.help.clone()),
        (Finding::Machine(machine), Some(check)) => (
            format!("{} is {}", machine_name(check), machine.state),
            None,
        ),
        _ => (
            "a location constraint keeps the device away from this node".to_owned(),
            None,
        ),
    };
    ProbedDevice {
        name: attempt.name.to_owned(),
        level: level.index,
        result: finding.outcome(),
        message,
        help,
    }
}
