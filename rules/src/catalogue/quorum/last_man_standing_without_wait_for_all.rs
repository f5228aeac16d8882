//! `last-man-standing-without-wait-for-all`: `last_man_standing` is set without `wait_for_all`

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "last-man-standing-without-wait-for-all",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`last_man_standing` is set without `wait_for_all`",
    why: "With `last_man_standing`, corosync lowers the expected votes whenever nodes are lost, \
          down to two. If the lost nodes restart together without a connection to the others, \
          they can have quorum, too. The manual page calls `wait_for_all` essential for this \
          setting.",
    remedy: "Set `wait_for_all: 1`, too.",
    references: &[references::VOTEQUORUM],
    bad: &[Example::with_files(
        "`last_man_standing` alone",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  last_man_standing: «1»
}
",
        )],
    )],
    good: &[Example::with_files(
        "`last_man_standing` with `wait_for_all`",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  last_man_standing: 1
  wait_for_all: 1
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let is_on = conf.is_on("quorum.last_man_standing");
        let entry = conf.value("quorum.last_man_standing").filter(|_| is_on);
        let is_refused = conf.quorum_device().is_some() || conf.is_on("quorum.auto_tie_breaker");
        if let (Some(entry), false, false) = (entry, conf.waits_for_all(), is_refused) {
            let message = "`last_man_standing` is set without `wait_for_all`: two partitions can have quorum at the same time";
            cx.report(
                Finding::for_corosync_value(conf, entry, message)
                    .help("set `wait_for_all: 1` in the `quorum` section"),
            );
        }
    }
}
