//! Helpers for the rules about `corosync.conf`.

use cib_model::cluster::{Endpoint, NoQuorumPolicy};
use cib_model::corosync::{CorosyncConf, Entry, Generation, Member, Transport};
use cib_model::facts::{self, CorosyncValue, FenceAgent};
use cib_model::input::{FileId, InFile};
use cib_model::internal::{
    FenceRace, Quorum, has_diskless_sbd, heuristics_commands, heuristics_mode, link_address,
    may_run_diskless_sbd, with_priorities,
};
use cib_model::text::{prose_list, quote_value};
use cib_model::{Cluster, Span};

use crate::context::Context;
use crate::finding::{Finding, Subject};
use crate::severity::Severity;
use crate::traits::FencingEffect;

/// The setting that stands for any address of a node. The same steps load them all.
pub(crate) const NODE_ADDRESS: &str = "nodelist.node.ring0_addr";

/// Returns the help for a setting whose value is not a valid host.
pub(crate) fn host_help(key: &str) -> String {
    format!(
        "set `{key}` to a single valid IP address or host name, with no quotes, port or prefix length"
    )
}

/// A parsed `corosync.conf` and the id of its file.
pub(crate) type ConfFile<'c> = InFile<CorosyncConf<'c>>;

/// Returns every `corosync.conf` whose sections parse. Identical copies, as from several nodes, are returned once.
pub(crate) fn corosync_confs<'c>(cx: &Context<'c>) -> Vec<&'c ConfFile<'c>> {
    let mut corosync_confs: Vec<&ConfFile<'_>> = Vec::new();
    for conf in &cx.companions.corosync {
        let text = conf.source.text();
        let is_new = !corosync_confs
            .iter()
            .any(|other| other.source.text() == text);
        if is_new && conf.is_whole() {
            corosync_confs.push(conf);
        }
    }
    corosync_confs
}

/// Returns the files of [`corosync_confs`] except those for corosync 1, which get one finding instead of one for each
/// outdated setting.
pub(crate) fn confs_after_corosync_1<'c>(cx: &Context<'c>) -> Vec<&'c ConfFile<'c>> {
    let mut all = corosync_confs(cx);
    all.retain(|conf| !conf.is_for_corosync_1());
    all
}

/// Returns the files of [`corosync_confs`], and also templates and excerpts, for rules that check one setting at a time.
pub(crate) fn confs_and_excerpts<'c>(cx: &Context<'c>) -> Vec<&'c ConfFile<'c>> {
    let mut all = corosync_confs(cx);
    all.extend(
        cx.companions
            .corosync
            .iter()
            .filter(|conf| conf.is_excerpt()),
    );
    all
}

/// Returns whether a quorum device decides which partition may fence, and the cluster does not ignore quorum loss.
pub(crate) fn has_quorum_device(cx: &Context<'_>) -> bool {
    let policy = cx.cluster.no_quorum_policy_at(cx.now);
    let respects_quorum = policy.is_none_or(|(policy, _)| policy != NoQuorumPolicy::Ignore);
    let corosync_confs = corosync_confs(cx);
    let mut devices = corosync_confs.iter().map(|conf| conf.quorum_device());
    let votes = cx
        .hosts
        .running_votes()
        .is_none_or(|running| running.without_device().next().is_none());
    respects_quorum && votes && devices.any(|device| device.is_some())
}

/// Returns whether the watchdogs may depend on quorum, which rules out `two_node`. With a shared SBD disk, the nodes can
/// fence each other regardless of the votes.
pub(crate) fn relies_on_watchdog(cluster: &Cluster<'_>) -> bool {
    has_diskless_sbd(cluster) != Some(false)
        || may_run_diskless_sbd(cluster)
        || (cluster.has_watchdog_fencing() && !cluster.has_fence_agent(FenceAgent::leaves_message))
}

/// Returns the effect of a watchdog that expires while corosync waits for quorum. A disk would keep the survivors alive.
pub(crate) fn effect_of_early_watchdog(cluster: &Cluster<'_>) -> FencingEffect {
    match has_diskless_sbd(cluster) {
        Some(true) => FencingEffect::NodeUnfenced,
        _ => FencingEffect::None,
    }
}

/// Returns whether a fence device connects to a node, by its name or by one of its addresses in `corosync.conf`.
pub(crate) fn is_node(cx: &Context<'_>, endpoint: &Endpoint<'_>, node: &str) -> bool {
    endpoint.is_node(node, cx.companions)
        || link_address(cx.cluster, cx.companions, node, endpoint.host.trim()).is_some()
}

/// Returns the heuristics commands that `corosync-qdevice` runs.
pub(crate) fn active_heuristics<'a, 'c>(conf: &'a CorosyncConf<'c>) -> Vec<&'a Entry<'c>> {
    if heuristics_mode(conf).is_none() {
        return Vec::new();
    }
    heuristics_commands(conf).collect()
}

/// Returns the fence race of a two-node cluster, if it has one.
pub(crate) fn fence_race<'c>(cx: &Context<'c>) -> Option<FenceRace<'c, 'c>> {
    with_priorities(Quorum::new(cx.cluster, cx.companions)).fence_race()
}

impl Context<'_> {
    /// Records a finding that applies only to corosync 3. If the release is not known, it is an info, and the check stays open.
    pub(crate) fn report_for_corosync_3(&mut self, conf: &ConfFile<'_>, finding: Finding) {
        match conf.is_read_by_corosync_3() {
            Some(true) => self.report(finding),
            Some(false) => {}
            None => self.report(finding.severity(Severity::Info)),
        }
        if conf.generation() == Generation::Unknown {
            self.skip(
                "the release of corosync is not known",
                "name the distribution with --platform",
            );
        }
    }
}

