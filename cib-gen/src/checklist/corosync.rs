//! Lists the cluster members and generates a sample `corosync.conf`.

use std::fmt::Write as _;

use cib_model::corosync::CorosyncConf;

use super::situation::{Member, address_placeholder};
use crate::base::Base;
use crate::base::membership::Membership;
use crate::plan::Plan;

pub(super) const TWO_NODE: &str = "    two_node: 1\n";
pub(super) const QUORUM_DEVICE: &str = "    device {
        model: net
        votes: 1
        net {
            host: ADDRESS_OF_QNETD
            algorithm: ffsplit
        }
    }
";

/// Returns the members listed in the base or `corosync.conf`, or else the guests.
///
/// Existing node ids are kept, because Pacemaker treats a node with a new id as a different node.
pub(super) fn corosync_members(
    plan: &Plan,
    base: Option<&Base<'_>>,
    corosync: Option<&CorosyncConf<'_>>,
) -> Vec<Member> {
    let cluster = base.map(|base| &base.cluster);
    let names = Membership::new(cluster, corosync).members();
    let names = names.filter(|names| !names.is_empty());
    let names = names.unwrap_or_else(|| plan.nodes());
    let known: Vec<_> = names
        .iter()
        .map(|name| known_id(name, base, corosync))
        .collect();
    let mut free = (1..).filter(|id| !known.contains(&Some(*id)));
    let members = names.into_iter().zip(&known);
    members
        .map(|(name, id)| Member {
            id: id.or_else(|| free.next()).unwrap_or_default(),
            addresses: node_addresses(&name, corosync),
            name,
        })
        .collect()
}

fn known_id(
    name: &str,
    base: Option<&Base<'_>>,
    corosync: Option<&CorosyncConf<'_>>,
) -> Option<u64> {
    let listed = corosync.into_iter().filter_map(|conf| {
        let members = conf.members();
        let own = members
            .iter()
            .find(|member| member.name().is_some_and(|own| own.value == name));
        own.and_then(cib_model::corosync::Member::id)
    });
    let nodes = base.and_then(|base| base.cluster.cib.configuration.as_ref()?.nodes.as_ref());
    let mut nodes = nodes.into_iter().flat_map(|nodes| &nodes.nodes);
    let written = nodes.find_map(|node| {
        let own = node.uname.as_ref()?.as_str().eq_ignore_ascii_case(name);
        node.id.as_ref().filter(|_| own)?.as_str().parse().ok()
    });
    listed.into_iter().next().or(written)
}

fn node_addresses(name: &str, corosync: Option<&CorosyncConf<'_>>) -> Vec<String> {
    let members = corosync.map_or_default(CorosyncConf::members);
    let own = members
        .iter()
        .find(|member| member.name().is_some_and(|own| own.value == name));
    let links = own.into_iter().flat_map(cib_model::corosync::Member::links);
    links.map(|link| link.address.value.to_owned()).collect()
}

/// Generates a `corosync.conf` for these nodes, with placeholders for their addresses.
///
/// The file is for Corosync 3, with encrypted knet (create the key with `corosync-keygen`), a node list and votequorum.
/// Two nodes get `two_node` (see votequorum(5)): either may continue alone, which fencing makes safe, and both wait for
/// each other at startup.
///
/// ```
/// let conf = cib_gen::internal::corosync_conf(["web1", "web2"]);
/// assert!(conf.contains("two_node: 1"));
/// assert!(conf.contains("ring0_addr: ADDRESS_OF_web1"));
/// ```
pub fn corosync_conf<'n>(nodes: impl IntoIterator<Item = &'n str>) -> String {
    let members = nodes.into_iter().zip(1..).map(|(name, id)| Member {
        name: name.to_owned(),
        id,
        addresses: Vec::new(),
    });
    render_conf(&members.collect::<Vec<_>>(), TWO_NODE)
}

/// Renders the file. A pair gets `pair_settings` in the section `quorum`.
pub(super) fn render_conf(members: &[Member], pair_settings: &str) -> String {
    let mut text = String::from(
        "totem {\n    version: 2\n    cluster_name: cluster\n    transport: knet\n    crypto_cipher: aes256\n    \
         crypto_hash: sha256\n}\n\nnodelist {\n",
    );

    for member in members {
        let address = address_placeholder(&member.name);
        // Writing to a `String` cannot fail.
        let _ = write!(
            text,
            "    node {{\n        ring0_addr: {address}\n        name: {}\n        nodeid: {}\n    }}\n",
            member.name, member.id
        );
    }

    text.push_str("}\n\nquorum {\n    provider: corosync_votequorum\n");
    if members.len() == 2 {
        text.push_str(pair_settings);
    }
    text.push_str("}\n\nlogging {\n    to_syslog: yes\n}\n");
    text
}
