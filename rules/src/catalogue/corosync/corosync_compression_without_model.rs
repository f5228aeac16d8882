//! `corosync-compression-without-model`: compression settings while compression is off

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-compression-without-model",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Compression settings have no effect without `knet_compression_model`",
    why: "Corosync compresses messages only if `knet_compression_model` is set. It is not set by \
          default, and a level or threshold alone has no effect.",
    remedy: "Set `knet_compression_model`, or remove the line.",
    references: &[references::COROSYNC_CONF],
    bad: &[
        Example::with_files(
            "A level without a model",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  «knet_compression_level»: 5
}
",
            )],
        ),
        Example::with_files(
            "A threshold without a model",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  «knet_compression_threshold»: 200
}
",
            )],
        ),
    ],
    good: &[Example::with_files(
        "A level with a model",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  knet_compression_model: zstd
  knet_compression_level: 5
}
",
        )],
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        if conf.value("totem.knet_compression_model").is_some() {
            continue;
        }
        for key in ["knet_compression_level", "knet_compression_threshold"] {
            let Some(entry) = conf.value(&format!("totem.{key}")) else {
                continue;
            };
            let message = format!(
                "{} has no effect without `knet_compression_model`",
                quote_value(&entry_path(conf, entry))
            );
            let help = format!("set `knet_compression_model`, or remove `{key}`");
            cx.report(Finding::for_corosync_key(conf, entry, message).help(help));
        }
    }
}
