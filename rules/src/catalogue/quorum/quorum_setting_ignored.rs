//! `quorum-setting-ignored`: a setting in the `quorum` section has no effect

use cib_model::corosync::{CorosyncConf, Member};
use cib_model::internal::heuristics_commands;

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs, relies_on_watchdog};

pub(crate) const RULE: Rule = Rule {
    id: "quorum-setting-ignored",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A setting in the `quorum` section has no effect",
    why: "Some settings turn each other off. `auto_tie_breaker` turns off `two_node`. It is \
          itself turned off if the nodes have an odd number of votes and `wait_for_all` is off. \
          `last_man_standing` is turned off if a node does not have exactly one vote. Corosync \
          logs this only once, when it starts. `auto_tie_breaker_node` and \
          `last_man_standing_window` need the setting to which they belong, and the heuristics of a \
          quorum device need a `mode`.",
    remedy: "Decide on one of the settings, and remove the other. Or add the setting that is missing.",
    references: &[references::VOTEQUORUM],
    bad: &[Example::with_files(
        "`auto_tie_breaker` turns off `two_node`",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  two_node: «1»
  auto_tie_breaker: 1
}
",
        )],
    )],
    good: &[Example::with_files(
        "`auto_tie_breaker` alone",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  auto_tie_breaker: 1
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::core(CoreCheck::Quorum, FencingEffect::None);

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        // Most of these settings conflict with a quorum device, and `quorum-settings-refused` reports that.
        if conf.quorum_device().is_some() {
            cx.report_if(check_heuristics(conf));
            continue;
        }
        cx.report_if(check_two_node(cx, conf));
        for (key, message, help) in ignored_settings(conf) {
            if let Some(entry) = conf.value(&format!("quorum.{key}")) {
                // Removing a setting that has no effect needs neither a reload nor a restart.
                cx.report(
                    Finding::for_corosync_value(conf, entry, message)
                        .help(help)
                        .edits_settings(&[]),
                );
            }
        }
    }
}

fn check_two_node(cx: &Context<'_>, conf: &ConfFile<'_>) -> Option<Finding> {
    if !conf.is_on("quorum.auto_tie_breaker") || !conf.is_on("quorum.two_node") {
        return None;
    }
    let message = "`two_node` has no effect: `auto_tie_breaker` turns it off";
    let finding = Finding::for_corosync_value(conf, conf.value("quorum.two_node")?, message);
    // With the tie breaker, only one of two nodes can run alone. Watchdog fencing needs that.
    Some(
        if conf.members().len() == 2 && !relies_on_watchdog(cx.cluster) {
            finding
                .help("remove `auto_tie_breaker`")
                .edits_settings(&["quorum.auto_tie_breaker"])
                .needs_fencing_if(true)
        } else {
            finding.help("remove `two_node`")
        },
    )
}

/// Returns a finding if there are heuristics commands, but no `mode`. Writing `mode: off` is a decision.
fn check_heuristics(conf: &ConfFile<'_>) -> Option<Finding> {
    if conf.value("quorum.device.heuristics.mode").is_some() {
        return None;
    }
    let command = heuristics_commands(conf).next()?;
    let message = format!(
        "heuristics command {} never runs: `mode` is not set and defaults to `off`",
        quote_value(command.key)
    );
    let help = "set `mode: on` or `mode: sync` in `heuristics`, or remove the section";
    Some(Finding::for_corosync_key(conf, command, message).help(help))
}

/// Returns each quorum key that would have no effect, with a message and a help text.
fn ignored_settings(conf: &CorosyncConf<'_>) -> Vec<(&'static str, &'static str, &'static str)> {
    let mut found = Vec::new();
    let breaks_ties = conf.is_on("quorum.auto_tie_breaker");
    let is_last_man_standing = conf.is_on("quorum.last_man_standing");
    let is_odd = conf.node_votes().is_some_and(|votes| votes % 2 == 1);
    // With `last_man_standing` corosync refuses to start.
    if breaks_ties && is_odd && !conf.waits_for_all() && !is_last_man_standing {
        found.push((
            "auto_tie_breaker",
            "`auto_tie_breaker` has no effect: the number of votes is odd, and `wait_for_all` is \
             off",
            "remove `auto_tie_breaker`: an odd number of votes cannot tie",
        ));
    }
    if !breaks_ties {
        found.push((
            "auto_tie_breaker_node",
            "`auto_tie_breaker_node` has no effect without `auto_tie_breaker: 1`",
            "remove `auto_tie_breaker_node`, or set `auto_tie_breaker: 1`, which takes effect when the whole cluster next starts",
        ));
    }
    if !is_last_man_standing {
        found.push((
            "last_man_standing_window",
            "`last_man_standing_window` has no effect without `last_man_standing: 1`",
            "remove `last_man_standing_window`, or set `last_man_standing: 1`, which takes effect when the whole cluster next starts",
        ));
    } else if conf
        .members()
        .iter()
        .any(|member: &Member<'_, '_>| member.votes() != 1)
    {
        found.push((
            "last_man_standing",
            "`last_man_standing` has no effect: not every node has exactly one vote",
            "remove `last_man_standing`, or give every node one vote, which takes effect when the whole cluster next starts",
        ));
    }
    found
}
