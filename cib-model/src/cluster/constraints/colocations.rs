//! Expands colocation constraints into pairs of a dependent and a primary resource, as Pacemaker does.

use crate::cib::{Attr, Colocation, ResourceSet};
use crate::cluster::{Cluster, ClusterResource, ConstraintElement, ConstraintTarget};
use crate::value::{Boolean, IdRef, Role, Scalar as _, Score};

/// The maximum number of pairs for one constraint. It bounds the memory for the product of two huge sets.
const MAX_PAIRS: usize = 10_000;

/// A dependent resource and the primary resource that one colocation constraint places it relative to.
#[derive(Debug, Clone, Copy)]
pub struct ColocatedPair<'v, 'c> {
    /// The constraint.
    pub colocation: &'c Colocation<'c>,
    /// The dependent resource (`rsc`), which follows the primary.
    pub dependent: Colocated<'v, 'c>,
    /// The primary resource (`with-rsc`), which is placed first.
    pub primary: Colocated<'v, 'c>,
    /// The colocation score, or `None` if it is invalid.
    pub score: Option<Score>,
}

/// One side of a colocation: a resource and its role.
#[derive(Debug, Clone, Copy)]
pub struct Colocated<'v, 'c> {
    /// The resource.
    pub resource: &'v ClusterResource<'c>,
    /// The role that the colocation applies to, or `None` for any role.
    pub role: Option<Role>,
    /// The attribute that refers to the resource, directly or through a tag or template.
    pub name: &'c Attr<'c, IdRef>,
}

impl ColocatedPair<'_, '_> {
    /// Returns whether the constraint compares node names and always applies: it has no other `node-attribute` and no
    /// `<lifetime>`.
    pub fn is_about_nodes(&self) -> bool {
        let attribute = self.colocation.node_attribute.as_ref();
        attribute.is_none_or(|name| name.as_str() == "#uname") && self.colocation.lifetime.is_none()
    }

    /// Returns whether both resources must run on the same node.
    pub fn is_together(&self) -> bool {
        self.score == Some(Score::INFINITY) && self.is_about_nodes()
    }

    /// Returns whether the dependent must not run on the primary's node.
    pub fn is_apart(&self) -> bool {
        self.score == Some(Score::MINUS_INFINITY) && self.is_about_nodes()
    }
}

/// A resource set of a colocation constraint, with its references resolved.
struct ColocationSet<'v, 'c> {
    all: Vec<Colocated<'v, 'c>>,
    is_sequential: bool,
    /// Whether each member depends on the next one, as with the legacy `ordering="listed"`.
    is_listed: bool,
    score: Option<&'c Attr<'c, Score>>,
}

/// # Constraints: colocations
impl<'c> Cluster<'c> {
    /// Returns all colocations that Pacemaker accepts, as pairs. Constraints that refer to a missing resource are
    /// skipped.
    ///
    /// Sets are expanded as in `lib/pacemaker/pcmk_sched_colocation.c` (tested with `crm_simulate`).
    pub fn colocated_pairs(&self) -> Vec<ColocatedPair<'_, 'c>> {
        let mut pairs = Vec::new();
        for colocation in self.cib.colocations() {
            self.add_colocation(colocation, &mut pairs);
        }
        pairs
    }

    /// Returns the pairs of one colocation, with sets, tags and templates resolved. `None` if its resources are
    /// [unknown](Self::resources_of), or it has 10,000 pairs or more.
    pub fn pairs_of(&self, colocation: &'c Colocation<'c>) -> Option<Vec<ColocatedPair<'_, 'c>>> {
        self.referred_resources(ConstraintElement::Colocation(colocation))?;

        let mut pairs = Vec::new();
        self.add_colocation(colocation, &mut pairs);
        for pair in &mut pairs {
            pair.score = pair.score.filter(|score| !self.may_be_placeholder(*score));
        }
        (pairs.len() < MAX_PAIRS).then_some(pairs)
    }

