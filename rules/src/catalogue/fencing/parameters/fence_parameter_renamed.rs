//! `fence-parameter-renamed`: a fence device uses a parameter that Pacemaker 2.0 ignores

use cib_model::analysis::{Upgrade, UpgradeEffect};
use cib_model::cib::{Attr, AttributeSet, NvPair};
use cib_model::{Cluster, Version, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "fence-parameter-renamed",
    area: Area::Fencing,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A fence device uses a parameter that Pacemaker 2.0 ignores",
    why: "Pacemaker 1.1.6 renamed `pcmk_reboot_cmd` to `pcmk_reboot_action`, and similar parameters in the \
          same way. Pacemaker 2.0 reads only the new names. The upgrade to schema 3.0 renames them, except \
          `pcmk_poweroff_action`. It renames `pcmk_arg_map` to `pcmk_host_argument` only if the value starts \
          with `port:`, which it removes; otherwise it drops the parameter. Without the parameter, the device \
          uses its defaults: another action, or another argument.",
    remedy: "Write the new names before the upgrade: Pacemaker 1.1.6 and later read them. `cib-lint --fix` \
          renames the parameter, with `--unsafe-fixes` if the current release does not read both names.",
    references: &[
        references::FENCING,
        references::UPGRADE_TO_3,
        references::CHANGE_LOG,
    ],
    bad: &[Example::new(
        "The upgrade does not rename `pcmk_poweroff_action`",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-off" name="«pcmk_poweroff_action»" value="off"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    good: &[Example::new(
        "The new names",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-reboot" name="pcmk_reboot_action" value="off"/>
      <nvpair id="f-argument" name="pcmk_host_argument" value="plug"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::core(CoreCheck::Fencing, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade else { return };
    let cib = cx.cluster.cib;
    let templates = cib.templates();
    let templates = templates.map(|it| ("template", it.id.as_ref(), &it.instance_attributes));
    let primitives = cib.primitives();
    let primitives = primitives.map(|it| ("primitive", it.id.as_ref(), &it.instance_attributes));
    for (tag, id, sets) in templates.chain(primitives) {
        let id = id.map_or("", Attr::as_str);
        for set in sets {
            for pair in &set.pairs {
                let subject = Subject::new(tag, id);
                if let Some(finding) = finding(cx.cluster, upgrade, subject, set, pair) {
                    cx.report(finding);
                }
            }
        }
    }
}

fn finding(
    cluster: &Cluster<'_>,
    upgrade: Upgrade,
    subject: Subject,
    set: &AttributeSet<'_>,
    pair: &NvPair<'_>,
) -> Option<Finding> {
    let name = pair.name.as_ref()?;
    let retired = facts::retired_fence_parameter(name.as_str())?;
    let new = retired.to?;
    let kept = value_after_upgrade(pair.value.as_ref()?.as_str(), retired.value_prefix);
    let id = quote_value(&subject.id);
    let old = quote_value(name.as_str());
    let (severity, message) = match (upgrade.fate(retired)?, kept) {
        (UpgradeEffect::Rewritten(_), Some(_)) => (
            Severity::Info,
            format!("{id} sets {old}, which the upgrade will rename to `{new}`"),
        ),
        (UpgradeEffect::Rewritten(_), None) => (
            Severity::Warning,
            format!(
                "{id} sets {old}, which the upgrade will drop because it maps more than the port"
            ),
        ),
        (UpgradeEffect::Unread(release), _) => (
            Severity::Warning,
            format!(
                "{id} sets {old}, which Pacemaker {release} and later ignore: the new name is `{new}`"
            ),
        ),
        (UpgradeEffect::Deprecated(release), _) => (
            Severity::Info,
            format!(
                "{id} sets {old}, which is deprecated in Pacemaker {release} and later: the new name is `{new}`"
            ),
        ),
    };
    let finding = Finding::new(subject, name.span(), message).severity(severity);
    let Some(kept) = kept.filter(|_| set.pair(new).is_none()) else {
        return Some(finding.help(format!("remove {old}, and use `{new}` instead")));
    };

    let mut edits = cluster.edits();
    edits.set(name, new);
    if retired.value_prefix.is_some() {
        edits.set(pair.value.as_ref()?, kept);
    }
    let reads_both = retired
        .deprecated
        .is_some_and(|from| cluster.version >= from)
        && retired
            .removed
            .is_none_or(|removed| cluster.version < removed);
    let safety = if reads_both && retired.value_prefix.is_none() {
        Safety::Safe
    } else {
        Safety::Unsafe
    };
    let title = format!("rename {old} to `{new}`");
    Some(
        finding
            .help(title.clone())
            .fix(Fix::new(safety, title, edits)),
    )
}

/// Returns the part of the value that the upgrade keeps.
fn value_after_upgrade<'v>(value: &'v str, prefix: Option<&str>) -> Option<&'v str> {
    match prefix {
        Some(prefix) => value.strip_prefix(prefix),
        None => Some(value),
    }
}
