//! Compares the failure of a hypervisor with `crm_simulate`, which fails all its guests at once.

use cib_model::drill::{Drill, Event};
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use cib_tests::xml::PrimitiveXml;

use super::prepared::{release, without_status};
use super::simulation::Simulation;
use super::{MIN_KNOWN_PERCENT, Tally, clusters, known, now};

/// Enables fencing, and puts every second node on the same hypervisor. With an odd number of nodes, the first
/// hypervisor has the majority.
fn with_hypervisors(cib: &str) -> String {
    let nodes = cib.matches("<node ").count();
    let mut devices = "<resources>".to_owned();
    for host in 1..=2 {
        let guests: Vec<_> = (host..=nodes)
            .step_by(2)
            .map(|it| format!("n{it}"))
            .collect();
        let uri = format!("qemu+ssh://kvm{host}/system");
        let parameters = [("hostlist", &*guests.join(",")), ("hypervisor_uri", &uri)];
        let device = PrimitiveXml::new(&format!("fence{host}"), "stonith:external/libvirt");
        devices += &device.parameters(&parameters).to_string();
    }
    let cib = cib.replacen("<resources>", &devices, 1);
    cib.replacen(
        r#"name="stonith-enabled" value="false""#,
        r#"name="stonith-enabled" value="true""#,
        1,
    )
}

#[test]
#[ignore = "offline: needs cibadmin and crm_simulate"]
fn hypervisor_failures_match_scheduler() {
    if !require(
        "the failure of a hypervisor",
        &[Tool::CrmSimulate, Tool::Cibadmin],
    ) {
        return;
    }
    let mut tally = Tally::default();
    for number in 0..sample_or_full(8, 150) {
        let cib = with_hypervisors(&clusters::cluster(
            seed() * 1_000_000 + number,
            &clusters::ALL,
        ));
        let source = SourceFile::new("cib.xml", without_status(&cib).unwrap());
        let Some(simulation) = Simulation::start(source.text()) else {
            continue;
        };
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, Some(release()));
        let drill = Drill::at(&cluster, now(), 0);
        for host in ["kvm1", "kvm2"] {
            if let Some(expected) = simulation.after_loss_of(&drill.lost_guests(host)) {
                tally.compare(
                    &format!("cluster {number}"),
                    &drill,
                    &Event::HypervisorFails(host),
                    &expected,
                );
            }
        }
    }
    tally.check("hypervisors fail", MIN_KNOWN_PERCENT, known::HYPERVISORS);
}
