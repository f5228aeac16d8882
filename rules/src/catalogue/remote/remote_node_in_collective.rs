//! `remote-node-in-collective`: a remote node inside a group, clone or bundle

use cib_model::cluster::ResourceElement;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "remote-node-in-collective",
    area: Area::Remote,
    category: Category::Availability,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A remote node is defined inside a group, clone or bundle",
    why: "Pacemaker creates a remote node only if its `ocf:pacemaker:remote` resource is not in a \
          group or clone. Otherwise the node does not exist, and the scheduler fails an assertion. \
          `remote-node` does not create a guest node either if \
          its resource is in a clone or bundle.",
    remedy: "Move the resource out of the group, clone or bundle. To let other resources follow it, write \
          constraints with the resources that run on the node.",
    references: &[references::REMOTE],
    bad: &[
        Example::new(
            "In a group",
            r#"<resources>
  <group id="g">
    <primitive id="«far»" class="ocf" provider="pacemaker" type="remote"/>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </group>
</resources>
"#,
        ),
        Example::new(
            "In a clone",
            r#"<resources>
  <clone id="fars">
    <primitive id="«far»" class="ocf" provider="pacemaker" type="remote"/>
  </clone>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Not in a group or clone",
        r#"<resources>
  <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
  <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
    <meta_attributes id="vm-meta">
      <nvpair id="vm-remote-node" name="remote-node" value="guest1"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for resource in cluster.remote_connections() {
        let Some(container) = cluster.container_of(resource) else {
            continue;
        };

        let message = format!(
            "the remote node {} is in the {} {}: Pacemaker does not create the node",
            quote_value(resource.id()),
            container.kind(),
            quote_value(container.id())
        );
        cx.report(
            Finding::for_resource(resource, resource.span(), message)
                .related(container.span(), "contains it")
                .help(format!(
                    "move {} out of the {}",
                    quote_value(resource.id()),
                    container.kind()
                )),
        );
    }

    for (resource, name) in cluster.guests() {
        let outermost = cluster.outermost(resource);
        if !matches!(
            outermost.element,
            ResourceElement::Clone { .. } | ResourceElement::Bundle(_)
        ) {
            continue;
        }

        let message = format!(
            "the resource {} is in the {} {}: Pacemaker does not create its guest node {}",
            quote_value(resource.id()),
            outermost.kind(),
            quote_value(outermost.id()),
            quote_value(name.value.as_str())
        );
        cx.report(
            Finding::for_resource(resource, name.value.span(), message)
                .related(outermost.span(), "contains it")
                .help(format!(
                    "move {} out of the {}",
                    quote_value(resource.id()),
                    outermost.kind()
                )),
        );
    }
}
