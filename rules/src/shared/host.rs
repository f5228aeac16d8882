//! Code for the rules about host files.

use cib_model::Span;
use cib_model::cluster::{Manager, ResolvedPrimitive};
use cib_model::input::{DrbdResource, FileId};
use cib_model::internal::host_folder;
use cib_model::text::{SyntaxError, quote_value, truncated_list};
use cib_model::{Cluster, cib::Setting};
use foldhash::HashMap;

use crate::context::Context;
use crate::finding::{Finding, Label, Subject};

const MAX_HOSTS: usize = 4;

/// The units that must run for the cluster to work, or that Pacemaker waits for.
pub(crate) const CLUSTER_UNITS: [&str; 5] = [
    "corosync-qdevice.service",
    "corosync.service",
    "pacemaker.service",
    "resource-agents-deps.target",
    "sbd.service",
];

impl Context<'_> {
    /// Records findings about host files. The copies of several nodes give one finding, which names them all.
    pub(crate) fn report_distinct(&mut self, findings: Vec<Finding>) {
        let mut indexes = HashMap::default();
        let mut distinct: Vec<(Finding, Vec<&str>)> = Vec::new();
        for finding in findings {
            let place = finding.primary.clone();
            let index = *indexes.entry(finding.message.clone()).or_insert_with(|| {
                distinct.push((finding, Vec::new()));
                distinct.len() - 1
            });
            let (first, hosts) = &mut distinct[index];
            if let Some(host) = host_folder(self.hosts, place.file)
                && !hosts.contains(&host)
            {
                if !hosts.is_empty() {
                    first.related.push(Label {
                        text: "also here".to_owned(),
                        ..place
                    });
                }
                hosts.push(host);
            }
        }

        for (mut finding, hosts) in distinct {
            if hosts.len() > 1 {
                let names = truncated_list(hosts.iter().map(|host| quote_value(host)), MAX_HOSTS);
                finding.message = format!("{} (on {names})", finding.message);
                // Only their number is compared, because the folders of support tools have the date in their name.
                finding
                    .faults
                    .items
                    .push(("hosts".to_owned(), hosts.len() as u64));
            }
            self.report(finding);
        }
    }
}

impl Finding {
    /// Creates a finding in a host file, about the setting, unit or DRBD resource with this name.
    pub(crate) fn on_host(
        name: &str,
        (file, span): (FileId, Span),
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("host", name), span, message).in_file(file)
    }

    /// Creates a finding from an error of a reader.
    pub(crate) fn for_host_error(file: FileId, error: &SyntaxError) -> Self {
        Self::on_host("", (file, error.span), &error.message).help(&error.help)
    }

    /// Adds the resource that manages the object of the finding as a related location.
    pub(crate) fn managed_by(self, (resource, span): Manager<'_, '_>) -> Self {
        self.related_in(
            FileId::Cib,
            span,
            format!("managed by {}", quote_value(resource.id())),
        )
    }
}

/// Returns the DRBD resources of the host files, each with the primitive that manages it and the span of its name there.
pub(crate) fn drbd_resources<'c>(
    cx: &Context<'c>,
) -> Vec<(DrbdResource<'c, 'c>, Option<Manager<'c, 'c>>)> {
    if cx.hosts.drbd.is_empty() {
        return Vec::new();
    }
    let primitives = cx.cluster.drbd_primitives();
    let managers: HashMap<_, _> = primitives
        .map(|(it, name)| (name.value.as_str(), (it, name.value.span())))
        .collect();
    let resources = cx.hosts.drbd_resources().into_iter();
    let with_manager = |drbd: DrbdResource<'c, 'c>| {
        let manager = managers.get(drbd.name()).copied();
        (drbd, manager)
    };
    resources.map(with_manager).collect()
}

/// Returns `promoted-max` of the clone around a primitive, if it is more than one.
pub(crate) fn several_promoted<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
) -> Option<Setting<'c>> {
    let clone = cluster.outermost(cluster.resource(primitive.id())?);
    let (number, setting) = ["promoted-max", "master-max"]
        .iter()
        .find_map(|it| cluster.clone_number(&clone, it))?;
    (number > 1).then_some(setting)
}

/// Returns whether a primitive runs in a clone.
pub(crate) fn is_cloned<'c>(cluster: &Cluster<'c>, primitive: &ResolvedPrimitive<'c>) -> bool {
    cluster
        .resource(primitive.id())
        .is_some_and(|it| cluster.outermost(it).is_clone())
}
