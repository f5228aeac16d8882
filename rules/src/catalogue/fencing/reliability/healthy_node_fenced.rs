//! `healthy-node-fenced`: a cold start or a single failure takes out a healthy node

use cib_model::change::Change;
use cib_model::drill::{Event, HarmCause, HarmKind};
use cib_model::facts;

use crate::prelude::*;
use crate::shared::drill::{
    condition, count_node_events, drill, failure_of, harms, is_user_service, placement_after,
};

pub(crate) const RULE: Rule = Rule {
    id: "healthy-node-fenced",
    area: Area::Fencing,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A cold start or a single failure takes out a healthy node",
    why: "Pacemaker knows the state of a remote node only through its connection resource. If that cannot start, at a \
          cold start or after the node that runs it has failed, Pacemaker fences the remote node to be sure that it \
          runs nothing. `on-fail=\"fence\"` on a monitor or start also fences a working node. That is only an info, \
          and is not reported for storage and clones, for which guides prescribe it. On a fence device, `fence` and \
          `standby` are warnings: its monitor fails whenever the BMC or the hypervisor does not answer.",
    remedy: "Let the connection of a remote node start on at least two cluster nodes. Keep `on-fail=\"fence\"` only where \
             a restart cannot recover the resource.",
    references: &[references::REMOTE, references::OPERATIONS],
    bad: &[Example::new(
        "Only `node1` may connect to the remote node",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="fence" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-params">
        <nvpair id="fence-hosts" name="pcmk_host_list" value="node1 node2 remote1"/>
      </instance_attributes>
    </primitive>
    <primitive id="remote1" class="ocf" provider="pacemaker" type="remote"/>
    <primitive id="app" class="systemd" type="app"/>
  </resources>
  <constraints>
    <rsc_location id="app-on-remote1" rsc="app" node="remote1" score="100"/>
    <rsc_location id="«not-on-node2»" rsc="remote1" node="node2" score="-INFINITY"/>
  </constraints>
</configuration>
"#,
    )],
    good: &[Example::new(
        "`node2` connects to it when `node1` fails",
        r#"<configuration>
  <crm_config/>
  <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
  <resources>
    <primitive id="fence" class="stonith" type="fence_xvm">
      <instance_attributes id="fence-params">
        <nvpair id="fence-hosts" name="pcmk_host_list" value="node1 node2 remote1"/>
      </instance_attributes>
    </primitive>
    <primitive id="remote1" class="ocf" provider="pacemaker" type="remote"/>
    <primitive id="app" class="systemd" type="app"/>
  </resources>
  <constraints>
    <rsc_location id="app-on-remote1" rsc="app" node="remote1" score="100"/>
    <rsc_location id="on-node1" rsc="remote1" node="node1" score="100"/>
  </constraints>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    is_shorter_for_verdicts: true,
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    check_fence_devices(cx);
    if !cx.is_for_verdicts {
        check_simulated_events(cx);
    }
}

/// Reports the fence devices whose failure takes the node that monitors them out of service.
fn check_fence_devices(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    for device in cluster.fence_devices() {
        if cluster.is_stopped(&device.resource).is_some() {
            continue;
        }

        for operation in cluster.operations(&device.resource) {
            let action = operation.action();
            if !matches!(action, "monitor" | "start") || operation.is_off() {
                continue;
            }

            let own = cluster.operation_value(operation, "on-fail");
            let on_fail = own.or_else(|| cluster.operation_default("on-fail"));
            let Some(on_fail) = on_fail.filter(|value| !value.conditional) else {
                continue;
            };

            let consequence = match facts::on_fail_value(on_fail.text).map(|value| value.name) {
                Some("fence") if cluster.fencing_enabled() != Some(false) => {
                    "fences the healthy node"
                }
                Some("standby") => "stops all services on the node",
                _ => continue,
            };
            let id = quote_value(device.id());
            let message = format!(
                "fence device {id} has `on-fail` set to {}: if its {action} operation fails, Pacemaker {consequence} it runs on",
                quote_value(on_fail.text)
            );
            cx.report(
                Finding::for_device(device, on_fail.span, message)
                    .help(format!(
                        "set `on-fail=restart` on the {action} operation of {id}"
                    ))
                    .fix_by(Change::operation(operation, "on-fail", "restart")),
            );
        }
    }
}

fn check_simulated_events(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let has_remotes = cluster.has_agent(&|it| it.is_agent("ocf", Some("pacemaker"), "remote"));
    let fencing = cluster.primitives().iter().filter(|primitive| {
        // Guides prescribe fencing for storage and for cloned services such as DLM, where a restart is not safe.
        let may_restart = || {
            cluster
                .resource(primitive.id())
                .is_some_and(|it| !cluster.is_instance(it) && is_user_service(cluster, it))
        };
        let operations = cluster
            .operations(primitive)
            .into_iter()
            .filter(|it| it.action() != "stop");
        operations
            .filter_map(|it| it.on_fail.as_ref())
            .any(|it| it.as_str() == "fence")
            && primitive.class() != "stonith"
            && may_restart()
    });
    let fencing: Vec<_> = fencing.collect();
    let (Some(drill), Some(members)) = (
        (has_remotes || !fencing.is_empty())
            .then(|| drill(cx, count_node_events(cluster) + fencing.len()))
            .flatten(),
        cluster.members(),
    ) else {
        return;
    };

    let running = placement_after(cx, &drill, &Event::Now).unwrap_or_default();
    let node_events =
        std::iter::once(Event::Start).chain(members.iter().map(|it| Event::NodeFails(&it.name)));
    let events = node_events.filter(|_| has_remotes).chain(
        fencing
            .iter()
            .filter_map(|it| failure_of(&running, it.id())),
    );

    let mut reported = Vec::new();
    for event in events {
        for harm in harms(cx, &drill, &event, HarmKind::NodeFenced) {
            let failing = event
                .failing_resource()
                .filter(|_| harm.cause == Some(HarmCause::Setting("on-fail")));
            // A remote node has the name of its connection.
            let id = failing.map_or(harm.subject, |(resource, ..)| resource);
            let Some(resource) = cluster.resource(id).filter(|_| !reported.contains(&id)) else {
                continue;
            };

            reported.push(id);
            let when = condition(&event);
            let name = quote_value(id);
            let finding = |message| {
                Finding::for_resource(resource, harm.span.unwrap_or(resource.span()), message)
            };
            cx.report(match failing {
                Some(_) => finding(format!("{when}, Pacemaker fences its node and takes down everything else on it, because `on-fail` is `fence`"))
                    .severity(Severity::Info)
                    .help(format!("remove `on-fail` if a restart is enough to recover {name}")),
                None => finding(format!("{when}, Pacemaker fences healthy remote node {name} because its connection resource cannot start"))
                    .help(format!("allow connection resource {name} to start on at least two cluster nodes")),
            });
        }
    }
}
