//! `libvirtd-setting-invalid`: a libvirt daemon setting has an invalid value

use cib_model::facts::{self, DaemonSetting, DaemonSettingKind};
use cib_model::internal::{expected_syntax, is_unknown};
use cib_model::libvirt::{DaemonValue, WrittenSetting};
use cib_model::text::{quote_value, suggest};

use crate::prelude::*;
use crate::shared::libvirtd::safe_value_advice;

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-setting-invalid",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A libvirt daemon setting has an invalid value",
    why: "If a setting has a number instead of a text, an unknown authentication method or a malformed \
          log output, the daemon does not start, and fence devices that connect through it cannot fence. \
          With a port above 65535, it starts but listens on another port.",
    remedy: "Write a value of the correct type and form: ports in quotes, flags as 0 or 1.",
    references: &[references::LIBVIRT_REMOTE, references::LIBVIRT_AUTH],
    bad: &[
        Example::with_files(
            "A port without quotes",
            "",
            &[("libvirtd.conf", "listen_tcp = 1\ntcp_port = «16509»\n")],
        ),
        Example::with_files(
            "A flag in quotes",
            "",
            &[("libvirtd.conf", "listen_tls = \"«1»\"\n")],
        ),
    ],
    good: &[Example::with_files(
        "Values of the correct type",
        "",
        &[(
            "libvirtd.conf",
            "listen_tcp = 0\ntcp_port = \"16509\"\nauth_tls = \"none\"\n\
                 sasl_allowed_username_list = [\"fence\"]\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Connections, FencingEffect::HypervisorFails)
};

fn check(cx: &mut Context<'_>) {
    for conf in &cx.companions.daemons {
        for setting in facts::daemon_settings() {
            let Some(written) = conf.get(setting.name) else {
                continue;
            };
            let is_ignored = setting.network && !conf.may_listen();
            if is_ignored || written.value.text().is_some_and(is_unknown) {
                continue;
            }

            let Some((severity, wrong)) = value_problem(setting, written) else {
                continue;
            };

            let message = format!("{} {wrong}", quote_value(setting.name));
            let subject = Subject::new("setting", setting.name);
            let finding = Finding::new(subject, written.span, message)
                .in_file(conf.file)
                .severity(severity)
                .help(
                    safe_value_advice(cx.cluster, conf, setting.name)
                        .unwrap_or_else(|| help(setting, written)),
                )
                .edits_daemon_conf(conf);
            cx.report(finding);
        }
    }
}

/// Returns the severity and description of an invalid value, or `None` if the value is valid.
fn value_problem(
    setting: &DaemonSetting,
    written: &WrittenSetting<'_>,
) -> Option<(Severity, String)> {
    if !written.value.is_a(setting.kind) {
        let wanted = match setting.kind {
            DaemonSettingKind::Flag => "0 or 1",
            DaemonSettingKind::Unsigned => "0 or a positive number",
            DaemonSettingKind::Integer => "a number",
            DaemonSettingKind::Text => "a quoted string",
            DaemonSettingKind::List => "a list of strings",
        };
        let wrong = format!("must be {wanted}, or the libvirt daemon will not start");
        return Some((Severity::Error, wrong));
    }

    if let Some(text) = unlisted_value(setting, written) {
        let text = quote_value(text);
        let wrong = format!("has an invalid value ({text}), so the libvirt daemon will not start");
        return Some((Severity::Error, wrong));
    }

    if expected_syntax(written).is_some() {
        // A daemon that gets its sockets from systemd never resolves the address.
        let (severity, when) = match setting.name {
            "listen_addr" => (Severity::Warning, " with `--listen`"),
            _ => (Severity::Error, ""),
        };
        let wrong = format!("has an invalid value, so the libvirt daemon will not start{when}");
        return Some((severity, wrong));
    }

    let text = written.value.text()?;
    let is_name = text.starts_with(|c: char| c.is_ascii_alphabetic());
    let is_port = text.parse::<u16>().is_ok_and(|port| port > 0);
    (setting.port && !is_name && !is_port).then(|| {
        let wrong = format!(
            "is {}, which is not a valid port (1 to 65535)",
            quote_value(text)
        );
        (Severity::Warning, wrong)
    })
}

/// Returns the text, or the first text of a list, that is not one of the values of a setting.
fn unlisted_value<'c>(setting: &DaemonSetting, written: &WrittenSetting<'c>) -> Option<&'c str> {
    if setting.values.is_empty() {
        return None;
    }

    let items = match &written.value {
        DaemonValue::List(items) => items.as_slice(),
        value => std::slice::from_ref(value),
    };
    let mut texts = items.iter().filter_map(DaemonValue::text);
    texts.find(|text| !setting.values.contains(text) && !is_unknown(text))
}

fn help(setting: &DaemonSetting, written: &WrittenSetting<'_>) -> String {
    let name = setting.name;
    if written.value.is_a(setting.kind)
        && let Some(expected) = expected_syntax(written)
    {
        return format!("set `{name}` to {expected}");
    }

    let text = written.value.text().or(written.value.number());
    match setting.kind {
        _ if setting.port => {
            let port = text.filter(|text| text.parse::<u16>().is_ok_and(|port| port > 0));
            let port = port.or(setting.default).unwrap_or("PORT");
            format!("set `{name} = \"{port}\"`")
        }
        DaemonSettingKind::Flag => format!("set `{name} = 1` or `{name} = 0`"),
        DaemonSettingKind::List if !setting.values.is_empty() => {
            format!(
                "set `{name}` to a list of values chosen from `{}`",
                setting.values.join("`, `")
            )
        }
        DaemonSettingKind::List => format!("use a list, as in `{name} = [\"one\", \"two\"]`"),
        DaemonSettingKind::Text if setting.values.is_empty() => {
            format!("put the value of `{name}` in quotes")
        }
        DaemonSettingKind::Text => {
            let near = text.and_then(|text| suggest(text, setting.values.iter().copied()));
            match near {
                Some(near) => format!("set `{name} = \"{near}\"`"),
                None => format!("set `{name}` to one of `{}`", setting.values.join("`, `")),
            }
        }
        DaemonSettingKind::Unsigned | DaemonSettingKind::Integer => {
            format!("set `{name}` to a number")
        }
    }
}
