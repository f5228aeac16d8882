//! `remote-option-invalid`: an option of a remote or guest node is invalid

use cib_model::cib::Setting;
use cib_model::cluster::ClusterResource;
use cib_model::value::{Duration, Scalar as _, Timeout};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "remote-option-invalid",
    area: Area::Remote,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Pacemaker cannot read an option of a remote or guest node",
    why: "Pacemaker reads the port and the times only when it connects. It replaces an invalid port \
          with 3121, or does not start the node. It replaces an invalid time with the default, or \
          with 0.",
    remedy: "Write a port from 1 to 65535, and times with a unit, such as `60s`.",
    references: &[references::REMOTE],
    bad: &[
        Example::new(
            "An invalid port of a remote node",
            r#"<resources>
  <primitive id="far" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="far-params">
      <nvpair id="far-port" name="port" value="«31210000»"/>
    </instance_attributes>
  </primitive>
</resources>
"#,
        ),
        Example::new(
            "An invalid port of a guest node",
            r#"<resources>
  <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
    <meta_attributes id="vm-meta">
      <nvpair id="vm-remote-node" name="remote-node" value="guest1"/>
      <nvpair id="vm-remote-port" name="remote-port" value="«ssh»"/>
    </meta_attributes>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "Valid options",
        r#"<resources>
  <primitive id="far" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="far-params">
      <nvpair id="far-port" name="port" value="3122"/>
      <nvpair id="far-reconnect_interval" name="reconnect_interval" value="60s"/>
    </instance_attributes>
  </primitive>
  <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
    <meta_attributes id="vm-meta">
      <nvpair id="vm-remote-node" name="remote-node" value="guest1"/>
      <nvpair id="vm-remote-port" name="remote-port" value="3122"/>
      <nvpair id="vm-remote-connect-timeout" name="remote-connect-timeout" value="90s"/>
      <nvpair id="vm-remote-addr" name="remote-addr" value="192.0.2.10"/>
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
        for (name, kind) in [
            ("port", ValueKind::Port),
            ("reconnect_interval", ValueKind::Interval),
        ] {
            let primitive = cluster.resolved(resource);
            let setting = primitive.and_then(|it| it.parameter(name));
            let finding = setting.and_then(|setting| check_option(resource, setting, kind));
            if let Some(finding) = finding {
                cx.report(finding);
            }
        }
    }

    for (resource, _) in cluster.guests() {
        for (name, kind) in [
            ("remote-port", ValueKind::Port),
            ("remote-connect-timeout", ValueKind::Timeout),
            ("remote-addr", ValueKind::Address),
        ] {
            let setting = cluster.own_meta_of(resource, name);
            let finding = setting.and_then(|setting| check_option(resource, setting, kind));
            if let Some(finding) = finding {
                cx.report(finding);
            }
        }
    }
}

#[derive(Debug, Clone, Copy)]
enum ValueKind {
    Port,
    Interval,
    Timeout,
    Address,
}

fn check_option(
    resource: &ClusterResource<'_>,
    setting: Setting<'_>,
    kind: ValueKind,
) -> Option<Finding> {
    let text = setting.value.as_str();
    let is_port = || text.parse().is_ok_and(|port: u16| port > 0);
    let (is_right, what) = match kind {
        ValueKind::Port => (is_port(), "not a port"),
        ValueKind::Interval => (Duration::read(text).is_ok(), "not a time"),
        ValueKind::Timeout => (Timeout::read(text).is_ok(), "not a time"),
        ValueKind::Address => (!text.is_empty(), "not an address"),
    };
    if is_right {
        return None;
    }

    let id = quote_value(resource.id());
    let message = if text.is_empty() {
        format!("`{}` of {id} is empty", setting.name)
    } else {
        format!(
            "`{}` of {id} is {}, which is {what}",
            setting.name,
            quote_value(text)
        )
    };
    let help = match kind {
        ValueKind::Port => "write a number from 1 to 65535",
        ValueKind::Interval | ValueKind::Timeout => "write a number with a unit, such as `60s`",
        ValueKind::Address => &format!("write an address, or remove `{}`", setting.name),
    };
    Some(Finding::for_resource(resource, setting.value.span(), message).help(help))
}
