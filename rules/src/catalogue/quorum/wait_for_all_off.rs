//! `wait-for-all-off`: `wait_for_all` is off in a two-node cluster

use cib_model::corosync::EvenSplit;
use cib_model::internal::{GENERATED_COROSYNC, fencing_members};

use crate::assumptions::Premise;
use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs};

pub(crate) const RULE: Rule = Rule {
    id: "wait-for-all-off",
    area: Area::Quorum,
    category: Category::Safety,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`wait_for_all` is off in a two-node cluster",
    why: "`two_node` turns on `wait_for_all`: a node that starts and does not see the other one \
          waits for it. With `wait_for_all: 0` it has quorum at once, and fences the other node \
          before it starts any resource. If the network is down, the nodes fence each other again \
          after every boot.",
    remedy: "Remove `wait_for_all: 0`. To start only one node on purpose, first check on their consoles that the \
          others are off. Only then run `corosync-quorumtool -e 1` or `pcs quorum unblock` on it.",
    references: &[references::VOTEQUORUM],
    bad: &[Example::with_files(
        "`wait_for_all` is off",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  two_node: 1
  wait_for_all: «0»
}
",
        )],
    )],
    good: &[Example::with_files(
        "`two_node` turns on `wait_for_all`",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  two_node: 1
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        let Some(entry) = conf.value("quorum.wait_for_all") else {
            continue;
        };
        if entry.number() != Some(0) || !(conf.is_two_node() || gets_two_node(cx, conf)) {
            continue;
        }
        let consequence = if cx.cluster.fencing_enabled() == Some(false)
            || cx.cluster.switched_off("startup-fencing").is_some()
        {
            "starts the services, even if the other node runs them"
        } else {
            "fences the other"
        };
        let message = format!(
            "`wait_for_all` is off: a node that starts alone immediately gets quorum and {consequence}"
        );
        let mut finding = Finding::for_corosync_value(conf, entry, message)
            .help("remove `wait_for_all` so that `two_node` turns it on automatically");
        if let Some(two_node) = conf.value("quorum.two_node") {
            finding = finding.related(two_node.value_span, "one vote is enough");
        }
        cx.report(finding.rests_on(cx, &[Premise::TwoNodes]));
    }
}

/// Returns whether pcs or crm will set `two_node` in a file for which the text does not list the nodes.
fn gets_two_node(cx: &Context<'_>, conf: &ConfFile<'_>) -> bool {
    conf.file == GENERATED_COROSYNC
        && conf.members().is_empty()
        && conf.even_split() == Some(EvenSplit::Neither)
        && fencing_members(cx.cluster).is_some_and(|members| members.len() == 2)
}
