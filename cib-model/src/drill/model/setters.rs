//! Finds resources that set a node attribute while they run. Moving one changes which nodes match a rule.

use super::resources::UnitMap;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::drill::index::UnitId;
use crate::value::{Integer, Scalar as _};

/// A node attribute that a resource such as `ocf:pacemaker:ping` sets while it runs.
#[derive(Debug)]
pub(super) struct AttributeSetter {
    pub(super) name: String,
    /// The instances that set the attribute on their node.
    pub(super) units: Vec<UnitId>,
    /// The value on nodes where the resource runs.
    pub(super) active: String,
    /// The value on other nodes, or `None` if the attribute is undefined there.
    pub(super) inactive: Option<String>,
    /// The nodes on which the resource runs according to the status section.
    pub(super) recorded_on: Vec<String>,
}

/// Returns the attributes set by `ocf:pacemaker:attribute`, `ping` and `pingd` resources. The values assume that all
/// ping targets respond.
pub(super) fn find_setters(cluster: &Cluster<'_>, unit_map: &UnitMap) -> Vec<AttributeSetter> {
    let mut setters = Vec::new();
    for resource in cluster.resources() {
        let (Some(resolved), Some(units)) =
            (cluster.resolved(resource), unit_map.get(&resource.at()))
        else {
            continue;
        };
        setters.extend(read_setter(cluster, resolved, units));
    }
    setters
}

fn read_setter<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    units: &[UnitId],
) -> Option<AttributeSetter> {
    let parameter = |name: &str, default: &str| {
        let setting = cluster.parameter(primitive, name);
        setting.map_or_else(|| default.to_owned(), |it| it.value.as_str().to_owned())
    };
    let is = |name: &str| primitive.is_agent("ocf", Some("pacemaker"), name);
    let units = units.to_vec();
    let recorded_on = || {
        let histories = cluster.histories().into_iter();
        let own = histories
            .filter(|it| it.of.is_some_and(|of| of.id() == primitive.id()) && it.is_active());
        own.map(|it| it.node.name.to_owned()).collect()
    };
    if is("attribute") {
        return Some(AttributeSetter {
            name: parameter("name", &format!("opa-{}", primitive.id())),
            units,
            active: parameter("active_value", "1"),
            inactive: Some(parameter("inactive_value", "0")),
            recorded_on: recorded_on(),
        });
    }
    if !is("ping") && !is("pingd") {
        return None;
    }
    let hosts = parameter("host_list", "").split_whitespace().count().max(1);
    let multiplier = Integer::read(&parameter("multiplier", "1")).unwrap_or(1);
    let reached = i64::try_from(hosts).unwrap_or(1).saturating_mul(multiplier);
    Some(AttributeSetter {
        name: parameter("name", "pingd"),
        units,
        active: reached.to_string(),
        inactive: None,
        recorded_on: recorded_on(),
    })
}

/// Returns the id of the primitive that sets a node attribute while it runs.
pub fn attribute_setter<'v>(cluster: &'v Cluster<'_>, name: &str) -> Option<&'v str> {
    let mut primitives = cluster.primitives().iter();
    let setter = primitives.find(|primitive| {
        read_setter(cluster, primitive, &[]).is_some_and(|setter| setter.name == name)
    })?;
    Some(setter.id())
}
