//! `libvirtd-setting-repeated`: a libvirt daemon setting is repeated with another value

use cib_model::libvirt::WrittenSetting;

use crate::prelude::*;
use crate::shared::libvirtd::{harm_of, is_port_or_address, lookup_step};

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-setting-repeated",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A libvirt daemon setting is repeated with another value",
    why: "If a setting is repeated, the daemon uses the first value and ignores the second \
          without a warning, unlike most programs. A line that was added at the end of the file \
          to require a password or to close a port has no effect.",
    remedy: "Keep only the line with the correct value.",
    references: &[references::LIBVIRT_REMOTE],
    bad: &[Example::with_files(
        "A line added at the end",
        "",
        &[(
            "libvirtd.conf",
            "listen_tls = 1\nauth_tls = \"none\"\n\n# ask for a password\n«auth_tls» = \"sasl\"\n",
        )],
    )],
    good: &[Example::with_files(
        "The same value twice",
        "",
        &[("libvirtd.conf", "listen_tls = 1\nlisten_tls = 1\n")],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    for conf in &cx.companions.daemons {
        for setting in &conf.settings {
            let Some(first) = conf.get(setting.name) else {
                continue;
            };
            if first.value == setting.value {
                continue;
            }

            let name = quote_value(setting.name);
            let message =
                format!("{name} is set more than once: libvirt uses only the first value");
            let subject = Subject::new("setting", setting.name);
            let finding = Finding::new(subject, setting.name_span, message)
                .in_file(conf.file)
                .related(first.name_span, "libvirt uses this value");
            let harm = |written: &WrittenSetting<'_>| {
                harm_of(cx.cluster, conf, written.name, &written.value)
            };
            let finding = if let (Some(harm), None) = (harm(setting), harm(first)) {
                finding.help(format!("remove this line: on its own, it would {harm}"))
            } else if is_port_or_address(setting.name) {
                let step = format!("keep only one {name} line, with that value");
                finding.help(lookup_step(setting.name).then(step))
            } else {
                finding
                    .help(format!("keep only one {name} line"))
                    .edits_daemon_conf(conf)
            };
            cx.report(finding);
        }
    }
}
