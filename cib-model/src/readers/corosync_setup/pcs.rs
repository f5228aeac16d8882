//! Applies the pcs commands that write `corosync.conf`.
//!
//! Source: `pcs/cluster.py`, `pcs/quorum.py` and `pcs/lib/corosync/config_facade.py` of pcs 0.12.

use super::{CorosyncSetup, Node, QuorumDevice, Runs, Totem, update, value_of};
use crate::readers::calls::Call;
use crate::readers::calls::pcs_arguments::{Arguments, split_at_keywords};
use crate::readers::draft::values::is_listed;
use crate::readers::draft::{SpannedText, values};
use crate::readers::store::nvsets::Pair;
use crate::text::SyntaxError;
use crate::value::placeholder::HIDDEN;

/// The options of `cluster setup` that take no separate word as their value.
const FLAGS: &str =
    "--start --enable --force --wait --local --no-keys-sync --no-cluster-uuid --overwrite --debug";
/// pcs 0.9 takes the quorum settings as options.
const OLD_QUORUM_OPTIONS: &str =
    "--wait_for_all --auto_tie_breaker --last_man_standing --last_man_standing_window";
/// The options of the model `net` that pcs requires, even with `--force`.
const REQUIRED_NET_OPTIONS: [&str; 2] = ["host", "algorithm"];

pub(super) fn apply(setup: &mut CorosyncSetup, call: &Call, runs: Runs) {
    let arguments = Arguments::new(&call.arguments);
    let words = &arguments.words[..];
    let texts: Vec<_> = words.iter().map(SpannedText::text).take(4).collect();
    let is_certain = runs == Runs::Certainly;
    match texts[..] {
        ["cluster", "setup", ..] => *setup = new_cluster(&arguments),
        ["cluster", "node", "add", _] if is_certain => {
            let added = nodes(&words[3..]);
            if added.is_empty() || setup.nodes.is_empty() {
                setup.nodes.clear();
            } else {
                setup.nodes.extend(added.into_iter().take(1));
            }
        }
        ["cluster", "node", "add" | "remove" | "delete", ..] => setup.nodes.clear(),
        ["cluster", "config", "update", ..] => {
            let (_, sections) =
                split_at_keywords(words, &["transport", "compression", "crypto", "totem"]);
            for (keyword, words) in sections {
                if let Some(totem) = &mut setup.totem {
                    update(totem.options_named(keyword.text()), pairs(words), runs);
                }
            }
        }
        ["quorum", "update", ..] => update(&mut setup.quorum, pairs(words), runs),
        ["quorum", "device", "add", ..] => {
            if let Some(device) = new_device(&words[2], &words[3..]) {
                setup.add_device(device, runs);
            }
        }
        ["quorum", "device", "update", ..] => {
            if let Some(device) = &mut setup.device {
                update_device(device, &words[3..], runs);
            }
        }
        ["quorum", "device", "remove" | "delete", ..] if is_certain => setup.device = None,
        ["quorum", "device", "heuristics", "remove" | "delete"] if is_certain => {
            if let Some(device) = &mut setup.device {
                device.heuristics.clear();
            }
        }
        ["stonith", "sbd", "enable", ..] => {
            let mut words = call.arguments.iter().map(SpannedText::text);
            let has_disk = words.any(|word| word.trim_start_matches('-').starts_with("device"));
            setup.diskless_sbd = (!has_disk).then(|| call.subcommands_span());
        }
        _ => {}
    }
}

impl Totem {
    /// Returns the options that follow a keyword of `cluster setup`.
    fn options_named(&mut self, keyword: &str) -> &mut Vec<Pair> {
        match keyword {
            "compression" => &mut self.compression,
            "crypto" => &mut self.crypto,
            _ => &mut self.options,
        }
    }
}

