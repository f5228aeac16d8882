//! Compares the probe with real fencing, after ordinary breaks and without them.
//!
//! Each file in `breaks/` is a series of cases on one cluster. A case installs a device for `node2`, breaks something,
//! probes, and then lets `node1` fence `node2`. The probe agrees if it passes exactly when the container is switched off.

mod series;
mod trial;

use std::path::Path;
use std::thread;

use cib_tests::differences::{Differences, Known};
use cib_tests::tools::Tool;
use series::Series;

use super::site::TestSite;
use crate::containers::user::{apply_spec, require_cib_lint};

/// The wrong verdicts are limits that `docs/cib-lint/probe.md` names.
const KNOWN: &[Known] = &[
    Known {
        reason: "only a real fencing shows whether the account may switch",
        release: "",
        cases: &["virsh: sudo allows only queries"],
    },
    Known {
        reason: "a wrong machine that runs looks like the node; only the node itself knows its UUID",
        release: "",
        cases: &[
            "virsh: another running domain",
            "ipmi: board of another running machine",
        ],
    },
];

const SERIES: [&str; 5] = [
    include_str!("breaks/boards.toml"),
    include_str!("breaks/libvirt.toml"),
    include_str!("breaks/virsh.toml"),
    include_str!("breaks/virsh_logins.toml"),
    include_str!("breaks/virtd.toml"),
];

const TOOLS: [Tool; 9] = [
    Tool::FenceVirsh,
    Tool::FenceXvm,
    Tool::FenceVirtd,
    Tool::Sudo,
    Tool::LibvirtTranslations,
    Tool::Ipmitool,
    Tool::IpmiSim,
    Tool::SushyEmulator,
    Tool::LibvirtPython,
];

#[test]
#[ignore = "live: needs a cluster, sudo, a translated virsh, ipmi_sim and sushy-emulator"]
fn probe_agrees_with_real_fencing() {
    let Some(cib_lint) = require_cib_lint() else {
        return;
    };
    // The series mostly wait for timeouts, so they all run at once.
    let results = thread::scope(|scope| {
        let threads = SERIES.map(|text| scope.spawn(|| compare(text, &cib_lint)));
        threads.map(|thread| thread.join().unwrap())
    });

    let mut differences = Differences::default();
    for series in results {
        let Some(series) = series else { return };
        for (case, difference) in series {
            differences.add(&case, difference);
        }
    }
    differences.assert_all_known(KNOWN);
}

/// Returns the name and the difference of each case of a series, or `None` if a tool is missing.
#[expect(
    clippy::print_stdout,
    reason = "`--nocapture` shows the result of each case"
)]
fn compare(text: &str, cib_lint: &Path) -> Option<Vec<(String, Option<String>)>> {
    let mut site = TestSite::require("the probe against real fencing", &TOOLS)?;
    let series = Series::parse(text, &site);
    site.on_hypervisor(&series.hypervisor_setup);
    site.on_node(trial::FENCER, &series.node_setup);
    apply_spec(&site.cluster, trial::FENCER, &series.spec);
    let mut differences = Vec::new();
    let mut installed = String::new();
    for case in &series.cases {
        let primitive = series.primitive(case);
        if primitive != installed {
            trial::install(&site, &primitive);
            installed = primitive;
        }
        let outcome = trial::run(&mut site, case, cib_lint);
        println!("== {}\n{outcome}", case.name);
        // A break that breaks nothing, or a repair that failed, would make the comparison meaningless.
        assert_eq!(outcome.is_off, case.cause.is_none(), "{}", case.name);
        differences.push((case.name.clone(), outcome.wrong_verdict()));
        if let Some(cause) = &case.cause {
            let name = format!("cause of {}", case.name);
            differences.push((name, outcome.missing_cause(cause)));
        }
    }
    Some(differences)
}
