//! `clone-without-instances`: a clone that never runs

use cib_model::value::{Integer, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "clone-without-instances",
    area: Area::Clones,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A clone is limited to 0 instances",
    why: "If `clone-max` or `clone-node-max` is 0, Pacemaker does not run the service on any node, \
          and logs nothing. If `clone-max` is not set, it is the number of nodes.",
    remedy: "Remove the limit to run an instance on every node, or write the intended number. To \
             stop the clone, set `target-role=Stopped`.",
    references: &[references::CLONES],
    bad: &[
        Example::new(
            "`clone-max` is 0",
            r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-clone-max" name="clone-max" value="«0»"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
        ),
        Example::new(
            "`clone-node-max` is 0",
            r#"<resources>
  <clone id="dbs">
    <meta_attributes id="dbs-meta">
      <nvpair id="dbs-clone-node-max" name="clone-node-max" value="«0»"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </clone>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "An instance on every node",
        r#"<resources>
  <clone id="dbs">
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
        let numbers = ["clone-max", "clone-node-max"];
        let mut found = numbers
            .iter()
            .filter_map(|name| cluster.clone_number(resource, name));
        let Some((_, setting)) = found.find(|(number, _)| *number == 0) else {
            continue;
        };
        // Another rule reports invalid numbers.
        if Integer::read(setting.value.as_str()) != Ok(0) {
            continue;
        }

        let message = format!(
            "`{}` of {} is {}: no instance ever runs",
            setting.name,
            quote_value(resource.id()),
            quote_value(setting.value.as_str())
        );
        cx.report(
            Finding::for_resource(resource, setting.value.span(), message).help(format!(
                "remove `{}`, or write the intended number",
                setting.name
            )),
        );
    }
}
