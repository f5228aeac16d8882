//! Vendor recommendations, grouped into profiles for kinds of cluster.

use super::{ADVICE, ADVISED_CONSTRAINTS, PROFILES};

/// A named set of vendor recommendations for one kind of cluster.
#[derive(Debug)]
pub struct Profile {
    /// The profile name, as given to `--profile`.
    pub name: &'static str,
    /// The aspect of the cluster that the profile covers.
    pub layer: Layer,
    /// A description of the clusters to which the profile applies.
    pub summary: &'static str,
}

/// The aspect of a cluster that a profile covers. If recommendations conflict, the later variant takes precedence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Layer {
    /// The fencing method.
    Fencing,
    /// The application that the cluster runs.
    Workload,
    /// The infrastructure that the nodes run on.
    Platform,
}

impl Layer {
    /// Returns the name of the layer in lower case.
    pub fn name(self) -> &'static str {
        match self {
            Self::Fencing => "fencing",
            Self::Workload => "workload",
            Self::Platform => "platform",
        }
    }
}

/// The sources of a recommendation, and the conditions under which it applies.
#[derive(Debug)]
pub struct Given {
    /// The profiles that include the recommendation.
    pub profiles: &'static [&'static str],
    /// Another profile that must also be selected.
    pub with: Option<&'static str>,
    /// Conditions that must all be met: an agent (`class:type`) that is in use, or `two-nodes`.
    pub when: &'static [&'static str],
    /// The recommendation does not apply if any of these agents is in use.
    pub unless: &'static [&'static str],
    /// The sources of the recommendation.
    pub by: &'static [Advisor],
}

/// The source of a recommendation.
#[derive(Debug)]
pub struct Advisor {
    /// The vendor and its identifier for the recommendation.
    pub name: &'static str,
    /// The URL of the recommendation.
    pub page: &'static str,
}

/// A vendor's recommendation for the value of one setting.
#[derive(Debug)]
pub struct Advice {
    /// The sources and conditions of the recommendation.
    pub given: Given,
    /// The kind of setting.
    pub topic: Topic,
    /// The resources to which it applies: `class:type`, `clone of class:type`, `ascs`, `ers` or `ascs group`.
    pub of: &'static [&'static str],
    /// The name of the setting, operation or agent.
    pub name: &'static str,
    /// For an operation, the attribute that the recommendation covers.
    pub field: Option<OperationField>,
    /// The type used to compare values.
    pub kind: AdvisedKind,
    /// The recommended values, any of which is acceptable.
    pub is: &'static [&'static str],
    /// The recommended minimum.
    pub least: Option<&'static str>,
    /// The recommended maximum.
    pub most: Option<&'static str>,
    /// Whether the setting should be absent.
    pub unset: bool,
    /// For a group, the agent types of its members in the recommended order.
    pub order: &'static [&'static str],
    /// Whether leaving the setting unset also violates the recommendation.
    pub required: bool,
    /// The value that applies if the setting is unset.
    pub default: Option<&'static str>,
}

/// The kind of setting that a recommendation covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names are those of the topics")]
pub enum Topic {
    Option,
    ResourceDefault,
    OperationDefault,
    Parameter,
    MetaAttribute,
    Operation,
    /// The number of resources that use an agent.
    Agent,
    /// The order of the members of a group.
    GroupOrder,
    /// A setting of corosync.conf.
    Corosync,
}

/// The attribute of an operation that a recommendation covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names are those of the attributes")]
pub enum OperationField {
    Timeout,
    Interval,
}

impl OperationField {
    /// Returns the name of the XML attribute.
    pub fn name(self) -> &'static str {
        match self {
            Self::Timeout => "timeout",
            Self::Interval => "interval",
        }
    }
}

/// The type used to compare actual and recommended values.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names say it")]
pub enum AdvisedKind {
    Time,
    Number,
    Boolean,
    Word,
}

/// A vendor's recommendation for a constraint.
#[derive(Debug)]
pub struct AdvisedConstraint {
    /// The sources and conditions of the recommendation.
    pub given: Given,
    /// The kind of constraint.
    pub kind: ConstraintKind,
    /// The constrained resources, in the notation of [`Advice::of`].
    pub rsc: &'static [&'static str],
    /// The other resources, in the notation of [`Advice::of`]. For a location constraint, the prefix of the node
    /// attribute that its rule uses.
    pub with: &'static [&'static str],
    /// The role of the other resource.
    pub with_role: Option<&'static str>,
    /// The recommended scores or, for an order constraint, the recommended `kind`.
    pub score: &'static [&'static str],
    /// Whether the constraint should be absent.
    pub unset: bool,
}

/// The kind of a recommended constraint.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names are those of the elements")]
pub enum ConstraintKind {
    Colocation,
    Order,
    Location,
}

/// Returns all profiles, sorted by layer.
pub fn profiles() -> &'static [Profile] {
    PROFILES
}

/// Returns the profile with this name.
///
/// ```
/// use cib_model::facts::{self, Layer};
///
/// assert_eq!(facts::profile("azure").unwrap().layer, Layer::Platform);
/// assert!(facts::profile("Azure").is_none());
/// ```
pub fn profile(name: &str) -> Option<&'static Profile> {
    PROFILES.iter().find(|profile| profile.name == name)
}

/// Returns the recommended settings of all profiles.
pub fn advice() -> &'static [Advice] {
    ADVICE
}

/// Returns the recommended constraints of all profiles.
pub fn advised_constraints() -> &'static [AdvisedConstraint] {
    ADVISED_CONSTRAINTS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_recommendation_has_a_value_and_a_source() {
        for advice in advice() {
            let says = !advice.is.is_empty()
                || advice.least.is_some()
                || advice.most.is_some()
                || advice.unset
                || !advice.order.is_empty();
            assert!(says && !advice.given.by.is_empty(), "{advice:?}");
        }
    }

    #[test]
    fn profiles_are_sorted_by_layer() {
        let layers: Vec<_> = profiles().iter().map(|profile| profile.layer).collect();
        assert!(layers.is_sorted());
    }
}
