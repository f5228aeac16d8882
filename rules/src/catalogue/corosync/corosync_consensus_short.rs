//! `corosync-consensus-short`: a consensus timeout that is too short

use cib_model::corosync::Generation;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "corosync-consensus-short",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`consensus` is shorter than 1.2 times the token timeout",
    why: "When the token is lost, the nodes have `consensus` milliseconds to agree on the new membership. If \
          this is less than 1.2 times the token timeout, they start again before all nodes have noticed the \
          loss: nodes that are alive leave the cluster and are fenced. The usual cause is that only `token` \
          was raised. The token timeout is `token` plus `token_coefficient` for every node after the second. \
          In a cluster of two nodes, a shorter `consensus` works.",
    remedy: "Remove `consensus`: the default is 1.2 times the token timeout.",
    references: &[references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "`consensus` is shorter than the token timeout",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  token: 10000
  consensus: «3600»
}
",
        )],
    )],
    good: &[Example::with_files(
        "`consensus` is 1.2 times the token timeout",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  token: 10000
  consensus: 12000
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let Some(entry) = conf.value("totem.consensus") else {
            continue;
        };

        let token = conf.token();
        let least = token.saturating_mul(12).div_ceil(10);
        // Corosync computes with a 32-bit fraction, and tolerates 1 ms less.
        let Some(consensus) = entry
            .number()
            .filter(|it| *it > 0 && it.saturating_add(1) < least)
        else {
            continue;
        };

        let message = format!(
            "`consensus` is {consensus} ms, but should be at least {least} ms: 1.2 times the token \
             timeout of {token} ms"
        );
        let mut finding = Finding::for_corosync_value(conf, entry, message)
            .help("remove `consensus`: the default is 1.2 times the token timeout");
        // The default token timeout was 2 seconds shorter before corosync 3.1.
        let may_suffice = conf.generation() == Generation::Unknown
            && conf.timeout("totem.token").is_none()
            && consensus >= least.saturating_sub(2400);
        if conf.members().len() == 2 || may_suffice {
            finding = finding.severity(Severity::Info);
        }
        if let Some(token) = conf.value("totem.token") {
            finding = finding.related(
                token.value_span,
                "the token timeout, without `token_coefficient`",
            );
        }
        cx.report(finding);
    }
}
