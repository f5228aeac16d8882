//! `no-quorum-policy-invalid`: `no-quorum-policy` has an invalid value

use cib_model::text::{quote_value, suggest};
use cib_model::{Version, facts};

use crate::finding::describe_setting;
use crate::prelude::*;
use crate::shared::no_quorum::replace_ignore;

pub(crate) const RULE: Rule = Rule {
    id: "no-quorum-policy-invalid",
    area: Area::Quorum,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "`no-quorum-policy` has an invalid value",
    why: "Pacemaker logs an error and uses the default, `stop`: without quorum, it stops all \
          resources.",
    remedy: "Write a value that the release supports, or remove the option. `cib-lint --fix --unsafe-fixes` \
          writes the value that was probably meant; the cluster then follows that policy instead of stopping \
          all resources.",
    references: &[references::CLUSTER_OPTIONS, references::VOTEQUORUM],
    bad: &[
        Example::new(
            "A misspelt value",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«frezee»"/>
  </cluster_property_set>
</crm_config>
"#,
        ),
        Example::new(
            "A value that is new in a later release",
            r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«fence»"/>
  </cluster_property_set>
</crm_config>
"#,
        )
        .for_pacemaker(Version::new(2, 1, 5)),
    ],
    good: &[Example::new(
        "A valid value",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
  </cluster_property_set>
</crm_config>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Quorum, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(setting) = cluster.option("no-quorum-policy") else {
        return;
    };
    let Some(option) = facts::cluster_option("no-quorum-policy") else {
        return;
    };

    let value = setting.value.as_str();
    let named = option
        .values
        .iter()
        .find(|known| known.name.eq_ignore_ascii_case(value));
    let known = || {
        option
            .values
            .iter()
            .filter(|known| known.since <= cluster.version)
            .map(|known| known.name)
    };
    let message = match named {
        Some(named) if named.since <= cluster.version => return,
        Some(named) => format!(
            "quorum policy {} needs Pacemaker {} or later: Pacemaker {} falls back to `stop`",
            quote_value(value),
            named.since,
            cluster.version
        ),
        None => format!(
            "`no-quorum-policy` has invalid value {}, so Pacemaker uses the default, `stop`",
            quote_value(value)
        ),
    };
    // `ignore` would only be another mistake.
    let meant = suggest(value, known())
        .or_else(|| known().find(|policy| is_form_of(policy, value)))
        .filter(|meant| *meant != "ignore" || cluster.is_before_corosync_2());
    let help = match meant {
        Some(meant) => Help::question(format!("did you mean `no-quorum-policy={meant}`?")),
        None => replace_ignore(cluster).0.into(),
    };
    let mut finding = Finding::for_option(&setting, message)
        .help(help)
        .needs_fencing_if(meant == Some("ignore"));
    if let Some(meant) = meant.filter(|meant| matches!(*meant, "stop" | "freeze" | "demote")) {
        let mut edits = cluster.edits();
        edits.set(setting.value, meant);
        let title = describe_setting(setting.name, meant);
        finding = finding.fix(Fix::new(Safety::Unsafe, title, edits));
    }
    cx.report(finding);
}

/// Returns whether a value is another form of the verb that names a policy, such as `stopped` or `frozen`.
fn is_form_of(policy: &str, value: &str) -> bool {
    let value = value.to_ascii_lowercase();
    let ending = value.strip_prefix(policy.trim_end_matches('e'));
    matches!(ending, Some("ed" | "ped" | "ing" | "ping"))
        || (policy == "freeze" && value.starts_with("froze"))
}
