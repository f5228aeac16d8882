//! `parameter-for-service`: parameters of a service, which it never receives

use cib_model::facts;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "parameter-for-service",
    area: Area::Primitives,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A systemd or LSB service has parameters, which it never receives",
    why: "Pacemaker can only start and stop a systemd unit or an LSB script, not pass parameters \
          to it. The parameters have no effect: the service runs with the configuration of its \
          unit.",
    remedy: "Configure the service itself, for example with a drop-in file for the unit, or use an \
             OCF agent. Name the instance of a unit in `type`: `nginx@shop`.",
    references: &[references::RESOURCES],
    bad: &[
        Example::new(
            "A systemd unit",
            r#"<resources>
  <primitive id="web" class="systemd" type="nginx">
    <instance_attributes id="web-params">
      <nvpair id="web-params-1" name="«configfile»" value="/etc/nginx/shop.conf"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "An LSB script with several parameters",
            r#"<resources>
  <primitive id="web" class="lsb" type="nginx">
    <instance_attributes id="web-params">
      <nvpair id="web-params-1" name="«port»" value="80"/>
      <nvpair id="web-params-2" name="user" value="www"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "An OCF agent",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <instance_attributes id="db-params">
      <nvpair id="db-params-1" name="port" value="80"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut asked = None;
    for resource in cluster.primitives() {
        let class = resource.class();
        if !matches!(class, "systemd" | "lsb" | "service") {
            continue;
        }

        let sets = resource.primitive.instance_attributes.iter();
        let names: Vec<_> = sets
            .flat_map(|set| &set.pairs)
            .filter_map(|pair| pair.name.as_ref())
            .filter(|name| facts::meta_attribute(name.as_str()).is_none())
            .collect();
        let Some(first) = names.first() else { continue };
        let more = names.len() - 1;
        let asked = asked.get_or_insert_with(|| cluster.parameters_in_rules());
        if asked.contains(first.as_str()) {
            continue;
        }

        let others = match more {
            0 => String::new(),
            more => format!(" and {more} more"),
        };
        let message = format!(
            "the resource {} never receives the parameter {}{others}: its class is {}",
            quote_value(resource.id()),
            quote_value(first.as_str()),
            quote_value(class)
        );
        let subject = Subject::new("primitive", resource.id());
        cx.report(
            Finding::new(subject, first.span(), message)
                .consists_of(names.iter().map(|name| name.as_str()))
                .help("configure the service itself, or use an OCF agent"),
        );
    }
}
