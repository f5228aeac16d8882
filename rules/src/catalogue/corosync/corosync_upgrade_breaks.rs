//! `corosync-upgrade-breaks`: a file for corosync 2 that corosync 3 rejects or reads differently

use cib_model::Version;
use cib_model::corosync::{Entry, Member};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs};

/// All distributions ship this Pacemaker release and later ones with corosync 3.
const PACEMAKER_3: Version = Version::new(3, 0, 0);

pub(crate) const RULE: Rule = Rule {
    id: "corosync-upgrade-breaks",
    area: Area::Corosync,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "corosync.conf does not work after the upgrade to corosync 3",
    why: "Pacemaker 3 and all platforms but SLES 15 come with corosync 3. It needs a `nodelist`, uses \
          the transport `knet` by default, and supports encryption and several links only with `knet`. \
          Unlike corosync 2, it does not encrypt by default. The two versions cannot form one cluster.",
    remedy: "Prepare a corosync.conf with `transport: knet` and a `nodelist` with `name`, `nodeid` and \
          addresses, and check it with `--corosync-version 3.1`. Install it while the cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "Encryption with the transport `udpu`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: udpu
  crypto_cipher: aes256
  crypto_hash: «sha1»
}
nodelist {
  node {
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )
    .for_target(PACEMAKER_3)],
    good: &[Example::with_files(
        "Encryption with the transport `knet`",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  transport: knet
  crypto_cipher: aes256
  crypto_hash: sha256
}
nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )
    .for_target(PACEMAKER_3)],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let upgrade = cx.upgrade;
    if !upgrade.is_some_and(|it| {
        it.platform
            .is_some_and(|platform| !platform.has_corosync_2())
            || it.reaches(PACEMAKER_3)
    }) {
        return;
    }

    for conf in corosync_confs(cx) {
        if conf.is_read_by_corosync_3() == Some(true) {
            continue;
        }
        let transport = conf.value("totem.transport");
        let udp = transport.filter(|entry| entry.value != "knet");
        for finding in [
            check_nodes(conf, udp),
            check_crypto(conf, udp),
            check_ring_number(conf),
        ] {
            cx.report_if(finding);
        }
    }
}

/// Checks the `nodelist`. `udp` is the entry that selects `udp` or `udpu`; without it, corosync 3 uses `knet`.
fn check_nodes(conf: &ConfFile<'_>, udp: Option<&Entry<'_>>) -> Option<Finding> {
    let totem = conf.section("totem")?;
    let members = conf.members();
    if members.is_empty() {
        let message = "the `nodelist` is missing or empty: corosync 3 refuses to start";
        let finding = Finding::new(Subject::new("nodelist", ""), totem.span, message);
        let help = "add a `nodelist` with the `name`, `nodeid` and `ring0_addr` of every node";
        return Some(finding.in_file(conf.file).help(help));
    }

    let has_links = members.iter().any(|member| member.links().len() > 1);
    if let Some(udp) = udp {
        let message = format!(
            "the transport {} supports only one link: corosync 3 refuses to start",
            quote_value(udp.value)
        );
        let help =
            "set `transport: knet` during the upgrade, and give every node a `name` and a `nodeid`";
        return has_links.then(|| Finding::for_corosync_value(conf, udp, message).help(help));
    }

    let missing_key = |member: &Member<'_, '_>| {
        let name = (has_links && member.value("name").is_none()).then_some("name");
        member.id().map_or(Some("nodeid"), |_| name)
    };
    let (member, key) = members.iter().find_map(|it| Some((it, missing_key(it)?)))?;
    let message = format!(
        "the node {} has no `{key}`, which the new default transport `knet` needs: corosync 3 refuses to start",
        quote_value(member.label())
    );
    let finding = Finding::for_corosync_node(conf, member, member.span(), message);
    let setting = format!("nodelist.node.{key}");
    Some(
        finding
            .help(format!("give every node a `{key}`"))
            .edits_settings(&[&setting]),
    )
}

fn check_crypto(conf: &ConfFile<'_>, udp: Option<&Entry<'_>>) -> Option<Finding> {
    let value = |key: &str| conf.value(&format!("totem.{key}"));
    let enabled = |key| value(key).filter(|entry| !matches!(entry.value, "none" | "off"));
    let cipher = enabled("crypto_cipher");
    let hash = enabled("crypto_hash");
    let secauth = enabled("secauth");
    let is_disabled = value("crypto_hash").is_some_and(|entry| entry.value == "none");
    let Some(entry) = hash.or(cipher).or(secauth.filter(|_| !is_disabled)) else {
        let totem = conf.section("totem")?;
        let message =
            "encryption is not configured: corosync 2 encrypts by default, but corosync 3 does not";
        let finding = Finding::for_corosync_setting(conf.file, "totem.crypto_cipher", totem.span, message)
            .severity(Severity::Warning)
            .help("set `transport: knet`, `crypto_cipher: aes256` and `crypto_hash: sha256` during the upgrade");
        return (!is_disabled && value("secauth").is_none()).then_some(finding);
    };

    let (entry, problem, help) = if udp.is_some() {
        (
            entry,
            "only the transport `knet` supports encryption",
            "set `transport: knet` during the upgrade",
        )
    } else if let Some(cipher) = cipher.filter(|entry| entry.value == "3des") {
        (
            cipher,
            "the cipher `3des` was removed",
            "set `crypto_cipher: aes256`",
        )
    } else if hash.or(secauth).is_none() {
        (
            entry,
            "`crypto_cipher` needs a `crypto_hash`",
            "set `crypto_hash: sha256`",
        )
    } else {
        return None;
    };
    let message = format!("{problem}: corosync 3 refuses to start");
    Some(Finding::for_corosync_value(conf, entry, message).help(help))
}

fn check_ring_number(conf: &ConfFile<'_>) -> Option<Finding> {
    let interfaces = conf.sections_at("totem.interface");
    let mut numbers = interfaces.filter_map(|(id, _)| conf.value_in(id, "ringnumber"));
    let entry = numbers.find(|entry| entry.value != "0")?;
    let message = "corosync 3 ignores `ringnumber`: this `interface` then applies to link 0";
    let finding = Finding::for_corosync_key(conf, entry, message).severity(Severity::Warning);
    Some(finding.help("rename `ringnumber` to `linknumber` during the upgrade"))
}
