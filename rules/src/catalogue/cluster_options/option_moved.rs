//! `option-moved`: a former cluster option that is now a default

use cib_model::analysis::{RetiredOption, UpgradeEffect};
use cib_model::change::{Change, ChangeTarget};
use cib_model::cib::AttributeSet;
use cib_model::{Cluster, Version};

use crate::assumptions::Premise;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-moved",
    area: Area::ClusterOptions,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A former cluster option belongs in `rsc_defaults` or `op_defaults`",
    why: "The upgrade to schema 3.0 moves the option to `rsc_defaults` or `op_defaults`: into the \
          first set without a rule, or into a new set if the section is missing. The value is \
          lost if a set without a rule already has the name, or if the section exists without \
          such a set. The rule of the old set is lost, too. If the configuration already names a \
          newer schema, it is not rewritten, and that schema rejects the option. Without a schema, Pacemaker 2.0 \
          and later ignore it.",
    remedy: "Set the default in `rsc_defaults` or `op_defaults` before the upgrade: every release \
          since 1.0 reads it there.",
    references: &[
        references::CLUSTER_OPTIONS,
        references::RESOURCES,
        references::UPGRADE_TO_3,
    ],
    bad: &[Example::new(
        "The upgrade moves the option",
        r#"<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-stickiness" name="«default-resource-stickiness»" value="100"/>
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
    .for_target(Version::new(2, 0, 0))],
    good: &[Example::new(
        "The default in `rsc_defaults`",
        r#"<cib validate-with="pacemaker-2.10" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources/>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
"#,
    )
    .for_target(Version::new(2, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    has_fix: true,
    ..Traits::NOT_CORE
};

/// The defaults section and name that the upgrade moves a cluster option to.
struct Destination<'c> {
    section: &'static str,
    name: &'static str,
    value: &'c str,
    /// The spans and nvsets of the section, or `None` if the document lacks it.
    present: Option<&'c [AttributeSet<'c>]>,
}

fn check(cx: &mut Context<'_>) {
    for option in cx.retired_options() {
        if let Some(destination) = Destination::for_retired_option(cx.cluster, &option) {
            let finding = finding(&option, &destination).rests_on(cx, &[Premise::Pacemaker2]);
            cx.report(add_changes(cx.cluster, finding, &option, &destination));
        }
    }
}

fn finding(option: &RetiredOption<'_>, to: &Destination<'_>) -> Finding {
    let old = quote_value(option.name.as_str());
    let section = to.section;
    let name = to.name;
    let present = to.unconditional_sets().find_map(|set| set.pair(name));
    let (severity, message) = match option.fate {
        UpgradeEffect::Unread(release) | UpgradeEffect::Deprecated(release) => (
            Severity::Warning,
            format!(
                "{old} has no effect in Pacemaker {release} and later: `{name}` in `{section}` \
                 replaces it"
            ),
        ),
        UpgradeEffect::Rewritten(_) if present.is_some() => (
            Severity::Warning,
            format!("the upgrade removes {old}: `{section}` already has `{name}`"),
        ),
        UpgradeEffect::Rewritten(_)
            if to.present.is_some() && to.unconditional_sets().next().is_none() =>
        {
            (
                Severity::Warning,
                format!("the upgrade removes {old}: `{section}` has only sets with rules"),
            )
        }
        UpgradeEffect::Rewritten(_) if !option.set.rules.is_empty() => (
            Severity::Warning,
            format!("the upgrade moves {old} to `{section}`, but loses its rule"),
        ),
        UpgradeEffect::Rewritten(_) => (
            Severity::Info,
            format!("the upgrade moves {old} to `{name}` in `{section}`"),
        ),
    };
    let subject = Subject::new("option", option.name.as_str());
    let finding = Finding::new(subject, option.name.span(), message).severity(severity);
    match present {
        Some(pair) => finding
            .related(pair.place.tag, "this value remains")
            .help(format!("remove {old}")),
        None => finding.help(format!("set `{name}` in `{section}` instead")),
    }
}

/// Adds the changes that move the option, or remove it if the default exists. An option with a rule stays.
fn add_changes(
    cluster: &Cluster<'_>,
    finding: Finding,
    option: &RetiredOption<'_>,
    to: &Destination<'_>,
) -> Finding {
    if !option.set.rules.is_empty() {
        return finding;
    }

    let removal = Change::unset(ChangeTarget::ClusterOptions, option.name.as_str());
    let mut finding = finding.fix_by(removal);
    if to
        .unconditional_sets()
        .any(|set| set.pair(to.name).is_some())
    {
        return finding;
    }

    let is_read = option
        .retired
        .removed
        .is_none_or(|removed| cluster.version < removed);
    if is_read && option.retired.new_value.is_none() {
        finding.safety_of_changes = Some(Safety::Safe);
    }
    let among = match to.section {
        "op_defaults" => ChangeTarget::OperationDefaults,
        _ => ChangeTarget::ResourceDefaults,
    };
    finding.fix_by(Change::set(among, to.name, to.value))
}

impl<'c> Destination<'c> {
    fn for_retired_option(cluster: &Cluster<'c>, option: &RetiredOption<'c>) -> Option<Self> {
        let configuration = cluster.cib.configuration.as_ref()?;
        let section = option.retired.section?;
        let written = option.pair.value.as_ref()?.as_str();
        let present = if section == "op_defaults" {
            let section = configuration.op_defaults.as_ref();
            section.map(|section| &section.meta_attributes[..])
        } else {
            let section = configuration.rsc_defaults.as_ref();
            section.map(|section| &section.meta_attributes[..])
        };
        Some(Self {
            section,
            name: option.retired.to?,
            value: option.retired.new_value.unwrap_or(written),
            present,
        })
    }

    /// Returns the sets of the section that have no rule and are not references.
    fn unconditional_sets(&self) -> impl Iterator<Item = &'c AttributeSet<'c>> {
        let sets = self.present.into_iter().flatten();
        sets.filter(|set| set.rules.is_empty() && set.id_ref.is_none())
    }
}
