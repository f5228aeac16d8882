//! `node-attribute-misspelt`: a rule misspells a built-in node attribute

use cib_model::cib::Attr;
use cib_model::facts;
use cib_model::text::{quote_value, suggest};
use foldhash::HashSet;

use crate::finding::describe_replacement;
use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "node-attribute-misspelt",
    area: Area::Rules,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A rule misspells a built-in node attribute",
    why: "Every node has `#uname`, `#id`, `#kind` and a few other built-in attributes. A name with other \
          upper-case or lower-case letters, or without the `#`, is a different attribute, which usually does \
          not exist. The comparison then has nothing to compare.",
    remedy: "Correct the name. `cib-lint --fix --unsafe-fixes` does that; the rule then takes effect.",
    references: &[references::RULES],
    bad: &[Example::new(
        "A missing letter",
        r#"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-node" attribute="«#unam»" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A built-in attribute",
        r##"<configuration>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="db-where" rsc="db">
      <rule id="db-rule" score="100">
        <expression id="db-node" attribute="#uname" operation="eq" value="node1"/>
      </rule>
    </rsc_location>
  </constraints>
</configuration>
"##,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let nodes = cx.cluster.cib.nodes();
    let sets = nodes.flat_map(|node| &node.instance_attributes);
    let pairs = sets.flat_map(|set| &set.pairs);
    let set: HashSet<&str> = pairs
        .filter_map(|pair| pair.name.as_ref())
        .map(Attr::as_str)
        .collect();

    for held in cx.cluster.scoped_rules() {
        for expression in held.rule().node_expressions() {
            let Some(name) = &expression.attribute else {
                continue;
            };
            let Some(meant) =
                suggest_builtin_attribute(name.as_str()).filter(|_| !set.contains(name.as_str()))
            else {
                continue;
            };

            let id = expression.id();
            let message = format!(
                "no node has the attribute {}: the comparison is the same on every node",
                quote_value(name.as_str())
            );
            let mut edits = cx.cluster.edits();
            edits.replace(name.span(), meant.to_owned());
            cx.report(
                Finding::new(Subject::new("expression", id), name.span(), message)
                    .help(format!("did you mean `{meant}`?"))
                    .fix(Fix::new(
                        Safety::Unsafe,
                        describe_replacement(name.as_str(), meant),
                        edits,
                    )),
            );
        }
    }
}

/// Suggests the built-in node attribute that `name` is a misspelling of.
fn suggest_builtin_attribute(name: &str) -> Option<&'static str> {
    let own = facts::node_attributes();
    if own.iter().any(|own| own.name == name) {
        return None;
    }
    let mistaken = own.iter().find(|own| own.mistaken.contains(&name));
    let lasting = own.iter().filter(|own| own.removed.is_none());
    let near = || {
        let names = lasting.map(|own| own.name);
        suggest(name, names).filter(|_| name.starts_with('#'))
    };
    mistaken.map(|own| own.name).or_else(near)
}
