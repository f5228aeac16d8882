//! `libvirtd-setting-unknown`: a libvirt daemon ignores a misspelt setting

use cib_model::facts;
use cib_model::text::{quote_value, suggest};

use crate::prelude::*;
use crate::shared::libvirtd::{harm_of, is_port_or_address, lookup_step};

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-setting-unknown",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A libvirt daemon ignores a misspelt setting",
    why: "The daemon ignores an unknown setting without a warning, and the intended setting keeps \
          its default. A password that the file seems to require is not required, or a port stays \
          closed.",
    remedy: "Correct the name; names are case-sensitive.",
    references: &[references::LIBVIRT_REMOTE],
    bad: &[
        Example::with_files(
            "A misspelt name",
            "",
            &[(
                "libvirtd.conf",
                "listen_tls = 1\n«tls_allowed_dn_lists» = [\"CN=node1\"]\n",
            )],
        ),
        Example::with_files(
            "A name in upper case",
            "",
            &[("virtproxyd.conf", "auth_tls = \"sasl\"\n«LISTEN_TLS» = 1\n")],
        ),
    ],
    good: &[Example::with_files(
        "A valid name",
        "",
        &[(
            "libvirtd.conf",
            "listen_tls = 1\ntls_allowed_dn_list = [\"CN=node1\"]\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Connections, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    for conf in &cx.companions.daemons {
        for setting in &conf.settings {
            if facts::daemon_setting(setting.name).is_some() {
                continue;
            }

            let names = facts::daemon_settings().iter().map(|known| known.name);
            let Some(meant) = suggest(setting.name, names) else {
                continue;
            };

            let message = format!(
                "libvirt ignores unknown setting {}",
                quote_value(setting.name)
            );
            let subject = Subject::new("setting", setting.name);
            let finding = Finding::new(subject, setting.name_span, message).in_file(conf.file);
            if let Some(harm) = harm_of(cx.cluster, conf, meant, &setting.value) {
                cx.report(finding.help(format!("remove the line: as `{meant}`, it would {harm}")));
                continue;
            }
            cx.report(if is_port_or_address(meant) {
                let step = format!("replace the line with one that sets `{meant}` to that value");
                finding.help(lookup_step(meant).then(step))
            } else {
                finding
                    .help(format!("did you mean `{meant}`?"))
                    .edits_daemon_conf(conf)
            });
        }
    }
}
