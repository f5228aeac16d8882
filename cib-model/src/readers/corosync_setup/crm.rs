//! Applies the crm commands that write `corosync.conf`.
//!
//! Source: `crmsh/ui_cluster.py` and `crmsh/qdevice.py` of crmsh 5.0.

use super::{CorosyncSetup, QuorumDevice, Runs, update};
use crate::readers::calls::Call;
use crate::readers::draft::SpannedText;
use crate::readers::store::nvsets::Pair;

/// The options of `crm cluster init`, each with its setting in `quorum.device.net`.
const NET_OPTIONS: [(&str, &str); 4] = [
    ("--qdevice-algo", "algorithm"),
    ("--qdevice-port", "port"),
    ("--qdevice-tie-breaker", "tie_breaker"),
    ("--qdevice-tls", "tls"),
];

pub(super) fn apply(setup: &mut CorosyncSetup, call: &Call, runs: Runs) {
    let words = &call.arguments[..];
    match call.subcommands()[..] {
        ["cluster", "init", ..] => {
            if let Some(device) = new_device(words) {
                setup.add_device(device, runs);
            }
        }
        ["cluster", "remove", ..]
            if words.iter().any(|word| word.text() == "--qdevice") && runs == Runs::Certainly =>
        {
            setup.device = None;
        }
        ["cluster", "remove", ..] => setup.nodes.clear(),
        ["corosync", "set", _] => {
            if let [.., path, value] = words {
                set(setup, path, value, runs);
            }
        }
        _ => {}
    }
}

/// Applies `crm corosync set quorum.wait_for_all 0`.
fn set(setup: &mut CorosyncSetup, path: &SpannedText, value: &SpannedText, runs: Runs) {
    let Some((section, _)) = path.text().rsplit_once('.') else {
        return;
    };
    let options = match (section, &mut setup.device) {
        ("quorum", _) => &mut setup.quorum,
        ("quorum.device", Some(device)) => &mut device.options,
        ("quorum.device.net", Some(device)) => &mut device.model_options,
        ("quorum.device.heuristics", Some(device)) => &mut device.heuristics,
        _ => return,
    };
    let name = path.slice(section.len() + 1..path.text().len());
    update(options, vec![(name, value.clone())], runs);
}

fn new_device(words: &[SpannedText]) -> Option<QuorumDevice> {
    let (name, host) = option(words, "--qnetd-hostname", "host")?;
    let span = name.span();
    // The user is only for the login during the set-up.
    let host = host.split_once('@').map_or(host, |(_, host)| host);

    let mut model_options = vec![(name, host)];
    for (flag, setting) in NET_OPTIONS {
        model_options.extend(option(words, flag, setting));
    }

    let default = |name, value| (SpannedText::synthetic(name), SpannedText::synthetic(value));
    update(
        &mut model_options,
        vec![default("algorithm", "ffsplit")],
        Runs::Possibly,
    );
    let mut heuristics = Vec::new();
    if let Some((name, mut commands)) = option(words, "--qdevice-heuristics", "exec") {
        let mode = option(words, "--qdevice-heuristics-mode", "mode");
        heuristics.push(mode.unwrap_or_else(|| default("mode", "sync")));
        while !commands.is_empty() {
            let (command, rest) = commands
                .split_once(';')
                .unwrap_or((commands, SpannedText::default()));
            let key = format!("exec_command{}", heuristics.len());
            heuristics.push((SpannedText::replaced(key, name.span()), command.trimmed()));
            commands = rest;
        }
    }
    Some(QuorumDevice {
        span,
        model: SpannedText::replaced("net", span),
        options: Vec::new(),
        model_options,
        heuristics,
    })
}

/// Returns the value of `--flag VALUE` or `--flag=VALUE`, under the name of its setting.
fn option(words: &[SpannedText], flag: &str, setting: &str) -> Option<Pair> {
    for (at, word) in words.iter().enumerate() {
        let (name, value) = match word.split_once('=') {
            Some((name, value)) => (name, Some(value)),
            None => (word.clone(), words.get(at + 1).cloned()),
        };
        if name.text() == flag {
            return Some((SpannedText::replaced(setting, name.span()), value?));
        }
    }
    None
}
