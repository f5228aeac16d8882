//! Describes the top-level resources and their primitives.

use cib_model::Cluster;
use cib_model::cib::Attr;
use cib_model::cluster::{ActiveInstance, ClusterResource, NodeCondition, ResolvedPrimitive};
use cib_model::internal::management;
use cib_model::internal::placement_summaries;
use cib_model::secrets::has_secret;
use cib_model::value::{DateTime, Role};
use foldhash::HashMap;

use super::{Row, Unit, facts};
use crate::linter::project::Project;
use crate::text::phrases::{count, short_comma_list};

/// The parameters by which people recognize a resource, best first.
const IDENTIFYING: [&str; 27] = [
    "ip",
    "ipv6addr",
    "directory",
    "InstanceName",
    "SID",
    "sid",
    "InstanceNumber",
    "drbd_resource",
    "vgname",
    "volgrpname",
    "device",
    "clientspec",
    "pgdata",
    "datadir",
    "config",
    "configfile",
    "xmfile",
    "nfs_shared_infodir",
    "iqn",
    "path",
    "host_list",
    "interface",
    "server",
    "destination",
    "image",
    "binfile",
    "port",
];
const MAX_NOTES: usize = 6;

/// The index of the unit of each resource, by the number of the resource.
pub(super) type Indexes = HashMap<usize, usize>;

/// Returns the units in document order. Fence devices are left to the row about fencing.
pub(super) fn of(project: &Project<'_>) -> (Vec<Unit>, Indexes) {
    let cluster = project.cluster;
    let working = working_instances(
        cluster,
        project
            .config
            .now
            .unwrap_or(DateTime::from_epoch_seconds(0)),
    );

    let mut units = Vec::<Unit>::new();
    let mut indexes = Indexes::default();
    for resource in cluster.resources() {
        let top = cluster.outermost(resource);
        let is_device = |it: &&ClusterResource<'_>| cluster.fence_device(it.id()).is_some();
        if top.is(resource)
            && (top.kind() == "bundle" || !cluster.primitives_within(&top).iter().all(is_device))
        {
            indexes.insert(top.number(), units.len());
            let shape = shape(cluster, &top);
            let group = cluster.members_of(&top).find(|it| it.is_group());
            units.push(Unit {
                id: top.id().to_owned(),
                kind: match group {
                    Some(group) => format!("{shape} of the group {}", group.id()),
                    None => shape.clone(),
                },
                shape,
                rows: Vec::new(),
                notes: Vec::new(),
            });
        }
        let Some(&at) = indexes.get(&top.number()) else {
            continue;
        };

        indexes.insert(resource.number(), at);
        if cluster.members_of(resource).next().is_none() {
            units[at]
                .rows
                .push(row(cluster, resource, working.as_ref()));
        }
    }

    for (names, summary) in placement_summaries(cluster) {
        for target in names
            .iter()
            .filter_map(|name| cluster.resolve_constraint_target(name))
        {
            for at in target
                .resources()
                .iter()
                .filter_map(|it| indexes.get(&it.number()))
            {
                let unit = &mut units[*at];
                unit.notes.push(
                    summary
                        .strip_prefix(&format!("{} ", unit.id))
                        .unwrap_or(&summary)
                        .to_owned(),
                );
            }
        }
    }

    for unit in units.iter_mut().filter(|unit| unit.notes.len() > MAX_NOTES) {
        let more = unit.notes.split_off(MAX_NOTES - 1).len();
        unit.notes
            .push(format!("and {}", count(more, "more constraint")));
    }
    (units, indexes)
}

/// The active instances of each resource.
#[derive(Default)]
struct Instances<'c> {
    working: HashMap<&'c str, Vec<ActiveInstance<'c>>>,
    /// Those that have failed, or are on a lost node: a word for that, and a description.
    doubtful: HashMap<&'c str, Vec<(&'static str, String)>>,
}

/// Returns `None` without a status section.
fn working_instances<'c>(cluster: &Cluster<'c>, now: DateTime) -> Option<Instances<'c>> {
    cluster.node_statuses().first()?;
    let active = cluster.active_instances(now);
    let mut lost = cluster.node_conditions(&active);
    lost.retain(|(_, condition)| {
        matches!(
            condition,
            NodeCondition::Offline | NodeCondition::Unclean(_)
        )
    });

    let mut instances = Instances::default();
    for instance in &active {
        let word = match lost.iter().find(|(node, _)| node.is_named(instance.node)) {
            Some((_, NodeCondition::Offline)) => continue,
            Some(_) => "LOST",
            None if instance.failure.is_some() => "FAILED",
            None => {
                instances
                    .working
                    .entry(instance.resource)
                    .or_default()
                    .push(*instance);
                continue;
            }
        };
        let role = if instance.role == Role::Promoted {
            "promoted"
        } else {
            "active"
        };
        instances
            .doubtful
            .entry(instance.resource)
            .or_default()
            .push((
                word,
                format!("{word}: may still be {role} on {}", instance.node),
            ));
    }
    Some(instances)
}

