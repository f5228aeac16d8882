//! Resources that set node attributes while they run, so that rules hold on other nodes when they move.

use super::resources::Places;
use crate::cluster::{Cluster, ResolvedPrimitive};
use crate::value::{Integer, Scalar as _};

/// A node attribute that a resource sets.
#[derive(Debug)]
pub(super) struct Setter {
    pub(super) name: String,
    /// The instances that set it where they run.
    pub(super) units: Vec<usize>,
    /// The value where it runs.
    pub(super) active: String,
    /// The value elsewhere, if there is one.
    pub(super) inactive: Option<String>,
}

/// The resources whose agents only set an attribute. Every ping is answered.
pub(super) fn find(cluster: &Cluster<'_>, places: &Places) -> Vec<Setter> {
    let mut setters = Vec::new();
    for resource in cluster.resources() {
        let (Some(resolved), Some(units)) =
            (cluster.resolved(resource), places.get(&resource.at()))
        else {
            continue;
        };
        setters.extend(read(cluster, resolved, units));
    }
    setters
}

fn read<'c>(cluster: &Cluster<'c>, of: &ResolvedPrimitive<'c>, units: &[usize]) -> Option<Setter> {
    let parameter = |name: &str, default: &str| {
        let setting = cluster.parameter(of, name);
        setting.map_or_else(|| default.to_owned(), |it| it.value.as_str().to_owned())
    };
    let is = |name: &str| of.is_agent("ocf", Some("pacemaker"), name);
    let units = units.to_vec();
    if is("attribute") {
        return Some(Setter {
            name: parameter("name", &format!("opa-{}", of.id())),
            units,
            active: parameter("active_value", "1"),
            inactive: Some(parameter("inactive_value", "0")),
        });
    }
    if !is("ping") && !is("pingd") {
        return None;
    }
    let hosts = parameter("host_list", "").split_whitespace().count().max(1);
    let multiplier = Integer::read(&parameter("multiplier", "1")).unwrap_or(1);
    let reached = i64::try_from(hosts).unwrap_or(1).saturating_mul(multiplier);
    Some(Setter {
        name: parameter("name", "pingd"),
        units,
        active: reached.to_string(),
        inactive: None,
    })
}
