//! `option-value-hidden`: a cluster option is always overridden by another value

use cib_model::Version;
use cib_model::cib::Setting;
use cib_model::cluster::OptionSetting;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-value-hidden",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A cluster option is always overridden by another value",
    why: "The set `cib-bootstrap-options` always wins, whatever the scores and rules. Of the \
          others, the set with the highest score wins, and within a set the first value of a \
          name. If an option is set under its old and its new name, such as `stonith-enabled` and \
          `fencing-enabled`, the new name wins in a release that supports it. Pacemaker does not \
          report the value that loses, which is often the latest change.",
    remedy: "Keep one value. For a value that changes with time, use a set with a rule and a \
          higher score. Put the normal value into another set that is not called \
          `cib-bootstrap-options`.",
    references: &[references::CLUSTER_OPTIONS, references::RULES],
    bad: &[Example::new(
        "`cib-bootstrap-options` wins over a higher score",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-policy" name="no-quorum-policy" value="stop"/>
  </cluster_property_set>
  <cluster_property_set id="site-options" score="1000">
    <nvpair id="site-policy" name="no-quorum-policy" value="«freeze»"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    good: &[Example::new(
        "A rule with a higher score",
        r#"<crm_config>
  <cluster_property_set id="site-options" score="1">
    <nvpair id="site-policy" name="no-quorum-policy" value="stop"/>
  </cluster_property_set>
  <cluster_property_set id="later" score="1000">
    <rule id="later-rule" boolean-op="and" score="0">
      <date_expression id="later-date" operation="gt" start="2020-01-01"/>
    </rule>
    <nvpair id="later-policy" name="no-quorum-policy" value="freeze"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for value in cluster.option_settings() {
        let Some((winner, winning_set)) = value.hidden_by else {
            continue;
        };

        // Two references to one pair are one value. Another rule reports options that Pacemaker writes.
        let is_same = std::ptr::eq(winner.pair, value.setting.pair);
        if is_same
            || value.option.by_cluster
            || is_equivalent_value(&value, &winner, cluster.version)
        {
            continue;
        }

        let name = quote_value(value.setting.name);
        let is_same_name = winner.name == value.setting.name;
        let is_same_set = std::ptr::eq(winning_set, value.set);
        if is_reported_by_upgrade_rule(cx, is_same_name, is_same_set) {
            continue;
        }

        let id = winning_set.id();
        let what = if value.setting.is_hidden() {
            format!("this value of {name}")
        } else {
            format!(
                "the value {} of {name}",
                quote_value(value.setting.value.as_str())
            )
        };
        let message = match (is_same_name, is_same_set) {
            (false, _) => format!(
                "{what} has no effect: {} is set, too",
                quote_value(winner.name)
            ),
            (true, true) => format!("{what} has no effect: the same set has an earlier value"),
            (true, false) if value.setting.conditional => format!(
                "{what} has no effect, even when its rule applies: the set {} wins",
                quote_value(id)
            ),
            (true, false) => format!("{what} has no effect: the set {} wins", quote_value(id)),
        };
        let help = if is_same_name {
            format!("keep only one value of {name}")
        } else {
            format!("keep only one value, as {}", quote_value(winner.name))
        };
        cx.report(
            Finding::for_option(&value.setting, message)
                .related(winner.value.span(), "this value is used")
                .help(help),
        );
    }
}

fn is_equivalent_value(value: &OptionSetting<'_>, winner: &Setting<'_>, release: Version) -> bool {
    let hidden = value.setting.value.as_str();
    let winning = winner.value.as_str();
    let option = value.option;
    let read = |text: &str| {
        option
            .read(text, release)
            .or_else(|| option.read(option.default_in(release)?, release))
    };
    hidden == winning || read(hidden) == read(winning)
}

/// Returns whether an upgrade rule already reports the overridden value.
fn is_reported_by_upgrade_rule(cx: &Context<'_>, is_same_name: bool, is_same_set: bool) -> bool {
    let Some(upgrade) = cx.upgrade else {
        return false;
    };
    if is_same_name {
        is_same_set && upgrade.transforms(Version::new(4, 0, 0))
    } else {
        upgrade.reaches(Version::new(3, 0, 2))
    }
}
