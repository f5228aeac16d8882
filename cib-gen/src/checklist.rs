//! Builds a checklist of hypervisor settings, node settings and fencing tests.

mod corosync;
mod direct;
mod domain;
mod drill;
mod host;
mod item;
mod listener;
mod node;
mod sbd;
mod situation;
mod text;
mod virtd;

pub use corosync::corosync_conf;
pub use domain::container_xml;
pub use item::{Content, Item, Section, Verification};
use situation::ChecklistInput;

use cib_model::Version;
use cib_model::corosync::CorosyncConf;
use cib_model::internal::{RebootCommand, has_diskless_sbd};

use crate::base::Base;
use crate::base::context::ClusterContext;
use crate::diagnostic::error::Error;
use crate::diagnostic::note::Note;
use crate::generate::inputs::Inputs;
use crate::plan::build_plan;
use crate::plan::options::option_name;
use crate::spec::{Sbd, Spec};

/// The checklist. Its `Display` is Markdown that is also readable in a terminal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Checklist {
    /// The settings of each hypervisor.
    pub hypervisors: Vec<Section>,
    /// The settings of all nodes, then of each node.
    pub nodes: Vec<Section>,
    /// Tests, the harmless ones first.
    pub drill: Vec<Section>,
    /// Notes about the specification and the existing cluster.
    pub notes: Vec<Note>,
}

/// Lists the settings outside the configuration that the fencing of these guests requires.
///
/// ```
/// use cib_gen::internal::checklist;
/// use cib_gen::{ClusterContext, Encryption, Spec};
///
/// let spec = Spec::new("lxc+ssh://root@h/", ["a", "b"], Encryption::Required)?;
/// let list = checklist(&spec, &ClusterContext::default())?;
/// assert_eq!(list.hypervisors[0].title, "Hypervisor h: lxc+ssh://root@h/");
/// assert!(list.to_string().contains("stonith -t external/libvirt hostlist=a hypervisor_uri=lxc+ssh://root@h/ -S"));
/// # Ok::<(), cib_gen::Error>(())
/// ```
///
/// # Errors
///
/// As for [`generate_reviewed`](crate::generate_reviewed).
pub fn checklist(spec: &Spec, context: &ClusterContext<'_>) -> Result<Checklist, Error> {
    context.read(|base, corosync| {
        Inputs::prepare(spec, context, base, corosync)?.with_pruned_base(|spec, base, corosync| {
            plan_checklist(spec, base, corosync, context.pacemaker)
        })
    })
}

fn plan_checklist(
    spec: &Spec,
    base: Option<&Base<'_>>,
    corosync: Option<&CorosyncConf<'_>>,
    pacemaker: Option<Version>,
) -> Result<Checklist, Error> {
    let plan = build_plan(spec, base, corosync, pacemaker)?;
    let timeout = option_name("fencing-timeout", plan.version);
    let planned = plan
        .options
        .iter()
        .find(|option| Some(option.name) == timeout);
    let input = ChecklistInput {
        reboot: match (planned, base) {
            (Some(option), _) => RebootCommand::for_option(&option.value),
            (None, Some(base)) => RebootCommand::of(&base.cluster),
            (None, None) => RebootCommand::default(),
        },
        spec,
        plan: &plan,
        members: corosync::corosync_members(&plan, base, corosync),
        has_corosync_conf: corosync.is_some(),
        needs_quorum_device: corosync.is_some_and(|conf| conf.quorum_device().is_some())
            || match &spec.sbd {
                Some(sbd) => matches!(sbd, Sbd::Watchdog { .. }),
                None => base.is_some_and(|base| has_diskless_sbd(&base.cluster) != Some(false)),
            },
    };
    Ok(build_checklist(&input))
}

fn build_checklist(input: &ChecklistInput<'_>) -> Checklist {
    let hosts = input.hosts();
    let hypervisors = hosts
        .iter()
        .map(|host| host::hypervisor_section(host, input));
    Checklist {
        hypervisors: hypervisors.collect(),
        nodes: node::node_sections(&hosts, input),
        drill: drill::fencing_test_sections(&hosts, input),
        notes: input.plan.notes.clone(),
    }
}
