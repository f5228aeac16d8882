//! Finds resources that set a node attribute while they run. Moving one changes which nodes match a rule.

use super::resources::UnitMap;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::simulation::drill::index::UnitId;
use crate::text::hash::HashMap;
use crate::value::{Integer, Scalar as _};

/// The default attribute of `ping`.
const PING_ATTRIBUTE: &str = "pingd";
/// The default attribute of `ethmonitor`, without the name of the interface.
const LINK_PREFIX: &str = "ethmonitor-";

/// The values of node attributes, by node in lower case and attribute. `None` means deleted.
pub(super) type ChangedValues = HashMap<(String, String), Option<String>>;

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

/// Returns the attributes set by `ocf:pacemaker:attribute`, `ping`, `pingd` and `ethmonitor` resources. The values assume
/// that all ping targets respond, and that all links are up.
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
        let setting = primitive.parameter(name);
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

    let (default_name, targets) = if is("ping") || is("pingd") {
        let hosts = parameter("host_list", "").split_whitespace().count();
        (PING_ATTRIBUTE.to_owned(), hosts.max(1))
    } else if primitive.is_agent("ocf", Some("heartbeat"), "ethmonitor") {
        (LINK_PREFIX.to_owned() + &parameter("interface", ""), 1)
    } else {
        return None;
    };
    let multiplier = Integer::read(&parameter("multiplier", "1")).unwrap_or(1);
    let reached = i64::try_from(targets)
        .unwrap_or(1)
        .saturating_mul(multiplier);
    Some(AttributeSetter {
        name: parameter("name", &default_name),
        units,
        active: reached.to_string(),
        inactive: None,
        recorded_on: recorded_on(),
    })
}

/// Returns whether a name shows that an attribute reports the connectivity or health of a node, whatever sets it.
pub(in crate::simulation::drill) fn is_monitor_attribute(name: &str) -> bool {
    name == PING_ATTRIBUTE || name.starts_with(LINK_PREFIX) || name.starts_with("#health")
}

/// Returns the attributes of setters that no longer have the value that was recorded with the configuration `origin`.
pub(super) fn changed_values(origin: &Cluster<'_>, cluster: &Cluster<'_>) -> ChangedValues {
    let [before, after] = [origin, cluster].map(|cluster| {
        let primitives = cluster.primitives().iter();
        let setters = primitives.filter_map(|primitive| read_setter(cluster, primitive, &[]));
        setters.collect::<Vec<_>>()
    });
    let stops_orphans = cluster.switched_off("stop-orphan-resources").is_none();

    let mut changed = ChangedValues::default();
    for old in &before {
        let new = after.iter().find(|new| new.name == old.name);
        for node in cluster.nodes().unwrap_or_default() {
            let [recorded, current] = [origin, cluster].map(|cluster| {
                let setting = cluster.recorded_attribute(cluster.node(&node.name)?, &old.name)?;
                Some(setting.value.as_str().to_owned())
            });
            let ran_there = old.recorded_on.iter().any(|name| node.is_named(name));
            let value = match (new, &recorded) {
                // A script has written or deleted the attribute.
                _ if cluster.parsed().is_script && recorded != current => current,
                // The stop action of the agent resets the attribute.
                (None, _) if ran_there && stops_orphans => old.inactive.clone(),
                (Some(new), Some(recorded)) if ran_there && new.active != old.active => {
                    Some(rescaled(recorded, old, new))
                }
                _ => continue,
            };
            changed.insert((node.name.to_ascii_lowercase(), old.name.clone()), value);
        }
    }
    changed
}

/// Returns the value that a changed setter writes if the same share of its targets responds.
fn rescaled(recorded: &str, old: &AttributeSetter, new: &AttributeSetter) -> String {
    if let [Ok(recorded), Ok(old), Ok(new)] =
        [recorded, &old.active, &new.active].map(Integer::read)
        && let Some(value) = recorded.saturating_mul(new).checked_div(old)
    {
        return value.to_string();
    }
    new.active.clone()
}

/// Returns the id of the primitive that sets a node attribute while it runs.
pub fn attribute_setter<'v>(cluster: &'v Cluster<'_>, name: &str) -> Option<&'v str> {
    let mut primitives = cluster.primitives().iter();
    let setter = primitives.find(|primitive| {
        read_setter(cluster, primitive, &[]).is_some_and(|setter| setter.name == name)
    })?;
    Some(setter.id())
}

/// Returns each node attribute that reports connectivity, with the id of its `ping` or `ethmonitor`, and its highest value.
pub fn connectivity_attributes<'v>(cluster: &'v Cluster<'_>) -> Vec<(String, &'v str, i64)> {
    let primitives = cluster.primitives().iter();
    let attributes = primitives.filter_map(|primitive| {
        let setter =
            read_setter(cluster, primitive, &[]).filter(|setter| setter.inactive.is_none())?;
        let is_known = |name| {
            let setting = primitive.parameter(name);
            setting.is_none_or(|it| !it.conditional && !it.is_hidden())
        };
        let highest = Integer::read(&setter.active).ok()?;
        (is_known("multiplier") && is_known("host_list"))
            .then(|| (setter.name, primitive.id(), highest))
    });
    attributes.collect()
}
