//! Joins the notes, hazards and findings of a review into one list. Those about the same thing are one entry, with one remedy.

use cib_lint::Severity;
use cib_lint::hazards::{Hazard, HazardKind};
use cib_model::internal::StableSort as _;
use cib_model::secrets::Secrets;
use cib_rules::internal::ids;

use super::help::{metadata_help, removal_help, restart_help};
use super::host_risks::host_risks;
use super::{LintMessage, Reviewed};
use crate::diagnostic::error::{Problem, safe_way};
use crate::diagnostic::message::{Kind, Message};
use crate::diagnostic::note::{Note, hazard_id};
use crate::diagnostic::text::{abbreviated_list, escape_unprintable};
use crate::emit::Format;

/// The danger of the formats `xml` and `configuration` without a base.
const DELETES_EVERYTHING: &str = "this is a new configuration: it replaces everything in any CIB that accepts it, including all \
    resources and nodes; to add fencing to an existing cluster, use `--live`, `--base FILE`, or `--base -` for stdin";

/// The id of that danger, as a warning and as a refusal.
pub(crate) const DELETES_CONFIGURATION: &str = "gen/deletes-configuration";

const STARTS_FROM_NOTHING: &str = "these changes assume an empty configuration: to add fencing to an existing one, use `--live`, `--base FILE`, or `--base -` for stdin";

impl Message {
    fn of_finding(finding: &LintMessage) -> Self {
        let mut text = format!("{} ({})", finding.message, finding.rule);
        if !finding.other_devices.is_empty() {
            text.extend(["; also affects ", &abbreviated_list(&finding.other_devices)]);
        }
        let kind = if finding.severity == Severity::Info {
            Kind::Note
        } else {
            Kind::Warning
        };
        Self {
            place: finding.place.clone(),
            ..Self::new(kind, text, finding.help.as_deref()).with_rule(finding.rule)
        }
    }
}

impl Reviewed {
    /// Returns all that the command warns of: the risks of the change, of its format, and of the resulting cluster.
    pub fn warnings(&self) -> Vec<Message> {
        let mut messages = self.messages();
        messages.retain(|message| message.kind == Kind::Warning);
        messages
    }

    /// Returns the notes of the command's summary, which need no decision.
    pub fn notes(&self) -> Vec<Message> {
        let mut messages = self.messages();
        messages.retain(|message| matches!(message.kind, Kind::Note | Kind::Background));
        messages
    }

    /// Returns all notes, and then all warnings.
    pub(crate) fn messages(&self) -> Vec<Message> {
        self.messages_with(|note, hazards| self.describe_note(note, hazards))
    }

    /// Like [`messages`](Self::messages), with one note for all adopted devices.
    #[cfg(feature = "cli")]
    pub(crate) fn summary_messages(&self) -> Vec<Message> {
        let mut adopted = Vec::new();
        for note in &self.generated.plan.notes {
            if let Note::Adopted { device } = note {
                adopted.push(device.clone());
            }
        }
        self.messages_with(|note, hazards| match note {
            Note::Adopted { device } if adopted.len() > 1 => (*device == adopted[0]).then(|| {
                let devices = abbreviated_list(&adopted);
                let text = format!(
                    "adopting {devices}: they keep their ids, and missing settings are added"
                );
                Message::new(Kind::Note, text, None)
            }),
            _ => self.describe_note(note, hazards),
        })
    }

