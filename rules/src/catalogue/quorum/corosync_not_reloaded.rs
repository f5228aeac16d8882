//! `corosync-not-reloaded`: the votes in use differ from those in corosync.conf

use cib_model::internal::{RunningVotes, Unloaded};
use cib_model::text::prose_list;

use crate::finding::with_activation;
use crate::prelude::*;
use crate::shared::corosync::{ConfFile, corosync_confs};

pub(crate) const RULE: Rule = Rule {
    id: "corosync-not-reloaded",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The votes in use differ from those in corosync.conf",
    why: "Corosync does not notice when its file changes. Until it loads the file, the old votes \
          decide whether the survivors of a failure may fence; after its next start, the new ones \
          do. The rule needs `--live`, and the verdicts use the worse of the two.",
    remedy: "Make the file correct and equal on all nodes, and run `corosync-cfgtool -R`. \
          `auto_tie_breaker`, `last_man_standing` and `wait_for_all` change only when the whole \
          cluster restarts. If sbd runs without a disk, so do `two_node` and the quorum device: \
          after a reload, sbd can reset every node.",
    references: &[references::VOTEQUORUM, references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "`two_node` is only in the file",
        "",
        &[
            (
                "corosync.conf",
                "quorum {
  provider: corosync_votequorum
  expected_votes: 2
  two_node: «1»
}
",
            ),
            (
                "corosync-quorumtool.txt",
                "Quorum information
------------------
Expected votes:   2
Highest expected: 2
Flags:            Quorate
    Nodeid      Votes Name
         1          1 node1 (local)
         2          1 node2
",
            ),
        ],
    )],
    good: &[Example::with_files(
        "Corosync has loaded `two_node`",
        "",
        &[
            (
                "corosync.conf",
                "quorum {
  provider: corosync_votequorum
  expected_votes: 2
  two_node: 1
}
",
            ),
            (
                "corosync-quorumtool.txt",
                "Quorum information
------------------
Expected votes:   2
Highest expected: 2
Flags:            2Node Quorate WaitForAll
    Nodeid      Votes Name
         1          1 node1 (local)
         2          1 node2
",
            ),
        ],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::LOST_QUORUM;

fn check(cx: &mut Context<'_>) {
    let Some(running) = cx.hosts.running_votes() else {
        return;
    };

    for conf in corosync_confs(cx) {
        let differences = running.unloaded(conf);
        let (Some(first), Some(quorum)) = (differences.first(), conf.section("quorum")) else {
            continue;
        };

        let phrases = differences.iter().map(|found| describe(found, running));
        let message = format!(
            "corosync has not loaded the current corosync.conf: {}",
            phrases.collect::<Vec<_>>().join("; ")
        );
        let entry = conf.value(setting(first));
        let span = entry.map_or(quorum.span, |entry| entry.value_span);

        let loads_two_node = conf.is_two_node()
            && differences
                .iter()
                .any(|found| setting(found) == "quorum.two_node");

        cx.report(
            Finding::for_corosync_setting(conf.file, "quorum", span, message)
                .consists_of(differences.iter().map(name))
                .related_in(running.file, running.span, "the votes in use")
                .help(help(cx, conf, running, &differences))
                .needs_fencing_if(loads_two_node),
        );
    }
}

fn setting(difference: &Unloaded<'_>) -> &'static str {
    match difference {
        Unloaded::Switch { setting, .. } => setting,
        Unloaded::ExpectedVotes(_) => "quorum.expected_votes",
        // The daemon of a removed device exits by itself.
        Unloaded::Device
        | Unloaded::Node(_)
        | Unloaded::NodeCount(_)
        | Unloaded::NodeVotes { .. } => "quorum",
    }
}

/// Returns the setting or node that differs.
fn name<'r>(difference: &Unloaded<'r>) -> &'r str {
    match difference {
        Unloaded::Device => "quorum.device",
        Unloaded::Node(node) | Unloaded::NodeVotes { node, .. } => node,
        _ => setting(difference),
    }
}

fn describe(difference: &Unloaded<'_>, running: &RunningVotes) -> String {
    match *difference {
        Unloaded::Switch {
            setting,
            is_on_in_file,
        } => {
            let key = setting.trim_start_matches("quorum.");
            let (written, loaded) = if is_on_in_file {
                ("on", "off")
            } else {
                ("off", "on")
            };
            format!("`{key}` is {written} in the file but {loaded} at runtime")
        }
        Unloaded::ExpectedVotes(written) => format!(
            "the expected vote count is {written} in the file but {} at runtime",
            running.expected_votes
        ),
        Unloaded::Device => "it has a quorum device that is not in the file".to_owned(),
        Unloaded::Node(node) => format!("{} is online but not in the file", quote_value(node)),
        Unloaded::NodeCount(listed) => format!(
            "{} nodes are online, but the file lists only {listed}",
            running.members.len()
        ),
        Unloaded::NodeVotes {
            node,
            running,
            written,
        } => format!(
            "the vote count for {} is {written} in the file but {running} at runtime",
            quote_value(node)
        ),
    }
}

/// Returns the steps that load the file, after what the user must do so that they stop no service.
fn help(
    cx: &Context<'_>,
    conf: &ConfFile<'_>,
    running: &RunningVotes,
    differences: &[Unloaded<'_>],
) -> Help {
    // Another rule says how to correct these votes, and how to load them.
    let essential = conf.essential_members().unwrap_or_default();
    if conf.members().len() > 1 && !essential.is_empty() {
        return "correct the votes in corosync.conf before loading it, or a single node failure can leave the cluster without quorum".into();
    }

    if conf.is_two_node() && conf.members().len() > 2 {
        return "correct the votes in corosync.conf before loading it, or `two_node` lets a single node keep quorum".into();
    }

    let mut removed = Vec::new();
    for difference in differences {
        if let Unloaded::Node(node) = difference {
            removed.push(quote_value(node));
        }
    }
    let first = if !removed.is_empty() {
        &format!(
            "first stop the cluster on {}, or add what is missing to `nodelist` (otherwise a reload cuts off a running node)",
            prose_list(removed, "and")
        )
    } else if differences
        .iter()
        .any(|found| matches!(found, Unloaded::NodeCount(_)))
    {
        "first stop the cluster on any node that is missing from `nodelist`, or add the node there (otherwise a reload cuts off a running node)"
    } else if running.has_quorum_with(conf) {
        "check that the pending changes in corosync.conf are correct"
    } else {
        "first start the missing nodes, or the others will have no quorum once corosync.conf is loaded"
    };

    let mut settings: Vec<_> = differences.iter().map(setting).collect();
    if conf.quorum_device().is_some() && !running.has_device() {
        settings.push("quorum.device");
    }
    with_activation(first, cx.cluster, &settings)
}
