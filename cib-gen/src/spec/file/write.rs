//! Writes a specification as TOML, omitting default values.

use std::fmt::Write as _;

use toml::Value;

use crate::agent::Agent;
use crate::spec::{Guest, Hypervisor, Monitor, Sbd, SecondLevel, Spec};

impl Spec {
    /// Renders the specification as TOML, which [`Spec::from_toml`] parses into an equal value.
    pub fn to_toml(&self) -> String {
        render_spec(self)
    }
}

fn render_spec(spec: &Spec) -> String {
    let mut top = String::new();
    for (name, value) in [
        ("delay", &spec.delay),
        ("delay-max", &spec.delay_max),
        ("priority-fencing-delay", &spec.priority_delay),
        ("fencing-timeout", &spec.fencing_timeout),
    ] {
        if let Some(value) = value {
            push_line(&mut top, name, value);
        }
    }

    let usual = top_level_monitor(spec);
    for (name, value) in monitor_overrides(&usual, &Monitor::default()) {
        push_line(&mut top, name, value);
    }

    if let Some(policy) = &spec.no_quorum_policy {
        push_line(&mut top, "no-quorum-policy", policy.value);
    }
    let tables = spec.hypervisors.iter().enumerate().map(|(at, hypervisor)| {
        let guests = spec.guests.iter().filter(|guest| guest.hypervisor == at);
        hypervisor_table(hypervisor, &guests.collect::<Vec<_>>(), &usual)
    });
    let sbd = spec.sbd.as_ref().map_or_default(sbd_table);
    let parts: Vec<_> = [top, sbd]
        .into_iter()
        .chain(tables)
        .filter(|part| !part.is_empty())
        .collect();
    parts.join("\n")
}

/// Returns the top-level monitor settings. They come from the SBD device, because `[sbd]` has no monitor keys.
fn top_level_monitor(spec: &Spec) -> Monitor {
    match &spec.sbd {
        Some(Sbd::Disks { monitor, .. }) => monitor.clone(),
        _ => Monitor::default(),
    }
}

fn hypervisor_table(hypervisor: &Hypervisor, guests: &[&Guest], usual: &Monitor) -> String {
    let Hypervisor {
        uri,
        agent,
        layout,
        parameters,
        monitor,
        second_level,
    } = hypervisor;
    let mut text = "[[hypervisor]]\n".to_owned();
    push_line(&mut text, "uri", uri);
    if *agent != Agent::default() {
        push_line(&mut text, "agent", agent.name());
    }
    if *layout != agent.default_layout() {
        push_line(&mut text, "layout", layout.name());
    }
    if !parameters.is_empty() {
        let _ = writeln!(text, "parameters = {}", inline_table(parameters));
    }

    for (name, value) in monitor_overrides(monitor, usual) {
        push_line(&mut text, name, value);
    }

    if let Some(second) = second_level {
        let _ = writeln!(
            text,
            "second-level = {}",
            second_level_table(second, monitor)
        );
    }
    let (migrating, fixed): (Vec<&Guest>, Vec<&Guest>) =
        guests.iter().partition(|guest| guest.migrates);
    let mut push_list = |key: &str, guests: &[&Guest]| {
        let _ = writeln!(text, "{key} = [");
        for guest in guests {
            let _ = writeln!(text, "  {},", guest_entry(guest, monitor));
        }
        text.push_str("]\n");
    };
    if !fixed.is_empty() || migrating.is_empty() {
        push_list("guests", &fixed);
    }
    if !migrating.is_empty() {
        push_list("migrating", &migrating);
    }
    text
}

fn second_level_table(second: &SecondLevel, usual: &Monitor) -> String {
    let mut keys = vec![format!("agent = {}", toml_string(&second.agent))];
    let plug = second.plug.iter().map(|plug| ("plug", plug.as_str()));
    let others = plug.chain(monitor_overrides(&second.monitor, usual));
    keys.extend(others.map(|(name, value)| format!("{name} = {}", toml_string(value))));
    if !second.parameters.is_empty() {
        keys.push(format!("parameters = {}", inline_table(&second.parameters)));
    }
    format!("{{ {} }}", keys.join(", "))
}

fn sbd_table(sbd: &Sbd) -> String {
    let mut text = "[sbd]\n".to_owned();
    match sbd {
        Sbd::Disks {
            devices,
            message_wait,
            ..
        } => {
            let devices: Vec<_> = devices.iter().map(|device| toml_string(device)).collect();
            let _ = writeln!(text, "devices = [{}]", devices.join(", "));
            if let Some(wait) = message_wait {
                push_line(&mut text, "message-wait", wait);
            }
        }
        Sbd::Watchdog { timeout } => push_line(&mut text, "watchdog-timeout", timeout),
    }
    text
}

fn inline_table(parameters: &[(String, String)]) -> String {
    let pairs: Vec<_> = parameters
        .iter()
        .map(|(name, value)| format!("{} = {}", toml_key(name), toml_string(value)))
        .collect();
    format!("{{ {} }}", pairs.join(", "))
}

fn guest_entry(guest: &Guest, usual: &Monitor) -> String {
    let mut keys = monitor_overrides(&guest.monitor, usual);
    keys.splice(
        ..0,
        guest.delay.iter().map(|delay| ("delay", delay.as_str())),
    );
    if keys.is_empty() {
        return toml_string(&if guest.domain_is_default {
            guest.node.clone()
        } else {
            format!("{}:{}", guest.node, guest.domain)
        });
    }

    if !guest.domain_is_default {
        keys.insert(0, ("domain", &guest.domain));
    }
    keys.insert(0, ("node", &guest.node));
    let keys: Vec<_> = keys
        .iter()
        .map(|(name, value)| format!("{name} = {}", toml_string(value)))
        .collect();
    format!("{{ {} }}", keys.join(", "))
}

/// Returns the monitor keys whose values differ from the inherited ones.
fn monitor_overrides<'m>(monitor: &'m Monitor, usual: &Monitor) -> Vec<(&'static str, &'m str)> {
    let Monitor { interval, timeout } = monitor;
    let mut keys = Vec::new();
    if *interval != usual.interval {
        keys.push(("monitor-interval", interval.as_str()));
    }
    if *timeout != usual.timeout {
        keys.push(("monitor-timeout", timeout.as_str()));
    }
    keys
}

fn push_line(text: &mut String, key: &str, value: &str) {
    let _ = writeln!(text, "{key} = {}", toml_string(value));
}

fn toml_string(text: &str) -> String {
    Value::from(text).to_string()
}

fn toml_key(name: &str) -> String {
    let is_bare = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-');
    if !name.is_empty() && name.chars().all(is_bare) {
        name.to_owned()
    } else {
        toml_string(name)
    }
}
