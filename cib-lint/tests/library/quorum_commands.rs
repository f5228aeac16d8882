//! The quorum that pcs and crm set gets the checks of `corosync.conf`.

use cib_lint::SourceFile;

use crate::evidence::assert_assumes;
use crate::whole_cluster::{problems, script};

const SETUP: &str = "pcs cluster setup shop web1 addr=192.0.2.1 web2 addr=192.0.2.2\n";
const DEVICE: &str = "pcs stonith create f fence_xvm 'pcmk_host_map=web1:vm1;web2:vm2'\n";
const DELAY: &str = "pcs stonith update f pcmk_delay_max=15s\n";
const ARBITER: &str = "pcs quorum device add model net host=192.0.2.3 algorithm=ffsplit\n";

#[test]
fn finds_wait_for_all_off() {
    for commands in [
        "pcs cluster setup shop web1 web2 quorum wait_for_all=0 --start\n",
        "pcs cluster setup --name shop web1 web2 --wait_for_all=0\n",
        "pcs cluster setup shop web1 web2\npcs quorum update wait_for_all=0\n",
    ] {
        assert_eq!(
            problems(&script(&[commands, DEVICE, DELAY])),
            ["wait-for-all-off"],
            "{commands}"
        );
    }

    for command in [
        "pcs quorum update wait_for_all=0\n",
        "crm corosync set quorum.wait_for_all 0\n",
    ] {
        assert_assumes(
            "wait-for-all-off",
            &script(&[command, DEVICE, DELAY]),
            "no third node",
        );
    }
}

#[test]
fn only_certain_command_corrects_quorum() {
    let off = "pcs quorum update wait_for_all=0\n";
    let on = "pcs quorum update wait_for_all=1\n";
    assert_eq!(problems(&script(&[SETUP, DEVICE, DELAY, off, on])), [""; 0]);
    let source = script(&[SETUP, DEVICE, DELAY, off, "[ -n \"$1\" ] && ", on]);
    assert_eq!(problems(&source), ["wait-for-all-off"]);
}

#[test]
fn quorum_device_ends_race() {
    assert_eq!(problems(&script(&[SETUP, DEVICE])), ["fence-race"]);
    for setup in [SETUP, ""] {
        for arbiter in [
            ARBITER,
            "crm cluster init qdevice --qnetd-hostname root@192.0.2.3 -y\n",
        ] {
            assert_eq!(
                problems(&script(&[setup, DEVICE, arbiter])),
                [""; 0],
                "{setup}{arbiter}"
            );
        }
    }
    let removed = script(&[SETUP, DEVICE, ARBITER, "pcs quorum device remove\n"]);
    assert_eq!(problems(&removed), ["fence-race"]);
}

#[test]
fn finds_quorum_device_on_node() {
    for commands in [
        [SETUP, &ARBITER.replace("192.0.2.3", "192.0.2.2")].concat(),
        [SETUP, ARBITER, "pcs quorum device update model host=web1\n"].concat(),
        "crm cluster init qdevice --qnetd-hostname=web2 -y\n".to_owned(),
    ] {
        assert_eq!(
            problems(&script(&[&commands, DEVICE])),
            ["qnetd-on-member"],
            "{commands}"
        );
    }
}

#[test]
fn reads_quorum_of_pcs_output() {
    let output = |quorum: &str| {
        let text = format!(
            "Cluster Name: shop\nCorosync Nodes:\n web1 web2\nPacemaker Nodes:\n web1 web2\n\nStonith Devices:\n  \
             Resource: f (class=stonith type=fence_xvm)\n    Attributes: a\n      pcmk_host_map=web1:vm1;web2:vm2\n    \
             Operations:\n      monitor: m\n        interval=60s\n\n\
             Cluster Properties: cib-bootstrap-options\n  stonith-enabled=true\n\nQuorum:\n{quorum}"
        );
        SourceFile::new("pcs.txt", text)
    };
    let device =
        "  Device:\n    votes: 1\n    Model: net\n      algorithm: ffsplit\n      host: arbiter\n";
    assert_eq!(problems(&output(device)), [""; 0]);
    assert_eq!(
        problems(&output(&device.replace("arbiter", "web1"))),
        ["qnetd-on-member"]
    );
    assert_eq!(
        problems(&output("  Options:\n    wait_for_all: 0\n")),
        ["fence-race", "wait-for-all-off"]
    );
}

#[test]
fn debug_option_keeps_the_nodes() {
    let setup = SETUP.replace('\n', " --debug\n");
    assert_eq!(problems(&script(&[&setup, DEVICE])), ["fence-race"]);
}

#[test]
fn refused_quorum_device_is_not_added() {
    for option in ["host=192.0.2.3", "algorithm=ffsplit"] {
        let refused = script(&[SETUP, DEVICE, &ARBITER.replace(option, "")]);
        assert_eq!(problems(&refused), ["fence-race", "line-unreadable"]);
        let open = script(&[SETUP, DEVICE, DELAY, &ARBITER.replace(option, "$OPTIONS")]);
        assert_eq!(problems(&open), [""; 0]);
    }
}

#[test]
fn tells_pasted_prompt_from_redirection() {
    let commands = [SETUP, DEVICE, ARBITER].concat();
    for argument in ["algorithm", "'pcmk_host_map"] {
        let pasted = commands.replace(argument, &format!("\\\n> {argument}"));
        assert_eq!(problems(&script(&[&pasted])), ["line-unreadable"]);
    }
    for file in ["out.log", "out 2>&1", "/tmp/a=b", "$LOG", "out || status=1"] {
        let redirected = commands.replace('\n', &format!(" \\\n> {file}\n"));
        assert_eq!(problems(&script(&[&redirected])), [""; 0], "{file}");
    }
}
