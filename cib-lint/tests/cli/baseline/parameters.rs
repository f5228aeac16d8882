//! Any changed parameter of a fence device may switch another machine, unless it is known to be harmless.

use cib_tests::text::Assertions as _;

use super::machines::gates;
use super::summary::headline;
use super::verdicts::{CLUSTER, change};

const XVM: &str = "fence_xvm params pcmk_host_map=a:vm1";
const LIBVIRT: &str = "external/libvirt params hostlist=a:vm1 hypervisor_uri=";
const VIRSH: &str = "fence_virsh params ip=kvm1 identity_file=/root/key pcmk_host_map=a:vm1";
const SHELL: &str = r#"/bin/bash -c \"PS1=\\[EXPECT\\]#\\  /bin/bash --noprofile --norc\""#;

/// Returns the cluster in which this agent and these parameters fence `a`.
fn fenced_by(device: &str) -> String {
    let board =
        "fence_redfish params ip=192.0.2.1 username=f password_script=/etc/pw pcmk_host_list=a";
    CLUSTER.replace(board, device)
}

fn with_uri(uri: &str) -> String {
    format!("{LIBVIRT}\"{uri}\"")
}

fn with_ssh_options(user: &str, start: &str) -> String {
    format!("{VIRSH} username={user} ssh_options=\"{start} LC_ALL=C {SHELL}'\"")
}

#[track_caller]
fn assert_reported(old: &str, new: &str, verb: &str) {
    let sandbox = change(&fenced_by(old), &fenced_by(new));
    let text = headline(&sandbox);
    assert!(
        text.contains(&format!("`a` {verb} fenced through another machine")),
        "{new}: {text}"
    );
    assert_eq!(gates(&sandbox), [0, 0, 1], "{new}");
}

#[track_caller]
fn assert_silent(old: &str, new: &str) {
    assert_ne!(old, new);
    let ran = change(&fenced_by(old), &fenced_by(new)).run(&[
        "diff",
        "--fail-on=disruption",
        "old",
        "new",
    ]);
    assert!(
        ran.code == 0 && !ran.stdout.contains("another machine"),
        "{new}: {ran:?}"
    );
}

#[test]
fn selecting_parameter_switches_another_machine() {
    for parameter in ["multicast_address=225.0.1.12", "ipport=1230"] {
        assert_reported(XVM, &format!("{XVM} {parameter}"), "is now");
    }
    let google = "fence_gce params project=shop pcmk_host_map=a:vm1 zone=";
    assert_reported(
        &format!("{google}us-east1-b"),
        &format!("{google}us-east1-c"),
        "is now",
    );
}

#[test]
fn driver_path_and_user_of_a_session_select_the_domains() {
    for (old, new) in [
        ("qemu+ssh://root@kvm1/system", "lxc+ssh://root@kvm1/system"),
        (
            "qemu+ssh://ann@kvm1/session?socket=/run/s",
            "qemu+ssh://ann@kvm1/system?socket=/run/s",
        ),
        (
            "qemu+ssh://ann@kvm1/session?socket=/run/s",
            "qemu+ssh://bob@kvm1/session?socket=/run/s",
        ),
    ] {
        assert_reported(&with_uri(old), &with_uri(new), "is now");
    }
    let session = "-t 'LIBVIRT_DEFAULT_URI=qemu:///session";
    assert_reported(
        &with_ssh_options("ann", session),
        &with_ssh_options("bob", session),
        "is now",
    );
}

#[test]
fn other_parameter_may_switch_another_machine() {
    assert_reported(
        XVM,
        &format!("{XVM} key_file=/etc/cluster/kvm2.key"),
        "may be",
    );
    let custom = "fence_company params ip=192.0.2.1 pcmk_host_list=a rack=";
    assert_reported(&format!("{custom}1"), &format!("{custom}2"), "may be");
    for new in [
        "qemu+ssh://root@kvm1:2222/system",
        "qemu+ssh://root@kvm1/system?socket=/srv/nested",
        "qemu+ssh://root@kvm1/session",
    ] {
        assert_reported(
            &with_uri("qemu+ssh://root@kvm1/system"),
            &with_uri(new),
            "may be",
        );
    }
    for start in ["-J gate -t '", "-t 'LIBVIRT_DEFAULT_URI=lxc:///"] {
        assert_reported(
            &with_ssh_options("root", "-t '"),
            &with_ssh_options("root", start),
            "may be",
        );
    }
}

#[test]
fn proxmox_node_counts_unless_the_agent_searches_for_it() {
    let with = |node: &str| {
        format!("fence_pve params ip=pve1 password_script=/etc/pw pcmk_host_map=a:101 {node}")
    };
    assert_reported(&with("pve_node=pve1"), &with("pve_node=pve4"), "may be");
    assert_silent(&with("pve_node=pve1"), &with("nodename=pve1"));
    assert_silent(&with("pve_node=pve1"), &with("pve_node_auto=1"));
}

