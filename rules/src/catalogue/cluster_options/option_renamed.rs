//! `option-renamed`: a cluster option with an old name

use cib_model::analysis::{RetiredOption, UpgradeEffect};
use cib_model::cib::NvPair;
use cib_model::value::Duration;
use cib_model::{Version, facts};

use crate::assumptions::Premise;
use crate::prelude::*;
use crate::shared::timeouts::TimeoutAdvice;
use crate::shared::watchdog::watchdog_option;

pub(crate) const RULE: Rule = Rule {
    id: "option-renamed",
    area: Area::ClusterOptions,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A cluster option is renamed, now or after the upgrade",
    why: "The upgrade from a schema before 3.0 renames `no_quorum_policy` to `no-quorum-policy`, and from a \
          schema before 4.0 `crmd-integration-timeout` to `join-integration-timeout`. If the configuration \
          already names a newer schema, it is not rewritten, and Pacemaker ignores the old name. Pacemaker \
          3.0.2 renamed `stonith-enabled` to `fencing-enabled`, and similar options: the old names are \
          deprecated, but still work. If one set has both names, the new name wins before the upgrade, and the \
          first one afterwards.",
    remedy: "Write the new name when every node runs a release that supports it. If both are set, \
          remove the old one.",
    references: &[
        references::CLUSTER_OPTIONS,
        references::UPGRADE_TO_3,
        references::UPGRADE_TO_4,
        references::CHANGE_LOG,
    ],
    bad: &[Example::new(
        "An old name with underscores",
        r#"<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-policy" name="«no_quorum_policy»" value="freeze"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(2, 1, 5))],
    good: &[Example::new(
        "The release still uses these names",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-stonith-enabled" name="stonith-enabled" value="true"/>
    <nvpair id="opt-integration" name="join-integration-timeout" value="5min"/>
  </cluster_property_set>
</crm_config>
"#,
    )
    .for_target(Version::new(3, 0, 1))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    report_underscores(cx);
    for option in cx.retired_options() {
        let renamed = option
            .retired
            .to
            .filter(|_| option.retired.section.is_none());
        if let Some(new) = renamed {
            let finding = finding(cx, &option, new).rests_on(cx, &[Premise::Pacemaker2]);
            cx.report(finding);
        }
    }
}

/// Reports the names with underscores that the schemas of Pacemaker 2 reject, if the input does not show its schema.
fn report_underscores(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let is_pacemaker_2 = cluster.option("dc-version").is_some()
        && (Version::new(2, 0, 0)..Version::new(3, 0, 0)).contains(&cluster.version);
    if !is_pacemaker_2 || cluster.cib.validate_with.is_some() || cx.upgrade.is_some() {
        return;
    }

    let pairs = cluster.cib.property_sets().flat_map(|set| &set.pairs);
    for pair in pairs {
        let Some(name) = &pair.name else { continue };
        let new = name.as_str().replace('_', "-");
        if facts::retired_option(name.as_str(), "").is_some_and(|old| old.to == Some(&new)) {
            let message = format!(
                "Pacemaker 2 rejects {} unless the CIB has an old schema: it was renamed to `{new}`",
                quote_value(name.as_str())
            );
            let subject = Subject::new("option", name.as_str());
            let finding = Finding::new(subject, name.span(), message).severity(Severity::Warning);
            let finding = finding.help(format!("rename the option to `{new}`"));
            cx.report(finding.needs_fencing_if(ignores_quorum(pair, &new)));
        }
    }
}

fn finding(cx: &Context<'_>, option: &RetiredOption<'_>, new: &str) -> Finding {
    let old = quote_value(option.name.as_str());
    let overtaken = later_pair_with_new_name(option, new);
    let (severity, message) = match (option.fate, overtaken) {
        (UpgradeEffect::Rewritten(_), Some(_)) => (
            Severity::Warning,
            format!(
                "the upgrade renames {old} to `{new}`: its value then replaces that of `{new}`"
            ),
        ),
        (UpgradeEffect::Rewritten(_), None) => (
            Severity::Info,
            format!("the upgrade renames {old} to `{new}`"),
        ),
        (UpgradeEffect::Unread(release), _) => (
            Severity::Warning,
            format!(
                "{old} has no effect in Pacemaker {release} and later: it was renamed to `{new}`"
            ),
        ),
        (UpgradeEffect::Deprecated(release), _) => (
            Severity::Info,
            format!(
                "{old} is deprecated in Pacemaker {release} and later: it was renamed to `{new}`"
            ),
        ),
    };
    let subject = Subject::new("option", option.name.as_str());
    let mut finding = Finding::new(subject, option.name.span(), message).severity(severity);
    if let Some(name) = overtaken.and_then(|pair| pair.name.as_ref()) {
        finding = finding.related(name.span(), "this value is used until the upgrade");
    }
    // A command would bring back today's value after the user has raised it, and Pacemaker would exit.
    let must_be_raised = new == "fencing-watchdog-timeout" && {
        let name = watchdog_option(cx.cluster);
        let least = Duration::from_seconds(0);
        let timeouts = TimeoutAdvice::new(cx);
        let mut values = timeouts.chain.values.iter();
        values.any(|it| it.name == name && timeouts.value(&name, least) > it.value)
    };
    let is_unread = matches!(option.fate, UpgradeEffect::Unread(_));
    add_help_and_fix(cx, option, new, finding)
        .after_first_step(must_be_raised)
        .needs_fencing_if(is_unread && ignores_quorum(option.pair, new))
}

/// Returns whether the pair would let a partition without quorum continue under its new name.
fn ignores_quorum(pair: &NvPair<'_>, new: &str) -> bool {
    new == "no-quorum-policy"
        && pair
            .value
            .as_ref()
            .is_some_and(|value| value.as_str() == "ignore")
}

/// Returns the pair with the new name, if it follows the old name in the same set.
fn later_pair_with_new_name<'c>(option: &RetiredOption<'c>, new: &str) -> Option<&'c NvPair<'c>> {
    let after = option
        .set
        .pairs
        .iter()
        .skip_while(|pair| !std::ptr::eq(*pair, option.pair));
    after.skip(1).find(|pair| pair.is_named(new))
}

fn add_help_and_fix(
    cx: &Context<'_>,
    option: &RetiredOption<'_>,
    new: &str,
    finding: Finding,
) -> Finding {
    let mut with_new = cx
        .cluster
        .cib
        .property_sets()
        .filter(|set| set.pair(new).is_some());
    let mut edits = cx.cluster.edits();
    match with_new.next() {
        Some(set) if !set.rules.is_empty() || with_new.next().is_some() => {
            finding.help(format!("keep only one value, as `{new}`"))
        }
        Some(_) => {
            edits.remove(option.pair.place);
            let title = format!("remove the old name: `{new}` is set, too");
            finding
                .help(format!("remove the old name: `{new}` is set, too"))
                .fix(Fix::new(rename_safety(cx, option, new), title, edits))
        }
        None => {
            edits.set(option.name, new);
            finding
                .help(format!(
                    "after all nodes are upgraded, rename the option to `{new}`"
                ))
                .fix(Fix::new(
                    rename_safety(cx, option, new),
                    format!("rename the option to `{new}`"),
                    edits,
                ))
        }
    }
}

/// Returns the safety of renaming the option. It is safe if the running release reads both names. If that release does
/// not read the new name, the rename must wait for the upgrade.
fn rename_safety(cx: &Context<'_>, option: &RetiredOption<'_>, new: &str) -> Safety {
    let running = cx.cluster.version;
    let since = facts::cluster_option(new).map(|option| option.since);
    let reads_new = since.is_some_and(|since| cx.cluster.surely_runs(since));
    if since.is_some_and(|since| running < since) {
        // The running release would ignore the renamed option.
        return Safety::Manual;
    }
    let reads_old = option
        .retired
        .removed
        .is_none_or(|removed| running < removed);
    if reads_new && reads_old {
        Safety::Safe
    } else {
        Safety::Unsafe
    }
}