    fn add_colocation<'v>(
        &'v self,
        colocation: &'c Colocation<'c>,
        pairs: &mut Vec<ColocatedPair<'v, 'c>>,
    ) {
        if colocation.resource_sets.is_empty() {
            self.add_simple_colocation(colocation, pairs);
        } else {
            self.add_set_colocation(colocation, pairs);
        }
    }

    fn add_simple_colocation<'v>(
        &'v self,
        colocation: &'c Colocation<'c>,
        pairs: &mut Vec<ColocatedPair<'v, 'c>>,
    ) {
        let (Some(rsc), Some(with)) = (&colocation.rsc, &colocation.with_rsc) else {
            return;
        };
        let (Some(dependents), Some(primaries)) = (
            self.resolve_constraint_target(rsc.as_str()),
            self.resolve_constraint_target(with.as_str()),
        ) else {
            return;
        };

        let is_many =
            |target: &ConstraintTarget<'_, '_>| !matches!(target, ConstraintTarget::Resource(_));
        // Pacemaker ignores a constraint between two templates or tags.
        if is_many(&dependents) && is_many(&primaries) {
            return;
        }

        let score = parse_score(colocation.score.as_ref());
        for dependent in self.addressable_resources(&dependents) {
            for primary in self.addressable_resources(&primaries) {
                pairs.push(ColocatedPair {
                    colocation,
                    dependent: Colocated {
                        resource: dependent,
                        role: parse_role(colocation.rsc_role.as_ref()),
                        name: rsc,
                    },
                    primary: Colocated {
                        resource: primary,
                        role: parse_role(colocation.with_rsc_role.as_ref()),
                        name: with,
                    },
                    score,
                });
            }
        }
    }

    /// Returns the resources of a constraint target, except those inside a clone or bundle.
    fn addressable_resources<'v>(
        &'v self,
        target: &ConstraintTarget<'v, 'c>,
    ) -> Vec<&'v ClusterResource<'c>> {
        let resources = target.resources().iter().copied();
        resources
            .filter(|resource| !self.is_instance(resource))
            .collect()
    }

    fn add_set_colocation<'v>(
        &'v self,
        colocation: &'c Colocation<'c>,
        pairs: &mut Vec<ColocatedPair<'v, 'c>>,
    ) {
        let own = colocation.resource_sets.iter();
        let members: Option<Vec<_>> = own
            .map(|set| self.resolve_colocation_set(self.resource_set(set)))
            .collect();
        let Some(members) = members else { return };
        let most = pairs.len() + MAX_PAIRS;
        let mut add = |dependent, primary, score| {
            pairs.push(ColocatedPair {
                colocation,
                dependent,
                primary,
                score,
            });
            pairs.len() < most
        };

        for set in &members {
            let score = parse_score(set.score.or(colocation.score.as_ref()));
            add_pairs_within_set(set, score, &mut add);
        }

        let score = parse_score(colocation.score.as_ref());
        for neighbours in members.windows(2) {
            if let [dependents, primaries] = neighbours {
                add_pairs_between_sets(dependents, primaries, score, &mut add);
            }
        }

        if pairs.len() >= most {
            log::debug!("limit: only {MAX_PAIRS} pairs of one colocation are checked");
        }
    }

    /// Resolves the resources of a set. Returns `None` if one is missing, because Pacemaker then drops the constraint,
    /// or the rest of it.
    fn resolve_colocation_set<'v>(
        &'v self,
        set: &'c ResourceSet<'c>,
    ) -> Option<ColocationSet<'v, 'c>> {
        let mut all = Vec::new();
        for name in set.references.iter().filter_map(|it| it.id.as_ref()) {
            let target = self.resolve_constraint_target(name.as_str())?;
            let resources = self.addressable_resources(&target);
            if resources.is_empty() {
                return None;
            }

            all.extend(resources.into_iter().map(|resource| Colocated {
                resource,
                role: parse_role(set.role.as_ref()),
                name,
            }));
        }

        let sequential = set.sequential.as_ref();
        let is_sequential = sequential.is_none_or(|it| Boolean::read(it.as_str()) == Ok(true));
        Some(ColocationSet {
            all,
            is_sequential,
            is_listed: set
                .ordering
                .as_ref()
                .is_some_and(|it| it.as_str() == "listed"),
            score: set.score.as_ref(),
        })
    }
}

/// Pairs each member of a sequential set with the previous one (reversed for `ordering="listed"`). With a negative
/// score, pairs it with all previous members.
fn add_pairs_within_set<'v, 'c>(
    set: &ColocationSet<'v, 'c>,
    score: Option<Score>,
    add: &mut impl FnMut(Colocated<'v, 'c>, Colocated<'v, 'c>, Option<Score>) -> bool,
) {
    if !set.is_sequential {
        return;
    }

    let is_apart = score.is_some_and(|score| score < Score::ZERO);
    for (at, dependent) in set.all.iter().enumerate() {
        let first = if is_apart { 0 } else { at.saturating_sub(1) };
        for primary in &set.all[first..at] {
            let (dependent, primary) = if set.is_listed && !is_apart {
                (primary, dependent)
            } else {
                (dependent, primary)
            };
            if !add(*dependent, *primary, score) {
                return;
            }
        }
    }
}

/// Pairs two adjacent sets. A sequential set contributes only its first dependent or its last primary, any other set
/// all its members.
fn add_pairs_between_sets<'v, 'c>(
    dependents: &ColocationSet<'v, 'c>,
    primaries: &ColocationSet<'v, 'c>,
    score: Option<Score>,
    add: &mut impl FnMut(Colocated<'v, 'c>, Colocated<'v, 'c>, Option<Score>) -> bool,
) {
    let first = if dependents.is_sequential {
        dependents.all.get(..1)
    } else {
        dependents.all.get(..)
    };
    let last = if primaries.is_sequential {
        primaries.all.len().checked_sub(1)
    } else {
        Some(0)
    };
    let last = last.and_then(|last| primaries.all.get(last..));
    let last = last.unwrap_or_default();

    for dependent in first.unwrap_or_default() {
        for primary in last {
            if !add(*dependent, *primary, score) {
                return;
            }
        }
    }
}

/// Parses a colocation score. A missing score is zero.
fn parse_score(score: Option<&Attr<'_, Score>>) -> Option<Score> {
    score.map_or(Some(Score::ZERO), |score| score.get().ok())
}

/// Parses a colocation role. `Started` means any role, and gives `None`.
fn parse_role(role: Option<&Attr<'_, Role>>) -> Option<Role> {
    let role = role.and_then(|role| Role::read(role.as_str()).ok());
    role.filter(|role| *role != Role::Started)
}

/// Returns whether the sets of a constraint have more pairs than [`Cluster::colocated_pairs`] has listed.
pub fn are_truncated(pairs: &[ColocatedPair<'_, '_>]) -> bool {
    let mut constraints = pairs.chunk_by(|one, next| std::ptr::eq(one.colocation, next.colocation));
    constraints.any(|own| own.len() >= MAX_PAIRS && !own[0].colocation.resource_sets.is_empty())
}
