//! Moves a container to another hypervisor, which leaves its definition on the old one, and fences it.

use cib_tests::cluster::{Containers, Site};
use cib_tests::skip::require;
use cib_tests::tools::Tool;

use super::user::{LIMIT, apply_spec, fence, shell, wait_for, wait_for_all};
use crate::agents::site::run_script;
use crate::common::CIB_GEN;

/// The hypervisors, with their addresses.
const HOSTS: [(&str, &str); 2] = [("h1", "10.77.0.1"), ("h2", "10.77.0.2")];

fn cluster(what: &str) -> Option<Containers> {
    Containers::require_site(what, Site::new(&[&["a", "b"], &["c"]]))
}

/// Returns the hypervisors that run the container `b`.
fn hosts_running_b(cluster: &Containers) -> Vec<&'static str> {
    let runs = |host: &&str| {
        let list = cluster
            .on_host(host, "virsh")
            .args(["-c", "lxc:///", "list", "--name"])
            .run()
            .unwrap();
        assert_eq!(list.code, 0, "{list:?}");
        list.stdout.lines().any(|name| name == "b")
    };
    HOSTS
        .map(|(host, _)| host)
        .into_iter()
        .filter(runs)
        .collect()
}

fn probe(cluster: &Containers, spec: &str) -> (i32, String) {
    let ran = shell(
        cluster,
        "a",
        &format!("{CIB_GEN} probe --allow-insecure -"),
        spec,
    );
    (ran.code, ran.stdout)
}

#[test]
#[ignore = "live: needs a cluster"]
fn changed_specification_fences_on_the_new_host() {
    let Some(mut cluster) = cluster("a moved container on a live cluster") else {
        return;
    };
    let spec = |guests: [&str; 2]| {
        let table = |at: usize| {
            format!(
                "[[hypervisor]]\nuri = 'lxc+tcp://{}/'\nguests = [{}]\n",
                HOSTS[at].1, guests[at]
            )
        };
        format!("layout = 'hypervisor'\n{}{}", table(0), table(1))
    };
    let (old, new) = (spec(["'a', 'b'", "'c'"]), spec(["'a'", "'b', 'c'"]));
    apply_spec(&cluster, "a", &old);
    cluster.move_node("b", "h2").unwrap();
    wait_for_all(&cluster, "a", 2);
    let (status, table) = probe(&cluster, &old);
    assert!(
        status == 1 && table.contains("the node is online, but the domain `b` is shut off"),
        "{table}"
    );
    // The cluster rejects a replacement while the returned node still reports its resources.
    cluster.settle().unwrap();
    apply_spec(&cluster, "a", &new);
    let (status, table) = probe(&cluster, &new);
    assert_eq!(status, 0, "{table}");
    fence(&cluster, "a", "b", 2);
    assert_eq!(hosts_running_b(&cluster), ["h2"]);
}

#[test]
#[ignore = "live: needs a cluster"]
fn migrating_guest_is_stopped_on_either_host() {
    let what = "a migrating container on a live cluster";
    if !require(
        what,
        &[Tool::FenceVirsh, Tool::Ssh, Tool::Sshd, Tool::Openssl],
    ) {
        return;
    }
    let Some(mut cluster) = cluster(what) else {
        return;
    };
    let folders = HOSTS.map(|_| tempfile::tempdir().unwrap());
    let mut tables = vec!["agent = 'fence_virsh'".to_owned()];
    for (((host, address), folder), fixed) in HOSTS.into_iter().zip(&folders).zip(["a", "c"]) {
        let folder = folder.path().to_str().unwrap();
        let setup = format!("set_up_sshd {address}");
        run_script(cluster.on_host(host, "sh"), folder, &setup);
        tables.push(format!(
            "[[hypervisor]]\nuri = 'lxc+ssh://root@{address}/?keyfile={folder}/key'\nguests = ['{fixed}']\nmigrating = ['b']\n\
             parameters = {{ login_timeout = '15', shell_timeout = '15' }}"
        ));
    }
    for node in ["a", "b", "c"] {
        // Keep the host keys out of the real home folder.
        assert_eq!(
            shell(
                &cluster,
                node,
                "mkdir -p /root/.ssh && mount -t tmpfs cib-tests /root/.ssh",
                ""
            )
            .code,
            0
        );
    }
    let spec = tables.join("\n");
    apply_spec(&cluster, "a", &spec);
    let reboot = |cluster: &Containers| {
        cluster
            .on("a", "stonith_admin")
            .args(["--reboot", "b"])
            .limit(LIMIT)
            .run()
            .unwrap()
            .code
    };
    // At first, only one host has a definition.
    for next in ["h2", "h1"] {
        let (status, table) = probe(&cluster, &spec);
        assert_eq!(status, 0, "{table}");
        assert_eq!(reboot(&cluster), 0);
        assert_eq!(hosts_running_b(&cluster), [""; 0]);
        wait_for(&cluster, "b is offline", |cluster| {
            cluster.status("a").unwrap().contains("OFFLINE: [ b ]")
        });
        cluster.move_node("b", next).unwrap();
        wait_for_all(&cluster, "a", 4);
        assert_eq!(hosts_running_b(&cluster), [next]);
    }
    for daemon in ["libvirtd", "sshd"] {
        assert_eq!(
            cluster
                .on_host("h1", "pkill")
                .args(["-KILL", "--exact", daemon])
                .run()
                .unwrap()
                .code,
            0
        );
        assert_ne!(reboot(&cluster), 0, "the host has no {daemon}");
    }
}
