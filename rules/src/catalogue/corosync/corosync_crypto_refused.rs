//! `corosync-crypto-refused`: encryption settings that corosync rejects

use cib_model::corosync::{Generation, Transport};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs, knet_advice};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-crypto-refused",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Corosync rejects the encryption settings",
    why: "Without a hash, an attacker could change encrypted messages, so corosync rejects a \
          cipher without a hash. Since corosync 3 only the transport `knet` encrypts: with `udp` \
          or `udpu`, corosync rejects any cipher or hash. The standard build of corosync 3.2 and later \
          has only `knet`, and always encrypts: it rejects `none` and `secauth: off`, and needs a key by default.",
    remedy: "Set both `crypto_cipher` and `crypto_hash`, with the transport `knet`. Change the encryption or the \
          transport only while the whole cluster is stopped: nodes with different settings cannot communicate.",
    references: &[references::COROSYNC_CONF],
    bad: &[
        Example::with_files(
            "A cipher without a hash",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  crypto_cipher: «aes256»
}
",
            )],
        ),
        Example::with_files(
            "`crypto_hash: none` overrides `secauth`",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  secauth: on
  crypto_hash: «none»
}
",
            )],
        ),
    ],
    good: &[Example::with_files(
        "A cipher and a hash",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  crypto_cipher: aes256
  crypto_hash: sha256
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::STOPS_COROSYNC
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        if conf.requires_encryption() == Some(true) {
            if let Some(finding) = without_encryption(conf) {
                cx.report(finding);
            }
            continue;
        }

        let (cipher, hash) = conf.crypto();
        let value = |key: &str| conf.value(&format!("totem.{key}"));
        let finding = |entry, message: &str, help: &str| {
            Finding::for_corosync_value(conf, entry, message)
                .help(help)
                .may_concern_one_node()
        };
        if cipher != "none" && hash == "none" {
            let Some(entry) = value("crypto_hash").or_else(|| value("crypto_cipher")) else {
                continue;
            };

            let help = "set `crypto_hash: sha256`";
            // Corosync 2 signs messages by default.
            if value("crypto_hash").or_else(|| value("secauth")).is_none() {
                let message = "messages are encrypted, but not signed: corosync 3 refuses to start before release 3.2";
                cx.report_for_corosync_3(conf, finding(entry, message, help));
            } else {
                let message = "messages are encrypted, but not signed: corosync refuses to start";
                cx.report(finding(entry, message, help));
            }
        } else if hash != "none"
            && conf.transport() != Transport::Knet
            && conf.generation() != Generation::Older
        {
            let own = |key| value(key).filter(|entry| entry.value != "none");
            let Some(entry) = own("crypto_hash").or_else(|| own("secauth")) else {
                continue;
            };
            let message =
                "only the transport `knet` supports encryption: corosync 3 refuses to start";
            let help = "use the transport `knet` with corosync 3";
            cx.report_for_corosync_3(conf, finding(entry, message, help));
        }
    }
}

/// Returns the finding for a file that turns encryption off, although its release requires it.
fn without_encryption(conf: &ConfFile<'_>) -> Option<Finding> {
    let value = |key: &str| conf.value(&format!("totem.{key}"));
    let (cipher, hash) = conf.crypto();
    let mut steps = Help::from("create a key with `corosync-keygen` unless you have one")
        .and("copy it to all nodes");
    let mut entry = None;
    if cipher == "none" || hash == "none" {
        let is_off = |key| value(key).filter(|entry| entry.value == "none");
        entry = is_off("crypto_cipher")
            .or_else(|| is_off("crypto_hash"))
            .or_else(|| value("secauth"));
        steps = steps.then("set `crypto_cipher: aes256` and `crypto_hash: sha256`");
    }
    if conf.transport() != Transport::Knet {
        entry = value("transport");
        steps = steps.then(knet_advice(conf));
    }

    let entry = entry?;
    let message = format!(
        "{} is {}: corosync 3.2 and later refuse to start without encryption, unless they were built to allow that",
        quote_value(entry.key),
        quote_value(entry.value)
    );
    let finding = Finding::for_corosync_value(conf, entry, message);
    Some(finding.help(steps).may_concern_one_node())
}
