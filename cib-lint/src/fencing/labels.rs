//! Texts that all formats of the fencing report share.

use std::collections::BTreeSet;

use cib_model::internal::in_key_order;
use foldhash::HashMap;

use super::{
    Coverage, Delay, Device, Endpoint, Fault, FencedNode, FencingReport, Half, IdleDevice, Kind,
    Outcome, Split, Tie, Way,
};
pub(super) use crate::text::phrases::{count, line, list, name, short_list};

/// The maximum number of names in a list. Longer lists are counted.
const MAX_NAMES: usize = 3;
/// The maximum number of unused devices that are described individually.
const MAX_UNUSED_DEVICES: usize = 4;

/// The label for a node that cannot be fenced.
pub(super) const NOT_FENCED: &str = "CANNOT BE FENCED";

/// The kind of weakness that gives the condition on which a node can be fenced.
pub(super) const CONDITION: &str = "condition";

/// The kind of weakness that repeats a finding of the lint.
pub(super) const FINDING: &str = "finding";

/// The kind of weakness that names the findings, or the probe, that have decided the coverage.
pub(super) const VERDICT: &str = "verdict";

/// The kind of weakness of a node that depends on the same endpoint as other nodes.
pub(super) const SHARED_ENDPOINT: &str = "shared-endpoint";

/// The kind of weakness of a guest that only its own hypervisor can fence.
pub(super) const ONLY_OWN_HYPERVISOR: &str = "only-own-hypervisor";

/// The kind of weakness of each node in a document that does not list its nodes, but only names some.
pub(super) const UNLISTED: &str = "unlisted";

/// The problem of a device whose agent or parameter is missing, or whose parameter or plug is rejected.
pub(super) const CANNOT_WORK: &str = "cannot work as configured";

/// The kind of weakness of a level that reports success but does not stop the node.
pub(super) const LEVEL_STOPS_NOTHING: &str = "level-stops-nothing";

/// Describes the devices that fence no node, with their targets if there are few.
pub(super) fn describe_unused(devices: &[IdleDevice]) -> Vec<String> {
    if devices.len() > MAX_UNUSED_DEVICES {
        let names: Vec<String> = devices.iter().map(|device| device.name.clone()).collect();
        return vec![format!("{} fence no node.", short_list(&names, 8))];
    }
    let description =
        |device: &IdleDevice| format!("{} {}.", name(&device.name), device.describe());
    devices.iter().map(description).collect()
}

/// Sanitizes a sentence, and removes the backticks around its names.
pub(super) fn unquoted_line(text: &str) -> String {
    line(&text.replace('`', ""))
}

/// Returns the title of the report.
pub(super) fn title(report: &FencingReport) -> String {
    match &report.cluster {
        Some(cluster) => format!("Fencing of the cluster {}", name(cluster)),
        None => "Fencing of the cluster".to_owned(),
    }
}

/// Returns the summary line, such as "3 of 4 nodes can be fenced, 1 CANNOT BE FENCED (node4)".
pub(crate) fn summary(report: &FencingReport) -> String {
    let tally = report.tally();
    let mut weaknesses = report.nodes.iter().flat_map(|node| &node.weaknesses);
    let is_unlisted = weaknesses.any(|weakness| weakness.kind == UNLISTED);
    let noun = if is_unlisted { "named node" } else { "node" };
    if tally.undecided == tally.nodes {
        return format!("the fencing of {} is unknown", count(tally.nodes, noun));
    }

    let all = count(tally.nodes, noun);
    let gaps: Vec<String> = report.gaps().map(|node| node.name.clone()).collect();
    let gaps = short_list(&gaps, 8);
    let mut parts = vec![match tally.fenced {
        0 => format!("{} of {all} {NOT_FENCED} ({gaps})", tally.not_fenced),
        fenced => format!("{fenced} of {all} can be fenced"),
    }];
    parts.extend(describe_conditions(report));
    if tally.undecided > 0 {
        parts.push(format!("{} unknown", tally.undecided));
    }
    if tally.fenced > 0 && tally.not_fenced > 0 {
        parts.push(format!("{} {NOT_FENCED} ({gaps})", tally.not_fenced));
    }
    if is_unlisted {
        parts.push("other nodes unknown".to_owned());
    }
    parts.join(", ")
}

