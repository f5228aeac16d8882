//! `fence-target-unknown`: a target of a fence device is not a cluster node

use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::{FenceDevice, HostEntry};
use cib_model::text::{quote_value, suggest};
use cib_model::{Cluster, Span};
use foldhash::HashSet;

use crate::context::Context;
use crate::finding::Finding;
use crate::references;
use crate::rule::{Area, Category, Example, Rule};
use crate::severity::Severity;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "fence-target-unknown",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A target of a fence device is not a cluster node",
    why: "Pacemaker never fences a node of this name, so the entry has no effect. Usually, the name of a node \
          is misspelt, and this node has no fencing. Or the entry remains from a node that was removed.",
    remedy: "Write the target as in `<node uname=\"...\">`, or remove it.",
    references: &[references::FENCING],
    bad: &[Example::new(
        "`node2.example.com` instead of `node2`",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 «node2.example.com»"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Both targets are cluster nodes",
        r#"<configuration>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="f" class="stonith" type="fence_xvm">
      <instance_attributes id="f-params">
        <nvpair id="f-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
      </instance_attributes>
    </primitive>
  </resources>
</configuration>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(nodes) = cluster.nodes() else {
        return;
    };
    if cluster.devices_name_only_nodes() {
        return;
    }
    let lists = cluster.host_domain_lists();
    let detached: HashSet<_> = lists
        .filter(|(_, _, entries)| entries.iter().any(HostEntry::is_cut))
        .map(|(device, _, _)| device.id())
        .collect();
    let mut suggestions = SuggestionBudget::new();
    for device in cluster.fence_devices() {
        for target in device.known_targets() {
            // Other rules report commas between map entries, quotation marks, and spaces next to a colon.
            let is_spoilt =
                || target.name.contains([',', '"', '\'']) || detached.contains(device.id());
            if cluster.node(target.name).is_some() || is_spoilt() {
                continue;
            }
            let (id, name) = (quote_value(device.id()), quote_value(target.name));
            let message =
                format!("the target {name} of the fence device {id} is not a cluster node");
            let meant = suggestions.find(|| {
                let namesake = nodes.iter().find(|node| node.is_namesake(target.name));
                let near = || suggest(target.name, nodes.iter().map(|node| node.name.as_ref()));
                namesake.map(|node| node.name.as_ref()).or_else(near)
            });
            let help = match meant {
                Some(meant) => format!("did you mean {}?", quote_value(meant)),
                None => "write the target as in `<node uname=\"...\">`, or remove it".to_owned(),
            };
            let finding = Finding::for_device(device, target.span, message).help(help);
            // The command sets the whole list, so offer it only if all other targets are valid.
            let mut unknown = device.known_targets().iter();
            let change = meant
                .filter(|_| {
                    unknown.all(|it| it.span == target.span || cluster.node(it.name).is_some())
                })
                .and_then(|meant| replace_target(cluster, device, target.span, meant));
            cx.report(change.into_iter().fold(finding, Finding::change));
        }
    }
}

/// Returns the change that replaces the target at `target` with `meant` in its parameter.
fn replace_target(
    cluster: &Cluster<'_>,
    device: &FenceDevice<'_>,
    target: Span,
    meant: &str,
) -> Option<Change> {
    let parameters = cluster.each_fence_parameter();
    let mut own = parameters.filter(|(owner, _)| owner.id() == device.id());
    let (_, setting) = own.find(|(_, setting)| {
        let place = setting.value.span();
        place.start() <= target.start() && target.end() <= place.end()
    })?;
    let value = setting.value;
    let at = |offset: u32| {
        offset
            .checked_sub(value.span().start())
            .map(|at| at as usize)
    };
    let text = value.as_str();
    let before = text.get(..at(target.start())?)?;
    let behind = text.get(at(target.end())?..)?;
    let parameters = ChangeTarget::Parameters(device.id().to_owned());
    let corrected = [before, meant, behind].concat();
    let change = Change::set(parameters, setting.name, corrected);
    value.is_verbatim().then_some(change)
}
