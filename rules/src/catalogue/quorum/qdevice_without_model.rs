//! `qdevice-without-model`: a quorum device that corosync ignores

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::quorum_advice::two_node_suffix;

pub(crate) const RULE: Rule = Rule {
    id: "qdevice-without-model",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The quorum device has no `model`, so corosync ignores it",
    why: "Corosync uses a quorum device only if its `model` is set. Otherwise the whole section \
          `device` has no effect, including its votes and its host, and corosync counts only the \
          nodes.",
    remedy: "Set `model: net`, or remove the section. Without a quorum device, two nodes need `two_node: 1`.",
    references: &[references::QDEVICE, references::VOTEQUORUM],
    bad: &[Example::with_files(
        "A quorum device without a model",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  «device» {
    votes: 1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "A quorum device with a model",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
  }
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let Some(section) = conf.section("quorum.device") else {
            continue;
        };
        if conf.quorum_device().is_none() {
            let message = "the quorum device has no `model`, so corosync ignores it";
            let finding = Finding::for_corosync_setting(
                conf.file,
                "quorum.device.model",
                section.span,
                message,
            );
            // Corosync refuses to start with both a quorum device and `two_node`.
            let keep = if conf.is_on("quorum.two_node") {
                "set `model: net` for the quorum device and remove `two_node`"
            } else {
                "set `model: net` for the quorum device"
            };
            let two_node = two_node_suffix(cx, conf, conf.members().len());
            let remove = format!("remove the `device` section{two_node}");
            let finding = if two_node.is_empty() {
                finding
            } else {
                finding.advises_two_node(cx.cluster, &["quorum.device.model"])
            };
            // Without a host, the model alone gives no vote.
            cx.report(finding.help(match conf.value("quorum.device.net.host") {
                Some(_) => format!("{keep}; or {remove}"),
                None => remove,
            }));
        }
    }
}
