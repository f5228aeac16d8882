//! `bundle-number-clipped`: a container count of a bundle is out of range

use cib_model::cib::Attr;
use cib_model::value::Integer;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "bundle-number-clipped",
    area: Area::Bundles,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A number of containers in a bundle is out of range",
    why: "The schema accepts any whole number, but Pacemaker creates at least one container: it \
          replaces `replicas` and `replicas-per-host` below 1 with 1, and a `promoted-max` below 0 \
          with 0. It cannot promote more containers than there are.",
    remedy: "Write the intended number. To stop the bundle, set `target-role=Stopped`.",
    references: &[references::CLONES],
    bad: &[
        Example::new(
            "No containers",
            r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="«0»"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
        ),
        Example::new(
            "No containers per node",
            r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2" replicas-per-host="«0»"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Two containers, one of them promoted",
        r#"<resources>
  <bundle id="dbs">
    <podman image="example.com/db:1" replicas="2" promoted-max="1"/>
    <network control-port="3121"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </bundle>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for (resource, bundle) in cluster.bundles() {
        let Some(container) = bundle.container() else {
            continue;
        };

        let numbers = [
            ("replicas", &container.replicas, 1),
            ("replicas-per-host", &container.replicas_per_host, 1),
            ("promoted-max", &container.promoted_max, 0),
        ];

        for (name, attr, least) in numbers {
            let Some(attr) = attr else { continue };
            if attr.get().is_ok_and(|number| number < least) {
                let message = format!(
                    "`{name}` of the bundle {} is {}: Pacemaker uses {least}",
                    quote_value(resource.id()),
                    quote_value(attr.as_str())
                );
                cx.report(
                    Finding::for_resource(resource, attr.span(), message)
                        .help("write the intended number"),
                );
            }
        }

        let number = |attr: &Option<Attr<'_, Integer>>| attr.as_ref()?.get().ok();
        let replicas = number(&container.replicas);
        let promoted = number(&container.promoted_max);
        if let (Some(replicas), Some(promoted), Some(attr)) =
            (replicas, promoted, &container.promoted_max)
            && promoted > replicas
            && replicas >= 1
        {
            let containers = match replicas {
                1 => "one container".to_owned(),
                number => format!("{number} containers"),
            };
            let message = format!(
                "the bundle {} has only {containers}: Pacemaker cannot promote {promoted}",
                quote_value(resource.id())
            );
            cx.report(
                Finding::for_resource(resource, attr.span(), message)
                    .help("lower `promoted-max`, or raise `replicas`"),
            );
        }
    }
}
