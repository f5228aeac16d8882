//! Services that systemd starts.

use cib_model::Cluster;
use cib_model::cluster::Manager;
use cib_model::input::Unit;
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::severity::Severity;
use crate::shared::host::{CLUSTER_UNITS, is_cloned};

/// Returns whether a unit is enabled or, if its state is not known, is written to be.
pub(super) fn starts_at_boot(cx: &Context<'_>, unit: &Unit<'_>) -> bool {
    match cx.hosts.unit_states.iter().find(|it| it.unit == unit.name) {
        Some(known) => known.state.text == "enabled",
        None => unit.settings("[Install]", &["WantedBy"]).next().is_some(),
    }
}

/// A service that runs on all nodes anyway only starts too early.
fn unit_severity<'c>(cluster: &Cluster<'c>, (primitive, _): Manager<'_, 'c>) -> Severity {
    if primitive.class() != "ocf" && is_cloned(cluster, primitive) {
        Severity::Info
    } else {
        Severity::Warning
    }
}

/// Finds the managed units that are enabled.
pub(super) fn enabled(cx: &Context<'_>) -> Vec<Finding> {
    let units = cx.cluster.managed_units();
    let enabled = cx
        .hosts
        .unit_states
        .iter()
        .filter(|it| it.state.text == "enabled");
    let found = enabled.filter_map(|enabled| {
        let name = &enabled.unit;
        // A socket starts its service at the first connection.
        let service = || units.get(&format!("{}.service", name.strip_suffix(".socket")?));
        let manager = *units.get(name).or_else(service)?;
        let unit = quote_value(name);
        let id = quote_value(manager.0.id());
        let message = format!(
            "{unit} is enabled, but {id} manages it: every node that boots starts it outside of the cluster"
        );
        let finding = Finding::on_host(name, (enabled.file, enabled.state.span), message).severity(unit_severity(cx.cluster, manager));
        Some(finding.managed_by(manager).help(format!("disable {unit} on all nodes")))
    });
    found.collect()
}

/// Finds the units that make systemd start a managed unit.
pub(super) fn required(cx: &Context<'_>) -> Vec<Finding> {
    let units = cx.cluster.managed_units();
    let order = cx.cluster.start_order();
    let mut found = Vec::new();
    for unit in &cx.hosts.units {
        let instance = || {
            let prefix = unit
                .name
                .strip_suffix(".service")
                .filter(|it| it.ends_with('@'))?;
            let (name, manager) = units.range(prefix.to_owned()..).next()?;
            name.starts_with(prefix).then_some(manager)
        };
        let own = units.get(&unit.name).or_else(instance);
        if own.is_none() && !CLUSTER_UNITS.contains(&&*unit.name) && !starts_at_boot(cx, unit) {
            continue;
        }

        for (file, setting) in unit.settings("[Unit]", &["Requires", "Wants", "BindsTo", "Upholds"])
        {
            for word in setting.value.split(char::is_whitespace) {
                let manager = units
                    .get(word.text)
                    .filter(|it| !own.is_some_and(|own| order.follows(it.0, own.0)));
                let Some(&manager) = manager else {
                    continue;
                };

                let name = quote_value(&unit.name);
                let needed = quote_value(word.text);
                let message = format!(
                    "systemd starts {needed} together with {name}, but {} manages it",
                    quote_value(manager.0.id())
                );
                let finding = Finding::on_host(word.text, (file.file, word.span), message)
                    .severity(unit_severity(cx.cluster, manager));
                found.push(
                    finding
                        .managed_by(manager)
                        .help("replace the dependency with constraints in the cluster"),
                );
            }
        }
    }
    found
}
