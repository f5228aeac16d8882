//! `parameter-given-twice`: a parameter is set under both its old and new names

use cib_model::cib::Setting;
use cib_model::cluster::KnownParameter;
use foldhash::{HashSet, HashSetExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "parameter-given-twice",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A parameter is set under both its old and new names",
    why: "Both names mean the same parameter, and the agent uses only one value. For a fence device, this is \
          the value that Pacemaker happens to write last: a new address or password may or may not take \
          effect. Other agents may use either value.",
    remedy: "Keep the new name with the intended value, and remove the old one. `cib-lint --fix \
          --unsafe-fixes` does that if both have the same value. The resource then restarts, as always when \
          its parameters change.",
    references: &[references::FENCING_LIBRARY],
    bad: &[Example::new(
        "Two addresses",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ip" name="ip" value="192.168.1.1"/>
      <nvpair id="f-ipaddr" name="«ipaddr»" value="192.168.1.2"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-password_script" name="password_script" value="/root/say-password"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "One name for each parameter",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_ipmilan">
    <instance_attributes id="f-params">
      <nvpair id="f-ipaddr" name="ipaddr" value="192.168.1.1"/>
      <nvpair id="f-username" name="username" value="root"/>
      <nvpair id="f-password_script" name="password_script" value="/root/say-password"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    uses_agent_metadata: true,
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut reported = HashSet::new();
    for (primitive, parameters) in cx.primitives_with_old_names().iter() {
        for known in parameters {
            let Some((old, other)) = duplicate_settings(known) else {
                continue;
            };
            if !reported.insert(std::ptr::from_ref(old.pair)) {
                continue;
            }

            let is_hidden = old.is_hidden() || other.is_hidden();
            let is_same = !is_hidden && old.value.as_str() == other.value.as_str();
            let values = match (is_same, is_hidden) {
                (true, _) => "with the same value",
                (false, true) => "one of them with a hidden value",
                (false, false) => "with different values, and only one applies",
            };
            let message = format!(
                "{} and {} of {} are the same parameter, {values}",
                quote_value(old.name),
                quote_value(other.name),
                quote_value(primitive.id())
            );
            let value = if is_same {
                ""
            } else {
                ", with the intended value"
            };
            let subject = Subject::new("primitive", primitive.id());
            let mut finding = Finding::new(subject, old.name_span(), message)
                .related(other.name_span(), "the other name")
                .help(format!(
                    "keep only {}{value}",
                    quote_value(&known.parameter.name)
                ));
            if is_same {
                finding = finding.severity(Severity::Info).fix_by_removing(
                    cluster,
                    old.pair,
                    Safety::Unsafe,
                );
            }
            cx.report(finding);
        }
    }
}

/// Returns the setting under a deprecated name and the one under another name, if both exist.
fn duplicate_settings<'c>(known: &KnownParameter<'_, 'c>) -> Option<(Setting<'c>, Setting<'c>)> {
    let certain: Vec<_> = known
        .settings
        .iter()
        .filter(|(it, _)| !it.conditional)
        .collect();
    let (old, name) = certain.iter().find_map(|(setting, written)| {
        let is_old = written.name != known.parameter.name;
        is_old.then_some((*setting, &written.name))
    })?;
    let mut others = certain.iter().filter(|(_, written)| written.name != *name);
    Some((old, others.next()?.0))
}
