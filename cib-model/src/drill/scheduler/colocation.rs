//! What a colocation says where the other resource has its node already.

use super::{Progress, Scheduler};
use crate::drill::model::{Kind, Tie};
use crate::drill::outcome::InstanceRole;
use crate::value::{Role, Score};

impl Scheduler<'_, '_> {
    /// Places the other resource of a tie, and does what the tie then says.
    pub(super) fn follow(&mut self, unit: usize, tie: usize) {
        let tie = self.plan.ties[tie];
        self.place(tie.primary, None);
        let is_for_promoted = tie.dependent_role == Some(Role::Promoted);
        if is_finite(tie.score) || is_for_promoted {
            self.obey_if_possible(unit, tie.primary, &tie);
        } else {
            self.obey(unit, tie.primary, &tie);
        }
    }

    /// The same, unless the resource could then run nowhere.
    fn obey_if_possible(&mut self, unit: usize, primary: usize, tie: &Tie<'_>) {
        let before = self.scores[unit].clone();
        self.obey(unit, primary, tie);
        if !self.is_possible(&self.scores[unit]) {
            self.scores[unit] = before;
        }
    }

    /// Changes the scores of a resource by where the other is.
    pub(super) fn obey(&mut self, unit: usize, primary: usize, tie: &Tie<'_>) {
        if !self.step() {
            return;
        }
        match &self.plan.units[primary].kind {
            Kind::Group { members } => {
                let member = if tie.score == Score::INFINITY {
                    members.last()
                } else {
                    members.first()
                };
                if let Some(member) = member {
                    self.obey(unit, *member, tie);
                }
            }
            Kind::Clone { .. } => self.obey_clone(unit, primary, tie),
            Kind::Primitive => self.obey_primitive(unit, primary, tie),
        }
    }

    fn obey_primitive(&mut self, unit: usize, primary: usize, tie: &Tie<'_>) {
        // The promoted instance is chosen among those that have their nodes.
        let is_for_choice = tie.dependent_role == Some(Role::Promoted) && tie.score > Score::ZERO;
        if self.progress[primary] != Progress::Done
            || is_for_choice
            || !self.roles_match(unit, primary, tie)
        {
            return;
        }
        // What the cluster leaves on a node where it should not run takes nobody along.
        let is_left = |node: &usize| {
            !self.plan.units[primary].is_managed && !self.scores[primary].allows(*node)
        };
        let place = self.nodes[primary].filter(|it| tie.score < Score::ZERO || !is_left(it));
        if place.is_none() && tie.score < Score::ZERO {
            return;
        }
        let against = Score::new(-i64::from(tie.score.number()));
        let scores = &mut self.scores[unit];
        for node in 0..self.plan.nodes.len() {
            match place {
                None => scores.add(node, against),
                Some(place) if self.plan.are_alike(tie.attribute, place, node) => {
                    if tie.score != Score::INFINITY {
                        scores.add(node, tie.score);
                    }
                }
                Some(_) if tie.score == Score::INFINITY => scores.ban(node),
                Some(_) => {}
            }
        }
    }

    /// Whether the tie is about the roles that the two get.
    fn roles_match(&self, unit: usize, primary: usize, tie: &Tie<'_>) -> bool {
        let is = |unit: usize, role: Option<Role>| match role {
            None | Some(Role::Started) => true,
            Some(Role::Promoted) => self.roles[unit] == InstanceRole::Promoted,
            Some(Role::Unpromoted) => self.roles[unit] == InstanceRole::Unpromoted,
            Some(Role::Stopped) => self.roles[unit] == InstanceRole::Stopped,
        };
        // Who is promoted is decided later.
        let is_open = tie.dependent_role == Some(Role::Promoted);
        (is_open || is(unit, tie.dependent_role)) && is(primary, tie.primary_role)
    }

    /// Whether an instance goes with one instance of another clone, and not with all.
    pub(super) fn is_interleaved(&self, unit: usize, clone: usize) -> bool {
        let most_per_node = |clone: usize| match self.plan.units[clone].kind {
            Kind::Clone { most_per_node, .. } => most_per_node,
            _ => 0,
        };
        let own = self.plan.clone_of(unit);
        own.is_some_and(|own| {
            matches!(
                self.plan.units[own].kind,
                Kind::Clone {
                    interleave: true,
                    ..
                }
            ) && most_per_node(own) == most_per_node(clone)
        })
    }

    fn obey_clone(&mut self, unit: usize, clone: usize, tie: &Tie<'_>) {
        if self.progress[clone] != Progress::Done {
            return;
        }
        if self.is_interleaved(unit, clone) && tie.primary_role.is_none() {
            self.obey_nearest(unit, clone, tie);
            return;
        }
        let instances = self.sorted[clone].clone();
        if tie.score != Score::INFINITY {
            // Where the role of the other is said, the own one does not matter.
            let own_role = tie.dependent_role.filter(|_| tie.primary_role.is_none());
            let tie = Tie {
                dependent_role: own_role,
                ..*tie
            };
            for instance in instances {
                // Of instances with a role, all or none count.
                if tie.primary_role.is_none() && is_finite(tie.score) {
                    self.obey_if_possible(unit, instance, &tie);
                } else {
                    self.obey(unit, instance, &tie);
                }
            }
            return;
        }
        // The instance to promote is chosen later. It is to have its node beside any instance of the other clone, if it can.
        let is_any = matches!(tie.primary_role, None | Some(Role::Started));
        if tie.dependent_role == Some(Role::Promoted) && !is_any {
            return;
        }
        let mut there = vec![None; self.plan.nodes.len()];
        for instance in instances {
            if let Some(node) =
                self.nodes[instance].filter(|_| self.roles_match(unit, instance, tie))
            {
                there[node] = self.plan.leaves(instance).first().copied();
            }
        }
        for (node, leaf) in there.into_iter().enumerate() {
            match leaf {
                None => self.scores[unit].ban(node),
                // Who must run with a promoted instance wants to run where that one wants to.
                Some(leaf) if tie.primary_role.is_some() => {
                    let more = self.scores[leaf][node].unwrap_or(Score::ZERO);
                    self.scores[unit].add(node, more);
                }
                Some(_) => {}
            }
        }
    }

    /// An instance of an interleaved clone goes with the instance on the best of its own nodes: where all better ones have none,
    /// also on one where it may not run.
    fn obey_nearest(&mut self, unit: usize, clone: usize, tie: &Tie<'_>) {
        let instances = self.sorted[clone].clone();
        let mut nodes: Vec<_> = self.scores[unit].known().collect();
        nodes.retain(|(node, _)| self.is_up(*node));
        nodes.sort_by_key(|(node, score)| {
            (
                std::cmp::Reverse(*score),
                self.load[*node],
                self.plan.nodes[*node].rank,
            )
        });
        let near = nodes.iter().find_map(|(node, _)| {
            let mut instances = instances.iter();
            instances.find(|it| self.nodes[**it] == Some(*node))
        });
        match near {
            Some(instance) => self.obey(unit, *instance, tie),
            None if tie.score == Score::INFINITY && tie.dependent_role != Some(Role::Promoted) => {
                for node in 0..self.plan.nodes.len() {
                    self.scores[unit].ban(node);
                }
            }
            None => {}
        }
    }
}

fn is_finite(score: Score) -> bool {
    !matches!(score, Score::INFINITY | Score::MINUS_INFINITY)
}