/// Counts the nodes that can be fenced only on a condition, and names it if all have the same one.
fn describe_conditions(report: &FencingReport) -> Option<String> {
    let conditions: Vec<_> = report
        .nodes
        .iter()
        .filter_map(FencedNode::condition)
        .collect();
    let first = conditions.first()?;
    let number = conditions.len();
    if conditions.iter().any(|condition| condition != first) {
        return Some(format!(
            "{number} of them only if their disk or cloud agent knows them"
        ));
    }

    let subject = match number {
        1 => "1 of them".to_owned(),
        _ if number == report.tally().fenced => "each".to_owned(),
        _ => format!("{number} of them each"),
    };
    Some(format!("{subject} only {}", line(first)))
}

/// Returns one sentence for each condition, with its nodes. There is none if the [`summary`] says it all.
pub(super) fn list_conditions(report: &FencingReport) -> Vec<String> {
    let mut by_condition: HashMap<_, Vec<_>> = HashMap::default();
    for node in &report.nodes {
        if let Some(condition) = node.condition() {
            let nodes = by_condition.entry(condition).or_default();
            nodes.push(node.name.clone());
        }
    }

    let fenced = report.tally().fenced;
    let is_in_summary = by_condition.len() == 1;
    let mut sentences = Vec::new();
    for (condition, nodes) in in_key_order(by_condition) {
        if is_in_summary && nodes.len() == fenced {
            break;
        }
        let each = if nodes.len() == 1 { "" } else { "Each of " };
        let nodes = short_list(&nodes, 8);
        sentences.push(format!(
            "{each}{nodes} can be fenced only {}.",
            line(condition)
        ));
    }
    sentences
}

/// Returns the [`summary`], and mentions a broken chain of timeouts.
pub(super) fn verdict(report: &FencingReport, timeouts: Option<&super::Timeouts>) -> String {
    let mut verdict = summary(report);
    if timeouts.is_some_and(super::Timeouts::is_broken) {
        verdict.push_str("; the chain of timeouts is broken");
    }
    verdict
}

/// Returns the findings of the lint about the devices of all nodes, each once.
pub(super) fn findings(report: &FencingReport) -> Vec<&str> {
    let weaknesses = report.nodes.iter().flat_map(|node| &node.weaknesses);
    let findings = weaknesses.filter(|weakness| weakness.kind == FINDING);
    let mut seen = BTreeSet::new();
    let texts = findings.map(|finding| finding.text.as_str());
    texts.filter(|text| seen.insert(*text)).collect()
}

impl FencedNode {
    /// Returns the condition on which the node can be fenced: "if ...".
    pub(super) fn condition(&self) -> Option<&str> {
        let condition = self.weaknesses.iter().find(|it| it.kind == CONDITION);
        condition.map(|condition| condition.text.as_str())
    }

    /// Returns whether the node has no devices at all, not even unusable ones.
    pub(super) fn is_without_device(&self) -> bool {
        self.ways.iter().all(|way| way.devices.is_empty())
    }

    /// Describes the coverage: why the node cannot be fenced, or how it can be.
    pub(super) fn describe_coverage(&self) -> &str {
        let weakness = |kind| self.weaknesses.iter().find(|it| it.kind == kind);
        if let Some(reason) = weakness(VERDICT) {
            return &reason.text;
        }

        match self.coverage {
            Coverage::Disabled => "fencing is disabled in the whole cluster",
            Coverage::Uncovered if self.is_without_device() => "no fence device can fence it",
            Coverage::Uncovered if weakness("fences-nothing").is_some() => {
                "its fence devices do not stop it"
            }
            Coverage::Uncovered if weakness("endpoint-is-target").is_some() => {
                "its fence devices connect to the node itself"
            }
            Coverage::Uncovered if weakness(LEVEL_STOPS_NOTHING).is_some() => {
                weakness(LEVEL_STOPS_NOTHING).map_or("", |it| &it.text)
            }
            Coverage::Uncovered if self.ways.iter().any(|way| way.level.is_some()) => {
                "every level of its fencing topology fails"
            }
            Coverage::Uncovered => "none of its fence devices can be used",
            Coverage::OnlyByItself => "only the node itself can run its fence devices",
            Coverage::Covered => "can be fenced",
            Coverage::WithItsHost => "can be fenced by stopping its resource",
            Coverage::ByWatchdog => "can be fenced by its own watchdog",
            Coverage::Undecided if self.kind == Kind::Leftover => {
                "not in use: no resource connects to it"
            }
            Coverage::Undecided => "unknown: the files have too little information",
        }
    }
}

