//! `option-misspelt`: a cluster option's name is misspelt

use cib_model::cib::Attr;
use cib_model::value::{Boolean, Scalar as _};

use crate::finding::describe_replacement;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "option-misspelt",
    area: Area::ClusterOptions,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A cluster option's name is misspelt",
    why: "Pacemaker finds its options only by their exact names. It ignores a misspelt one without a log \
          message, and `crm_verify` does not report it. The intended option keeps its default, or the value \
          that it has elsewhere.",
    remedy: "Write the name as Pacemaker does: in lower case and with hyphens. Names that resemble no option \
          are not reported, because agents and administrators store their own values among the options \
          (`hana_prd_site_mode`, `azure-events_globalPullState`, `redis_REPL_INFO`).",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "An extra letter",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-recheck" name="«cluster-recheck-intervall»" value="5min"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "An underscore instead of a hyphen",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-policy" name="«no_quorum-policy»" value="freeze"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
    ],
    good: &[Example::new(
        "Correct names",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-maintenance" name="maintenance-mode" value="true"/>
    <nvpair id="opt-policy" name="no-quorum-policy" value="freeze"/>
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

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for pair in cluster.cib.property_sets().flat_map(|set| &set.pairs) {
        let Some(name) = &pair.name else { continue };
        let Some(meant) = cluster.suggest_option(name.as_str()) else {
            continue;
        };

        let setting = cluster.option(meant.name);
        let current = match setting {
            Some(setting) if setting.is_hidden() => None,
            Some(setting) => Some(setting.value.as_str()),
            None => meant.default_in(cluster.version),
        };
        // An old name has no effect beside the new one.
        let in_effect = setting.map_or(meant.name, |setting| setting.name);
        let effect = match current {
            Some(current) => format!("`{in_effect}` stays {}", quote_value(current)),
            None => format!("`{in_effect}` does not change"),
        };
        let message = format!(
            "{} is not a cluster option: {effect}",
            quote_value(name.as_str())
        );
        let subject = Subject::new("option", name.as_str());
        let mut finding = Finding::new(subject, name.span(), message)
            .help(Help::question(format!("did you mean `{in_effect}`?")));
        if setting.is_none() {
            // A switch could turn fencing on or off, or stop all resources, so the user must decide.
            let value = pair.value.as_ref().map_or("", Attr::as_str);
            let is_switch = Boolean::read(value).is_ok()
                || value == "ignore"
                || meant.name.ends_with("watchdog-timeout");
            let safety = if is_switch {
                Safety::Manual
            } else {
                Safety::Unsafe
            };
            finding =
                finding.needs_fencing_if(meant.name == "no-quorum-policy" && value == "ignore");
            let mut edits = cluster.edits();
            edits.set(name, meant.name);
            let title = describe_replacement(name.as_str(), meant.name);
            finding = finding.fix(Fix::new(safety, title, edits));
        }
        cx.report(finding);
    }
}
