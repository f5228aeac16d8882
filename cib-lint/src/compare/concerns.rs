//! Words the warnings of a review. Its headline, its body and its JSON all read these.

use cib_model::text::quote_value;
use cib_rules::internal::MACHINE_OF_ANOTHER_NODE;

use super::consequences::gates::{ChangeGate, Reaction};
use super::consequences::machines::Retarget;
use super::consequences::{Listing, ReportedAs};
use super::{Consequence, ConsequenceKind as Kind, DiffReport};
use crate::report::objects::quoted_names;
use crate::text::phrases::{first_clause, line};

/// The way to confirm a new machine, which no file can.
pub(super) const PROBE_ADVICE: &str = "check that this is its machine, and after you apply the change, run `cib-lint fencing --live --probe`";

/// A result of a change that fails no review, but must not go unnoticed.
#[derive(Default)]
pub(crate) struct Concern {
    pub(crate) message: String,
    pub(crate) help: Option<String>,
    pub(crate) nodes: Vec<String>,
    /// The rule that would report it, if it were not accepted or ignored.
    pub(crate) rule: Option<&'static str>,
    /// The words for a headline. `None` if those of another concern, the [effects](DiffReport::main_effects) or the
    /// [machines](DiffReport::machine_clause) cover it.
    pub(crate) clause: Option<String>,
}

impl Concern {
    fn new(message: String) -> Self {
        Self {
            message,
            ..Self::default()
        }
    }
}

/// Lets one clause stand for all concerns of a kind.
fn with_clause(mut concerns: Vec<Concern>, clause: Option<String>) -> Vec<Concern> {
    if let Some(first) = concerns.first_mut() {
        first.clause = clause;
    }
    concerns
}

impl DiffReport {
    /// Returns the concerns, the most serious first.
    pub(crate) fn concerns(&self) -> Vec<Concern> {
        let mut concerns = Vec::new();
        for partition in self.warnings_of(Kind::NoQuorum) {
            concerns.push(Concern {
                help: partition.help.clone(),
                clause: Some("the old export has no quorum".to_owned()),
                ..Concern::new(partition.message.clone())
            });
        }
        for restart in self.warnings_of(Kind::ClusterRestart) {
            concerns.push(Concern {
                help: restart.help.clone(),
                clause: Some(restart.message.clone()),
                ..Concern::new(restart.message.clone())
            });
        }
        concerns.extend(self.machine_concerns());
        concerns.extend(self.services.describe_new_export().map(|clause| Concern {
            help: Some(
                "run `cib-lint status` on the new export to see whether this change is the cause".to_owned(),
            ),
            clause: Some(clause.clone()),
            ..Concern::new(format!("{clause}, unlike the old one"))
        }));
        concerns.extend(self.losses());
        concerns.extend(self.with_own_clause(Kind::DependencyLost));
        concerns.extend(self.with_own_clause(Kind::StartsLater));
        concerns.extend(self.lost_fallbacks());
        concerns.extend(self.side_effects());
        concerns.extend(self.other_consequences());
        concerns.extend(self.node_concerns());
        concerns
    }

    /// Describes the added and the removed nodes, which need further steps in a certain order.
    fn node_concerns(&self) -> Vec<Concern> {
        let fenced = self.fenced_new_nodes();
        let concern = |node: &String, verb: &str, remark: &str| Concern {
            nodes: vec![node.clone()],
            ..Concern::new(format!(
                "this change {verb} node {}, {remark}",
                quote_value(node)
            ))
        };
        let mut concerns = Vec::new();
        for node in &self.services.added_nodes {
            let remark = if fenced.contains(node) {
                "which Pacemaker fences unless it is started first"
            } else {
                "which needs its fence device before it joins"
            };
            concerns.push(concern(node, "adds", remark));
        }
        for node in &self.services.removed_nodes {
            concerns.push(concern(
                node,
                "removes",
                "which must be stopped before you apply it",
            ));
        }
        concerns
    }

    /// Returns a clause such as "`oak` is now fenced through another machine". It leaves out what an open finding reports.
    pub(crate) fn machine_clause(&self) -> Option<String> {
        let swap = self.swap.as_ref().filter(|swap| swap.excuse.is_some());
        let mut swapped = swap.map_or_else(Vec::new, |swap| swap.nodes.clone());
        let mut clauses = Vec::new();
        for is_certain in [true, false] {
            let alike = || {
                self.other_retargets()
                    .filter(|it| it.is_certain == is_certain)
            };
            let mut nodes = std::mem::take(&mut swapped);
            let is_disk = nodes.is_empty() && alike().all(|retarget| retarget.is_disk);
            nodes.extend(alike().map(|retarget| retarget.node.clone()));

            let noun = if is_disk { "disk" } else { "machine" };
            let [is, are] = if is_certain {
                ["is now", "are now"]
            } else {
                ["may be"; 2]
            };
            let names = quoted_names(&nodes);
            match nodes.len() {
                0 => {}
                1 => clauses.push(format!("{names} {is} fenced through another {noun}")),
                _ => clauses.push(format!("{names} {are} fenced through other {noun}s")),
            }
        }
        (!clauses.is_empty()).then(|| clauses.join("; "))
    }

    /// Returns the retargeted nodes that do not get the machine of another.
    pub(super) fn other_retargets(&self) -> impl Iterator<Item = &Retarget> {
        let swapped = self.swap.as_ref().map_or(&[][..], |swap| &swap.nodes);
        self.retargets
            .iter()
            .filter(|retarget| !swapped.contains(&retarget.node))
    }

