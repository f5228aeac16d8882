//! Writes the `corosync.conf` that `pcs cluster setup` creates from the variables.
//!
//! What pcs adds by itself has no span, so findings about it are dropped.

use std::rc::Rc;

use super::command::{name_and_value, name_of, value_named};
use super::nodes::Nodes;
use super::scopes::Scope;
use crate::input::draft::SpannedText;
use crate::input::yaml::Node;
use crate::text::Span;
use crate::value::placeholder::HIDDEN;

/// Returns the text of the file, or `None` if the variables that decide it are not known.
pub(super) fn write(scope: &Scope, nodes: &Nodes<'_>) -> Option<SpannedText> {
    const VARIABLES: [&str; 3] = ["transport", "totem", "quorum"];
    let has_settings = nodes.are_complete || VARIABLES.iter().any(|it| scope.get(it).is_some());
    if !has_settings || VARIABLES.iter().any(|it| scope.is_partial(it)) {
        return None;
    }
    let mut writer = Writer::default();
    writer.totem(scope);
    if nodes.are_complete {
        writer.nodelist(nodes);
    }
    writer.quorum(scope, nodes);
    Some(writer.text)
}

fn list<'n>(map: Option<&'n Node>, key: &str) -> &'n [Rc<Node>] {
    map.map_or(&[], |map| map.list(key))
}

#[derive(Default)]
struct Writer {
    text: SpannedText,
}

impl Writer {
    fn totem(&mut self, scope: &Scope) {
        let transport = scope.get("transport");
        let kind = transport.and_then(|it| it.get("type"));
        let is_knet = kind.is_none_or(|it| it.as_str() == "knet");
        self.open("totem", Span::NONE);
        self.line("version: 2");
        match scope.get("cluster_name") {
            Some(name) => self.entry("cluster_name", name.span, name),
            None => self.line(&format!("cluster_name: {HIDDEN}")),
        }
        match kind {
            Some(kind) => self.entry("transport", kind.span, kind),
            None => self.line("transport: knet"),
        }
        self.pairs("", list(transport, "options"));
        self.pairs("knet_compression_", list(transport, "compression"));
        let crypto = list(transport, "crypto");
        // The cipher and the hash are valid only in some combinations, so one unknown value hides both.
        let is_known = !crypto.iter().any(|it| it.has_unknown(None));
        let crypto = if is_known { crypto } else { &[] };
        self.pairs("crypto_", crypto);
        for (name, default) in [("cipher", "aes256"), ("hash", "sha256")] {
            if is_knet && value_named(crypto, name).is_none() {
                self.line(&format!("crypto_{name}: {default}"));
            }
        }
        self.pairs("", list(scope.get("totem"), "options"));
        self.interfaces(list(transport, "links"), is_knet);
        self.line("}");
    }

    fn interfaces(&mut self, links: &[Rc<Node>], is_knet: bool) {
        /// Corosync supports the link numbers 0 to 7.
        const LINKS: u8 = 8;
        let number = |link: &Node| {
            value_named(link.items(), "linknumber")?
                .as_str()
                .parse()
                .ok()
        };
        let taken: Vec<u8> = links.iter().filter_map(|it| number(it)).collect();
        let mut free = (0..LINKS).filter(|it| !taken.contains(it));
        for link in links.iter().filter(|it| it.is_truthy()) {
            self.open("interface", link.span);
            if is_knet && value_named(link.items(), "linknumber").is_none() {
                self.line(&format!("linknumber: {}", free.next().unwrap_or(LINKS)));
            }
            for pair in link.items() {
                match (name_of(pair), pair.get("value").map(Node::as_str)) {
                    ("broadcast", Some("1")) => self.line("broadcast: yes"),
                    ("broadcast", _) => {}
                    ("linknumber" | "mcastport", _) => self.pairs("", [pair]),
                    _ => self.pairs(if is_knet { "knet_" } else { "" }, [pair]),
                }
            }
            self.line("}");
        }
    }

