//! `libvirtd-conf-malformed`: a libvirt daemon's configuration has a syntax error

use cib_model::facts::{self, DaemonSettingKind};
use cib_model::libvirt::DaemonProblemKind;

use crate::prelude::*;
use crate::shared::libvirtd::safe_value_advice;

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-conf-malformed",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A libvirt daemon's configuration has a syntax error",
    why: "With a syntax error in its file, the daemon does not start. Fence devices that connect \
          through it cannot fence, and `virsh` reports only a refused connection. The syntax is \
          strict: texts in quotes, numbers without quotes, one statement per line, no comments in \
          lists.",
    remedy: "Write `name = \"text\"`, `name = 1` or `name = [\"one\", \"two\"]`.",
    references: &[references::LIBVIRT_REMOTE],
    bad: &[
        Example::with_files(
            "A text without quotes",
            "",
            &[(
                "libvirtd.conf",
                "listen_tls = 0\nlisten_tcp = 1\nauth_tcp = «sasl»\n",
            )],
        ),
        Example::with_files(
            "An address without quotes",
            "",
            &[("libvirtd.conf", "listen_addr = «192.168.122.1»\n")],
        ),
    ],
    good: &[Example::with_files(
        "Valid statements",
        "",
        &[(
            "libvirtd.conf",
            "# TLS only\nlisten_tls = 1; listen_tcp = 0 # not TCP\nauth_tls = 'none'\n\
                 tls_allowed_dn_list = [\n  \"CN=node1\",\n  \"CN=node2\",\n]\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits =
    Traits::core(CoreCheck::Connections, FencingEffect::HypervisorFails);

fn check(cx: &mut Context<'_>) {
    for conf in &cx.companions.daemons {
        for problem in &conf.problems {
            let name = problem.setting.unwrap_or_default();
            let what = match problem.setting {
                Some(name) => quote_value(name),
                None => "this line".to_owned(),
            };
            let message = format!(
                "{what} {}, so the libvirt daemon will not start",
                problem.kind
            );
            let subject = Subject::new("setting", name);
            let finding = Finding::new(subject, problem.span, message)
                .in_file(conf.file)
                .help(
                    safe_value_advice(cx.cluster, conf, name)
                        .unwrap_or_else(|| help(problem.kind, name)),
                )
                .edits_daemon_conf(conf);
            cx.report(finding);
        }
    }
}

fn help(kind: DaemonProblemKind, name: &str) -> String {
    use DaemonProblemKind as Kind;
    let setting = facts::daemon_setting(name);
    match (kind, setting.map(|setting| setting.kind)) {
        (Kind::Bare | Kind::NoValue, Some(DaemonSettingKind::Flag)) => {
            format!("set `{name} = 1` or `{name} = 0`")
        }
        (Kind::Bare | Kind::NoValue, Some(DaemonSettingKind::List)) => {
            format!("use a list, as in `{name} = [\"one\", \"two\"]`")
        }
        (Kind::Bare, _) => "put the value in quotes".to_owned(),
        (Kind::Name | Kind::Assignment, _) => {
            "use the form `name = value`, or start a comment with `#`".to_owned()
        }
        (Kind::NoValue, _) => "put the value on the same line as the `=`".to_owned(),
        (Kind::Quote, _) => "close the quote on the same line".to_owned(),
        (Kind::List, _) => "close the list with `]`".to_owned(),
        (Kind::Comma, _) => "put a comma between the values".to_owned(),
        (Kind::Item, _) => {
            "remove everything but the values from the list; lists cannot contain comments"
                .to_owned()
        }
        _ => "put the next statement on its own line, or start a comment with `#`".to_owned(),
    }
}