impl Finding {
    /// Creates a finding at `span` about a corosync setting such as `totem.token`.
    pub(crate) fn for_corosync_setting(
        file: FileId,
        name: impl Into<String>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("setting", name), span, message).in_file(file)
    }

    /// Creates a finding about the value of a `corosync.conf` entry.
    pub(crate) fn for_corosync_value(
        conf: &ConfFile<'_>,
        entry: &Entry<'_>,
        message: impl Into<String>,
    ) -> Self {
        // An empty value has no span to point at, so use the key.
        let span = match entry.value {
            "" => entry.key_span,
            _ => entry.value_span,
        };
        Self::for_corosync_setting(conf.file, entry_path(conf, entry), span, message)
    }

    /// Creates a finding about the key of a `corosync.conf` entry.
    pub(crate) fn for_corosync_key(
        conf: &ConfFile<'_>,
        entry: &Entry<'_>,
        message: impl Into<String>,
    ) -> Self {
        Self::for_corosync_setting(conf.file, entry_path(conf, entry), entry.key_span, message)
    }

    /// Declares that the help corrects the address of a node in `corosync.conf`.
    #[must_use]
    pub(crate) fn edits_node_address(self) -> Self {
        self.edits_settings(&[NODE_ADDRESS]).may_concern_one_node()
    }

    /// Creates a finding about a node in corosync's `nodelist`.
    pub(crate) fn for_corosync_node(
        conf: &ConfFile<'_>,
        member: &Member<'_, '_>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self::new(Subject::new("node", member.label()), span, message).in_file(conf.file)
    }
}

/// Returns the dotted path of an entry, such as `totem.token`.
pub(crate) fn entry_path(conf: &ConfFile<'_>, entry: &Entry<'_>) -> String {
    match conf.section_of(entry) {
        Some(section) if !section.path.is_empty() => format!("{}.{}", section.path, entry.key),
        _ => entry.key.to_owned(),
    }
}

/// Returns whether a setting such as `totem.transport` certainly has this value already, written or by default.
pub(crate) fn has_effective_value(conf: &CorosyncConf<'_>, name: &str, value: &str) -> bool {
    // A deeper section, such as `nodelist.node`, can be repeated.
    let Some((section, key)) = name.split_once('.').filter(|(_, key)| !key.contains('.')) else {
        return false;
    };
    if let Some(entry) = conf.value(name) {
        return entry.value == value && !entry.is_hidden();
    }

    match name {
        "totem.transport" => value == "knet" && conf.transport() == Transport::Knet,
        // These defaults depend on each other, and on the release.
        "totem.secauth" | "totem.crypto_cipher" | "totem.crypto_hash" => false,
        "quorum.wait_for_all" => value == if conf.waits_for_all() { "1" } else { "0" },
        _ => {
            let known = facts::corosync_section(section).and_then(|section| section.key(key));
            known.is_some_and(|known| known.default == Some(value))
        }
    }
}

/// Returns the advice to change the transport to `knet`, with the node ids that it needs.
pub(crate) fn knet_advice(conf: &CorosyncConf<'_>) -> &'static str {
    let members = conf.members();
    if members.is_empty() || members.iter().any(|member| member.id().is_none()) {
        "list each node in `nodelist` with a `name` and a `nodeid` from 1 to 65535, and set `transport: knet`"
    } else if members
        .iter()
        .any(|member| member.id() > Some(u16::MAX.into()))
    {
        "give each node a `nodeid` from 1 to 65535, and set `transport: knet`"
    } else {
        "set `transport: knet`"
    }
}

/// Returns a help text that lists the values that a setting accepts.
pub(crate) fn allowed_values_help(
    conf: &CorosyncConf<'_>,
    key: &str,
    value: &CorosyncValue,
) -> String {
    match value {
        CorosyncValue::Number { least, most } => {
            format!("set `{key}` to a whole number from {least} to {most}, with nothing after it")
        }
        CorosyncValue::Choice { values, .. } => {
            const UNENCRYPTED: [&str; 4] = ["none", "off", "udp", "udpu"];
            let must_encrypt = conf.requires_encryption() == Some(true)
                && (key.starts_with("crypto_") || matches!(key, "secauth" | "transport"));
            let words = values
                .iter()
                .filter(|word| !(must_encrypt && UNENCRYPTED.contains(word)));
            let words = words.map(|word| quote_value(word));
            format!("set `{key}` to {}", prose_list(words, "or"))
        }
        CorosyncValue::Text => format!("give `{key}` a value"),
    }
}

/// Returns the files of [`corosync_confs`], and the templates whose section `quorum` is literal.
pub(crate) fn confs_with_whole_quorum<'c>(cx: &Context<'c>) -> Vec<&'c ConfFile<'c>> {
    let is_literal = |conf: &ConfFile<'_>| {
        // A guide can show only the line to add, but then it has no other section.
        conf.section("totem")?;
        let (body, _) =
            conf.source.text()[conf.section("quorum")?.span.range().start..].split_once('}')?;
        Some(body.matches('{').count() == 1 && !body.contains(['<', '$', '%', '.', '…']))
    };
    let mut all = confs_and_excerpts(cx);
    all.retain(|conf| !conf.is_excerpt() || is_literal(conf) == Some(true));
    all
}
