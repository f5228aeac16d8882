//! `promoted-limit-without-promotable`: a limit for promoted instances of a clone that is not promotable

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "promoted-limit-without-promotable",
    area: Area::Clones,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A clone limits its promoted instances, but is not promotable",
    why: "`promoted-max` and `promoted-node-max` have an effect only with `promotable=true`. \
          Without it, Pacemaker never promotes an instance, and no tool reports this.",
    remedy: "Set `promotable=true`, or remove the limit.",
    references: &[references::CLONES],
    bad: &[
        Example::new(
            "A clone that is not promotable",
            r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promoted-max" name="«promoted-max»" value="1"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
        ),
        Example::new(
            "The old name of the limit",
            r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-master-node-max" name="«master-node-max»" value="1"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A promotable clone",
        r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-promotable" name="promotable" value="true"/>
      <nvpair id="dbs-promoted-max" name="promoted-max" value="1"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for resource in cluster.resources().iter().filter(|it| it.is_clone()) {
        // Other rules report an invalid `promotable`.
        if cluster.is_promotable(resource) != Some(false)
            || cluster.has_invalid_or_misspelled_flag(resource, "promotable")
        {
            continue;
        }
        let Some(setting) = cluster.promotion_limit(resource) else {
            continue;
        };

        let message = format!(
            "`{}` of {} has no effect: the clone is not promotable",
            setting.name,
            quote_value(resource.id())
        );
        let span = setting.name_span();
        cx.report(Finding::for_resource(resource, span, message).help(format!(
            "set `promotable=true`, or remove `{}`",
            setting.name
        )));
    }
}
