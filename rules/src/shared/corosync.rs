//! Shared by the rules about corosync.conf.

use cib_model::Span;
use cib_model::cluster::{NoQuorumPolicy, NodeFencing};
use cib_model::corosync::{CorosyncConf, Entry, Member};
use cib_model::facts::CorosyncValue;
use cib_model::input::{FileId, InFile};
use cib_model::text::{prose_list, quote_value};

use crate::context::Context;
use crate::finding::{Finding, Subject};

/// A corosync.conf and where it is.
pub(crate) type ConfFile<'c> = InFile<CorosyncConf<'c>>;

/// Every corosync.conf without errors in its sections. All nodes should have the same file, so each text comes once.
pub(crate) fn confs<'c>(cx: &Context<'c>) -> Vec<&'c ConfFile<'c>> {
    let mut confs: Vec<&ConfFile<'_>> = Vec::new();
    for conf in &cx.companions.corosync {
        let text = conf.it.source.text();
        let is_new = !confs.iter().any(|other| other.it.source.text() == text);
        if is_new && conf.it.is_whole() {
            confs.push(conf);
        }
    }
    confs
}

/// Whether a quorum device decides which half of a split can fence, and the cluster does not ignore quorum loss.
pub(crate) fn has_quorum_device(cx: &Context<'_>) -> bool {
    let policy = cx.cluster.no_quorum_policy_at(cx.now);
    let is_heeded = policy.is_none_or(|(policy, _)| policy != NoQuorumPolicy::Ignore);
    let confs = confs(cx);
    let mut devices = confs.iter().map(|conf| conf.it.quorum_device());
    is_heeded && devices.any(|device| device.is_some())
}

/// How the two members of a cluster are fenced, if they fence each other in a split and only delays decide which one is
/// first.
pub(crate) fn race_of_two<'c>(cx: &Context<'c>) -> Option<[NodeFencing<'c, 'c>; 2]> {
    let members = cx.cluster.split_of_two()?;
    let fencing = || members.map(|node| cx.cluster.fencing_of(node));
    (!has_quorum_device(cx)).then(fencing)
}

impl Finding {
    /// A finding about a setting such as `totem.token`, at `span`.
    pub(crate) fn of_setting(
        file: FileId,
        name: impl Into<String>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("setting", name), span, message).in_file(file)
    }

    /// A finding about the value of a line.
    pub(crate) fn of_value(
        conf: &ConfFile<'_>,
        entry: &Entry<'_>,
        message: impl Into<String>,
    ) -> Self {
        // A value that is missing has no bytes to point at.
        let span = match entry.value {
            "" => entry.key_span,
            _ => entry.value_span,
        };
        Self::of_setting(conf.file, name(conf, entry), span, message)
    }

    /// A finding about the key of a line.
    pub(crate) fn of_key(
        conf: &ConfFile<'_>,
        entry: &Entry<'_>,
        message: impl Into<String>,
    ) -> Self {
        Self::of_setting(conf.file, name(conf, entry), entry.key_span, message)
    }

    /// A finding about a node of the list.
    pub(crate) fn of_member(
        conf: &ConfFile<'_>,
        member: &Member<'_, '_>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("node", member.label()), span, message).in_file(conf.file)
    }
}

/// What a line is called: `totem.token`.
pub(crate) fn name(conf: &ConfFile<'_>, entry: &Entry<'_>) -> String {
    match conf.it.section_of(entry) {
        Some(section) if !section.path.is_empty() => format!("{}.{}", section.path, entry.key),
        _ => entry.key.to_owned(),
    }
}

/// The values that a setting accepts, as help.
pub(crate) fn takes(value: &CorosyncValue) -> String {
    match value {
        CorosyncValue::Number { least, most } => {
            format!("write a whole number from {least} to {most}, with nothing after it")
        }
        CorosyncValue::Choice { values, .. } => {
            let words = values.iter().map(|word| quote_value(word));
            format!("write {}", prose_list(words, "or"))
        }
        CorosyncValue::Text => "write a value".to_owned(),
    }
}
