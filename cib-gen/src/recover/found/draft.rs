//! The output of `cib-gen spec`: a specification that also has the devices with a wrong URI or target, so that the user can
//! correct them there.

use cib_model::Cluster;
use cib_model::cluster::is_host_list_character;
use cib_model::libvirt::LibvirtUri;
use cib_model::secrets::{has_secret, password_in_uri};
use cib_model::text::quote_value;
use cib_rules::internal::{IntendedList, node_of_copy, node_of_domain, unlisted_nodes};

use super::doubtful::{withhold_copied_domains, withhold_doubtful_targets};
use super::time::recover_monitor;
use super::way::{ExistingDevice, PLACEHOLDER_DOMAIN};
use super::{can_share_table, complete, read_devices, share_xvm_host};
use crate::agent::Agent;
use crate::diagnostic::error::{Error, Problem};
use crate::diagnostic::message::{Kind, Message};
use crate::diagnostic::note::Note;
use crate::plan::Target;
use crate::plan::existing::matching::unpredictable_reason;
use crate::plan::existing::targets::{libvirt_devices, targets_of};
use crate::spec::hypervisor::parameters::check_known;
use crate::spec::{Encryption, Guest, Hypervisor, Spec};

const URI_TEMPLATE: &str = "qemu+ssh://root@HOST/system";

/// A specification as text, which may need edits before cib-gen accepts it.
pub(crate) struct Draft {
    pub(crate) toml: String,
    /// `None` if the text needs edits, which the `warnings` describe.
    pub(crate) spec: Option<Spec>,
    pub(crate) warnings: Vec<Message>,
    pub(crate) notes: Vec<Note>,
    /// Whether a URI has an invented host.
    pub(crate) has_placeholder_host: bool,
}

impl Draft {
    pub(crate) fn new(cluster: &Cluster<'_>) -> Result<Self, Error> {
        let (mut spec, left_out, notes) = read_devices(cluster);
        let mut edits = Vec::new();
        let mut replaced = Vec::new();
        let mut warnings = Vec::new();
        for (device, problem) in left_out {
            match device.add_unchecked(&mut spec) {
                Some(own) => edits.extend(own),
                None => warnings.push(Message::new(
                    Kind::Warning,
                    problem.to_string(),
                    problem.help().as_deref(),
                )),
            }
            replaced.push(Note::NotSaid(problem.to_string()));
        }

        let (mut spec, mut notes) = if edits.is_empty() {
            Spec::from_cluster(cluster)?
        } else {
            complete(spec, notes, cluster)?
        };
        edits.extend(withhold_doubtful_targets(&mut spec, cluster));
        notes.retain(|note| !replaced.contains(note));
        let suffix = format!(".{PLACEHOLDER_DOMAIN}");
        Ok(Self {
            toml: spec.to_toml(),
            notes: [&spec.notes[..], &notes].concat(),
            has_placeholder_host: spec
                .hypervisors
                .iter()
                .any(|own| own.host().ends_with(&suffix)),
            spec: edits.is_empty().then_some(spec),
            warnings: warnings.into_iter().chain(edits).collect(),
        })
    }
}

/// Returns a URI without its password, or `None` if the rest would not be a URI that is safe to show.
fn without_password(uri: &str) -> Option<String> {
    let password = password_in_uri(uri)?;
    let before = &uri[..password.start];
    let after = &uri[password.end..];
    let rest = match before.strip_suffix(':') {
        // `root:PASSWORD@host`
        Some(user) if after.starts_with('@') => format!("{user}{after}"),
        // `?password=PASSWORD`
        _ => before[..before.rfind(['?', '&', ';'])?].to_owned(),
    };
    (LibvirtUri::parse(&rest).is_ok() && !has_secret("hypervisor_uri", &rest)).then_some(rest)
}

/// Returns a warning for each device with a misspelt parameter. Its value may be a secret, so it is not copied.
pub(crate) fn misspelt_parameters(cluster: &Cluster<'_>) -> Vec<Message> {
    let warnings = libvirt_devices(cluster).filter_map(|device| {
let mut settings = device.parameters().iter();
let name = settings.find(|setting| check_known(device.agent(), setting.name).is_err())?.name;
let text = format!("unknown parameter {} on `{}` was left out of the specification", quote_value(name), device.id());
Some(Message::new(Kind::Warning, text, Some("follow cib-lint's advice to fix it in the configuration; then run `cib-gen spec` again")))
});
    warnings.collect()
}

