//! `set-with-several-rules`: a set has several rules, but Pacemaker 3.0 uses only the first

use cib_model::analysis::Upgrade;
use cib_model::cib::{Attr, NvPair, ScopedSet};
use cib_model::{Cluster, Span, Version};

use crate::finding::{Finding, describe_scope};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "set-with-several-rules",
    area: Area::Rules,
    category: Category::Upgrade,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A set has several rules, but Pacemaker 3.0 uses only the first",
    why: "No schema allows more than one rule in a set of options. Before Pacemaker 3.0, the set applies if \
          any of its rules is true; Pacemaker 2.1.8 and later warn about this. Pacemaker 3.0 ignores all \
          rules after the first, so the set no longer applies where only those are true.",
    remedy: "Combine the rules into one with `boolean-op=\"or\"`, or write one set for each rule. `cib-lint \
          --fix` combines them, which is safe before Pacemaker 3.0, because the meaning stays the same; later \
          releases need `--unsafe-fixes`, too.",
    references: &[references::RULES, references::CHANGE_LOG],
    bad: &[Example::new(
        "The second rule is ignored",
        r##"<cib validate-with="none">
  <configuration>
    <resources>
      <primitive id="db" class="ocf" provider="example" type="database">
        <instance_attributes id="db-params">
          <rule id="on-node1">
            <expression id="on-node1-e" attribute="#uname" operation="eq" value="node1"/>
          </rule>
          <«rule» id="on-node2">
            <expression id="on-node2-e" attribute="#uname" operation="eq" value="node2"/>
          </rule>
          <nvpair id="db-params-port" name="port" value="5432"/>
        </instance_attributes>
      </primitive>
    </resources>
  </configuration>
</cib>
"##,
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "One combined rule",
        r##"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <rule id="on-either" boolean-op="or">
        <expression id="on-node1" attribute="#uname" operation="eq" value="node1"/>
        <expression id="on-node2" attribute="#uname" operation="eq" value="node2"/>
      </rule>
      <nvpair id="db-params-port" name="port" value="5432"/>
    </instance_attributes>
  </primitive>
</resources>
"##,
    )
    .for_target(Version::new(3, 0, 0))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx
        .upgrade
        .filter(|upgrade| upgrade.reaches(Version::new(2, 1, 8)))
    else {
        return;
    };

    let ignored = upgrade.reaches(Version::new(3, 0, 0));
    for held in cx.cluster.scoped_sets() {
        let [first, second, ..] = &held.set.rules[..] else {
            continue;
        };

        let holder = describe_scope(held.holder);
        let (message, severity) = if ignored {
            let message =
                format!("a set of {holder} has several rules: Pacemaker 3.0 uses only the first");
            (message, Severity::Warning)
        } else {
            let message = format!(
                "a set of {holder} has several rules, which is deprecated since Pacemaker 2.1.8"
            );
            (message, Severity::Info)
        };
        let mut finding = Finding::for_nvset(held, second.place.tag, message)
            .severity(severity)
            .related(first.place.tag, "the first rule")
            .help("combine the rules into one with `boolean-op=\"or\"`");
        if let Some(fix) = combine_rules_fix(cx.cluster, &held, upgrade) {
            finding = finding.fix(fix);
        }
        cx.report(finding);
    }
}

/// Builds the fix that wraps all rules of the set in one `or` rule. Returns `None` if pairs lie between them.
fn combine_rules_fix(cluster: &Cluster<'_>, held: &ScopedSet<'_>, upgrade: Upgrade) -> Option<Fix> {
    let first = held.set.rules.first()?;
    let last = held.set.rules.last()?;
    let start = first.place.whole.start();
    let end = last.place.whole.end();
    let within = |pair: &NvPair<'_>| (start..end).contains(&pair.place.whole.start());
    if held.set.pairs.iter().any(within) {
        return None;
    }

    let set = held.set.id.as_ref().map_or("set", Attr::as_str);
    let id = cluster.free_id(&format!("{set}-any"));
    // Older schemas require a score, which has no effect here.
    let score = if upgrade.may_write(Version::new(3, 9, 0)) {
        ""
    } else {
        " score=\"0\""
    };
    let mut edits = cluster.edits();
    let before = format!("<rule id=\"{id}\" boolean-op=\"or\"{score}>");
    edits.replace(Span::new(start, start), before);
    edits.replace(Span::new(end, end), "</rule>".to_owned());
    let safety = if cluster.version < Version::new(3, 0, 0) {
        Safety::Safe
    } else {
        Safety::Unsafe
    };
    Some(Fix::new(
        safety,
        "combine the rules into one with `boolean-op=\"or\"`",
        edits,
    ))
}
