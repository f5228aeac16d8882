//! Runs one case: the break, the probe, a real fencing, and the repair.

use std::fmt;
use std::path::Path;

use cib_tests::run::RunOutput;

use super::series::Case;
use crate::agents::site::TestSite;
use crate::containers::user::{shell, wait_for};

pub(super) const FENCER: &str = "node1";
pub(super) const TARGET: &str = "node2";

pub(super) struct Outcome {
    probe: RunOutput,
    /// Whether Pacemaker reported that the fencing succeeded.
    is_confirmed: bool,
    /// Whether the container was really switched off.
    pub(super) is_off: bool,
}

impl Outcome {
    /// Describes the outcome if the verdict of the probe differs from the fencing.
    pub(super) fn wrong_verdict(&self) -> Option<String> {
        let expected = i32::from(!self.is_off);
        // The text is recorded, so it leaves out the reports, which have times and temporary paths.
        let code = self.probe.code;
        (code != expected).then(|| format!("the probe exits with {code} instead of {expected}"))
    }

    /// Describes the outcome if the probe fails without naming the cause.
    pub(super) fn missing_cause(&self, cause: &str) -> Option<String> {
        let report = &self.probe.stdout;
        let (_, result) = report.split_once("Probe from").unwrap_or_default();
        // The report wraps its lines.
        let words: Vec<_> = result.split_whitespace().collect();
        (self.probe.code != 0 && !words.join(" ").contains(cause)).then(|| self.to_string())
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            probe,
            is_confirmed,
            is_off,
        } = self;
        writeln!(
            f,
            "confirmed: {is_confirmed}, switched off: {is_off}, exit code of the probe: {}",
            probe.code
        )?;
        write!(f, "{}{}", probe.stdout, probe.stderr)
    }
}

/// Replaces the device of the target, and waits until the cluster has tried to start it.
pub(super) fn install(site: &TestSite, primitive: &str) {
    let script = "cibadmin --replace --xml-pipe && crm_resource --cleanup";
    let ran = shell(&site.cluster, FENCER, script, primitive);
    assert_eq!(ran.code, 0, "{ran:?}");
    site.cluster.settle().unwrap();
}

/// Runs a case, and leaves the cluster healthy.
pub(super) fn run(site: &mut TestSite, case: &Case, cib_lint: &Path) -> Outcome {
    if case.moved {
        site.cluster.move_node(TARGET, "h2").unwrap();
        wait_for_target(site);
    }
    let [break_hypervisor, repair_hypervisor] = &case.hypervisor;
    let [break_node, repair_node] = &case.node;
    site.on_hypervisor(break_hypervisor);
    site.on_node(FENCER, break_node);

    let outcome = probe_and_fence(site, case, cib_lint);

    site.on_node(FENCER, repair_node);
    site.on_hypervisor(repair_hypervisor);
    if case.moved {
        // After a false success, the node could not shut down cleanly.
        if outcome.is_confirmed {
            site.cluster.virsh("destroy", TARGET).unwrap();
        }
        site.cluster.move_node(TARGET, "h1").unwrap();
    } else if outcome.is_confirmed || outcome.is_off {
        site.cluster.restart(TARGET).unwrap();
    }
    wait_for_target(site);
    outcome
}

fn probe_and_fence(site: &TestSite, case: &Case, cib_lint: &Path) -> Outcome {
    let cluster = &site.cluster;
    // A file in the container's own /run shows that it still runs, even where virsh is broken.
    site.on_node(TARGET, ": >/run/same-boot");
    let runs = || shell(cluster, TARGET, "test -e /run/same-boot", "").code == 0;
    let prober = cluster.on(case.probe_on.as_deref().unwrap_or(FENCER), cib_lint);
    let probe = prober.args(["fencing", "--live", "--probe"]).run().unwrap();
    assert!(runs(), "the probe switched the node: {probe:?}");
    // All passwords of the cases end like this.
    assert!(!format!("{probe:?}").contains("-secret"), "{probe:?}");
    let fence = cluster.on(FENCER, "stonith_admin");
    let fencing = fence.args(["--fence", TARGET]).run().unwrap();
    Outcome {
        probe,
        is_confirmed: fencing.code == 0,
        is_off: !runs(),
    }
}

fn wait_for_target(site: &TestSite) {
    wait_for(&site.cluster, "both nodes are online", |cluster| {
        cluster.is_whole().unwrap()
    });
    site.cluster.settle().unwrap();
}
