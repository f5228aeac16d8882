//! `corosync-crypto-refused`: encryption settings that corosync rejects

use cib_model::corosync::{Generation, Transport};

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-crypto-refused",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Corosync rejects the encryption settings",
    why: "Without a hash, an attacker could change encrypted messages, so corosync rejects a \
          cipher without a hash. Since corosync 3 only the transport `knet` encrypts: with `udp` \
          or `udpu`, corosync rejects any cipher or hash.",
    remedy: "Set both `crypto_cipher` and `crypto_hash`, with the transport `knet`.",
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

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let (cipher, hash) = conf.it.crypto();
        let value = |key: &str| conf.it.value(&format!("totem.{key}"));
        let generation = conf.it.generation();
        let is_old = generation == Generation::Older;
        let found = if cipher != "none" && hash == "none" {
            let entry = value("crypto_hash").or_else(|| value("crypto_cipher"));
            let message = "messages are encrypted, but not signed: corosync refuses to start";
            Some((Severity::Error, entry, message, "set `crypto_hash: sha256`"))
        } else if hash != "none" && conf.it.transport() != Transport::Knet && !is_old {
            let own = |key| value(key).filter(|entry| entry.value != "none");
            let entry = own("crypto_hash").or_else(|| own("secauth"));
            let message =
                "only the transport `knet` supports encryption: corosync 3 refuses to start";
            // Corosync 2 supported encryption, and the file may not reveal which release it is for.
            let severity = match generation {
                Generation::Current => Severity::Error,
                _ => Severity::Warning,
            };
            Some((severity, entry, message, "use the transport `knet`"))
        } else {
            None
        };
        if let Some((severity, Some(entry), message, help)) = found {
            cx.report(
                Finding::for_corosync_value(conf, entry, message)
                    .severity(severity)
                    .help(help),
            );
        }
    }
}
