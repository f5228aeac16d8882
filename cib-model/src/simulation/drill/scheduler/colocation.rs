//! Applies a colocation to its dependent once the primary is assigned: to the node scores of an unassigned dependent,
//! and to the promotion priority of an assigned one.

use super::{AssignState, Scheduler};
use crate::simulation::drill::index::{NodeId, UnitId};
use crate::simulation::drill::model::{ModelColocation, UnitKind};
use crate::simulation::drill::outcome::InstanceRole;
use crate::simulation::drill::release::Change;
use crate::value::{Role, Score};

impl Scheduler<'_, '_> {
    /// Assigns the primary of a colocation, then applies the colocation to the dependent `unit`.
    pub(super) fn assign_primary_and_apply(&mut self, unit: UnitId, colocation: usize) {
        let colocation = &self.model.colocations[colocation];
        self.assign(colocation.primary, None);
        // These colocations are dropped if they leave the dependent without a node.
        let is_dispensable = colocation.dependent_role == Some(Role::Promoted)
            || (colocation.score < Score::ZERO && !colocation.is_mandatory());
        let before = is_dispensable.then(|| self.scores[unit].clone());
        self.apply_colocation(unit, colocation.primary, colocation);
        if let Some(before) = before.filter(|_| !self.has_allowed_node(&self.scores[unit])) {
            self.scores[unit] = before;
        }
    }

    /// Updates the dependent primitive `unit` according to where `primary` is assigned.
    pub(super) fn apply_colocation(
        &mut self,
        unit: UnitId,
        primary: UnitId,
        colocation: &ModelColocation<'_>,
    ) {
        if !self.count_step() || self.assign_state[primary] != AssignState::Assigned {
            return;
        }

        match &self.model.units[primary].kind {
            UnitKind::Group { members } => {
                let member = if colocation.score == Score::INFINITY {
                    members.last()
                } else {
                    members.first()
                };
                if let Some(member) = member {
                    self.apply_colocation(unit, *member, colocation);
                }
            }
            UnitKind::Clone { .. } => match self.model.bundle(primary) {
                Some(bundle) => self.colocate_with_bundle(unit, bundle, colocation),
                None => self.colocate_with_clone(unit, primary, colocation),
            },
            UnitKind::Primitive if self.is_assigned(unit) => {
                self.apply_to_priority(unit, primary, colocation);
            }
            UnitKind::Primitive => self.apply_to_scores(unit, primary, colocation),
        }
    }

    fn apply_to_scores(&mut self, unit: UnitId, primary: UnitId, colocation: &ModelColocation<'_>) {
        let place = self.nodes[primary];
        if (place.is_none() && colocation.score < Score::ZERO)
            || !self.roles_apply(primary, colocation)
        {
            return;
        }

        let before = (!colocation.is_mandatory()).then(|| self.scores[unit].clone());
        let against = Score::new(-i64::from(colocation.score.number()));
        for node in self.model.nodes.ids() {
            let is_there = |place| {
                self.model
                    .same_attribute_value(colocation.attribute, place, node)
            };
            match (place.map(is_there), colocation.score == Score::INFINITY) {
                (None, _) | (Some(false), true) => self.scores[unit].add(node, against),
                (Some(true), false) => self.scores[unit].add(node, colocation.score),
                (Some(_), _) => {}
            }
        }

        if let Some(before) = before.filter(|_| !self.has_allowed_node(&self.scores[unit])) {
            self.scores[unit] = before;
        }
    }

    /// Returns whether the roles of a colocation let it change the node scores of a dependent, which has no role yet.
    fn roles_apply(&self, primary: UnitId, colocation: &ModelColocation<'_>) -> bool {
        let primary_matches =
            specific(colocation.primary_role).map(|role| self.has_role(primary, role));
        if colocation.score < Score::ZERO && !self.has(Change::MatchNegativeRoles) {
            return primary_matches != Some(true);
        }
        specific(colocation.dependent_role).is_none() && primary_matches != Some(false)
    }

    fn has_role(&self, unit: UnitId, role: Role) -> bool {
        match role {
            Role::Started => true,
            Role::Promoted => self.roles[unit] == InstanceRole::Promoted,
            Role::Unpromoted => self.roles[unit] == InstanceRole::Unpromoted,
            Role::Stopped => self.roles[unit] == InstanceRole::Stopped,
        }
    }

    fn apply_to_priority(
        &mut self,
        unit: UnitId,
        primary: UnitId,
        colocation: &ModelColocation<'_>,
    ) {
        let (Some(node), Some(role @ (Role::Promoted | Role::Unpromoted))) =
            (self.nodes[unit], colocation.dependent_role)
        else {
            return;
        };

        let place = self.nodes[primary];
        let is_there = place.is_some_and(|place| {
            self.model
                .same_attribute_value(colocation.attribute, place, node)
        });
        let is_required = role == Role::Promoted && colocation.score == Score::INFINITY;
        let score = if is_there && role == Role::Unpromoted {
            Score::new(-i64::from(colocation.score.number()))
        } else if is_there {
            colocation.score
        } else if is_required && (place.is_some() || self.has(Change::CountPromotionColocationOnce))
        {
            Score::MINUS_INFINITY
        } else {
            return;
        };
        self.priorities[unit] = self.priorities[unit].plus(score);
    }