    fn warnings(&self) -> impl Iterator<Item = &Consequence> {
        self.with_reaction(ChangeGate::Baseline, Reaction::Warn)
    }

    fn warnings_of(&self, kind: Kind) -> impl Iterator<Item = &Consequence> {
        self.warnings().filter(move |it| it.kind == kind)
    }

    /// Describes the warnings of a kind. The message of the first is also the clause.
    fn with_own_clause(&self, kind: Kind) -> Vec<Concern> {
        let describe = |warning: &Consequence| Concern {
            help: warning.help.clone(),
            ..Concern::new(warning.message.clone())
        };
        let concerns: Vec<_> = self.warnings_of(kind).map(describe).collect();
        let clause = concerns.first().map(|first| first.message.clone());
        with_clause(concerns, clause)
    }

    fn machine_concerns(&self) -> Vec<Concern> {
        let mut concerns = Vec::new();
        if let Some(swap) = &self.swap
            && let Some(excuse) = &swap.excuse
        {
            let rule = MACHINE_OF_ANOTHER_NODE.id;
            concerns.push(Concern {
                nodes: swap.nodes.clone(),
                rule: Some(rule),
                ..Concern::new(format!("{}; {}", swap.message, excuse.describe(rule)))
            });
        }
        let swapped = self.swap.as_ref().map_or_default(|swap| &swap.nodes[..]);
        let certain = self.warnings_of(Kind::MachineChanges);
        for retarget in certain.chain(self.warnings_of(Kind::MachineMayChange)) {
            if !retarget.nodes.iter().any(|node| swapped.contains(node)) {
                concerns.push(Concern {
                    nodes: retarget.nodes.clone(),
                    help: Some(PROBE_ADVICE.to_owned()),
                    ..Concern::new(retarget.message.clone())
                });
            }
        }
        concerns
    }

    fn losses(&self) -> Vec<Concern> {
        let losses = self.services.losses.iter();
        let concerns = losses.map(|loss| Concern::new(self.services.explain_loss(loss)));
        with_clause(concerns.collect(), self.services.main_loss())
    }

    /// Describes the nodes that lose a fencing level, a second device or SBD.
    fn lost_fallbacks(&self) -> Vec<Concern> {
        let lost = self.warnings_of(Kind::FallbackLost);
        let concerns: Vec<_> = lost.map(concern_of).collect();
        let nodes: Vec<_> = concerns
            .iter()
            .flat_map(|lost| lost.nodes.clone())
            .collect();
        let clause = format!("removes a fencing fallback of {}", quoted_names(&nodes));
        with_clause(concerns, Some(clause))
    }

    fn side_effects(&self) -> Vec<Concern> {
        let new_nodes = self.fenced_new_nodes();
        let mut concerns: Vec<Concern> = Vec::new();
        for effect in self.warnings_of(Kind::SideEffect) {
            if effect.nodes.iter().any(|node| new_nodes.contains(node)) {
                continue;
            }
            // The effects name a node that is fenced.
            let needs_clause =
                effect.nodes.is_empty() && concerns.iter().all(|other| other.clause.is_none());
            concerns.push(Concern {
                help: effect.help.as_ref().map(|help| format!("safe way: {help}")),
                nodes: effect.nodes.clone(),
                clause: needs_clause.then(|| first_clause(&effect.message).to_owned()),
                ..Concern::new(format!("hidden side effect: {}", effect.message))
            });
        }
        concerns
    }

    /// Describes whatever else is worse, so that a new kind of consequence cannot pass in silence.
    fn other_consequences(&self) -> Vec<Concern> {
        let new_nodes = self.fenced_new_nodes();
        let has_concern = |node: &String| {
            new_nodes.contains(node)
                || self
                    .traps
                    .iter()
                    .any(|trap| trap.node.as_ref() == Some(node))
        };
        let is_fenced = |node: &String| self.fenced_nodes().any(|fenced| fenced == node);

        let mut concerns: Vec<Concern> = Vec::new();
        for worse in self.warnings() {
            let fences_node = worse.kind.reported_as() == Some(ReportedAs::FencedNode);
            let is_covered = match worse.kind {
                // The functions above describe these.
                Kind::NoQuorum
                | Kind::ClusterRestart
                | Kind::MachineChanges
                | Kind::MachineMayChange
                | Kind::Separation
                | Kind::DependencyLost
                | Kind::StartsLater
                | Kind::FailoverLost
                | Kind::RecoveryLost
                | Kind::FallbackLost
                | Kind::SideEffect => true,
                // Without quorum, no node can be fenced, which a finding reports.
                Kind::QuorumLost => self.has(Kind::FencingLost),
                _ if fences_node => worse.nodes.iter().all(has_concern),
                _ => worse.listing == Listing::Covered,
            };
            if is_covered {
                continue;
            }

            let mut concern = concern_of(worse);
            let is_effect = match worse.kind {
                Kind::Unmanaged => !self.services.unmanaged.is_empty(),
                _ => fences_node && worse.nodes.iter().all(is_fenced),
            };
            if !is_effect && concerns.iter().all(|other| other.clause.is_none()) {
                concern.clause = Some(concern.message.clone());
            }
            concerns.push(concern);
        }
        concerns
    }
}

fn concern_of(consequence: &Consequence) -> Concern {
    let message = match &consequence.listing {
        Listing::ForGroup(sentence) => sentence,
        _ => &consequence.message,
    };
    Concern {
        nodes: consequence.nodes.clone(),
        ..Concern::new(line(message))
    }
}
