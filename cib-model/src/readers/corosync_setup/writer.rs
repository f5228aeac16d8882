//! Writes the `corosync.conf` that pcs creates.
//!
//! The defaults of pcs have no span, so findings about them are dropped.

use std::net::IpAddr;

use super::{CorosyncSetup, Node, QuorumDevice, Totem, value_of};
use crate::readers::draft::{SpannedText, values};
use crate::readers::store::nvsets::Pair;
use crate::text::Span;
use crate::value::placeholder::HIDDEN;

impl CorosyncSetup {
    /// Returns the text of the file.
    pub(in crate::readers) fn write(&self) -> SpannedText {
        let mut writer = Writer::default();
        writer.open("totem", Span::NONE);
        writer.line("version: 2");
        match &self.totem {
            Some(totem) => writer.totem(totem),
            None => {
                for key in ["cluster_name", "token", "consensus"] {
                    writer.line(&format!("{key}: {HIDDEN}"));
                }
            }
        }
        writer.line("}");
        if !self.nodes.is_empty() {
            writer.nodelist(&self.nodes, self.totem.is_some());
        }
        writer.quorum(self);
        writer.text
    }
}

#[derive(Default)]
struct Writer {
    text: SpannedText,
}

impl Writer {
    fn totem(&mut self, totem: &Totem) {
        let transport = totem.transport.as_ref();
        let is_knet = transport.is_none_or(|kind| kind.text() == "knet");
        match &totem.cluster_name {
            Some(name) => self.entry("cluster_name", name.span(), name),
            None => self.line(&format!("cluster_name: {HIDDEN}")),
        }
        match transport {
            Some(kind) => self.entry("transport", kind.span(), kind),
            None => self.line("transport: knet"),
        }
        self.pairs("knet_compression_", &totem.compression);
        // The cipher and the hash are valid only in some combinations, so one unknown value hides both.
        let is_known = !totem.crypto.iter().any(|(_, value)| is_unknown(value));
        let crypto = if is_known { &totem.crypto[..] } else { &[] };
        self.pairs("crypto_", crypto);

        for (name, default) in [("cipher", "aes256"), ("hash", "sha256")] {
            if is_knet && value_of(crypto, name).is_none() {
                self.line(&format!("crypto_{name}: {default}"));
            }
        }

        self.pairs("", &totem.options);
        self.interfaces(&totem.links, is_knet);
    }

    fn interfaces(&mut self, links: &[(Span, Vec<Pair>)], is_knet: bool) {
        /// Corosync supports the link numbers 0 to 7.
        const LINKS: u8 = 8;
        let number = |link: &[Pair]| value_of(link, "linknumber")?.parse().ok();
        let taken: Vec<u8> = links.iter().filter_map(|(_, link)| number(link)).collect();

        let mut free = (0..LINKS).filter(|number| !taken.contains(number));
        for (span, link) in links {
            self.open("interface", *span);
            if is_knet && value_of(link, "linknumber").is_none() {
                self.line(&format!("linknumber: {}", free.next().unwrap_or(LINKS)));
            }

            for pair in link {
                match (pair.0.text(), pair.1.text()) {
                    ("broadcast", "1") => self.line("broadcast: yes"),
                    ("broadcast", _) => {}
                    ("linknumber" | "mcastport", _) => self.pairs("", [pair]),
                    _ => self.pairs(if is_knet { "knet_" } else { "" }, [pair]),
                }
            }
            self.line("}");
        }
    }

    /// Writes the nodes. Only the set-up shows their links. `pcs config` has one name or address for each.
    fn nodelist(&mut self, nodes: &[Node], has_links: bool) {
        let span = |name: &SpannedText| if has_links { name.span() } else { Span::NONE };
        self.open("nodelist", span(&nodes[0].name));
        for (Node { name, addresses }, id) in nodes.iter().zip(1_usize..) {
            self.open("node", span(name));
            if addresses.is_empty() {
                self.entry("ring0_addr", name.span(), name);
            }
            for (link, address) in addresses.iter().enumerate() {
                self.entry(&format!("ring{link}_addr"), address.span(), address);
            }
            if has_links || name.text().parse::<IpAddr>().is_err() {
                self.entry("name", name.span(), name);
            }
            self.line(&format!("nodeid: {id}"));
            self.line("}");
        }
        self.line("}");
    }

    fn quorum(&mut self, setup: &CorosyncSetup) {
        let count = setup.nodes.len();
        self.open("quorum", Span::NONE);
        self.line("provider: corosync_votequorum");
        self.pairs("", &setup.quorum);
        if let Some(device) = &setup.device {
            self.quorum_device(device);
        } else if value_of(&setup.quorum, "two_node").is_none() {
            let tie_breaker = value_of(&setup.quorum, "auto_tie_breaker");
            if count == 0 && tie_breaker != Some("1") {
                // The nodes are unknown, and their number decides.
                self.line(&format!("two_node: {HIDDEN}"));
            } else if let Some(span) = setup.diskless_sbd
                && count.is_multiple_of(2)
                && tie_breaker.is_none()
            {
                // SBD without a disk needs a tie breaker in a cluster of even size.
                self.entry("auto_tie_breaker", span, &SpannedText::replaced("1", span));
            } else if count == 2 && tie_breaker != Some("1") {
                self.line("two_node: 1");
            }
        }
        self.line("}");
    }

    fn quorum_device(&mut self, device: &QuorumDevice) {
        self.open("device", device.span);
        self.entry("model", device.model.span(), &device.model);
        let is_ffsplit = value_of(&device.model_options, "algorithm") == Some("ffsplit");
        if is_ffsplit && value_of(&device.options, "votes").is_none() {
            self.line("votes: 1");
        }
        self.pairs("", &device.options);
        self.open("net", device.model.span());
        self.pairs("", &device.model_options);
        self.line("}");
        if let Some((first, _)) = device.heuristics.first() {
            self.open("heuristics", first.span());
            self.pairs("", &device.heuristics);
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

    /// Writes options. pcs leaves out those with an empty value.
    fn pairs<'p>(&mut self, prefix: &str, pairs: impl IntoIterator<Item = &'p Pair>) {
        for (name, value) in pairs {
            if !value.is_empty() {
                let key = name.text().replace(['\n', '\r', '{', '}'], " ");
                self.entry(&format!("{prefix}{key}"), name.span(), value);
            }
        }
    }

    fn entry(&mut self, key: &str, key_span: Span, value: &SpannedText) {
        self.text.push(&SpannedText::replaced(key, key_span));
        self.text.push(&SpannedText::synthetic(": "));
        if is_unknown(value) {
            return self.line(HIDDEN);
        }
        self.text.push(value);
        self.line("");
    }
}

fn is_unknown(value: &SpannedText) -> bool {
    values::is_unknown(value.text()) || value.text().contains(['\n', '\r', '{'])
}