    /// Returns whether the dependent of a colocation is interleaved with `clone`, and so depends on one of its
    /// instances rather than on all.
    fn is_interleaved(&self, colocation: &ModelColocation<'_>, clone: UnitId) -> bool {
        match (
            &self.model.units[colocation.dependent].kind,
            &self.model.units[clone].kind,
        ) {
            (
                UnitKind::Clone {
                    interleave,
                    max_per_node: own,
                    ..
                },
                UnitKind::Clone { max_per_node, .. },
            ) => *interleave && own == max_per_node,
            _ => false,
        }
    }

    fn colocate_with_clone(
        &mut self,
        unit: UnitId,
        clone: UnitId,
        colocation: &ModelColocation<'_>,
    ) {
        let role = specific(colocation.primary_role);
        if let Some(role) = role.filter(|_| !self.is_assigned(unit)) {
            self.colocate_with_role(unit, clone, role, colocation);
        } else if let Some(role) =
            role.filter(|_| colocation.dependent_role == Some(Role::Promoted))
        {
            self.promote_with_role(unit, clone, role, colocation);
        } else if self.is_interleaved(colocation, clone) {
            self.colocate_interleaved(unit, clone, colocation);
        } else if colocation.score == Score::INFINITY {
            let mut is_used = self.model.nodes.with_each(false);
            for node in self
                .model
                .children(clone)
                .iter()
                .filter_map(|it| self.nodes[*it])
            {
                is_used[node] = true;
            }

            for node in is_used.ids().filter(|it| !is_used[*it]) {
                self.scores[unit].ban(node);
            }
        } else {
            for instance in self.sorted[clone].clone() {
                self.apply_colocation(unit, instance, colocation);
            }
        }
    }

    /// Updates the node scores of a dependent according to the instances of `clone` that have a role.
    fn colocate_with_role(
        &mut self,
        unit: UnitId,
        clone: UnitId,
        role: Role,
        colocation: &ModelColocation<'_>,
    ) {
        let instances: Vec<_> = self
            .model
            .children(clone)
            .iter()
            .filter(|it| self.has_role(**it, role))
            .filter_map(|it| Some((*it, self.nodes[*it]?)))
            .collect();
        // Between two promoted roles, the promotion priority decides later.
        let is_for_promotion =
            role == Role::Promoted && colocation.dependent_role == Some(Role::Promoted);

        for node in self.model.nodes.ids() {
            if colocation.score != Score::INFINITY {
                for _ in instances.iter().filter(|(_, at)| {
                    self.model
                        .same_attribute_value(colocation.attribute, *at, node)
                }) {
                    self.scores[unit].add(node, colocation.score);
                }
            } else if !is_for_promotion {
                // The dependent inherits the score that the instance had on its node.
                let there = instances.iter().find(|(_, at)| *at == node);
                let leaf = there.and_then(|(instance, _)| self.model.leaves(*instance).first());
                let score = leaf.map_or(Score::MINUS_INFINITY, |it| self.assigned_scores[*it]);
                self.scores[unit].add(node, score);
            }
        }
    }

    /// Updates the promotion priority of a dependent according to the role of the instance of `clone` on its node.
    fn promote_with_role(
        &mut self,
        unit: UnitId,
        clone: UnitId,
        role: Role,
        colocation: &ModelColocation<'_>,
    ) {
        let attribute = colocation
            .attribute
            .filter(|_| self.has(Change::PromotedByAttribute));
        let is_there = |instance: &UnitId| {
            let nodes = self.nodes[*instance].zip(self.nodes[unit]);
            self.has_role(*instance, role)
                && nodes.is_some_and(|(one, other)| {
                    self.model.same_attribute_value(attribute, one, other)
                })
        };
        if self.model.children(clone).iter().any(is_there) {
            self.priorities[unit] = self.priorities[unit].plus(colocation.score);
        } else if colocation.score == Score::INFINITY {
            self.priorities[unit] = Score::MINUS_INFINITY;
        }
    }

    /// Colocates an interleaved instance with the primary's instance on its own node or, if it is unassigned, on its
    /// highest-scoring node that has one. This can be a node where the dependent is banned.
    pub(super) fn colocate_interleaved(
        &mut self,
        unit: UnitId,
        clone: UnitId,
        colocation: &ModelColocation<'_>,
    ) {
        let instances = self.sorted[clone].iter();
        let candidates = instances
            .filter_map(|it| Some((*it, self.nodes[*it]?)))
            .filter(|(_, node)| match self.nodes[unit] {
                Some(own) => own == *node,
                None => self.scores[unit][*node].is_some(),
            });
        let score = |node: NodeId| {
            let own = self.scores[unit][node].filter(|_| self.is_up(node));
            own.unwrap_or(Score::MINUS_INFINITY)
        };
        let best = candidates.clone().map(|(_, node)| score(node)).max();
        let nearest = candidates
            .filter(|(_, node)| Some(score(*node)) == best)
            .min_by(|(_, one), (_, other)| self.compare_equal_nodes(*one, *other, None));
        match nearest {
            Some((instance, _)) => self.apply_colocation(unit, instance, colocation),
            None if colocation.score == Score::INFINITY => {
                let was_assigned = self.is_assigned(unit);
                self.is_dropped[unit] = true;
                for node in self.model.nodes.ids() {
                    self.scores[unit].ban(node);
                }
                if was_assigned {
                    self.unassign(unit);
                    self.assign_state[unit] = AssignState::Assigned;
                }
            }
            None => {}
        }
    }
}

/// Returns the role of a colocation, unless it is the default, which any active instance has.
fn specific(role: Option<Role>) -> Option<Role> {
    role.filter(|it| *it != Role::Started)
}
