//! `controld-parameter-renamed`: a parameter of the DLM agent that was renamed

use cib_model::cib::{Attr, AttributeSet};
use cib_model::{Cluster, Version};

use crate::prelude::*;

const RENAMED: Version = Version::new(3, 0, 2);
const OLD_NAME: &str = "allow_stonith_disabled";
const NEW_NAME: &str = "allow_fencing_disabled";

pub(crate) const RULE: Rule = Rule {
    id: "controld-parameter-renamed",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "`ocf:pacemaker:controld` has a parameter that was renamed",
    why: "Pacemaker 3.0.2 renamed `allow_stonith_disabled` to `allow_fencing_disabled`. The old \
          name still works. When a later release removes it, the DLM no longer starts while \
          fencing is disabled.",
    remedy: "Rename the parameter once every node runs Pacemaker 3.0.2 or later. `cib-lint --fix \
          --unsafe-fixes` does that if you select this rule; the cluster then restarts the resource and \
          everything that depends on it.",
    references: &[references::CHANGE_LOG],
    bad: &[Example::new(
        "The old name",
        r#"<resources>
  <primitive id="dlm" class="ocf" provider="pacemaker" type="controld">
    <instance_attributes id="dlm-params">
      <nvpair id="dlm-allow" name="«allow_stonith_disabled»" value="true"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 2))],
    good: &[Example::new(
        "The new name",
        r#"<resources>
  <primitive id="dlm" class="ocf" provider="pacemaker" type="controld">
    <instance_attributes id="dlm-params">
      <nvpair id="dlm-allow" name="allow_fencing_disabled" value="true"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )
    .for_target(Version::new(3, 0, 2))],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    if cx.upgrade.is_none_or(|upgrade| !upgrade.reaches(RENAMED)) {
        return;
    }
    let primitives = cx.cluster.primitives().iter();
    let controld = primitives.filter(|it| it.is_agent("ocf", Some("pacemaker"), "controld"));
    for primitive in controld {
        let sets = primitive.primitive.instance_attributes.iter();
        for name in sets.flat_map(old_names) {
            cx.report(finding(cx.cluster, primitive.id(), name));
        }
    }
}

/// Returns the occurrences of the old parameter name in a set that lacks the new name.
fn old_names<'s>(set: &'s AttributeSet<'s>) -> impl Iterator<Item = &'s Attr<'s>> {
    let names = set.pairs.iter().filter_map(|pair| pair.name.as_ref());
    names.filter(|name| name.as_str() == OLD_NAME && set.pair(NEW_NAME).is_none())
}

fn finding(cluster: &Cluster<'_>, id: &str, name: &Attr<'_>) -> Finding {
    let message = format!(
        "`{OLD_NAME}` of {} was renamed to `{NEW_NAME}` in Pacemaker {RENAMED}",
        quote_value(id)
    );
    let mut edits = cluster.edits();
    edits.set(name, NEW_NAME);
    Finding::new(Subject::new("primitive", id), name.span(), message)
        .help(format!(
            "rename `{OLD_NAME}` to `{NEW_NAME}` once every node runs Pacemaker {RENAMED} or later"
        ))
        // Unsafe: a parameter change restarts the resource and everything that depends on it.
        .fix(Fix::new(
            Safety::Unsafe,
            format!("rename `{OLD_NAME}` to `{NEW_NAME}`"),
            edits,
        ))
}