    fn nodelist(&mut self, nodes: &Nodes<'_>) {
        let first = nodes.members.first();
        self.open("nodelist", first.map_or(Span::NONE, |it| it.name.span));
        for (member, id) in nodes.members.iter().zip(1_usize..) {
            self.open("node", member.name.span);
            let addresses = member
                .get("corosync_addresses")
                .map_or(&[][..], Node::items);
            if addresses.is_empty() {
                self.entry("ring0_addr", member.name.span, member.name);
            }
            for (link, address) in addresses.iter().enumerate() {
                self.entry(&format!("ring{link}_addr"), address.span, address);
            }
            self.entry("name", member.name.span, member.name);
            self.line(&format!("nodeid: {id}"));
            self.line("}");
        }
        self.line("}");
    }

    fn quorum(&mut self, scope: &Scope, nodes: &Nodes<'_>) {
        let options = list(scope.get("quorum"), "options");
        let device = scope.get("quorum").and_then(|it| it.get("device"));
        let count = nodes.members.len();
        self.open("quorum", Span::NONE);
        self.line("provider: corosync_votequorum");
        self.pairs("", options);
        if nodes.are_complete && device.is_none() {
            // SBD without a disk needs a tie breaker in a cluster of even size.
            let has_disk = nodes
                .members
                .iter()
                .any(|it| it.get("sbd_devices").is_some_and(Node::is_truthy));
            let has_sbd = scope.get("sbd_enabled").is_some_and(Node::is_truthy);
            let tie_breaker = value_named(options, "auto_tie_breaker").map(Node::as_str);
            if has_sbd && !has_disk && count.is_multiple_of(2) && tie_breaker.is_none() {
                self.line("auto_tie_breaker: 1");
            } else if count == 2 && tie_breaker != Some("1") {
                self.line("two_node: 1");
            }
        }
        if let Some(device) = device {
            self.quorum_device(device);
        }
        self.line("}");
    }

    fn quorum_device(&mut self, device: &Node) {
        let Some(model) = device.get("model") else {
            return;
        };
        let options = device.list("model_options");
        self.open("device", device.span);
        self.entry("model", model.span, model);
        self.pairs("", device.list("generic_options"));
        if value_named(options, "algorithm").is_some_and(|it| it.as_str() == "ffsplit") {
            self.line("votes: 1");
        }
        self.open("net", model.span);
        self.pairs("", options.iter().filter(|it| name_of(it) != "pcs-address"));
        self.line("}");
        if let heuristics @ [first, ..] = device.list("heuristics_options") {
            self.open("heuristics", first.span);
            self.pairs("", heuristics);
            self.line("}");
        }
        self.line("}");
    }

    fn open(&mut self, section: &str, span: Span) {
        self.text.push(&SpannedText::replaced(section, span));
        self.line(" {");
    }

    fn line(&mut self, line: &str) {
        self.text.push(&SpannedText::synthetic(format!("{line}\n")));
    }

    /// Writes `{name, value}` items. pcs leaves out those with an empty value.
    fn pairs<'n>(&mut self, prefix: &str, pairs: impl IntoIterator<Item = &'n Rc<Node>>) {
        for (name, value) in pairs.into_iter().filter_map(|it| name_and_value(it)) {
            if !value.as_str().is_empty() {
                let key = name.as_str().replace(['\n', '\r', '{', '}'], " ");
                self.entry(&format!("{prefix}{key}"), name.span, value);
            }
        }
    }

    fn entry(&mut self, key: &str, key_span: Span, value: &Node) {
        self.text.push(&SpannedText::replaced(key, key_span));
        self.text.push(&SpannedText::synthetic(": "));
        if value.is_unknown() || value.as_str().contains(['\n', '\r', '{']) {
            return self.line(HIDDEN);
        }
        self.text.push(&value.text());
        self.line("");
    }
}
