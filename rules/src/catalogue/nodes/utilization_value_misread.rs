//! `utilization-value-misread`: a utilization value that Pacemaker misreads

use cib_model::Version;
use cib_model::cib::{ScopedSet, SetKind};
use cib_model::value::{Amount, Scalar as _};

use crate::finding::{Finding, describe_scope, quote_masked};
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "utilization-value-misread",
    area: Area::Nodes,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A utilization value is not a number, or Pacemaker reads a different one",
    why: "A utilization value is a whole number without a unit, up to 2147483647. Other text \
          crashes the scheduler of Pacemaker 2 (SIGSEGV; tried with 2.1.5) with any \
          `placement-strategy`. Pacemaker 3 reads it as -2147483648: the resource then fits on \
          every node, and the node has no capacity. Pacemaker ignores text after a number: `4G` is \
          4. A negative value adds capacity instead of using it.",
    remedy: "Write whole numbers, in the same unit for nodes and resources.",
    references: &[references::UTILIZATION],
    bad: &[
        Example::new(
            "A word instead of a number",
            r#"<nodes>
  <node id="1" uname="node1">
    <utilization id="node1-utilization">
      <nvpair id="node1-cpu" name="cpu" value="«many»"/>
    </utilization>
  </node>
</nodes>
"#,
        ),
        Example::new(
            "`INFINITY`, which is not a number",
            r#"<resources>
  <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
    <utilization id="db-utilization">
      <nvpair id="db-cpu" name="cpu" value="«INFINITY»"/>
    </utilization>
  </primitive>
</resources>
"#,
        )
        .for_pacemaker(Version::new(3, 0, 0)),
    ],
    good: &[Example::new(
        "A hidden value",
        r#"<nodes>
  <node id="1" uname="node1">
    <utilization id="node1-utilization">
      <nvpair id="node1-cpu" name="cpu" value="****"/>
    </utilization>
  </node>
</nodes>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Warning],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let version = cluster.version;
    let held = cluster.scoped_sets();
    for held in held
        .into_iter()
        .filter(|held| held.kind == SetKind::Utilization)
    {
        for pair in &held.set.pairs {
            let (Some(name), Some(value)) = (&pair.name, &pair.value) else {
                continue;
            };

            let text = value.as_str();
            if Amount::is_literal(text) && !text.contains('-') {
                continue;
            }

            let (effect, severity) = describe_effect(text, version);
            // Mask the value if it is referenced: the referring pair may have the name of a secret.
            let is_taken = pair
                .id
                .as_ref()
                .is_some_and(|id| cluster.refers_to(id.as_str()));
            let value_shown = if is_taken {
                "`****`".to_owned()
            } else {
                quote_masked(name.as_str(), text)
            };
            let message = format!(
                "{} of {} is {value_shown}{effect}",
                quote_value(name.as_str()),
                describe_scope(held.holder),
            );
            cx.report(finding(held, value.span(), message).severity(severity));
        }
    }
}

fn describe_effect(text: &str, version: Version) -> (String, Severity) {
    match Amount::read(text) {
        Err(_) if version < Version::new(3, 0, 0) => (
            ", which is not a number: the scheduler crashes".to_owned(),
            Severity::Error,
        ),
        Err(_) => (
            ", which is not a number: Pacemaker reads -2147483648".to_owned(),
            Severity::Error,
        ),
        Ok(read) if !Amount::is_literal(text) => {
            (format!(": Pacemaker reads {read}"), Severity::Warning)
        }
        Ok(_) => (
            ", which is negative: it adds capacity".to_owned(),
            Severity::Warning,
        ),
    }
}

fn finding(held: ScopedSet<'_>, place: cib_model::Span, message: String) -> Finding {
    Finding::for_nvset(held, place, message).help("write a whole number without a unit")
}