    fn messages_with(
        &self,
        describe_note: impl Fn(&Note, &Hazards<'_>) -> Option<Message>,
    ) -> Vec<Message> {
        let mut hazards = Hazards::of(self);
        let notes = self.generated.plan.notes.iter();
        let mut messages: Vec<_> = notes
            .filter_map(|note| describe_note(note, &hazards))
            .collect();

        // These risks replace their finding, because their remedy is in the terms of the specification.
        let risks = self.describe_host_risks();
        for finding in &self.findings {
            let is_replaced = finding.rule == ids::FENCE_SHARED_HYPERVISOR && !risks.is_empty();
            if is_replaced || finding.is_consequence {
                continue;
            }
            match hazards.explained_by(finding) {
                Some(hazard) => hazard.absorb(Message::of_finding(finding)),
                None => messages.push(self.describe_finding(finding)),
            }
        }
        messages.extend(risks);
        messages.extend(self.describe_format());
        messages.extend(self.inputs.warnings.iter().cloned());
        messages.extend(hazards.0.into_iter().map(|(_, message)| message));
        messages.stable_sort_by_key(|message| message.kind);

        self.hide_secrets(messages.iter_mut().flat_map(|message| {
            [
                Some(&mut message.text),
                message.help.as_mut(),
                message.place.as_mut(),
            ]
            .into_iter()
            .flatten()
        }));
        messages
    }

    /// Masks the secrets of the base and of the result, and escapes what a terminal would interpret.
    pub(super) fn hide_secrets<'t>(&self, texts: impl IntoIterator<Item = &'t mut String>) {
        let result = self.generated.document_file.clone();
        let secrets = Secrets::of(self.inputs.base.iter().chain([&result]));
        for text in texts {
            secrets.hide_in_message(text);
            *text = escape_unprintable(text);
        }
    }

    /// Returns the message for a note, unless a hazard or a finding says the same.
    fn describe_note(&self, note: &Note, hazards: &Hazards<'_>) -> Option<Message> {
        let mut rules = self.findings.iter().map(|finding| finding.rule);
        match note {
            Note::Hazard(_) => None,
            Note::NoMajorityWithout { .. }
                if rules.any(|rule| rule == ids::QUORUM_DEPENDS_ON_ONE_HYPERVISOR) =>
            {
                None
            }
            Note::FencingBroken { rules: causes, .. }
                if rules.any(|rule| causes.contains(&rule)) =>
            {
                None
            }
            Note::Uncovered { nodes } => {
                let mut nodes = nodes.clone();
                nodes.retain(|node| !hazards.concern(node) && !self.is_missing_in_corosync(node));
                let help = "list each node that runs under libvirt as a guest, and give every other node its own fence device";
                (!nodes.is_empty())
                    .then(|| Message::of_note(&Note::Uncovered { nodes }, Some(help)))
            }
            Note::Secret {
                host, parameter, ..
            } => {
                let hosts = self.hosts_with_secret(parameter);
                let (first, others) = hosts.split_first()?;
                let mut message = Message::of_note(note, None);
                if !others.is_empty() {
                    message
                        .text
                        .extend(["; the same applies to ", &abbreviated_list(others)]);
                }
                (first == host).then_some(message)
            }
            Note::FencedAtOnce { node } => {
                let mut traps = self.comparison.iter().flat_map(|report| &report.traps);
                let own = traps.find(|trap| trap.node.as_ref() == Some(node));
                Some(Message::of_note(note, own.map(|trap| &*trap.help)))
            }
            Note::ActionPending { action, resource } => {
                let problem = Problem::ActionPending {
                    action: action.clone(),
                    resource: resource.clone(),
                };
                Some(Message::of_note(note, problem.help().as_deref()))
            }
            Note::NotJoined {
                node,
                may_be_fenced: true,
            } => {
                let help = format!(
                    "apply this, start the cluster on `{node}` as soon as corosync has loaded its entry, and then run cib-gen again"
                );
                Some(Message::of_note(note, Some(&help)))
            }
            Note::Replaced { commands, .. } => {
                Some(Message::of_note(note, Some(&removal_help(commands))))
            }
            Note::NodeMayReturn { node } => Some(Message::of_note(note, Some(&restart_help(node)))),
            Note::MetadataUnread { agent } => {
                Some(Message::of_note(note, Some(&metadata_help(agent))))
            }
            _ => Some(Message::of_note(note, None)),
        }
    }

    fn is_missing_in_corosync(&self, node: &str) -> bool {
        self.findings.iter().any(|finding| {
            finding.rule == ids::NODE_NOT_IN_COROSYNC && finding.node.as_deref() == Some(node)
        })
    }

