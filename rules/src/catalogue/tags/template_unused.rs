//! `template-unused`: no resource uses a template

use std::cell::LazyCell;

use cib_model::Cluster;
use cib_model::cib::{Attr, Template};
use cib_model::value::Id;
use foldhash::HashSet;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "template-unused",
    area: Area::Tags,
    category: Category::Style,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "No resource uses a template",
    why: "A template without resources has no effect. It may remain from deleted resources, or a resource \
          uses another name by mistake. Administrators may expect its settings to apply, and a constraint \
          that names it causes an error.",
    remedy: "Remove the template, or use it in a resource.",
    references: &[references::TEMPLATES],
    bad: &[Example::new(
        "An unused template",
        r#"<configuration>
  <resources>
    <template id="«base»" class="ocf" provider="example" type="database"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "A resource uses the template",
        r#"<configuration>
  <resources>
    <template id="base" class="ocf" provider="example" type="database"/>
    <primitive id="db" template="base"/>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let lists = cluster.cib.primitives().flat_map(|it| &it.operations);
    let shared: HashSet<&str> = lists
        .filter_map(|list| list.id_ref.as_ref())
        .map(Attr::as_str)
        .collect();
    // Another rule reports constraints that name an unused template.
    let constrained = LazyCell::new(|| cluster.named_in_constraints());

    for template in cluster.cib.templates() {
        let Some(id) = &template.id else { continue };
        let is_used = !cluster.made_from(id.as_str()).is_empty()
            || has_referenced_parts(cluster, template, &shared)
            || constrained.contains(id.as_str());
        if is_used {
            continue;
        }

        let message = format!("no resource uses the template {}", quote_value(id.as_str()));
        cx.report(
            Finding::new(Subject::new("template", id.as_str()), id.span(), message).help(format!(
                "remove {}, or use it in a resource",
                quote_value(id.as_str())
            )),
        );
    }
}

/// Returns whether other elements reference a set, pair or operation list of the template.
fn has_referenced_parts(
    cluster: &Cluster<'_>,
    template: &Template<'_>,
    shared: &HashSet<&str>,
) -> bool {
    let sets = template
        .meta_attributes
        .iter()
        .chain(&template.instance_attributes)
        .chain(&template.utilization);
    let pairs = sets.clone().flat_map(|set| &set.pairs);
    let of_pairs = pairs.filter_map(|pair| pair.id.as_ref());
    let mut ids = sets.filter_map(|set| set.id.as_ref()).chain(of_pairs);
    let mut lists = template.operations.iter();
    let is_shared = |id: &Attr<'_, Id>| shared.contains(id.as_str());
    ids.any(|id| cluster.refers_to(id.as_str()))
        || lists.any(|list| list.id.as_ref().is_some_and(is_shared))
}