impl Fault {
    pub(super) fn describe(self) -> &'static str {
        match self {
            Self::Missing => "does not exist",
            Self::Stopped => "disabled",
            Self::NotItsTarget => "cannot fence this node",
            Self::OnlyOnItsTarget => "runs only on its target",
            Self::NobodyMayRun => "no node can run it",
        }
    }
}

impl Device {
    /// Returns why the device cannot fence the node, if it cannot.
    pub(super) fn problem(&self) -> Option<&'static str> {
        let unnamed = (self.usable == Some(false)).then_some(CANNOT_WORK);
        self.fault.map(Fault::describe).or(unnamed)
    }

    /// Describes which nodes other than its target can run the device.
    pub(super) fn describe_runs_on(&self) -> String {
        if self.is_watchdog {
            return "its own watchdog".to_owned();
        }
        if self.others == 0 && self.runs_on_target == Some(true) {
            return "the node itself".to_owned();
        }

        let may = self.runs_on.len();
        let maybe = self.may_run_on.len();
        if may == self.others && may > 1 {
            return "all other nodes".to_owned();
        }
        if may + maybe <= MAX_NAMES {
            let certain = self.runs_on.iter().map(|it| name(it));
            let doubtful = self.may_run_on.iter().map(|it| format!("{}?", name(it)));
            let names: Vec<String> = certain.chain(doubtful).collect();
            return names.join(", ");
        }

        let most = may + maybe;
        match maybe {
            0 => format!("{may} of {} other nodes", self.others),
            _ => format!("{may} to {most} of {} other nodes", self.others),
        }
    }
}

impl IdleDevice {
    /// Explains why the device fences no node, as a phrase to follow its name.
    pub(super) fn describe(&self) -> String {
        match self.targets.as_deref() {
            Some([]) => "fences no node: it has no targets".to_owned(),
            Some([one]) => format!("fences no node: its target is {}", name(one)),
            Some(targets) => format!("fences no node: its targets are {}", short_list(targets, 6)),
            None => "fences no node".to_owned(),
        }
    }
}

impl Delay {
    pub(super) const NONE: Self = Self {
        min_ms: 0,
        max_ms: 0,
    };

    /// Formats the delay as "10s" or "0s to 5s". Returns `None` for a zero delay.
    pub(super) fn describe(self) -> Option<String> {
        let time = |ms| cib_model::value::Duration::from_milliseconds(ms).to_string();
        match self {
            Self::NONE => None,
            Self { min_ms, max_ms } if min_ms == max_ms => Some(time(min_ms)),
            Self { min_ms, max_ms } => Some(format!("{} to {}", time(min_ms), time(max_ms))),
        }
    }
}

impl Way {
    /// Returns the label of a way: its level, and how many of its devices must succeed.
    pub(super) fn label(&self) -> Option<String> {
        match (self.level, self.devices.len()) {
            (Some(level), 0 | 1) => Some(format!("level {level}")),
            (Some(level), devices) => Some(format!("level {level}: all {devices}")),
            (None, 0 | 1) => None,
            (None, devices) => Some(format!("any of {devices}")),
        }
    }
}

impl Endpoint {
    /// Formats the endpoint, such as "hypervisor 10.0.0.1".
    pub(super) fn describe(&self) -> String {
        match &self.host {
            Some(host) => format!("{} {}", self.kind_label(), name(host)),
            None => self.kind_label().to_owned(),
        }
    }

    /// Returns the kind as administrators call it. JSON has `board` for a BMC.
    pub(super) fn kind_label(&self) -> &'static str {
        if self.kind == "board" {
            "BMC"
        } else {
            self.kind
        }
    }
}

impl Half {
    fn name(&self) -> String {
        let nodes = short_list(&self.nodes, 4);
        match self.nodes.len() {
            1 => nodes,
            _ => format!("the partition with {nodes}"),
        }
    }

    /// Returns whether the partition's delay is random (`pcmk_delay_max`).
    fn has_random_delay(&self) -> bool {
        self.delay.is_some_and(|delay| delay.min_ms < delay.max_ms)
    }

    /// Describes how long the requests of this half wait.
    fn describe_delay(&self) -> String {
        match self.delay.map(Delay::describe) {
            Some(Some(wait)) => format!("after {wait}"),
            Some(None) => "at once".to_owned(),
            None => "after a time that a rule sets".to_owned(),
        }
    }
}

