//! `libvirtd-listen-ignored`: a libvirt daemon may ignore its network settings

use cib_model::cluster::UrisTo;
use cib_model::libvirt::{LibvirtdConf, WrittenSetting};
use cib_model::{Cluster, facts};

use crate::prelude::*;
use crate::shared::libvirtd::{
    closing_advice, harm_of, has_tcp_login, is_port_or_address, is_used, opening_steps,
};

pub(crate) const RULE: Rule = Rule {
    id: "libvirtd-listen-ignored",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A libvirt daemon may ignore its network settings",
    why: "`listen_tcp`, `listen_tls`, the ports and `listen_addr` apply only to a daemon that is \
          started with `--listen`. Since libvirt 5.6, systemd listens instead, on sockets with \
          their own addresses and ports, and `--listen` does not work together with them. The \
          daemons of the drivers (`virtqemud`, `virtlxcd`, ...) never listen on the network: \
          `virtproxyd` does this for them.",
    remedy: "Open only a port that a fence device uses: TCP only with a login, and TLS only once the hypervisor \
          has its certificates, or the daemon exits. Then enable `virtproxyd-tls.socket`, or `libvirtd-tls.socket` if \
          the host still runs libvirtd. Change the address and port in the socket.",
    references: &[references::LIBVIRT_DAEMONS],
    bad: &[
        Example::with_files(
            "`listen_tcp` alone does not open a port",
            "",
            &[(
                "libvirtd.conf",
                "listen_tls = 0\nlisten_tcp = «1»\nauth_tcp = \"sasl\"\n",
            )],
        ),
        Example::with_files(
            "The daemon of a driver",
            "",
            &[("virtlxcd.conf", "«listen_tls» = 1\ntls_port = \"16514\"\n")],
        ),
    ],
    good: &[Example::with_files(
        "No network connections",
        "",
        &[("libvirtd.conf", "listen_tls = 0\nlisten_tcp = 0\n")],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::core(CoreCheck::Connections, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    for daemon in &cx.companions.daemons {
        let finding = match daemon.daemon {
            Some(driver) if !driver.network => check_driver_daemon(cx.cluster, daemon, driver.name),
            _ => check_listen_flags(cx.cluster, daemon),
        };
        if let Some(finding) = finding {
            cx.report(finding.in_file(daemon.file));
        }
    }
}

fn check_driver_daemon(
    cluster: &Cluster<'_>,
    conf: &LibvirtdConf<'_>,
    daemon: &str,
) -> Option<Finding> {
    let network = |setting: &&WrittenSetting<'_>| {
        facts::daemon_setting(setting.name).is_some_and(|known| known.network)
    };
    let setting = conf.settings.iter().find(network)?;
    let message = format!(
        "{} has no effect: `{daemon}` never listens on the network",
        quote_value(setting.name)
    );
    let subject = Subject::new("setting", setting.name);
    let finding = Finding::new(subject, setting.name_span, message).severity(Severity::Warning);
    let name = quote_value(setting.name);
    let help = if let Some(harm) = harm_of(cluster, conf, setting.name, &setting.value) {
        format!("remove {name}: in `virtproxyd.conf`, it would {harm}")
    } else if setting.name.starts_with("listen_") || is_port_or_address(setting.name) {
        format!(
            "remove {name}: the socket units of `virtproxyd` decide where libvirt listens or, without systemd, `virtproxyd.conf`"
        )
    } else {
        format!("move {name} to `virtproxyd.conf`; then restart `virtproxyd`")
    };
    Some(finding.help(help))
}

fn check_listen_flags(cluster: &Cluster<'_>, conf: &LibvirtdConf<'_>) -> Option<Finding> {
    let asked = ["listen_tcp", "listen_tls"].into_iter().find_map(|flag| {
        let setting = conf.get(flag)?;
        (conf.flag(flag) == Some(true)).then_some((setting, &flag["listen_".len()..]))
    });
    let (setting, transport) = asked?;
    let message = format!(
        "{} has no effect unless the libvirt daemon is started with `--listen`, which systemd does not do",
        quote_value(setting.name)
    );
    let subject = Subject::new("setting", setting.name);
    let finding = Finding::new(subject, setting.span, message);
    let uris = cluster.uris_to(conf);
    let uri = uris
        .iter()
        .flat_map(UrisTo::all)
        .find(|uri| uri.goes_over(transport));
    let steps = opening_steps(conf, transport, uri);
    let help = match (transport, is_used(cluster, conf, transport)) {
        ("tls", Some(false)) => {
            "no fence device uses TLS: unless other programs do, set `listen_tls = 0`".into()
        }
        ("tcp", used) if used == Some(false) || !has_tcp_login(conf) => {
            closing_advice(cluster, conf)
        }
        (_, None) => steps.introduced_by(&format!("only if a fence device uses `+{transport}`,")),
        _ => steps,
    };
    Some(finding.help(help))
}