    /// Returns the message for a finding, with the guests whose fencing it breaks.
    fn describe_finding(&self, finding: &LintMessage) -> Message {
        let broken_node = |note: &Note| match note {
            Note::FencingBroken { node, rules, .. } if rules.contains(&finding.rule) => {
                Some(node.clone())
            }
            _ => None,
        };
        let nodes: Vec<_> = self
            .generated
            .plan
            .notes
            .iter()
            .filter_map(broken_node)
            .collect();
        let mut message = Message::of_finding(finding);
        if !nodes.is_empty() {
            message
                .text
                .extend(["; ", &abbreviated_list(&nodes), " cannot be fenced"]);
        }
        message
    }

    /// Returns the hosts whose device has a readable secret with this name.
    fn hosts_with_secret(&self, name: &str) -> Vec<String> {
        let host_of = |note: &Note| match note {
            Note::Secret {
                host, parameter, ..
            } if parameter == name => Some(host.clone()),
            _ => None,
        };
        self.generated
            .plan
            .notes
            .iter()
            .filter_map(host_of)
            .collect()
    }

    fn describe_host_risks(&self) -> Vec<Message> {
        let rule = ids::FENCE_SHARED_HYPERVISOR;
        let is_warning = self.findings.iter().any(|finding| finding.rule == rule);
        let is_unchanged = self.inputs.base.is_some() && self.generated.edits.is_empty();
        let risks = match &self.fencing {
            Some(report) if is_warning || !is_unchanged => host_risks(report, &self.generated.plan),
            _ => Vec::new(),
        };
        let describe = |(text, help)| {
            if is_warning {
                Message::new(Kind::Warning, format!("{text} ({rule})"), Some(help)).with_rule(rule)
            } else {
                Message::new(Kind::Background, text, Some(help)).with_rule(rule)
            }
        };
        risks.into_iter().map(describe).collect()
    }

    fn describe_format(&self) -> Option<Message> {
        Some(match (self.inputs.format, &self.inputs.base) {
            (Format::Configuration, Some(_)) => Message::of_note(&Note::Unguarded, None),
            (Format::Configuration, None) => Message::new(Kind::Warning, DELETES_EVERYTHING, None)
                .with_rule(DELETES_CONFIGURATION),
            (Format::Xml, None) => Message::new(Kind::Background, DELETES_EVERYTHING, None),
            (_, None) => Message::new(Kind::Background, STARTS_FROM_NOTHING, None),
            (_, Some(_)) => return None,
        })
    }
}

/// The messages about the hazards of a change, each with the first hazard that it describes.
struct Hazards<'r>(Vec<(&'r Hazard, Message)>);

impl<'r> Hazards<'r> {
    fn of(reviewed: &'r Reviewed) -> Self {
        let mut hazards: Vec<&Hazard> = Vec::new();
        for note in &reviewed.generated.plan.notes {
            if let Note::Hazard(hazard) = note {
                hazards.push(hazard);
            }
        }
        // The state of a node explains the other hazards with its remedy, such as the stop of its services.
        hazards.stable_sort_by_key(|hazard| hazard.node.is_none());

        let mut entries: Vec<(&Hazard, Message)> = Vec::new();
        for hazard in hazards {
            let help = if hazard.is_harm() {
                Some(safe_way(hazard))
            } else {
                hazard.help.as_deref()
            };
            let message =
                Message::new(Kind::Warning, &hazard.message, help).with_rule(hazard_id(hazard));
            let is_same_risk = |earlier: &Hazard| match &hazard.help {
                Some(_) => earlier.help == hazard.help,
                None => earlier.kind == hazard.kind && hazard.kind == HazardKind::FallbackLost,
            };
            match entries
                .iter_mut()
                .find(|(earlier, _)| is_same_risk(earlier))
            {
                Some((_, first)) => first.absorb(message),
                None => entries.push((hazard, message)),
            }
        }
        Self(entries)
    }

    fn concern(&self, name: &str) -> bool {
        self.0
            .iter()
            .any(|(hazard, _)| hazard.node.as_deref() == Some(name))
    }

    /// Returns the hazard that has the node or the remedy of a finding.
    fn explained_by(&mut self, finding: &LintMessage) -> Option<&mut Message> {
        let (_, message) = self.0.iter_mut().find(|(hazard, message)| {
            (hazard.node.is_some() && hazard.node == finding.node)
                || (finding.help.is_some() && finding.help == message.help)
        })?;
        Some(message)
    }
}
