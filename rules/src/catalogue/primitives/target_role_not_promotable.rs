//! `target-role-not-promotable`: a target role that the resource cannot have

use cib_model::cluster::ResourceElement;
use cib_model::value::{Role, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "target-role-not-promotable",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "`target-role` is a role that the resource cannot have",
    why: "Only promotable clones and their members can be `Promoted` or `Unpromoted`. For other \
          resources, Pacemaker reports an error and ignores `target-role`: the resource simply \
          starts.",
    remedy: "Write `Started` or `Stopped`, or make the resource a promotable clone.",
    references: &[references::RESOURCES, references::CLONES],
    bad: &[Example::new(
        "A resource without a clone",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <meta_attributes id="db-meta">
      <nvpair id="db-meta-1" name="target-role" value="«Promoted»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    good: &[Example::new(
        "A promotable clone and its member",
        r#"<resources>
  <clone id="db-clone">
    <meta_attributes id="db-clone-meta">
      <nvpair id="db-clone-meta-1" name="promotable" value="true"/>
      <nvpair id="db-clone-meta-2" name="target-role" value="Promoted"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database">
      <meta_attributes id="db-meta">
        <nvpair id="db-meta-1" name="target-role" value="Unpromoted"/>
      </meta_attributes>
    </primitive>
  </clone>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut findings = Vec::new();
    for resource in cluster.resources() {
        let ResourceElement::Primitive(_) = resource.element else {
            continue;
        };
        let Some(setting) = cluster.meta_of(resource, "target-role") else {
            continue;
        };

        let role = Role::read(setting.value.as_str());
        if !matches!(role, Ok(Role::Promoted | Role::Unpromoted))
            || setting.conditional
            || cluster.is_promotable(resource) != Some(false)
        {
            continue;
        }

        let message = format!(
            "the `target-role` {} of {} is ignored: the resource is not in a promotable clone",
            quote_value(setting.value.as_str()),
            quote_value(resource.id())
        );
        findings.push(
            Finding::new(
                Subject::new("primitive", resource.id()),
                setting.value.span(),
                message,
            )
            .help("write `Started`, or make the resource a promotable clone"),
        );
    }
    cx.report_once_per_value(findings);
}