impl Split {
    /// Describes which partition can fence in a split, which one wins, and with which delay.
    pub(super) fn describe(&self) -> String {
        let [first, second] = &self.halves;
        let one = first.name();
        let two = second.name();
        let is_pair = first.nodes.len() == 1 && second.nodes.len() == 1;
        let description = match self.outcome {
            Outcome::FirstWins => describe_race(first, second),
            Outcome::SecondWins => describe_race(second, first),
            Outcome::Either if first.has_random_delay() || second.has_random_delay() => {
                format!("{one} and {two} fence each other, and a random delay decides which one survives; if the delays are nearly equal, both are fenced")
            }
            Outcome::Either => {
                format!("{one} and {two} fence each other at the same time: one or both are switched off")
            }
            Outcome::ByPriority => {
                format!("{one} and {two} fence each other, and the one with the lower-priority resources waits longer, so it should lose (priority-fencing-delay)")
            }
            Outcome::OnlyFirst => format!("only {one} can fence: {two} is fenced"),
            Outcome::OnlySecond => format!("only {two} can fence: {one} is fenced"),
            Outcome::ByQuorum => {
                let chosen = match self.tie {
                    Some(Tie::QuorumDevice) => "the quorum device votes for",
                    _ => "auto_tie_breaker selects",
                };
                let is_stuck =
                    |half: &&Half| half.may_fence != Some(false) && half.can_fence == Some(false);
                let then = match self.halves.iter().find(is_stuck) {
                    Some(half) => format!("but {} cannot fence the other", half.name()),
                    None => "and it fences the other".to_owned(),
                };
                format!("only the partition that {chosen} keeps quorum, {then}")
            }
            Outcome::Nobody if self.tie == Some(Tie::Neither) => {
                "corosync gives quorum to neither partition: neither fences the other".to_owned()
            }
            Outcome::Nobody => format!("neither {one} nor {two} can fence the other"),
            Outcome::Undecided if first.quorum.is_none() && !is_pair => {
                "corosync.conf decides which partition survives (auto_tie_breaker, quorum device); without these, neither \
                 keeps quorum and neither fences the other"
                    .to_owned()
            }
            Outcome::Undecided => "it is not known which side survives".to_owned(),
        };
        if is_pair {
            format!("In a split, {description}.")
        } else {
            let sizes = (first.nodes.len(), second.nodes.len());
            format!(
                "In a split into {} and {}, {description}.",
                sizes.0, sizes.1
            )
        }
    }
}

/// Describes a fence race that the delays decide.
fn describe_race(winner: &Half, loser: &Half) -> String {
    let wins = winner.name();
    let dies = loser.name();
    format!(
        "{wins} wins: it fences {dies} {}, and would itself be fenced only {}",
        winner.describe_delay(),
        loser.describe_delay()
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn half(nodes: &[&str], delay: Option<(u64, u64)>) -> Half {
        Half {
            nodes: nodes.iter().map(|&name| name.to_owned()).collect(),
            quorum: None,
            may_fence: Some(true),
            can_fence: Some(true),
            delay: delay.map(|(min_ms, max_ms)| Delay { min_ms, max_ms }),
        }
    }

    fn split(one: Half, two: Half, outcome: Outcome) -> String {
        let halves = [one, two];
        let tie = None;
        Split {
            halves,
            tie,
            outcome,
        }
        .describe()
    }

    #[test]
    fn describes_winner_of_two_node_split() {
        let description = |outcome| {
            let slow = half(&["n2"], Some((10_000, 12_500)));
            split(half(&["n1"], Some((0, 0))), slow, outcome)
        };
        assert_eq!(
            description(Outcome::FirstWins),
            "In a split, n1 wins: it fences n2 at once, and would itself be fenced only after 10s to 12500ms."
        );
        assert!(description(Outcome::Either).contains("a random delay decides which one survives"));
        let fixed = || half(&["n1"], Some((5_000, 5_000)));
        assert!(split(fixed(), fixed(), Outcome::Either).contains("one or both are switched off"));
        assert_eq!(
            description(Outcome::OnlySecond),
            "In a split, only n2 can fence: n1 is fenced."
        );
        assert_eq!(
            description(Outcome::Nobody),
            "In a split, neither n1 nor n2 can fence the other."
        );
    }

    #[test]
    fn larger_even_split_depends_on_quorum() {
        let description = split(
            half(&["a", "b"], None),
            half(&["c", "d"], None),
            Outcome::Undecided,
        );
        assert!(description.starts_with(
            "In a split into 2 and 2, corosync.conf decides which partition survives"
        ));
    }
}
