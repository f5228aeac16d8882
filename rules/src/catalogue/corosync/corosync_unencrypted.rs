//! `corosync-unencrypted`: messages that others on the network can read and forge

use cib_model::corosync::{Generation, Transport};

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-unencrypted",
    area: Area::Corosync,
    category: Category::Security,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The nodes neither encrypt nor sign their messages",
    why: "Everyone with access to the cluster network can read the messages of the nodes and \
          forge them: join the cluster, take away its quorum, have a node fenced, or change the \
          configuration and so run commands as root on every node. This is acceptable only on a \
          network without other users. The standard build of corosync 3.2 and later always encrypts.",
    remedy: "Set `crypto_cipher: aes256` and `crypto_hash: sha256`, with the transport `knet`, \
          and copy the same key to all nodes (`corosync-keygen`). Change it on all nodes while the \
          cluster is stopped: nodes with different settings cannot communicate.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "No encryption",
        "",
        &[(
            "corosync.conf",
            "«totem» {
  version: 2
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
    )],
    good: &[Example::with_files(
        "Encryption and signatures",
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
        let Some(totem) = conf.section("totem") else {
            continue;
        };

        let can = conf.transport() == Transport::Knet || conf.generation() == Generation::Older;
        // `corosync-crypto-refused` reports a release that is known to require encryption.
        let is_required = conf.requires_encryption();
        if conf.crypto() != ("none", "none") || !can || is_required == Some(true) {
            continue;
        }

        let mut written = ["crypto_cipher", "crypto_hash", "secauth"].into_iter();
        let written = written.find_map(|key| conf.value(&format!("totem.{key}")));
        let mut message = "the nodes neither encrypt nor sign their messages: others on the network can forge them".to_owned();
        if is_required.is_none() {
            message.push_str(match written {
                Some(_) => ", and corosync 3.2 and later refuse to start",
                None => ", and corosync 3.2 and later do not start without a key",
            });
        }
        let finding = if let Some(entry) = written {
            Finding::for_corosync_value(conf, entry, message)
        } else {
            // Corosync 2 encrypts by default.
            if conf.generation() == Generation::Unknown {
                message.insert_str(0, "with corosync 3, ");
            }
            Finding::for_corosync_setting(conf.file, "totem.crypto_cipher", totem.span, message)
        };
        let steps = Help::from("create a key with `corosync-keygen`")
            .join(", ", "copy it to all nodes")
            .and("set `crypto_cipher: aes256` and `crypto_hash: sha256`");
        cx.report(finding.help(steps));
    }
}
