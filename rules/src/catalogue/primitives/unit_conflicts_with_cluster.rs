//! `unit-conflicts-with-cluster`: a systemd unit works against the cluster

use cib_model::Cluster;
use cib_model::cluster::ResolvedPrimitive;
use cib_model::input::{HostFiles, Unit};
use cib_model::value::{Boolean, Scalar as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "unit-conflicts-with-cluster",
    area: Area::Primitives,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A systemd unit works against the cluster",
    why: "Pacemaker must see every failure of a service, and must stop it before systemd does. For a `systemd` resource \
          it therefore adds the drop-in `50-pacemaker.conf`, with `Restart=no` and `Before=pacemaker.service`. A later \
          drop-in can undo this, and the units that SAP agents start do not get it. A `oneshot` service counts as \
          stopped as soon as it has started, and a masked unit cannot start at all.",
    remedy: "Set `Restart=no` and, for a `oneshot` service, `RemainAfterExit=yes`. Order `pacemaker.service` after the \
          units of its resources, never before them. Disable these units instead of masking them.",
    references: &[references::SYSTEMD_RESOURCES, references::SYSTEMD_UNIT],
    bad: &[Example::with_files(
        "A drop-in restarts the service",
        CIB,
        &[(
            "httpd.service.d/override.conf",
            "[Service]
Restart=«always»
",
        )],
    )],
    good: &[Example::with_files(
        "Only the cluster restarts the service",
        CIB,
        &[(
            "httpd.service.d/override.conf",
            "[Service]
Restart=no
",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

const CIB: &str = r#"<resources>
  <primitive id="web" class="systemd" type="httpd"/>
</resources>
"#;

/// The drop-in that Pacemaker creates when it starts a unit.
const PACEMAKER_DROP_IN: &str = "50-pacemaker.conf";

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let hosts = cx.hosts;
    if hosts.is_empty() {
        return;
    }

    let mut found = Vec::new();
    for (name, manager) in cluster
        .managed_units()
        .into_iter()
        .filter(|(_, it)| matches!(it.0.class(), "systemd" | "service"))
    {
        found.extend(masked(hosts, &name).map(|it| it.managed_by(manager)));
        for unit in hosts.units_named(&name) {
            let findings = [restart(unit, true), oneshot(unit), after_pacemaker(unit)];
            found.extend(
                findings
                    .into_iter()
                    .flatten()
                    .map(|it| it.managed_by(manager)),
            );
        }
    }

    for primitive in cluster.primitives() {
        let Some(name) = sap_unit(cluster, primitive) else {
            continue;
        };

        let restarts = hosts
            .units_named(&name)
            .filter(|_| primitive.is_agent("ocf", None, "SAPInstance"));
        let findings = restarts
            .filter_map(|it| restart(it, false))
            .chain(unordered(hosts, &name));
        found.extend(findings.map(|it| it.managed_by((primitive, primitive.span()))));
    }

    found.extend(
        hosts
            .units_named("pacemaker.service")
            .filter_map(kills_resources),
    );
    cx.report_distinct(found);
}

fn masked(hosts: &HostFiles<'_>, name: &str) -> Option<Finding> {
    let state = hosts.unit_states.iter().find(|it| it.masks(name))?;
    let unit = quote_value(&state.unit);
    let message = format!("{unit} is masked: the cluster cannot start it on this node");
    let finding = Finding::on_host(name, (state.file, state.state.span), message);
    Some(finding.help(format!("unmask {unit}, and leave it disabled")))
}

fn restart(unit: &Unit<'_>, has_override: bool) -> Option<Finding> {
    let (file, setting) = unit.settings("[Service]", &["Restart"]).next_back()?;
    if matches!(setting.value.text, "no" | "") {
        return None;
    }

    let name = quote_value(&unit.name);
    let (severity, message) = if has_override
        && file.drop_in().is_none_or(|it| it < PACEMAKER_DROP_IN)
    {
        (
            Severity::Info,
            format!(
                "systemd restarts {name} unless Pacemaker has started it: the cluster can miss a failure"
            ),
        )
    } else {
        (
            Severity::Warning,
            format!("systemd restarts {name} by itself: the cluster misses its failures"),
        )
    };
    // Many packages set `Restart`, and Pacemaker's drop-in is there for them.
    let is_packaged = severity == Severity::Info && file.path.contains("lib/systemd/");
    let finding = Finding::on_host(&unit.name, (file.file, setting.value.span), message);
    (!is_packaged).then(|| finding.severity(severity).help("set `Restart=no`"))
}

/// The processes of OCF resources are in the control group of Pacemaker.
fn kills_resources(pacemaker: &Unit<'_>) -> Option<Finding> {
    let (file, mode) = pacemaker.settings("[Service]", &["KillMode"]).next_back()?;
    let message = "systemd kills the processes of resources together with Pacemaker: they do not stop in order";
    let finding = Finding::on_host(&pacemaker.name, (file.file, mode.value.span), message)
        .help("set `KillMode=process`");
    matches!(mode.value.text, "control-group" | "mixed").then_some(finding)
}

fn oneshot(unit: &Unit<'_>) -> Option<Finding> {
    let (file, kind) = unit
        .settings("[Service]", &["Type"])
        .next_back()
        .filter(|it| it.1.value.text == "oneshot")?;
    let remains = unit.settings("[Service]", &["RemainAfterExit"]).next_back();
    let has_unit_file = unit.files.iter().any(|it| it.drop_in().is_none());
    let ends = remains.map_or(has_unit_file, |setting| {
        Boolean::read(setting.1.value.text) == Ok(false)
    });
    let message = format!(
        "{} is inactive as soon as it has started: its monitor fails",
        quote_value(&unit.name)
    );
    ends.then(|| {
        Finding::on_host(&unit.name, (file.file, kind.value.span), message)
            .help("set `RemainAfterExit=yes`")
    })
}

fn after_pacemaker(unit: &Unit<'_>) -> Option<Finding> {
    unit.settings("[Unit]", &["After"]).find_map(|(file, setting)| {
        let word = setting.value.split(char::is_whitespace).find(|it| it.text == "pacemaker.service")?;
        let message = format!("{} is ordered after Pacemaker: at shutdown, systemd can stop it before the cluster does", quote_value(&unit.name));
        Some(Finding::on_host(&unit.name, (file.file, word.span), message).help("remove `pacemaker.service` from `After`"))
    })
}

/// Returns the unit in which SAP runs the instance of a resource, such as `SAPHA1_00.service`.
fn sap_unit<'c>(cluster: &Cluster<'c>, primitive: &ResolvedPrimitive<'c>) -> Option<String> {
    let value = |name| Some(cluster.literal_parameter(primitive, name)?.value.as_str());
    let (system, number) = match primitive.agent()?.as_str() {
        "SAPHana" | "SAPHanaController" => (value("SID")?, value("InstanceNumber")?),
        "SAPInstance" => {
            let mut parts = value("InstanceName")?.split('_');
            (
                parts.next()?,
                parts.next()?.trim_start_matches(char::is_alphabetic),
            )
        }
        _ => return None,
    };
    Some(format!("SAP{}_{number}.service", system.to_uppercase()))
}

/// Returns a finding if a unit exists, and the given files do not order Pacemaker after it.
fn unordered(hosts: &HostFiles<'_>, name: &str) -> Option<Finding> {
    let own = hosts
        .units_named(name)
        .flat_map(|it| &it.files)
        .map(|it| (it.file, it.start));
    let listed = hosts
        .unit_states
        .iter()
        .filter(|it| it.unit == name)
        .map(|it| (it.file, it.state.span));
    let own = own.chain(listed).next()?;
    let pacemaker = || {
        hosts
            .units_named("pacemaker.service")
            .chain(hosts.units_named("resource-agents-deps.target"))
    };
    let after = pacemaker()
        .flat_map(|it| it.settings("[Unit]", &["After"]))
        .any(|it| it.1.value.text.contains(name));
    let before = hosts
        .units_named(name)
        .flat_map(|it| it.settings("[Unit]", &["Before"]))
        .any(|it| it.1.value.text.contains("pacemaker"));
    let drop_in = pacemaker()
        .flat_map(|it| &it.files)
        .last()
        .map(|it| (it.file, it.start));
    let message = format!(
        "no given file orders Pacemaker after {}: at shutdown, systemd stops SAP first, and the node is fenced",
        quote_value(name)
    );
    // Without any unit file, the drop-in may exist but not have been given.
    let severity = if hosts.units.is_empty() {
        Severity::Info
    } else {
        Severity::Warning
    };
    let finding = Finding::on_host(name, drop_in.unwrap_or(own), message).severity(severity);
    (!after && !before)
        .then(|| finding.help("add the unit to `After` in a drop-in of `pacemaker.service`"))
}
