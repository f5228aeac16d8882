//! The right answers for mistakes that concern several devices or files, in a cluster of three nodes.

use serde_json::Value;

use super::parse;
use crate::support::sandbox::Sandbox;

const CIB: &str = "node 1: a\nnode 2: b\nnode 3: c\nprimitive web systemd:nginx\n\
    property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync stonith-timeout=60s\n";

/// Returns a folder with `cib.crm` and `corosync.conf`, whose quorum section has these further lines.
fn cluster(cib: &str, quorum: &str) -> Sandbox {
    let nodes = [("a", 1), ("b", 2), ("c", 3)].map(|(name, id)| {
        format!("node {{\nname: {name}\nnodeid: {id}\nring0_addr: 10.0.0.{id}\n}}\n")
    });
    let conf = format!(
        "totem {{\nversion: 2\n}}\nnodelist {{\n{}}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}}}\n",
        nodes.concat()
    );
    Sandbox::new(&[
        ("cib.crm", cib.as_bytes()),
        ("corosync.conf", conf.as_bytes()),
    ])
}

fn with_boards() -> String {
    let boards = [("a", 1), ("b", 2), ("c", 3)].map(|(name, id)| {
        format!("primitive bmc-{name} stonith:fence_ipmilan params ip=10.9.0.{id} username=u password_script=/p lanplus=1 pcmk_host_list={name}\n")
    });
    CIB.to_owned() + &boards.concat()
}

fn with_plugs(map: &str) -> String {
    format!(
        "{CIB}primitive virt stonith:external/libvirt params hostlist=\"a,b,c\" hypervisor_uri=\"qemu+ssh://kvm/system\"\n\
         primitive pdu stonith:fence_apc params ip=10.9.0.9 username=u password_script=/p pcmk_host_map=\"{map}\"\n"
    )
}

#[test]
fn verdict_covers_every_affected_node() {
    let dummy = |mode| {
        with_boards()
            + &format!("primitive test stonith:fence_dummy params pcmk_host_list=b type={mode}\n")
    };
    for (cib, expected) in [
        (with_boards(), ["fenceable"; 3]),
        (with_boards().replace("60s", "2s"), ["broken"; 3]),
        (
            with_boards().replace("10.9.0.2", "10.0.0.3"),
            ["fenceable", "disputed", "fenceable"],
        ),
        (dummy("file"), ["fenceable", "broken", "fenceable"]),
        (dummy("fail"), ["fenceable"; 3]),
        (with_plugs("a:2;b:2;c:2"), ["fenceable"; 3]),
        (with_plugs("a:1;b:2;c:2"), ["fenceable", "broken", "broken"]),
    ] {
        let report = parse(&cluster(&cib, "").run(&[
            "fencing",
            "--format=json",
            "cib.crm",
            "corosync.conf",
        ]));
        let verdicts: [&Value; 3] =
            std::array::from_fn(|node| &report["verdicts"][node]["verdict"]);
        assert_eq!(verdicts, expected, "{cib}");
    }
}

#[test]
fn drill_counts_stated_expected_votes() {
    for (votes, status) in [(3, 0), (5, 1)] {
        let sandbox = cluster(&with_boards(), &format!("expected_votes: {votes}\n"));
        let run = sandbox.run(&[
            "drill",
            "--fail-on=outage",
            "--event=node a fails",
            "cib.crm",
            "corosync.conf",
        ]);
        assert_eq!(run.code, status, "{}", run.stdout);
    }
}