fn new_cluster(arguments: &Arguments) -> CorosyncSetup {
    const KEYWORDS: [&str; 6] = [
        "transport",
        "link",
        "compression",
        "crypto",
        "totem",
        "quorum",
    ];
    let is_old = arguments.has("--name");
    let (name, rest) = match &arguments.words[2..] {
        [name, rest @ ..] if !is_old => (Some(name), rest),
        rest => (None, rest),
    };
    let (node_words, sections) = split_at_keywords(rest, &KEYWORDS);
    let mut setup = CorosyncSetup::default();
    // With pcs 0.9, the value of another option would look like a node.
    let is_understood = |option: &SpannedText| {
        is_listed(FLAGS, option.text()) || arguments.value(option.text()).is_some()
    };
    if arguments.options().all(is_understood) {
        setup.nodes = nodes(node_words);
    }

    for option in arguments.options() {
        if is_listed(OLD_QUORUM_OPTIONS, option.text())
            && let Some(value) = arguments.value(option.text())
        {
            let name = option.slice("--".len()..option.text().len());
            setup.quorum.push((name, value.clone()));
        }
    }

    let mut totem = Totem {
        cluster_name: name.cloned(),
        ..Totem::default()
    };

    for (keyword, words) in sections {
        match keyword.text() {
            "quorum" => setup.quorum = pairs(words),
            "link" => totem.links.push((keyword.span(), pairs(words))),
            other => totem.options_named(other).extend(pairs(words)),
        }
        if keyword.text() == "transport" {
            totem.transport = words.first().cloned();
        }
    }

    let is_open = rest.iter().any(|word| values::is_open(word.text()));
    setup.totem = (!is_old && !is_open).then_some(totem);
    setup
}

/// Parses `a addr=192.0.2.1 b`, or `a,a-ring1 b,b-ring1` of pcs 0.9. Returns none if a word can be several nodes.
fn nodes(words: &[SpannedText]) -> Vec<Node> {
    let mut nodes: Vec<Node> = Vec::new();
    for word in words {
        if values::is_open(word.text()) {
            return Vec::new();
        }

        if let Some((option, value)) = word.split_once('=') {
            if option.text() == "addr"
                && let Some(node) = nodes.last_mut()
            {
                node.addresses.push(value);
            }
        } else if let Some((name, second)) = word.split_once(',') {
            let addresses = vec![name.clone(), second];
            nodes.push(Node { name, addresses });
        } else {
            nodes.push(Node::new(word.clone()));
        }
    }
    nodes
}

/// Parses `[OPTIONS] model net OPTIONS [heuristics OPTIONS]`.
fn new_device(verb: &SpannedText, words: &[SpannedText]) -> Option<QuorumDevice> {
    let model = match words.iter().position(|word| word.text() == "model") {
        Some(at) => words.get(at + 1)?.clone(),
        None if words.iter().any(|word| values::is_open(word.text())) => {
            SpannedText::synthetic(HIDDEN)
        }
        None => return None,
    };
    let mut device = QuorumDevice {
        span: verb.span(),
        model,
        options: Vec::new(),
        model_options: Vec::new(),
        heuristics: Vec::new(),
    };
    update_device(&mut device, words, Runs::Certainly);
    // `model net $OPTIONS` can have the required options.
    if words.iter().any(|word| values::is_open(word.text())) {
        let unknown = REQUIRED_NET_OPTIONS
            .map(|name| (SpannedText::synthetic(name), SpannedText::synthetic(HIDDEN)));
        update(&mut device.model_options, unknown.into(), Runs::Possibly);
    }
    Some(device)
}

/// Returns an error if the call adds a quorum device without a required option.
pub(in crate::readers) fn device_error(call: &Call) -> Option<SyntaxError> {
    if call.subcommands() != ["quorum", "device", "add"] {
        return None;
    }
    let words = Arguments::new(&call.arguments).words;
    let device = new_device(words.get(2)?, &words[3..])?;
    if device.model.text() != "net" {
        return None;
    }

    let missing = REQUIRED_NET_OPTIONS
        .into_iter()
        .find(|name| value_of(&device.model_options, name).is_none())?;
    Some(SyntaxError::new(
        device.model.span(),
        format!("pcs rejects this quorum device: `{missing}` is missing"),
        format!("set `{missing}` after `model net`"),
    ))
}

fn update_device(device: &mut QuorumDevice, words: &[SpannedText], runs: Runs) {
    let (generic, sections) = split_at_keywords(words, &["model", "heuristics"]);
    update(&mut device.options, pairs(generic), runs);
    for (keyword, words) in sections {
        let options = match keyword.text() {
            "model" => &mut device.model_options,
            _ => &mut device.heuristics,
        };
        update(options, pairs(words), runs);
    }
}

fn pairs(words: &[SpannedText]) -> Vec<Pair> {
    let literal = words.iter().filter(|word| !values::is_open(word.text()));
    literal.filter_map(|word| word.split_once('=')).collect()
}
