//! `resource-without-monitor`: a resource without a recurring monitor

use cib_model::Cluster;
use cib_model::change::Change;
use cib_model::cib::{Attr, Operation};
use cib_model::cluster::ResolvedPrimitive;
use cib_model::text::{quote_value, suggest};
use cib_model::value::{Duration, Role};

use crate::prelude::*;
use crate::shared::constraints::promoted_role;
use crate::shared::monitors::{RecommendedMonitors, is_forgotten, unmonitored_severity};

pub(crate) const RULE: Rule = Rule {
    id: "resource-without-monitor",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A resource has no recurring monitor",
    why: "After the start, Pacemaker assumes that the resource keeps running. If a process dies, a \
          file system disappears or an address is lost, Pacemaker does not notice: it neither \
          restarts nor moves the resource. A monitor with `interval=0` counts as intended, and gives only an info. \
          That does not apply if crmsh created it, because crmsh also writes 0 when you omit the interval.",
    remedy: "Add a monitor operation with an interval. If the only monitor is disabled for \
             maintenance, enable it again. crmsh 4.5.0 to 4.6.0 add the recommended monitor to a \
             typed `primitive` command, but not to a loaded file. crmsh 4.6.1 and later do so only \
             if `has_ra_advised_op` is enabled in `crm.conf`.",
    references: &[references::OPERATIONS],
    bad: &[
        Example::new(
            "No operations",
            r#"<resources>
  <primitive id="«db»" class="ocf" provider="example" type="database"/>
</resources>
"#,
        ),
        Example::new(
            "A monitor without an interval",
            r#"<resources>
  <primitive id="«db»" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="0"/>
    </operations>
  </primitive>
</resources>
"#,
        ),
    ],
    good: &[Example::new(
        "A recurring monitor",
        r#"<resources>
  <primitive id="db" class="ocf" provider="example" type="database">
    <operations>
      <op id="db-monitor" name="monitor" interval="10s"/>
    </operations>
  </primitive>
</resources>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    has_fix: true,
    ..Traits::NOT_CORE
};

/// The monitor interval that most agents recommend.
const DEFAULT_INTERVAL: Duration = Duration::from_seconds(10);

/// The monitor interval and timeout in the metadata that Pacemaker generates for a unit (`lib/services/systemd.c`).
const SYSTEMD_INTERVAL: Duration = Duration::from_seconds(60);
const SYSTEMD_TIMEOUT: Duration = Duration::from_seconds(100);

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let recommended = RecommendedMonitors::new(cx);
    for resource in cluster.primitives() {
        let is_known = resource.primitive.template.is_none() || resource.template.is_some();
        if !is_known
            || resource.class() == "stonith"
            || cluster.recurring_monitor(resource).is_some()
            || !needs_monitor(resource)
            || cluster
                .operations(resource)
                .into_iter()
                .any(is_mistyped_monitor)
        {
            continue;
        }

        let primitive = resource.primitive;
        let place = primitive
            .id
            .as_ref()
            .map_or(primitive.place.tag, Attr::span);
        let message = format!(
            "{} has no recurring monitor: Pacemaker will not notice if it fails",
            quote_value(resource.id())
        );
        let subject = Subject::new("primitive", resource.id());
        let finding =
            Finding::new(subject, place, message).severity(unmonitored_severity(cluster, resource));
        cx.report(add_details(cluster, resource, &recommended, finding));
    }
}

fn add_details<'c>(
    cluster: &Cluster<'c>,
    resource: &ResolvedPrimitive<'c>,
    recommended: &RecommendedMonitors,
    finding: Finding,
) -> Finding {
    let id = quote_value(resource.id());
    // pcs refuses to add a monitor beside one that is disabled.
    for operation in cluster.operations(resource) {
        if let Some(enabled) = &operation.enabled
            && is_monitor(operation)
            && operation.is_off()
            && operation.period() > Duration::ZERO
        {
            return finding
                .related(enabled.span(), "disables the monitor")
                .help(format!(
                    "remove `enabled` from the disabled monitor on {id}"
                ));
        }
    }

    let mut finding = finding.help(format!("add a recurring monitor to {id}"));
    for monitor in monitors(cluster, resource, recommended) {
        finding = finding.fix_if(is_forgotten(cluster, resource), monitor);
    }

    let mut operations = cluster.operations(resource).into_iter();
    match operations.find(|operation| is_monitor(operation)) {
        Some(monitor) => {
            finding.related(monitor.place.tag, "does not monitor the running resource")
        }
        None => finding,
    }
}

/// Returns the monitors that the agent recommends. A promoted instance needs its own, with another interval.
fn monitors<'c>(
    cluster: &Cluster<'c>,
    resource: &ResolvedPrimitive<'c>,
    recommended: &RecommendedMonitors,
) -> Vec<Change> {
    if resource.class() == "systemd" {
        let timeout = exceeds_op_defaults(cluster, SYSTEMD_TIMEOUT).then_some(SYSTEMD_TIMEOUT);
        return vec![recommended.add(resource.id(), None, SYSTEMD_INTERVAL, timeout)];
    }

    let agent = resource.known_agent();
    let interval = |role| agent.and_then(|agent| agent.advised_interval(role, None));
    let monitor = |role, interval: Duration| {
        let timeout = agent
            .and_then(|agent| agent.advised_timeout("monitor", role, None))
            .filter(|advised| exceeds_op_defaults(cluster, *advised));
        let role = (role == Some(Role::Promoted)).then(|| promoted_role(cluster));
        recommended.add(resource.id(), role, interval, timeout)
    };
    let own = cluster.resource(resource.id());
    let is_promotable = own.is_some_and(|own| cluster.is_promotable(own) == Some(true));
    if !is_promotable || resource.class() != "ocf" {
        return vec![monitor(None, interval(None).unwrap_or(DEFAULT_INTERVAL))];
    }

    let usual = interval(Some(Role::Unpromoted)).unwrap_or(DEFAULT_INTERVAL);
    let promoted = interval(Some(Role::Promoted)).filter(|it| *it != usual);
    let promoted = promoted.unwrap_or(usual.plus(Duration::from_seconds(1)));
    vec![
        monitor(Some(Role::Unpromoted), usual),
        monitor(Some(Role::Promoted), promoted),
    ]
}

/// Returns whether a timeout is known to be longer than any in `op_defaults`, which it would override.
fn exceeds_op_defaults(cluster: &Cluster<'_>, timeout: Duration) -> bool {
    match cluster.default_timeout() {
        Some((default, Some(_))) => timeout > default,
        Some((_, None)) => true,
        None => false,
    }
}

/// Returns whether this is a recurring monitor with a typo in its name or interval, which other rules report.
fn is_mistyped_monitor(operation: &Operation<'_>) -> bool {
    let name = operation.name.as_ref().map_or("", Attr::as_str);
    let interval = operation.interval.as_ref();
    let is_unreadable = interval.is_some_and(|interval| interval.get().is_err());
    suggest(name, ["monitor"].into_iter()).is_some() && (name != "monitor" || is_unreadable)
}

fn is_monitor(operation: &Operation<'_>) -> bool {
    let name = operation.name.as_ref();
    name.is_some_and(|name| name.as_str() == "monitor")
}

fn needs_monitor(resource: &ResolvedPrimitive<'_>) -> bool {
    let agent = resource.known_agent();
    agent.is_none_or(|agent| !agent.unmonitored)
}
