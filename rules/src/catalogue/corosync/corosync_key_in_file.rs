//! `corosync-key-in-file`: `corosync.conf` contains the cluster key, which all users of a node can read

use crate::prelude::*;
use crate::shared::corosync::confs_and_excerpts;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-key-in-file",
    area: Area::Corosync,
    category: Category::Security,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "corosync.conf contains the cluster key",
    why: "All users of a node can read corosync.conf. The file is often copied, and it is part of \
          every support report. An attacker who has the key can send messages in the name of any \
          node. The manual page advises against it.",
    remedy: "Remove the key from the file, and create a new one with `corosync-keygen`. It writes \
          /etc/corosync/authkey, which only root can read. Replace the key on all nodes while the cluster is stopped.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "The key is in corosync.conf",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  crypto_cipher: aes256
  crypto_hash: sha256
  «key»: not-a-real-key
}
",
        )],
    )],
    good: &[Example::with_files(
        "The key is in its own file",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  crypto_cipher: aes256
  crypto_hash: sha256
  keyfile: /etc/corosync/authkey
}
",
        )],
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for conf in confs_and_excerpts(cx) {
        if let Some(key) = conf.value("totem.key") {
            let message =
                "corosync.conf contains the cluster key: all users of the node can read it";
            let help =
                "remove `key`, create a new key with `corosync-keygen`, and copy it to all nodes";
            cx.report(Finding::for_corosync_key(conf, key, message).help(help));
        }
    }
}
