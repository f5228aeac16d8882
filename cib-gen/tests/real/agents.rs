//! Tests each agent with the generated parameters, on a cluster of containers that are really stopped and started.
//!
//! Tested with fence-agents and fence-virt 4.12.1, OpenSSH 9.2, libvirt 9.0 and Pacemaker 2.1.5 on Debian 12.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod ansible;
mod breaks;
pub(crate) mod site;
mod tutorial;

use cib_gen::{ClusterContext, Encryption, Generated, Spec};
use cib_model::SourceFile;
use cib_tests::cluster::{Containers, NODES};
use cib_tests::run::RunOutput;
use cib_tests::tools::Tool;
use site::{HOST, TestSite};

use crate::bases::generate;
use crate::containers::user::{LIMIT, apply_spec, assert_lint_passes, crash};

const FENCE_VIRT: [Tool; 2] = [Tool::FenceXvm, Tool::FenceVirtd];

impl TestSite {
    /// Merges a specification into the cluster's current configuration.
    fn generated(&self, spec: &str) -> Generated {
        let spec = Spec::from_toml(spec, Encryption::Required).unwrap();
        let asked = self.cluster.on(NODES[0], "cibadmin").arg("--query");
        let base = SourceFile::new("live", asked.run().unwrap().stdout);
        generate(&spec, &ClusterContext::of(&base)).unwrap()
    }

    /// Loads the CIB and fences `node2`. Returns whether the device started, the command's result, and whether the node
    /// restarted.
    fn fence(&self, cib: &str, device: &str) -> (bool, RunOutput, bool) {
        self.cluster.configure(cib).unwrap();
        self.cluster.settle().unwrap();
        let status = self.cluster.status(NODES[0]).unwrap();
        let mut lines = status.lines();
        let started =
            lines.any(|line| line.contains(&format!("{device}\t")) && line.contains("Started"));
        let before = self.cluster.life(NODES[1]).unwrap();
        let asked = self.cluster.on(NODES[0], "stonith_admin");
        let asked = asked.args(["--reboot", NODES[1], "--timeout", "300"]);
        let ran = asked.limit(LIMIT).run().unwrap();
        let whole = "both nodes are online";
        self.cluster
            .wait_until(whole, LIMIT, Containers::is_whole)
            .unwrap();
        let lives_anew = self.cluster.life(NODES[1]).unwrap() != before;
        (started, ran, lives_anew)
    }

    #[track_caller]
    fn assert_fenced(&self, spec: &str, device: &str) {
        let document = self.generated(spec).document;
        let (started, ran, lives_anew) = self.fence(&document, device);
        assert!(
            started && ran.code == 0 && lives_anew,
            "{ran:?}\n{document}\n{}",
            self.cluster.status(NODES[0]).unwrap()
        );
    }

    /// Applies a specification as the manual describes, and crashes each node in turn.
    fn assert_survives_crashes(&self, spec: &str, devices: usize) {
        apply_spec(&self.cluster, NODES[0], spec);
        assert_lint_passes(&self.cluster, NODES[0]);
        crash(&self.cluster, NODES[1], NODES[0], devices);
        crash(&self.cluster, NODES[0], NODES[1], devices);
    }
}

#[test]
#[ignore = "live: needs a cluster"]
fn fence_virsh_fences_real_container() {
    let Some(place) = TestSite::require("fence_virsh on a real container", &[Tool::FenceVirsh])
    else {
        return;
    };
    let spec = |layout: &str, second: &str| {
        let key = format!("{}/key", place.folder());
        format!(
            "agent = \"fence_virsh\"\nlayout = \"{layout}\"\n[[hypervisor]]\nuri = \"lxc+ssh://root@{HOST}/?keyfile={key}\"\nguests = [\"node1\", \"{second}\"]\n"
        )
    };
    place.assert_survives_crashes(&spec("guest", "node2"), 2);
    // Versions before 4.6.0 expect a space after the prompt.
    let device = &place.generated(&spec("guest", "node2")).plan.devices[1];
    let told = device.parameters.iter();
    let told = told.filter_map(|own| Some(format!("{}={}\n", own.name, own.value.as_ref()?)));
    let told = told.collect::<String>() + "action=status\nport=node2\n";
    for prompt in [r"\[EXPECT\]#", r"\[EXPECT\]#[ ]"] {
        let agent = place.cluster.on(NODES[0], "fence_virsh");
        let asked = agent.stdin(format!("{told}command_prompt={prompt}\n"));
        let ran = asked.run().unwrap();
        assert_eq!((ran.code, &*ran.stdout), (0, "Status: ON\n"), "{ran:?}");
    }
    // Identify the domain by its UUID.
    let by_uuid = format!("node2:{}", place.uuid("node2"));
    place.assert_fenced(&spec("hypervisor", &by_uuid), "fence-10.77.0.1");

    // Without the URI in `ssh_options`, virsh uses another driver, and the monitor does not notice.
    let document = place.generated(&spec("guest", "node2:node2")).document;
    let without = document.replace("LIBVIRT_DEFAULT_URI=lxc:/// ", "");
    assert_ne!(without, document);
    let (started, ran, lives_anew) = place.fence(&without, "fence-node2");
    assert!(started && ran.code != 0 && !lives_anew, "{ran:?}");
}

#[test]
#[ignore = "live: needs a cluster"]
fn fence_xvm_fences_real_container() {
    let Some(place) = TestSite::require("fence_xvm on a real container", &FENCE_VIRT) else {
        return;
    };
    let spec = |second: &str| {
        let key = format!("{}/fence.key", place.folder());
        format!(
            "agent = \"fence_xvm\"\n[[hypervisor]]\nuri = \"lxc+ssh://root@{HOST}/\"\nguests = [\"node1\", \"{second}\"]\nparameters = {{ key_file = \"{key}\" }}\n"
        )
    };
    place.on_hypervisor("start_fence_virtd multicast lxc:///");
    place.assert_survives_crashes(&spec("node2"), 1);
    let by_uuid = format!("node2:{}", place.uuid("node2"));
    place.assert_fenced(&spec(&by_uuid), "fence-10.77.0.1");

    // A daemon with the same key answers at once for guests that it does not know. That is why hypervisors need
    // distinct settings.
    place.on_hypervisor("start_fence_virtd multicast test:///default");
    let key = format!("{}/fence.key", place.folder());
    let asked = |action: &str| {
        let agent = place.cluster.on(NODES[0], "fence_xvm");
        let told = format!("key_file={key}\naction={action}\nplug=node2\ntimeout=100\n");
        agent.stdin(told).run().unwrap()
    };
    let status = asked("status");
    // The agent may first report that its previous connection still uses the port.
    assert!(
        status.code == 2 && status.stdout.ends_with("Status: OFF\n"),
        "{status:?}"
    );
    let off = asked("off");
    assert_eq!(off.code, 1, "{off:?}");
    assert!(!format!("{off:?}").contains("Timed out"), "{off:?}");
}

#[test]
#[ignore = "live: needs a cluster"]
fn fence_virt_fences_real_container() {
    let Some(place) = TestSite::require("fence_virt on a real container", &FENCE_VIRT) else {
        return;
    };
    place.on_hypervisor("start_fence_virtd tcp lxc:///");
    let key = format!("{}/fence.key", place.folder());
    let spec = format!(
        "agent = \"fence_virt\"\nlayout = \"guest\"\n[[hypervisor]]\nuri = \"lxc+ssh://root@{HOST}/\"\nguests = [\"node1\", \"node2\"]\nparameters = {{ key_file = \"{key}\" }}\n"
    );
    place.assert_survives_crashes(&spec, 2);
}
