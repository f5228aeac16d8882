//! Compares the definitions of the resources that Pacemaker creates for guest nodes and bundles.

use super::Difference;
use crate::cib::{Attr, Bundle};
use crate::cluster::{Cluster, Replica};

/// Returns whether an implicit resource restarts, because the settings from which Pacemaker derives it have changed.
pub(super) fn difference(clusters: [&Cluster<'_>; 2], id: &str) -> Difference {
    match clusters.map(|cluster| parameters(cluster, id)) {
        [Some(old), Some(new)] if old != new => Difference::Restart,
        _ => Difference::None,
    }
}

/// Returns the values that make up the parameters of an implicit resource, or `None` if there is no such resource.
fn parameters<'v>(cluster: &'v Cluster<'_>, id: &str) -> Option<Vec<Option<&'v str>>> {
    for (resource, bundle) in cluster.bundles() {
        let replicas = cluster.replicas_of(resource).unwrap_or_default();
        let network = bundle.network.as_ref();
        if replicas.iter().any(|it| it.container == id) {
            return Some(container_parameters(bundle, replicas));
        }
        if replicas.iter().any(|it| it.address.as_deref() == Some(id)) {
            return network.map(|network| {
                vec![
                    text(network.host_interface.as_ref()),
                    text(network.host_netmask.as_ref()),
                ]
            });
        }
        if let Some(replica) = replicas.iter().find(|it| it.node.as_deref() == Some(id)) {
            return network
                .map(|it| vec![replica.address.as_deref(), text(it.control_port.as_ref())]);
        }
    }

    let mut machines = cluster.primitives().iter();
    let machine = machines.find(|machine| {
        machine
            .own_meta("remote-node")
            .is_some_and(|it| it.value.as_str() == id)
    })?;
    let values = ["remote-addr", "remote-port"]
        .map(|name| machine.own_meta(name).map(|it| it.value.as_str()));
    Some(values.to_vec())
}

/// Returns the values on the command line of a bundle's containers, which lists the addresses of all replicas.
fn container_parameters<'v>(
    bundle: &'v Bundle<'_>,
    replicas: &'v [Replica],
) -> Vec<Option<&'v str>> {
    let mut values = vec![bundle.primitive.as_ref().map(|_| "primitive")];
    if let Some(container) = bundle.container() {
        values.extend(
            [
                &container.image,
                &container.run_command,
                &container.network,
                &container.options,
            ]
            .map(|it| text(it.as_ref())),
        );
    }
    if let Some(network) = &bundle.network {
        values.extend([
            text(network.control_port.as_ref()),
            text(network.add_host.as_ref()),
        ]);
        values.extend(
            replicas
                .iter()
                .filter_map(|it| it.address.as_deref())
                .map(Some),
        );

        for mapping in &network.port_mappings {
            values.extend([
                text(mapping.port.as_ref()),
                text(mapping.internal_port.as_ref()),
                text(mapping.range.as_ref()),
            ]);
        }
    }

    for mapping in bundle.storage.iter().flat_map(|it| &it.storage_mappings) {
        values.extend(
            [
                &mapping.source_dir,
                &mapping.source_dir_root,
                &mapping.target_dir,
                &mapping.options,
            ]
            .map(|it| text(it.as_ref())),
        );
    }
    values
}

fn text<'v, T>(attr: Option<&'v Attr<'_, T>>) -> Option<&'v str> {
    attr.map(Attr::as_str)
}
