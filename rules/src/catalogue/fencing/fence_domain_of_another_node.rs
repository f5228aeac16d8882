//! `fence-domain-of-another-node`: a fence device stops the domain of another node

use cib_model::cluster::{FencedDomain, host_name};
use cib_model::text::quote_value;

use crate::context::Context;
use crate::finding::Finding;
use crate::node_names::NodeNames;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;

pub(crate) const RULE: Rule = Rule {
    id: "fence-domain-of-another-node",
    area: Area::Fencing,
    category: Category::Safety,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A fence device stops the domain of another node",
    why: "The agent stops the domain that it is given, and reports success. If this is the domain of another \
          node, a healthy node goes down. The failed node keeps running, and its resources start a second time \
          elsewhere. A domain is taken to belong to the node that it is named after, as `vm-node2` or \
          `node2.example.com`.",
    remedy: "Give each node the domain that it runs in.",
    references: &[references::FENCING, references::EXTERNAL_LIBVIRT],
    bad: &[
        Example::new(
            "The domain has the name of the other node",
            r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node1:«node2»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
        ),
        Example::with_files(
            "`node2` is mapped to the domain of `node1`",
            r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node2:«node1»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
            &[
                (
                    "node1.xml",
                    "<domain type=\"lxc\"><name>node1</name></domain>\n",
                ),
                (
                    "node2.xml",
                    "<domain type=\"lxc\"><name>node2</name></domain>\n",
                ),
            ],
        ),
    ],
    good: &[Example::with_files(
        "`node2` is mapped to its own domain",
        r#"<resources>
  <primitive id="f" class="stonith" type="fence_xvm">
    <instance_attributes id="f-params">
      <nvpair id="f-pcmk_host_map" name="pcmk_host_map" value="node2:node2"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        &[(
            "node2.xml",
            "<domain type=\"lxc\"><name>node2</name></domain>\n",
        )],
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut machines = cx.intact_domains();
    machines.retain(|machine| cluster.node(machine.node).is_some() || cluster.nodes().is_none());
    // A domain may well be named after its hypervisor, so only the names of guests count as part of a name.
    let guests = NodeNames::new(machines.iter().map(|machine| machine.node));
    for machine in &machines {
        if machine.domain.eq_ignore_ascii_case(machine.node) {
            continue;
        }
        let exact = cluster.node(machine.domain).map(|node| &*node.name);
        let Some(other) = exact.or_else(|| guests.other_in(machine.domain, machine.node)) else {
            continue;
        };
        cx.report_if(if cx.companions.domains.is_empty() {
            Some(finding_from_names(machine, other))
        } else {
            finding(cx, machine, other)
        });
    }
}

/// Creates the finding if the given files define the domain, and another one that is named in the same way after the
/// target.
fn finding(cx: &Context<'_>, machine: &FencedDomain<'_, '_>, other: &str) -> Option<Finding> {
    let stopped = cx.companions.domains_called(machine.domain).next()?;
    let expected = machine.domain.to_ascii_lowercase();
    let expected = expected.replacen(&*host_name(other), &host_name(machine.node), 1);
    let own = cx.companions.domains.iter().find(|domain| {
        let name = domain.name().unwrap_or_default();
        domain.file != stopped.file
            && (name.eq_ignore_ascii_case(machine.node) || name.eq_ignore_ascii_case(&expected))
    })?;
    let message = format!(
        "the fence device {} stops {}, the domain of another node, instead of {}",
        quote_value(machine.device.id()),
        quote_value(machine.domain),
        quote_value(own.name()?)
    );
    let finding = Finding::for_device(machine.device, machine.span, message);
    let place =
        |domain: &cib_model::libvirt::Domain<'_>| domain.name.as_ref().map(|name| name.span);
    Some(
        finding
            .related_in(
                own.file,
                place(own)?,
                format!("the domain of {}", quote_value(machine.node)),
            )
            .related_in(stopped.file, place(stopped)?, "the domain that is stopped")
            .help(format!("write {}", quote_value(own.name()?))),
    )
}

/// Creates the finding from the names alone. Without domain definitions it is less certain, and so a warning.
fn finding_from_names(machine: &FencedDomain<'_, '_>, other: &str) -> Finding {
    let (node, domain) = (quote_value(machine.node), quote_value(machine.domain));
    let message = format!(
        "the fence device {} stops the domain {domain} to fence {node}: this domain is named after the node {}",
        quote_value(machine.device.id()),
        quote_value(other)
    );
    Finding::for_device(machine.device, machine.span, message)
        .severity(Severity::Warning)
        .help(format!("write the domain in which {node} runs"))
}
