//! Tests `--discover` against a real libvirt.
//!
//! Tested with libvirt 9.0 and Pacemaker 2.1.5 on Debian 12.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use std::time::Duration;

use cib_tests::cluster::{Containers, Site};
use cib_tests::libvirt_host::LibvirtHost;
use cib_tests::run::RunOutput;

use crate::common::{CIB_GEN, cib_gen, refused};

const HOST: &str = "lxc+tcp://192.0.2.1/";
/// A second address of the same host.
const AGAIN: &str = "lxc+tcp://192.0.2.2/";

fn discover(host: &LibvirtHost, args: &[&str]) -> RunOutput {
    let command = host.invocation(CIB_GEN).arg("--allow-insecure").args(args);
    command.run().unwrap()
}

#[test]
#[ignore = "live: needs libvirtd"]
fn discovered_guests_equal_listed_guests() {
    let Some(host) = LibvirtHost::require("cib-gen --discover", &["web2", "web1", "db"]) else {
        return;
    };
    let found = discover(&host, &["--discover", HOST]);
    let guests = ["db", "web1", "web2"];
    let written = cib_gen(
        &[&["--allow-insecure", "--uri", HOST], &guests[..]].concat(),
        "",
    );
    assert_eq!(found, written);
    assert_eq!(found.code, 0, "{found:?}");

    // The output of `virsh dumpxml` and libvirt's own domain file give the same result.
    let files = tempfile::tempdir().unwrap();
    let printed = files.path().join("db.xml");
    std::fs::write(&printed, host.virsh(&["dumpxml", "db"]).unwrap().stdout).unwrap();
    let kept = "/etc/libvirt/lxc/web1.xml";
    let head = host.invocation("head").args(["-1", kept]).run().unwrap();
    assert!(head.stdout.starts_with("<!--"), "{head:?}");
    let printed = printed.to_str().unwrap();
    let kept = discover(&host, &["--uri", HOST, "--domains", printed, kept]);
    let written = cib_gen(&["--allow-insecure", "--uri", HOST, "db", "web1"], "");
    assert_eq!(kept, written);

    let uuid = host.virsh(&["domuuid", "db"]).unwrap().stdout;
    let uuid = uuid.trim();
    let found = discover(&host, &["--discover", HOST, "--match", "d?", "--uuid"]);
    let pair = format!("value=\"db:{uuid}\"");
    found.assert_stdout_has(&pair);
    found.assert_stdout_lacks("web");

    let both = discover(&host, &["--discover", HOST, "--discover", AGAIN]);
    refused(&both, &["`db` for node `db` exists on", HOST, AGAIN]);
    let ran = discover(&host, &["--discover", HOST, "--match", "x*"]);
    refused(&ran, &["`db`, `web1`, `web2`"]);
    let ran = discover(&host, &["--discover", "test+tcp://192.0.2.1/default"]);
    refused(&ran, &["only simulates"]);
    let ran = discover(&host, &["--discover", "lxc+tcp://192.0.2.1:1/"]);
    refused(&ran, &["cannot list the domains of ", "Connection refused"]);
}

#[test]
#[ignore = "live: needs libvirtd"]
fn discovery_times_out_on_silent_host() {
    let Some(host) = LibvirtHost::require("the limit of cib-gen --discover", &["a"]) else {
        return;
    };
    assert_eq!(host.freeze().unwrap().code, 0);
    let both = ["--discover", HOST, "--discover", AGAIN];
    let (ran, at_once) = host.with_peak_process_count("virsh", || discover(&host, &both));
    let silent = |uri| format!("no answer from `{uri}` within 20 seconds");
    refused(&ran, &[&silent(HOST), &silent(AGAIN)]);
    // Both ran in parallel, and no `virsh` process remains.
    assert_eq!(at_once, 2);
    let left = host.invocation("pgrep").args(["--exact", "virsh"]).run();
    assert_eq!(left.unwrap().code, 1);
}

/// Uses four nodes on two hypervisors. The first also gets a container that is not a node, and a transient one.
#[test]
#[ignore = "live: needs a cluster"]
fn discovered_hypervisors_fence_live_cluster() {
    let site = Site::new(&[&["a1", "a2"], &["b1", "b2"]]);
    let Some(cluster) = Containers::require_site("fencing by what --discover finds", site) else {
        return;
    };
    let on_first = |script: &str| {
        let ran = cluster
            .on_hypervisor("sh")
            .args(["-c", script])
            .run()
            .unwrap();
        assert_eq!(ran.code, 0, "{script}: {ran:?}");
        ran.stdout
    };
    let other = "virsh -q -c lxc:/// dumpxml --inactive a1 | sed -e '/<uuid>/d; /<mac /d' -e 's|<name>a1|<name>printer|' >/run/other.xml";
    on_first(other);
    on_first("virsh -q -c lxc:/// define /run/other.xml");

    let query = ["--query", "--local"];
    let cib = cluster.on("a1", "cibadmin").args(query).run().unwrap();
    assert_eq!(cib.code, 0, "{cib:?}");
    let both = [
        "--discover",
        "lxc+tcp://10.77.0.1/",
        "--discover",
        "lxc+tcp://10.77.0.2/",
    ];
    let generate = |args: &[&str]| {
        let command = cluster.on("a1", CIB_GEN).arg("--allow-insecure");
        let command = command.args(["--base", "-"]).args(both).args(args);
        command.stdin(cib.stdout.clone()).run().unwrap()
    };
    let generated = generate(&["--uuid"]);
    assert_eq!(generated.code, 0, "{generated:?}");
    let said = "skipped domains that do not match a cluster node name: `printer`";
    generated.assert_stderr_has(said);
    generated.assert_stderr_lacks("no fence device can fence");

    // Each node is fenced by UUID, through its own host.
    cluster.configure(&generated.stdout).unwrap();
    cluster.settle().unwrap();
    for node in ["a2", "b2"] {
        let before = cluster.life(node).unwrap();
        let fence = cluster.on("a1", "stonith_admin").args(["--reboot", node]);
        let ran = fence.limit(Duration::from_mins(15)).run().unwrap();
        assert_eq!(ran.code, 0, "{node}: {ran:?}");
        assert_ne!(cluster.life(node).unwrap(), before, "{node}");
    }

    // A transient container is skipped, even if it is a node.
    on_first(
        "virsh -q -c lxc:/// destroy a2; virsh -q -c lxc:/// dumpxml --inactive a2 >/run/a2.xml; virsh -q -c lxc:/// undefine a2; virsh -q -c lxc:/// create /run/a2.xml",
    );
    let generated = generate(&[]);
    let warning =
        "warning: skipped transient domains, which cannot be restarted once stopped: `a2`";
    generated.assert_stderr_has(warning);
    generated.assert_stderr_has("no fence device can fence `a2`");
    refused(&generate(&["a2:a2"]), &["`a2` for node `a2` is transient"]);
}
