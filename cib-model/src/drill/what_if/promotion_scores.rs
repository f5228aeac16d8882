//! Promotion scores that agents may give instead of the assumed ones.

use std::sync::OnceLock;

use crate::cluster::ResolvedPrimitive;
use crate::drill::model::Plan;
use crate::drill::outcome::InstanceRole;
use crate::drill::scheduler::trace::watched::Watched;
use crate::drill::state::{Running, Situation};
use crate::drill::transition::settle;
use crate::value::Score;

/// The promotion scores of an agent. Most are not round: the scheduler decides otherwise where one equals a stickiness.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::drill) struct Opinion {
    promoted: i64,
    /// The node of the instance that is to be promoted next, with its score.
    successor: Option<(usize, i64)>,
    others: i64,
}

impl Opinion {
    /// High and equal: `ocf:linbit:drbd` gives 10000 to each replica that is in sync.
    const EQUAL: Self = Self::new(10_000, None, 10_000);
    /// Far apart: `ocf:heartbeat:pgsql` gives 1000 to the primary and 100 to a replica.
    const FAR_APART: Self = Self::new(1_013, None, 97);

    const fn new(promoted: i64, successor: Option<(usize, i64)>, others: i64) -> Self {
        Self {
            promoted,
            successor,
            others,
        }
    }

    /// A successor on this node, with scores that outweigh the usual stickiness of other services.
    fn strongly_for(node: usize) -> Self {
        Self::new(11_013, Some((node, 10_503)), 10_097)
    }

    /// For the start, when only this node may have the newest data.
    pub(in crate::drill) fn only_for(node: usize) -> Self {
        Self::new(100_019, Some((node, 100_003)), 97)
    }

    /// A successor on this node, with scores close to the assumed ones.
    fn mildly_for(node: usize) -> Self {
        Self::new(10, Some((node, 7)), 5)
    }

    pub(in crate::drill) fn has_successor(self) -> bool {
        self.successor.is_some()
    }

    /// Whether these are the scores that the agent of a primitive gives by default (`adjust_master_score` of DRBD).
    pub(in crate::drill) fn is_default_of(self, primitive: &ResolvedPrimitive<'_>) -> bool {
        self == Self::EQUAL
            && primitive.is_agent("ocf", Some("linbit"), "drbd")
            && primitive.parameter("adjust_master_score").is_none()
    }

    /// The scores in words that can follow `with`.
    pub(in crate::drill) fn words(self, plan: &Plan<'_>) -> String {
        match self.successor {
            Some((node, _)) => format!("scores that favor `{}`", plan.nodes[node].name),
            None if self == Self::EQUAL => "high, equal scores".to_owned(),
            None => "a much higher score for the promoted instance".to_owned(),
        }
    }

    pub(in crate::drill) fn of(self, instance: Running) -> Score {
        Score::new(match self.successor {
            _ if instance.role == InstanceRole::Promoted => self.promoted,
            Some((node, score)) if node == instance.node => score,
            _ => self.others,
        })
    }

    /// Whether a cluster stays as it is with these scores. If it does not, its agents cannot have given them.
    fn fits(self, plan: &Plan<'_>, started: &Situation) -> bool {
        let mut now = started.clone();
        now.adopt(plan, self);
        let after = settle(plan, &now, &Watched::default());
        after.is_ok_and(|after| after.now.running == started.running)
    }
}

/// The opinions that fit the cluster before anything fails. Each is checked once.
#[derive(Debug)]
pub(in crate::drill) struct Opinions {
    impartial: OnceLock<Vec<Opinion>>,
    by_successor: Vec<OnceLock<Option<Opinion>>>,
}

impl Opinions {
    pub(in crate::drill) fn new(nodes: usize) -> Self {
        Self {
            impartial: OnceLock::new(),
            by_successor: vec![OnceLock::new(); nodes],
        }
    }

    /// Those without a successor. None where no agent gives scores, or the status section has all the real ones.
    pub(in crate::drill) fn impartial(&self, plan: &Plan<'_>, started: &Situation) -> &[Opinion] {
        self.impartial.get_or_init(|| {
            let mut scores = started.promotion.keys();
            let is_open = scores.any(|it| !started.said.contains_key(it));
            let all = [Opinion::EQUAL, Opinion::FAR_APART].into_iter();
            all.filter(|it| is_open && it.fits(plan, started)).collect()
        })
    }

    /// The strongest one with a successor on this node.
    pub(in crate::drill) fn preferring(
        &self,
        plan: &Plan<'_>,
        started: &Situation,
        node: usize,
    ) -> Option<Opinion> {
        *self.by_successor[node].get_or_init(|| {
            let all = [Opinion::strongly_for(node), Opinion::mildly_for(node)];
            all.into_iter().find(|it| it.fits(plan, started))
        })
    }
}