impl ExistingDevice<'_, '_> {
    /// Adds the device as it is, and returns what the user must correct. `None` if no edit of the specification would help.
    fn add_unchecked(&self, spec: &mut Spec) -> Option<Vec<Message>> {
        if unpredictable_reason(self.device).is_some() {
            return None;
        }

        let mut edits = Vec::new();
        if let Some(list) = IntendedList::of(self.cluster, self.device) {
            list.entries?;
            let text = format!(
                "`{}` on `{}` is malformed: the specification contains a best guess",
                list.parameter,
                self.device.id()
            );
            let help = "check that each entry of `guests` has the node first, and then its VM or container";
            edits.push(Message::new(Kind::Warning, text, Some(help)));
        }

        let uri = self.draft_uri(&mut edits)?;
        let is_template = uri == URI_TEMPLATE;
        let mut hypervisor = Hypervisor {
            parameters: self.parameters(&uri).0,
            uri,
            agent: self.agent,
            layout: self.layout(),
            monitor: recover_monitor(self.device),
            second_level: None,
        };
        share_xvm_host(&mut hypervisor, spec);
        let known = spec
            .hypervisors
            .iter()
            .position(|own| !is_template && can_share_table(own, &hypervisor, false));

        let mut guests = self.draft_guests(spec, &mut edits);
        // A name that no domain can have may be a misplaced secret.
        if guests.iter().any(|(node, domain)| {
            !node
                .chars()
                .chain(domain.chars())
                .all(is_host_list_character)
        }) {
            return None;
        }

        edits.extend(withhold_copied_domains(&mut guests, &hypervisor, spec));

        let mut checked = Spec::empty();
        let error = checked
            .add_hypervisor(hypervisor.clone(), Encryption::Optional, None)
            .err();
        let error =
            error.filter(|error| !is_template && matches!(error.problem, Problem::Uri { .. }));
        if guests.is_empty() || (edits.is_empty() && error.is_none()) {
            return None;
        }
        if let (Some(error), None) = (error, known) {
            edits.push(Message::new(
                Kind::Warning,
                format!("{error}; fix `uri` in the specification"),
                error.problem.help().as_deref(),
            ));
        }

        let index = known.unwrap_or_else(|| {
            spec.notes.extend(checked.notes);
            spec.push_hypervisor(hypervisor.clone())
        });
        for (node, domain) in guests {
            spec.push_guest(Guest {
                domain_is_default: domain == node,
                node,
                domain,
                hypervisor: index,
                monitor: hypervisor.monitor.clone(),
                delay: None,
                migrates: false,
                span: None,
            });
        }
        Some(edits)
    }

    /// Returns the URI without a password, or else a template. Either gets an entry in `edits`.
    fn draft_uri(&self, edits: &mut Vec<Message>) -> Option<String> {
        let written = self.uri().ok();
        if written
            .as_ref()
            .is_some_and(|uri| !has_secret("hypervisor_uri", uri))
        {
            return written;
        }
        if self.agent != Agent::Libvirt {
            return None;
        }

        let id = self.device.id();
        if let Some(uri) = written.as_deref().and_then(without_password) {
            let text = format!(
                "`hypervisor_uri` on `{id}` contains a password, which was left out of the specification"
            );
            let help = "log in with an SSH key, or for a URI without `+ssh`, put the password in /etc/libvirt/auth.conf on every node";
            edits.push(Message::new(Kind::Warning, text, Some(help)));
            return Some(uri);
        }

        let text = format!("`hypervisor_uri` on `{id}` is missing or contains a password");
        let help =
            format!("complete `{URI_TEMPLATE}` in the specification, and log in with an SSH key");
        edits.push(Message::new(Kind::Warning, text, Some(&help)));
        Some(URI_TEMPLATE.to_owned())
    }

    /// Returns the node and the domain of each target. A node that is only a guess is `NODE`, and gets an entry in `edits`.
    fn draft_guests(&self, spec: &Spec, edits: &mut Vec<Message>) -> Vec<(String, String)> {
        let Self {
            cluster, device, ..
        } = *self;
        let id = device.id();
        let mut ask =
            |text, help: String| edits.push(Message::new(Kind::Warning, text, Some(&help)));
        if let Some(node) = node_of_copy(cluster, device) {
            ask(
                format!(
                    "`{id}` has the same target as another fence device, and `{node}` has none"
                ),
                format!(
                    "in `guests`, replace `NODE:DOMAIN` with `{node}:DOMAIN`, where DOMAIN is the name of its VM or container"
                ),
            );
            return vec![("NODE".to_owned(), "DOMAIN".to_owned())];
        }

        let targets = targets_of(device, cluster);
        if let (Some(plug), [_, _, ..]) = (cluster.fixed_plug(device), &targets[..]) {
            ask(
                format!(
                    "`{id}` stops the same domain for all its targets, because it has `{}`",
                    plug.name
                ),
                "in `guests`, give each node the name of its own VM or container".to_owned(),
            );
            let guest = |target: Target| {
                let mapped = device.target(&target.node).and_then(|listed| listed.plug);
                (target.node, mapped.unwrap_or("DOMAIN").to_owned())
            };
            return targets.into_iter().map(guest).collect();
        }

        let mut guests = Vec::new();
        for target in targets {
            let (name, domain) = (target.node, target.domain);
            if cluster.nodes().is_none() || cluster.node(&name).is_some() {
                guests.extend(
                    spec.entries_of(&name)
                        .next()
                        .is_none()
                        .then_some((name, domain)),
                );
            } else if !unlisted_nodes(cluster, device).is_empty() {
                let help = match node_of_domain(cluster, device, &name) {
                    Some(node) => format!(
                        "in `guests`, replace `NODE:{domain}` with `{node}:{domain}`, if that is the domain of `{node}`"
                    ),
                    None => format!(
                        "in `guests`, complete `NODE:{domain}` with the node that runs in this domain, or remove it if there is none"
                    ),
                };
                ask(
                    format!("`{id}` targets `{name}`, which is not a cluster node"),
                    help,
                );
                guests.push(("NODE".to_owned(), domain));
            }
        }
        guests
    }
}
