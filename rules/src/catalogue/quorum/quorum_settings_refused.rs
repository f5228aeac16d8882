//! `quorum-settings-refused`: conflicting `quorum` settings keep corosync from starting

use cib_model::corosync::{CorosyncConf, Entry};

use crate::prelude::*;
use crate::shared::corosync::{corosync_confs, entry_path};

pub(crate) const RULE: Rule = Rule {
    id: "quorum-settings-refused",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "Conflicting `quorum` settings keep corosync from starting",
    why: "A quorum device replaces `two_node`, `last_man_standing`, `auto_tie_breaker` and \
          `allow_downscale`. With both, corosync stops with \"failed to initialize\"; `corosync \
          -t` does not notice. The same happens if corosync cannot calculate the votes of the \
          device: set them if `expected_votes` is set, or if a node does not have exactly one \
          vote. At least two of the expected votes must belong to the nodes.",
    remedy: "Remove the setting on all nodes: the quorum device replaces it.",
    references: &[references::VOTEQUORUM, references::QDEVICE],
    bad: &[Example::with_files(
        "`two_node` with a quorum device",
        "",
        &[(
            "corosync.conf",
            "quorum {
  provider: corosync_votequorum
  two_node: «1»
  device {
    model: net
    votes: 1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "Only the quorum device",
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

pub(crate) const TRAITS: Traits = Traits::STOPS_COROSYNC;

fn check(cx: &mut Context<'_>) {
    for conf in corosync_confs(cx) {
        if let Some(device) = conf.quorum_device() {
            for key in [
                "two_node",
                "last_man_standing",
                "auto_tie_breaker",
                "allow_downscale",
            ] {
                let path = format!("quorum.{key}");
                let Some(entry) = conf.value(&path).filter(|_| conf.is_on(&path)) else {
                    continue;
                };

                let message = format!(
                    "{} cannot be combined with a quorum device: corosync refuses to start",
                    quote_value(&entry_path(conf, entry))
                );
                cx.report(
                    Finding::for_corosync_value(conf, entry, message)
                        .involves(["quorum.device"])
                        .related(device.model.value_span, "the quorum device")
                        .help(format!("remove `{key}`"))
                        .edits_settings(&[&path, "quorum.device"]),
                );
            }

            if let Some((entry, message, help)) = check_device_votes(conf) {
                cx.report(
                    Finding::for_corosync_value(conf, entry, message)
                        .help(help)
                        .edits_settings(&["quorum.device"]),
                );
            }
        } else if let Some(entry) = conflicting_tie_breaker(conf) {
            let message = "`auto_tie_breaker` cannot be combined with `last_man_standing` when the number of votes is odd: corosync refuses to start";
            let help = "set `wait_for_all: 1`, or remove `last_man_standing`";
            cx.report(
                Finding::for_corosync_value(conf, entry, message)
                    .involves(["last_man_standing"])
                    .help(help),
            );
        }
    }
}

/// Checks that corosync can compute the quorum device's votes. Returns the offending entry, a message and a help text.
fn check_device_votes<'a, 'c>(
    conf: &'a CorosyncConf<'c>,
) -> Option<(&'a Entry<'c>, String, &'static str)> {
    let device = conf.quorum_device()?;
    let expected = conf.positive_number("quorum.expected_votes");
    match (expected, device.votes()) {
        (Some(_), None) => {
            let message = "`expected_votes` is set, but the quorum device has no `votes` setting: corosync \
                           refuses to start";
            let entry = conf.value("quorum.expected_votes")?;
            Some((
                entry,
                message.to_owned(),
                "remove `expected_votes`, or set `votes` for the quorum device",
            ))
        }
        (Some(expected), Some(votes)) if votes > 0 && expected < votes.saturating_add(2) => {
            let message = format!(
                "the quorum device has {votes} of {expected} expected votes, which leaves too few \
                 for the nodes: corosync refuses to start"
            );
            let entry = conf.value("quorum.device.votes")?;
            Some((entry, message, "remove `expected_votes`"))
        }
        (None, None) => {
            let members = conf.members();
            let nodes = conf.node_votes()?;
            (nodes != members.len() as u64).then(|| {
                let message = "the quorum device has no `votes` setting, which is required unless every node has exactly one vote: corosync refuses to start";
                (
                    device.model,
                    message.to_owned(),
                    "set `votes` for the quorum device",
                )
            })
        }
        _ => None,
    }
}

fn conflicting_tie_breaker<'a, 'c>(conf: &'a CorosyncConf<'c>) -> Option<&'a Entry<'c>> {
    let is_odd = conf.node_votes().is_some_and(|votes| votes % 2 == 1);
    let both = conf.is_on("quorum.auto_tie_breaker") && conf.is_on("quorum.last_man_standing");
    let found = is_odd && both && !conf.waits_for_all();
    conf.value("quorum.auto_tie_breaker").filter(|_| found)
}
