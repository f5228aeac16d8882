//! `option-value-invalid`: an invalid value, for which Pacemaker uses the default

use cib_model::Version;
use cib_model::cluster::OptionSetting;
use cib_model::facts::{ClusterOption, OptionKind, retired_option_value};
use cib_model::text::{quote_value, suggest};

use crate::finding::describe_setting;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-value-invalid",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A cluster option has an invalid value",
    why: "Pacemaker logs an error and uses the default, as if the option were not set: \
          `maintenance-mode=\"ture\"` does not turn on maintenance mode, and `stonith-timeout=\"2 \
          days\"` leaves the timeout at one minute.",
    remedy: "Write a value of the right type: `true` or `false`; a time such as `90s`, `5min` or \
          `PT1H` (days are not supported); a whole number; a percentage with its sign; or one of \
          the words that the option accepts.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "A misspelt boolean",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-lock" name="shutdown-lock" value="«ture»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "An empty value",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-symmetric" name="symmetric-cluster" value="«»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "Valid ways to write booleans",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-maintenance" name="maintenance-mode" value="No"/>
    <nvpair id="opt-symmetric" name="symmetric-cluster" value="1"/>
    <nvpair id="opt-startup" name="startup-fencing" value="ON"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

/// The option that has its own rule, which also explains its default.
const OPTION_WITH_OWN_RULE: &str = "no-quorum-policy";

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for OptionSetting {
        option,
        setting,
        hidden_by,
        ..
    } in cluster.option_settings()
    {
        let value = setting.value.as_str();
        let is_read = option.read(value, cluster.version).is_some();
        let is_renamed = retired_option_value(option.name, value).is_some();
        let is_others = is_renamed || option.name == OPTION_WITH_OWN_RULE;
        if is_read || is_others || hidden_by.is_some() {
            continue;
        }
        let Some(default) = option.default_in(cluster.version) else {
            continue;
        };

        let name = quote_value(setting.name);
        let later = option.values.iter().find(|known| known.name == value);
        let message = match later {
            _ if value.is_empty() => {
                format!("{name} is empty: Pacemaker uses the default, `{default}`")
            }
            Some(later) => format!(
                "{name} cannot be {} before Pacemaker {}: {} uses the default, `{default}`",
                quote_value(value),
                later.since,
                cluster.version
            ),
            None => format!(
                "{name} cannot be {}: Pacemaker uses the default, `{default}`",
                quote_value(value)
            ),
        };
        let mut finding = Finding::for_option(&setting, message);
        let meant = suggest_value(option, value, cluster.version);
        finding = match &meant {
            Some(meant) => finding.help(format!("did you mean `{meant}`?")),
            None => finding.help(help(option, cluster.version)),
        };
        if let Some(meant) = meant {
            let mut edits = cluster.edits();
            edits.set(setting.value, &meant);
            let title = describe_setting(setting.name, &meant);
            finding = finding.fix(Fix::new(Safety::Unsafe, title, edits));
        }
        cx.report(finding);
    }
}

/// Suggests a valid value that is close to the invalid one.
fn suggest_value(option: &ClusterOption, value: &str, release: Version) -> Option<String> {
    let value = value.trim_ascii();
    let as_it_is = Some(value).filter(|value| option.read(value, release).is_some());
    let nearest = match option.kind {
        // `t` and `0n` are too short for a guess.
        OptionKind::Boolean if value.len() > 2 => {
            suggest(value, ["true", "false", "yes", "off"].into_iter())
        }
        OptionKind::Enum => suggest(value, allowed_values(option, release)),
        _ => None,
    };
    let percentage = || {
        let is_number = !value.is_empty() && value.bytes().all(|byte| byte.is_ascii_digit());
        (option.kind == OptionKind::Percentage && is_number).then(|| format!("{value}%"))
    };
    as_it_is.or(nearest).map(str::to_owned).or_else(percentage)
}

fn allowed_values(option: &ClusterOption, release: Version) -> impl Iterator<Item = &'static str> {
    let known = option.values.iter();
    known
        .filter(move |value| value.since <= release)
        .map(|value| value.name)
}

fn help(option: &ClusterOption, release: Version) -> String {
    match option.kind {
        OptionKind::Boolean => "write `true` or `false`".to_owned(),
        OptionKind::Duration | OptionKind::Timeout => {
            "write a time such as `90s`, `5min` or `2h`".to_owned()
        }
        OptionKind::Percentage => "write a percentage such as `80%`".to_owned(),
        OptionKind::Enum => {
            let words: Vec<_> = allowed_values(option, release).collect();
            format!("write one of {}", words.join(", "))
        }
        _ if option.lowest().is_some_and(|min| min > 0) => {
            "write a whole number above 0, or `INFINITY`".to_owned()
        }
        _ => "write a whole number".to_owned(),
    }
}