fn shape<'c>(cluster: &Cluster<'c>, top: &ClusterResource<'c>) -> String {
    if cluster.resolved(top).is_some() {
        return String::new();
    }

    let promotable = if cluster.is_promotable(top) == Some(true) {
        "promotable "
    } else {
        ""
    };
    if top.is_group()
        && cluster
            .meta_flag(top, "ordered")
            .is_some_and(|(is_on, _)| !is_on)
    {
        return "unordered group".to_owned();
    }

    let replicas = cluster
        .replicas_of(top)
        .filter(|all| !all.is_empty())
        .map(|all| format!(", {}", count(all.len(), "replica")));
    format!("{promotable}{}{}", top.kind(), replicas.unwrap_or_default())
}

fn row<'c>(
    cluster: &Cluster<'c>,
    resource: &ClusterResource<'c>,
    working: Option<&Instances<'c>>,
) -> Row {
    let primitive = cluster.resolved(resource);
    let replicas = cluster
        .replicas_of(&cluster.outermost(resource))
        .unwrap_or_default();
    let instances_of = |id: &str| {
        working
            .and_then(|all| all.working.get(id))
            .map_or(&[][..], Vec::as_slice)
    };
    let instances: Vec<_> = match primitive {
        Some(_) => instances_of(resource.id()).iter().collect(),
        None => replicas
            .iter()
            .flat_map(|replica| instances_of(&replica.container))
            .collect(),
    };
    // The node of a bundle is a container, and people ask for its host.
    let host = |node| {
        replicas
            .iter()
            .find(|it| it.node.as_deref() == Some(node))
            .and_then(|it| instances_of(&it.container).first())
            .map_or(node, |it| it.node)
    };
    let is_disabled = cluster
        .meta_of(resource, "target-role")
        .is_some_and(|it| it.value.as_str().eq_ignore_ascii_case("stopped"));
    let lacks_promotion =
        !instances.is_empty() && instances.iter().all(|it| it.role == Role::Unpromoted);
    let is_down = working.is_some() && instances.is_empty() && !is_disabled;
    let doubtful = working
        .and_then(|all| all.doubtful.get(resource.id()))
        .map_or(&[][..], Vec::as_slice);
    let flags = [
        (is_down && doubtful.is_empty(), "DOWN"),
        (lacks_promotion && doubtful.is_empty(), "NOT PROMOTED"),
        (is_disabled, "disabled"),
        (management(cluster, resource).is_unmanaged(), "unmanaged"),
    ];
    let flags = flags.iter().filter(|(applies, _)| *applies);
    let mut condition: Vec<_> = flags.map(|(_, word)| *word).collect();
    let mut state: Vec<_> = condition.iter().copied().map(str::to_owned).collect();
    for (word, description) in doubtful.iter().take(3) {
        condition.push(word);
        state.push(description.clone());
    }

    for (role, words) in [
        (Role::Promoted, "promoted on"),
        (Role::Unpromoted, "unpromoted on"),
        (Role::Started, "on"),
    ] {
        let mut nodes: Vec<_> = instances
            .iter()
            .filter(|it| it.role == role)
            .map(|it| host(it.node).to_owned())
            .collect();
        nodes.sort();
        nodes.dedup();
        if !nodes.is_empty() {
            condition.push(words);
            state.push(format!("{words} {}", short_comma_list(&nodes, 3)));
        }
    }

    let demand = primitive.and_then(|it| facts::utilization(cluster, &cluster.demands(it)));
    state.extend(demand.map(|demand| format!("uses {demand}")));

    Row {
        id: resource.id().to_owned(),
        agent: match primitive {
            Some(it) if it.class() == "ocf" => it.agent().map_or("", Attr::as_str).to_owned(),
            Some(it) => it.agent_name(),
            None => "container".to_owned(),
        },
        value: primitive.map_or_default(|it| identifying_value(it)),
        state: state.join(", "),
        condition,
        is_down: is_down || lacks_promotion || !doubtful.is_empty(),
    }
}

fn identifying_value(primitive: &ResolvedPrimitive<'_>) -> String {
    let values = IDENTIFYING.iter().filter_map(|name| {
        let setting = primitive.parameter(name)?;
        let value = setting.value.as_str();
        let prefix = match *name {
            "port" => "port ",
            "device" => "from ",
            "clientspec" => "for ",
            _ => "",
        };
        let suffix = if setting.conditional {
            " (by rule)"
        } else {
            ""
        };
        (!has_secret(name, value)).then(|| format!("{prefix}{value}{suffix}"))
    });
    values.take(2).collect::<Vec<_>>().join(" ")
}
