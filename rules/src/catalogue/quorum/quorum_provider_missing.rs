//! `quorum-provider-missing`: no valid quorum provider is set in corosync.conf

use cib_model::Span;
use cib_model::corosync::Generation;
use cib_model::text::{quote_value, suggest};

use crate::prelude::*;
use crate::shared::corosync::{ConfFile, confs_with_whole_quorum};

pub(crate) const RULE: Rule = Rule {
    id: "quorum-provider-missing",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "No valid quorum provider is set in corosync.conf",
    why: "Without a quorum provider, corosync does not report whether the cluster has quorum. Pacemaker 2.1 then logs \"Corosync quorum is not configured\", elects no DC and starts no resources. With an unknown provider, corosync itself refuses to start. \
          The only provider is `corosync_votequorum`. Corosync 1 needed none, because Pacemaker ran as its \
          plugin. In a file written for corosync 1, \
          the outdated settings are not reported separately. This finding is an info if the cluster is known to run corosync 1.",
    remedy: "Add `quorum { provider: corosync_votequorum }` on all nodes, with one statement per \
          line.",
    references: &[references::VOTEQUORUM, references::COROSYNC_CONF],
    bad: &[Example::with_files(
        "No section `quorum`",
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
        "A quorum provider",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
}
quorum {
  provider: corosync_votequorum
}
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info, Severity::Warning],
    ..Traits::STOPS_COROSYNC
};

const NAME: &str = "quorum.provider";

fn check(cx: &mut Context<'_>) {
    for conf in confs_with_whole_quorum(cx) {
        let quorum = conf.section("quorum");
        let Some(place) = quorum.or_else(|| conf.section("totem")) else {
            continue;
        };

        let provider = conf.value(NAME);
        let known = provider.and_then(|entry| Some((entry, conf.known_key(entry)?)));
        let finding = match known {
            Some((entry, key)) if key.kind.allows(entry.value) || entry.is_hidden() => continue,
            Some((entry, _)) => {
                let message = format!(
                    "{} is not a valid quorum provider, so corosync refuses to start",
                    quote_value(entry.value)
                );
                Finding::for_corosync_value(conf, entry, message)
            }
            // Another rule reports a misspelt name.
            None if has_misspelt_provider_key(conf) => continue,
            None if conf.is_for_corosync_1() => {
                cx.report(corosync_1_finding(cx, conf, place.span));
                continue;
            }
            None => {
                let message =
                    "no quorum provider is set, so Pacemaker will not start any resources";
                Finding::for_corosync_setting(conf.file, NAME, place.span, message)
            }
        };
        // As a plugin of corosync 1, Pacemaker counted the votes itself.
        let is_plugin = conf.generation() == Generation::Older && quorum.is_none();
        let severity = if is_plugin {
            Severity::Warning
        } else {
            Severity::Error
        };
        cx.report(
            finding
                .severity(severity)
                .help("set `provider: corosync_votequorum` in the `quorum` section")
                .needs_fencing_if(conf.is_two_node()),
        );
    }
}

fn corosync_1_finding(cx: &Context<'_>, conf: &ConfFile<'_>, span: Span) -> Finding {
    let message = "this file was written for corosync 1 and relies on the Pacemaker plugin for quorum: with corosync 2 and later, Pacemaker will not start any resources";
    let help = "before moving to corosync 2 or later, create a new corosync.conf with a `nodelist` and the `corosync_votequorum` quorum provider";
    let runs_corosync_1 = conf.release().is_some() || cx.cluster.is_before_corosync_2();
    Finding::for_corosync_setting(conf.file, NAME, span, message)
        .severity(if runs_corosync_1 {
            Severity::Info
        } else {
            Severity::Warning
        })
        .help(help)
        .edits_settings(&[])
}

fn has_misspelt_provider_key(conf: &ConfFile<'_>) -> bool {
    conf.entries().iter().any(|entry| {
        let section = conf.known_section(entry);
        section.is_some_and(|section| section.path == "quorum")
            && suggest(entry.key, std::iter::once("provider")).is_some()
    })
}
