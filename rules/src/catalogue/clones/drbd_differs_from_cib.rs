//! `drbd-differs-from-cib`: DRBD is set up differently than the cluster expects

use cib_model::Cluster;
use cib_model::cluster::{Manager, ResolvedPrimitive, StartOrder};
use cib_model::host::is_same_host;
use cib_model::input::{DrbdResource, FileId};
use foldhash::{HashMap, HashSet};

use crate::prelude::*;
use crate::shared::host::{drbd_resources, several_promoted};

pub(crate) const RULE: Rule = Rule {
    id: "drbd-differs-from-cib",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "DRBD is set up differently than the cluster expects",
    why: "The DRBD agent starts the resource with the given name, on a host that has an `on` section in it. It fails if \
          the name or the host is missing, or if the clone has two promoted instances that DRBD does not allow. A file \
          system must use the DRBD device: on the backing disk, its data is not replicated.",
    remedy: "Use the same resource names, host names, devices and number of primaries in the CIB and in the DRBD files.",
    references: &[references::DRBD_AGENT, references::DRBD_CONF],
    bad: &[Example::with_files(
        "The resource has another name",
        CIB,
        &[(
            "data.res",
            "resource «r0» {
  device /dev/drbd0;
}
",
        )],
    )],
    good: &[Example::with_files(
        "The same name",
        CIB,
        &[(
            "data.res",
            "resource data {
  device /dev/drbd0;
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

const CIB: &str = r#"<resources>
  <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
    <instance_attributes id="drbd-parameters">
      <nvpair id="drbd-drbd_resource" name="drbd_resource" value="data"/>
    </instance_attributes>
  </primitive>
</resources>
"#;

type Resources<'c> = [(DrbdResource<'c, 'c>, Option<Manager<'c, 'c>>)];

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let resources = drbd_resources(cx);
    if resources.is_empty() {
        return;
    }

    let defined: HashSet<_> = resources.iter().map(|it| it.0.name()).collect();
    let undefined: Vec<_> = cluster
        .drbd_primitives()
        .filter(|it| !defined.contains(it.1.value.as_str()))
        .collect();
    let mut found = Vec::new();
    // Without an unused resource, the file that defines the name was probably not given.
    if let Some((unused, _)) = resources.iter().find(|it| it.1.is_none()) {
        found.extend(undefined.iter().map(|(primitive, name)| {
            let message = format!(
                "{} manages the DRBD resource {}, but the given files define {} instead: it cannot start",
                quote_value(primitive.id()),
                quote_value(name.value.as_str()),
                quote_value(unused.name())
            );
            let finding = Finding::on_host(name.value.as_str(), (unused.file, unused.section.span()), message);
            finding.managed_by((primitive, name.value.span())).help("use the same name in `drbd_resource` and in the file")
        }));
    }

    for (resource, manager) in &resources {
        if let Some(manager) = *manager {
            found.extend(hosts(cluster, resource, manager.0).map(|it| it.managed_by(manager)));
            found.extend(primaries(cluster, resource, manager.0));
        }
    }

    found.extend(mounts(cluster, &resources, undefined.is_empty()));
    cx.report_distinct(found);
}

fn hosts<'c>(
    cluster: &Cluster<'c>,
    resource: &DrbdResource<'_, '_>,
    primitive: &ResolvedPrimitive<'c>,
) -> Option<Finding> {
    let hosts = resource
        .section
        .hosts()
        .filter(|it| !it.iter().any(|it| it.is_unknown()))?;
    let nodes = cluster.members()?;
    // The handler bans by host name. Without it, a node can have a name such as `db1-private` on the host `db1`.
    let bans = resource
        .option("fence-peer")
        .is_some_and(|it| it.1.text().contains("crm-fence-peer"));
    let matches = |host: &str, node: &str| {
        let extends = node
            .strip_prefix(host)
            .is_some_and(|rest| !rest.starts_with(|c: char| c.is_ascii_digit()));
        is_same_host(host, node) || (extends && !bans)
    };
    // A cluster can have more nodes than DRBD has hosts, and the other way round. Only both together are a mismatch.
    let host = hosts
        .iter()
        .find(|host| !nodes.iter().any(|node| matches(host.text, &node.name)))?;
    let mut strangers = nodes
        .iter()
        .filter(|node| !hosts.iter().any(|host| matches(host.text, &node.name)));
    let node =
        strangers.find(|node| cluster.placement(primitive, node).is_allowed() != Some(false))?;
    let message = format!(
        "the DRBD resource {} has the host {}, but not the node {}: {}",
        quote_value(resource.name()),
        quote_value(host.text),
        quote_value(&node.name),
        if bans {
            "it cannot start there, or its handler bans every node"
        } else {
            "it starts only where `uname -n` matches"
        }
    );
    Some(
        Finding::on_host(resource.name(), (resource.file, host.span), message)
            .help("use the output of `uname -n` as host name and as node name"),
    )
}

fn primaries<'c>(
    cluster: &Cluster<'c>,
    resource: &DrbdResource<'_, '_>,
    primitive: &ResolvedPrimitive<'c>,
) -> Option<Finding> {
    let name = quote_value(resource.name());
    let id = quote_value(primitive.id());
    let at = |location, message| Finding::on_host(resource.name(), location, message);
    let allowing = resource.connections().filter_map(|connection| {
        let option = connection.allows_two_primaries()?;
        let protocol = connection
            .option("protocol")
            .filter(|it| !it.1.text().eq_ignore_ascii_case("C"));
        Some((option, protocol))
    });
    let allowing = allowing.max_by_key(|it| it.1.is_some());
    match (several_promoted(cluster, primitive), allowing) {
        (Some(limit), None) => {
            let span = resource
                .section
                .sections("net")
                .next()
                .map_or(resource.section.span(), |it| it.extent);
            let message = format!(
                "{id} is promoted on two nodes, but the DRBD resource {name} lacks `allow-two-primaries`: it cannot start"
            );
            let finding = at((resource.file, span), message).related_in(
                FileId::Cib,
                limit.value.span(),
                "two primaries",
            );
            Some(finding.help(format!(
                "set `allow-two-primaries yes` in `net`, or `{}` to 1",
                limit.name
            )))
        }
        (several, Some(((file, option), protocol))) => {
            if let Some((file, protocol)) = protocol {
                let message = format!(
                    "the DRBD resource {name} allows two primaries, which needs protocol C: it cannot connect"
                );
                return Some(at((file, protocol.span()), message).help("set `protocol C`"));
            }

            let message = format!(
                "the DRBD resource {name} allows two primaries, but {id} needs only one: a second mount can destroy the data"
            );
            let finding = at((file, option.keyword.span), message).severity(Severity::Info);
            several
                .is_none()
                .then(|| finding.help("remove `allow-two-primaries`"))
        }
        (None, None) => None,
    }
}

/// Checks the devices of `Filesystem` resources. `is_complete` tells whether the files define all DRBD resources of the cluster.
fn mounts<'c>(
    cluster: &'c Cluster<'c>,
    resources: &Resources<'c>,
    is_complete: bool,
) -> Vec<Finding> {
    let mut devices = HashMap::default();
    let mut disks = HashMap::default();
    for (resource, manager) in resources {
        for volume in resource.section.volumes() {
            devices.extend(volume.minor.map(|it| (it.0, (resource, *manager))));
            disks.extend(
                volume
                    .disk
                    .filter(|_| manager.is_some())
                    .map(|it| (it.text, resource)),
            );
        }
    }

    let order = cluster.start_order();
    let mounts = cluster
        .primitives()
        .iter()
        .filter(|it| it.is_agent("ocf", None, "Filesystem"));
    let found = mounts.filter_map(|mount| {
        let device = cluster.literal_parameter(mount, "device")?.value;
        let minor = device
            .as_str()
            .strip_prefix("/dev/drbd")
            .and_then(|it| it.parse::<u32>().ok());
        let (problem, help) = match minor.map(|it| devices.get(&it)) {
            None => (
                format!(
                    "the backing disk of the DRBD resource {}: its data is not replicated",
                    quote_value(disks.get(device.as_str())?.name())
                ),
                "mount the DRBD device instead",
            ),
            Some(None)
                if is_complete
                    && !devices.is_empty()
                    && cluster.drbd_primitives().next().is_some() =>
            {
                (
                    "which no DRBD resource has: it cannot start".to_owned(),
                    "use the device from the DRBD file",
                )
            }
            Some(Some((resource, manager)))
                if waits_for_other(cluster, &order, mount, *manager) =>
            {
                (
                    format!(
                        "a device of the DRBD resource {}, but waits for another one",
                        quote_value(resource.name())
                    ),
                    "correct the device, or the constraints",
                )
            }
            _ => return None,
        };
        let message = format!(
            "{} mounts {}, {problem}",
            quote_value(mount.id()),
            quote_value(device.as_str())
        );
        Some(Finding::on_host(mount.id(), (FileId::Cib, device.span()), message).help(help))
    });
    found.collect()
}

fn waits_for_other<'c>(
    cluster: &Cluster<'c>,
    order: &StartOrder<'_, 'c>,
    mount: &ResolvedPrimitive<'c>,
    own: Option<Manager<'_, 'c>>,
) -> bool {
    own.is_some_and(|it| !order.follows(it.0, mount))
        && cluster
            .drbd_primitives()
            .any(|it| order.follows(it.0, mount))
}
