//! Collects the arguments of `pcs cluster setup` and `pcs quorum device add` from the variables.

use std::rc::Rc;

use super::command::name_and_value;
use super::nodes::Nodes;
use super::scopes::Scope;
use crate::readers::corosync_setup::{self, CorosyncSetup, QuorumDevice, Totem};
use crate::readers::draft::SpannedText;
use crate::readers::store::nvsets::Pair;
use crate::readers::yaml::Node;
use crate::value::placeholder::HIDDEN;

/// Returns the text of `corosync.conf`, or `None` if the variables that decide it are not known.
pub(super) fn write(scope: &Scope, nodes: &Nodes<'_>) -> Option<SpannedText> {
    const VARIABLES: [&str; 3] = ["transport", "totem", "quorum"];
    let has_settings = nodes.are_complete || VARIABLES.iter().any(|it| scope.get(it).is_some());
    if !has_settings || VARIABLES.iter().any(|it| scope.is_partial(it)) {
        return None;
    }

    let quorum = scope.get("quorum");
    let mut members = nodes.members.iter();
    let has_disk = members.any(|it| it.get("sbd_devices").is_some_and(Node::is_truthy));
    let mut setup = CorosyncSetup {
        totem: Some(totem(scope)),
        nodes: Vec::new(),
        quorum: pairs(list(quorum, "options")),
        device: quorum.and_then(|it| it.get("device")).and_then(device),
        diskless_sbd: scope
            .get("sbd_enabled")
            .filter(|enabled| enabled.is_truthy() && !has_disk)
            .map(|enabled| enabled.span),
    };
    if nodes.are_complete {
        for member in &nodes.members {
            let addresses = member
                .get("corosync_addresses")
                .map_or(&[][..], Node::items);
            setup.nodes.push(corosync_setup::Node {
                name: value(member.name),
                addresses: addresses.iter().map(|address| value(address)).collect(),
            });
        }
    }
    Some(setup.write())
}

fn totem(scope: &Scope) -> Totem {
    let transport = scope.get("transport");
    let mut options = pairs(list(transport, "options"));
    options.extend(pairs(list(scope.get("totem"), "options")));
    let links = list(transport, "links")
        .iter()
        .filter(|link| link.is_truthy());
    let crypto = list(transport, "crypto");
    // With an unknown name, any of the values may be the cipher or the hash.
    let is_crypto_known = !crypto.iter().any(|pair| pair.has_unknown(None));
    Totem {
        cluster_name: scope.get("cluster_name").map(value),
        transport: transport.and_then(|it| it.get("type")).map(value),
        options,
        compression: pairs(list(transport, "compression")),
        crypto: pairs(if is_crypto_known { crypto } else { &[] }),
        links: links.map(|link| (link.span, pairs(link.items()))).collect(),
    }
}

fn device(device: &Node) -> Option<QuorumDevice> {
    let mut model_options = pairs(device.list("model_options"));
    model_options.retain(|(name, _)| name.text() != "pcs-address");
    Some(QuorumDevice {
        span: device.span,
        model: value(device.get("model")?),
        options: pairs(device.list("generic_options")),
        model_options,
        heuristics: pairs(device.list("heuristics_options")),
    })
}

fn list<'n>(map: Option<&'n Node>, key: &str) -> &'n [Rc<Node>] {
    map.map_or(&[], |map| map.list(key))
}

/// Converts `{name, value}` items.
fn pairs(items: &[Rc<Node>]) -> Vec<Pair> {
    let items = items.iter().filter_map(|item| name_and_value(item));
    items.map(|(name, own)| (name.text(), value(own))).collect()
}

fn value(node: &Node) -> SpannedText {
    if node.is_unknown() {
        SpannedText::replaced(HIDDEN, node.span)
    } else {
        node.text()
    }
}
