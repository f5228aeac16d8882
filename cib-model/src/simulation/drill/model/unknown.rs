//! Detects configuration features that the drill cannot simulate, so that it never guesses a result.

use super::Model;
use crate::cib::gap::hides_set_order;
use crate::cib::{Rule, Setting};
use crate::cluster::{Cluster, ClusterResource};
use crate::facts;
use crate::simulation::drill::outcome::NotKnown;
use crate::value::Version;

/// Appends the id of a rule to the reason of a [`NotKnown`].
pub(super) fn with_rule_id<'v>(why: NotKnown<'v>, rule: &Rule<'_>) -> NotKnown<'v> {
    let reason = match &rule.id {
        Some(id) => format!("{} (`{}`)", why.reason, id.as_str()),
        None => why.reason,
    };
    NotKnown { reason, ..why }
}

/// Returns the value of a setting. Fails if the value is hidden, or if a rule decides whether it applies.
pub(super) fn unconditional_value(
    setting: Option<Setting<'_>>,
) -> Result<Option<&str>, NotKnown<'static>> {
    let Some(setting) = setting else {
        return Ok(None);
    };
    if setting.conditional {
        let reason = format!("a rule decides whether `{}` is in force", setting.name);
        return Err(NotKnown::new(reason).at(setting.value.span()));
    }
    if setting.is_hidden() {
        let reason = format!("the value of `{}` is hidden", setting.name);
        return Err(NotKnown::new(reason).at(setting.value.span()));
    }
    Ok(Some(setting.value.as_str()))
}

/// Fails if the configuration is incomplete, or uses the container isolation of Pacemaker 1.1.
pub(super) fn check_supported<'v>(cluster: &'v Cluster<'_>) -> Result<(), NotKnown<'v>> {
    if cluster.nodes().is_none() || cluster.members().is_none_or(|it| it.is_empty()) {
        return Err(NotKnown::new("the configuration lists no nodes"));
    }

    // An outage counts even if ACLs hide other objects.
    let uses_visible = cluster.is_filtered();
    for (is_known, objects) in [
        (cluster.knows_resources() || uses_visible, "resources"),
        (cluster.knows_constraints() || uses_visible, "constraints"),
        (cluster.knows_options(), "cluster options"),
    ] {
        if !is_known {
            return Err(NotKnown::new(format!("the input may lack some {objects}")));
        }
    }

    if hides_set_order(cluster.parsed()) {
        return Err(NotKnown::new(
            "pcs may have sorted the resources of an order set",
        ));
    }

    check_role_names(cluster)?;
    // Later releases can stop such a resource when they convert the schema.
    let resources = cluster.resources().iter();
    let pairs = resources
        .flat_map(ClusterResource::meta_attributes)
        .flat_map(|it| &it.pairs);
    let mut names = pairs.filter_map(|it| it.name.as_ref());
    names
        .find(|it| facts::was_isolation(it.as_str()))
        .map_or(Ok(()), |name| {
            let reason = format!("the drill does not cover `{}`", name.as_str());
            Err(NotKnown::new(reason).at(name.span()))
        })
}

/// Fails for a role name that the release lacks, if no schema rejects it. Pacemaker 2.0 applies such a ban to all roles.
fn check_role_names(cluster: &Cluster<'_>) -> Result<(), NotKnown<'static>> {
    if cluster.version >= Version::new(2, 1, 0)
        || cluster
            .cib
            .validate_with
            .as_ref()
            .is_none_or(|schema| schema.as_str() != "none")
    {
        return Ok(());
    }

    let mut roles = cluster
        .cib
        .locations()
        .filter_map(|location| location.role.as_ref());
    match roles.find(|role| role.as_str() == "Promoted") {
        Some(role) => {
            Err(NotKnown::new("this release does not know the role `Promoted`").at(role.span()))
        }
        None => Ok(()),
    }
}

/// Fails if a constraint names a resource that Pacemaker creates for a guest node or bundle.
pub(super) fn check_implicit_references<'v>(
    model: &Model<'v>,
    cluster: &Cluster<'_>,
) -> Result<(), NotKnown<'v>> {
    let mut implicit = model
        .primitives
        .keys()
        .filter(|id| cluster.resource(id).is_none())
        .peekable();
    if implicit.peek().is_none() {
        return Ok(());
    }

    let named = cluster.named_in_constraints();
    implicit
        .find(|id| named.contains(**id))
        .map_or(Ok(()), |id| {
            let reason = format!(
                "a constraint names `{id}`, which Pacemaker creates for a guest node or bundle"
            );
            Err(NotKnown::new(reason))
        })
}