#[test]
fn device_of_another_agent_hides_no_change() {
    let second = format!(
        "primitive second stonith:{VIRSH} username=root op monitor interval=60\n\
         location ban-second second -inf: a\nfencing_topology a: fence-a second\n"
    );
    let old = fenced_by(XVM) + &second;
    for new in [
        old.replace("ip=kvm1", "ip=kvm2"),
        old.replace("xvm params", "xvm params ipport=1230"),
    ] {
        let text = headline(&change(&old, &new));
        text.assert_has("`a` is now fenced through another machine");
    }
}

#[test]
fn other_way_to_the_same_hypervisor_is_silent() {
    let old = with_uri("qemu+ssh://root@kvm1/system");
    for new in [
        "qemu+tls://kvm1/system",
        "qemu+tls://kvm1:16600/system?pkipath=/etc/pki/fence",
        "qemu+libssh2://root@KVM1:22/system",
        "qemu+ssh://fence@kvm1/system?keyfile=/root/.ssh/new",
        "qemu+ssh://root@kvm1/system?socket=/run/libvirt/libvirt-sock",
    ] {
        assert_silent(&old, &with_uri(new));
    }
    assert_silent(
        &with_uri("lxc+ssh://root@kvm1/"),
        &with_uri("lxc+ssh://root@kvm1/system"),
    );

    let old = with_ssh_options("root", "-t '");
    assert_silent(&old, &old.replace("/root/key", "/root/new"));
    assert_silent(
        &old,
        &with_ssh_options(
            "fence",
            "-o StrictHostKeyChecking=yes -t 'LIBVIRT_DEFAULT_URI=qemu:///system",
        ),
    );
    assert_silent(&format!("{VIRSH} username=root"), &old);
    assert_silent(&with_uri("qemu+ssh://root@kvm1/system"), &old);
}

#[test]
fn logins_timeouts_aliases_and_defaults_are_silent() {
    for parameters in [
        "timeout=40 delay=5 pcmk_delay_base=5 pcmk_host_argument=port",
        "multicast_address=225.0.0.12 ipport=1229 key_file=/etc/cluster/fence_xvm.key use_uuid=0",
    ] {
        assert_silent(XVM, &format!("{XVM} {parameters}"));
    }
    let board = "fence_ipmilan params pcmk_host_list=a";
    assert_silent(
        &format!("{board} ipaddr=192.0.2.1 login=f passwd=one"),
        &format!("{board} ip=192.0.2.1 ipport=623 username=g password=two lanplus=1 power-wait=4"),
    );
    let google = "fence_gce params project=shop zone=us-east1-b pcmk_host_map=a:vm1";
    assert_silent(
        &format!("{google} serviceaccount=/etc/one.json"),
        &format!("{google} serviceaccount=/etc/two.json proxyhost=gate proxyport=3128"),
    );
    assert_silent("fence_xvm params port=vm1 pcmk_host_list=a", XVM);
}

#[test]
fn further_or_lost_target_is_silent() {
    let one = with_uri("qemu+ssh://root@kvm1/system");
    let custom = "fence_company params ip=192.0.2.1 pcmk_host_list=a hostlist=a:vm1";
    for (one, two) in [
        (&*one, one.replace("a:vm1", "a:vm1,b:vm2")),
        (XVM, XVM.replace("a:vm1", "\"a:vm1;b:vm2\"")),
        (custom, custom.replace("a:vm1", "a:vm1,b:vm2")),
    ] {
        assert_silent(one, &two);
        assert_silent(&two, one);
    }
}

#[test]
fn only_the_reported_parameter_may_be_corrected() {
    let correct = format!("{XVM} multicast_address=225.0.1.12");
    for mistake in [
        "multicast_address=225.0.1.1200",
        "multicast_adress=225.0.1.12",
    ] {
        let old = format!("{XVM} {mistake}");
        assert_silent(&old, &correct);
        let both = [
            format!("{old} key_file=/etc/one"),
            format!("{correct} key_file=/etc/two"),
        ];
        let ran = change(&fenced_by(&both[0]), &fenced_by(&both[1])).run(&["diff", "old", "new"]);
        assert_eq!(ran.code, 1, "{ran:?}");
        ran.assert_stdout_has("`key_file` of `fence-a`");
    }
    assert_silent(
        &with_uri("qemu+ssh://root@kvm1/sytem"),
        &with_uri("qemu+ssh://root@kvm1/system"),
    );
}

#[test]
fn invalid_uri_is_an_error_and_no_other_machine() {
    let [old, new] = ["qemu+ssh://root@kvm1/system", "qemu+://root@kvm1/system"]
        .map(|uri| fenced_by(&with_uri(uri)));
    let text = headline(&change(&old, &new));
    text.assert_starts("failed");
    text.assert_lacks("another machine");
}

#[test]
fn machine_of_another_node_fails_whatever_else_changes() {
    let board =
        "fence_redfish params ip=192.0.2.2 username=f password_script=/etc/pw pcmk_host_list=b";
    let old = fenced_by(XVM).replace(board, "fence_xvm params pcmk_host_map=b:vm2");
    let new = old
        .replace("a:vm1", "a:vm2 key_file=/etc/two")
        .replace("b:vm2", "b:vm1");
    let sandbox = change(&old, &new);
    headline(&sandbox).assert_has("which was the machine of `b`");
    assert_eq!(gates(&sandbox), [1, 1, 1]);
}
