//! A help about sbd or libvirt names the steps that load its edit, in a safe order.

use cib_tests::text::Assertions as _;

use crate::safe_steps::{corosync_conf, helps};

const QUORUM_DEVICE: &str = "device {\nmodel: net\nvotes: 1\nnet {\nhost: 192.0.2.99\n}\n}";
const RESTART: &str = "restart the cluster software on each node";
const NO_SBD: &str = "have-watchdog=false";

#[track_caller]
fn help(rule: &str, options: &str, files: &[(&str, &str)]) -> String {
    helps(rule, options, files).remove(0)
}

fn libvirt_device(transport: &str) -> String {
    format!(
        "{NO_SBD}\nprimitive f stonith:external/libvirt params hostlist=\"a,b\" hypervisor_uri=\"qemu+{transport}://kvm1/system\""
    )
}

#[test]
fn unset_watchdog_option_has_one_plan() {
    let conf = corosync_conf("", QUORUM_DEVICE);
    let files = [
        ("corosync.conf", &*conf),
        ("sbd", "SBD_WATCHDOG_TIMEOUT=5\n"),
    ];
    let plan = "first set `stonith-timeout` to 84 and `stonith-watchdog-timeout` to 70; then set `SBD_WATCHDOG_TIMEOUT` to 35";
    for rule in [
        "no-fence-device",
        "sbd-differs-from-cib",
        "timeout-chain-broken",
    ] {
        let help = help(rule, "", &files);
        assert!(help.starts_with(plan), "{rule}: {help}");
    }

    // A cluster with fence devices may not want watchdog fencing.
    let help = help(
        "timeout-chain-broken",
        "\nprimitive f stonith:fence_xvm",
        &files,
    );
    help.assert_starts("set `SBD_WATCHDOG_TIMEOUT` to 35");
}

#[test]
fn missing_device_follows_the_settings_of_sbd() {
    let with_disk = help(
        "no-fence-device",
        "",
        &[("sbd", "SBD_DEVICE=/dev/mapper/sbd\n")],
    );
    with_disk.assert_starts("add a `fence_sbd` device");
    let unknown = help("no-fence-device", "", &[]);
    unknown.assert_starts("if SBD has a disk");
    unknown.assert_lacks("remote");
    let with_remote = help("no-fence-device", "\nprimitive r ocf:pacemaker:remote", &[]);
    with_remote.assert_has("runs on the remote nodes");
}

#[test]
fn sbd_needs_a_disk_only_with_two_node() {
    let with_watchdog = format!("{NO_SBD}\nprimitive watchdog stonith:fence_watchdog");
    for (quorum, needs_disk) in [("two_node: 1", true), (QUORUM_DEVICE, false)] {
        let conf = corosync_conf("", quorum);
        let files = [("corosync.conf", &*conf)];
        let level = help("fence-shared-hypervisor", &libvirt_device("ssh"), &files);
        assert_eq!(
            level.contains("SBD with a shared disk"),
            needs_disk,
            "{level}"
        );

        let enabling = help("watchdog-device-refused", &with_watchdog, &files);
        assert_eq!(
            enabling.starts_with("first add a quorum device"),
            needs_disk,
            "{enabling}"
        );
        enabling.assert_has("`SBD_WATCHDOG_TIMEOUT=35`");
    }
}

#[test]
fn edit_of_sbd_names_its_steps() {
    const STOP: &str = "only while the whole cluster is stopped";
    let device = "\nprimitive f stonith:fence_sbd params devices=/dev/mapper/sbd";
    for (rule, line, step) in [
        ("sbd-setting-risky", "SBD_PACEMAKER=no", Some(RESTART)),
        ("sbd-setting-risky", "SBD_STARTMODE=clean", None),
        ("host-setting-invalid", "SBD_PACEMAKR=yes", Some(RESTART)),
        (
            "host-setting-invalid",
            "export SBD_PACEMAKER=yes",
            Some(RESTART),
        ),
        ("host-setting-invalid", "SBD_COLOUR_OF_LAMP=red", None),
        ("host-setting-invalid", "SBD_DELAY_START=soon", None),
        (
            "sbd-differs-from-cib",
            "SBD_DEVICE=/dev/mapper/other",
            Some(STOP),
        ),
    ] {
        let file = format!("SBD_DEVICE=/dev/mapper/sbd\n{line}\n");
        let help = help(rule, device, &[("sbd", &file)]);
        let named = [RESTART, STOP].into_iter().find(|step| help.contains(step));
        assert_eq!(named, step, "{help}");
    }

    let dump = "==Dumping header on disk /dev/mapper/sbd\nTimeout (watchdog) : 15\nTimeout (msgwait)  : 10\n";
    let help = help("timeout-chain-broken", device, &[("sbd-dump.txt", dump)]);
    help.assert_has("stop the whole cluster, and run `sbd -d DISK -1 15 -4 30 create`");
}

#[test]
fn longer_watchdog_checks_the_option_before_the_restart() {
    let files = [("sbd", "SBD_WATCHDOG_TIMOUT=30\n")];
    let help = help(
        "host-setting-invalid",
        "stonith-watchdog-timeout=10",
        &files,
    );
    let steps = help.split_once("check that `stonith-watchdog-timeout`");
    assert!(
        steps.is_some_and(|(_, rest)| rest.contains(RESTART)),
        "{help}"
    );
}

#[test]
fn tcp_socket_needs_a_device_and_a_login() {
    for (transport, login, is_advised) in [
        ("tcp", "sasl", true),
        ("tcp", "none", false),
        ("ssh", "sasl", false),
        ("ssh", "none", false),
    ] {
        let mut rules = vec![("libvirtd-listen-ignored", 1)];
        if transport == "tcp" {
            rules.push(("libvirtd-not-listening", 0));
        }
        for (rule, listens) in rules {
            let conf = format!("listen_tcp = {listens}\nauth_tcp = \"{login}\"\n");
            let help = help(
                rule,
                &libvirt_device(transport),
                &[("libvirtd.conf", &conf)],
            );
            assert_eq!(
                help.contains("enable and start `libvirtd-tcp.socket`"),
                is_advised,
                "{help}"
            );
        }
    }
}

#[test]
fn closing_the_port_includes_the_socket() {
    let files = [("virtproxyd.conf", "listen_tcp = 1\nauth_tcp = \"none\"\n")];
    for (rule, transport) in [
        ("libvirtd-open-without-need", "ssh"),
        ("libvirtd-tcp-without-authentication", "ssh"),
        ("libvirtd-tcp-without-authentication", "tcp"),
    ] {
        let help = help(rule, &libvirt_device(transport), &files);
        help.assert_ends("disable and stop `virtproxyd-tcp.socket`, and restart `virtproxyd`");
        assert_eq!(help.starts_with("use `+ssh`"), transport == "tcp", "{help}");
    }
}

#[test]
fn edit_of_libvirtd_conf_names_the_restart() {
    for (rule, conf, needs_restart) in [
        ("libvirtd-conf-malformed", "auth_tls = sasl\n", true),
        ("libvirtd-setting-invalid", "listen_tls = \"1\"\n", true),
        (
            "libvirtd-setting-repeated",
            "listen_tls = 1\nlisten_tls = 0\n",
            true,
        ),
        (
            "libvirtd-setting-unknown",
            "listen_tls = 0\nauth_tpc = \"sasl\"\n",
            true,
        ),
        (
            "libvirtd-tls-without-verification",
            "tls_no_verify_certificate = 1\n",
            true,
        ),
        // The first stays without effect, and the help for the second edits the CIB.
        (
            "libvirtd-setting-unknown",
            "listen_tls = 0\nauth_tpc = \"none\"\n",
            false,
        ),
        ("libvirtd-port-mismatch", "tls_port = \"16515\"\n", false),
    ] {
        let help = help(rule, &libvirt_device("tls"), &[("libvirtd.conf", conf)]);
        assert_eq!(
            help.ends_with("restart `libvirtd`"),
            needs_restart,
            "{help}"
        );
    }
}

#[test]
fn driver_is_chosen_for_one_device() {
    let files = [("ct.xml", "<domain type=\"lxc\"><name>ct</name></domain>\n")];
    for (sudo, advice) in [
        ("", "in `ssh_options` of `f`"),
        ("use_sudo=1", "if the hypervisor has only `lxc` domains"),
    ] {
        let device = format!(
            "\nprimitive f stonith:fence_virsh params ip=kvm1 username=root pcmk_host_map=\"a:ct\" {sudo}"
        );
        let help = help("fence-virsh-default-driver", &device, &files);
        help.assert_has(advice);
    }
}

#[test]
fn misspelt_leftover_never_overrides_a_variable() {
    let files = [("sbd", "SBD_WATCHDOG_TIMEOUT=35\nSBD_WATCHDOG_TIMOUT=5\n")];
    assert_eq!(
        help(
            "host-setting-invalid",
            "stonith-watchdog-timeout=70",
            &files
        ),
        "remove the variable"
    );
}

#[test]
fn short_wait_follows_the_plan_for_a_quorum_device() {
    let pair = corosync_conf("", "two_node: 1");
    let third = "nodelist {\nnode {\nname: c\nnodeid: 3\nring0_addr: 192.0.2.13\n}";
    let three = pair.replace("two_node: 1", "").replace("nodelist {", third);
    for (conf, wait) in [(&pair, "at least 70s"), (&three, "at least 20s")] {
        let files = [
            ("sbd", "SBD_WATCHDOG_TIMEOUT=10\n"),
            ("corosync.conf", conf),
        ];
        let help = help("timeout-chain-broken", "stonith-watchdog-timeout=5", &files);
        help.assert_has(wait);
    }
}

#[test]
fn longer_msgwait_raises_the_limit_while_fencing_is_disabled() {
    let dump = "==Dumping header on disk /dev/mapper/sbd\nTimeout (watchdog) : 60\nTimeout (msgwait)  : 60\n";
    for (limit, is_raised) in [(60, true), (200, false)] {
        let options = format!("stonith-enabled=false stonith-timeout={limit}");
        let help = help("timeout-chain-broken", &options, &[("sbd-dump.txt", dump)]);
        assert_eq!(
            help.contains("`stonith-timeout` to 144s"),
            is_raised,
            "{help}"
        );
    }
}

#[test]
fn no_help_turns_off_a_login() {
    for (rule, file, conf, advice) in [
        (
            "libvirtd-listen-ignored",
            "virtqemud.conf",
            "auth_tcp = \"none\"\n",
            "remove `auth_tcp`",
        ),
        (
            "libvirtd-listen-ignored",
            "virtqemud.conf",
            "tls_no_verify_certificate = 1\n",
            "remove `tls_no_verify",
        ),
        (
            "libvirtd-listen-ignored",
            "virtqemud.conf",
            "tls_port = \"16600\"\n",
            "remove `tls_port`: the socket units",
        ),
        (
            "libvirtd-listen-ignored",
            "virtqemud.conf",
            "tls_allowed_dn_list = [\"CN=a\"]\n",
            "move `tls_allowed_dn_list`",
        ),
        (
            "libvirtd-setting-unknown",
            "libvirtd.conf",
            "listen_tls = 0\ntls_no_verify_certficate = 1\n",
            "remove the line",
        ),
        (
            "libvirtd-setting-unknown",
            "libvirtd.conf",
            "listen_tls = 0\ntls_no_verify_certficate = 0\n",
            "did you mean",
        ),
        (
            "libvirtd-setting-unknown",
            "libvirtd.conf",
            "listen_tls = 0\nlisten_tpc = 1\n",
            "remove the line",
        ),
        (
            "libvirtd-setting-repeated",
            "libvirtd.conf",
            "auth_tcp = \"sasl\"\nauth_tcp = \"none\"\n",
            "remove this line",
        ),
        (
            "libvirtd-conf-malformed",
            "libvirtd.conf",
            "auth_tcp = none\n",
            "set `auth_tcp = \"sasl\"`",
        ),
        (
            "libvirtd-conf-malformed",
            "libvirtd.conf",
            "auth_tls = sasl\n",
            "put the value in quotes",
        ),
        (
            "libvirtd-setting-invalid",
            "libvirtd.conf",
            "tls_no_verify_certificate = \"1\"\n",
            "set `tls_no_verify_certificate = 0`",
        ),
    ] {
        let help = help(rule, &libvirt_device("ssh"), &[(file, conf)]);
        assert!(help.starts_with(advice), "{conf}: {help}");
    }
}

#[test]
fn port_without_login_keeps_its_address() {
    let conf = "listen_tcp = 1\nauth_tcp = \"none\"\nlisten_tls = 1\nlisten_addr = \"127.0.0.1\"\n";
    let files = [("libvirtd.conf", conf)];
    let over_tcp = help("libvirtd-listens-elsewhere", &libvirt_device("tcp"), &files);
    over_tcp.assert_lacks("listen_addr");

    let over_tls = help("libvirtd-listens-elsewhere", &libvirt_device("tls"), &files);
    let (_, later) = over_tls.split_once("remove `auth_tcp`").unwrap();
    assert!(later.contains("set `listen_addr`"), "{over_tls}");
}

#[test]
fn tls_socket_needs_a_device_and_certificates() {
    let files = [("libvirtd.conf", "listen_tls = 1\n")];
    let unused = help("libvirtd-listen-ignored", &libvirt_device("ssh"), &files);
    unused.assert_lacks("socket");

    let used = help("libvirtd-listen-ignored", &libvirt_device("tls"), &files);
    let (_, later) = used.split_once("certificates").unwrap();
    assert!(
        later.contains("enable and start `libvirtd-tls.socket`"),
        "{used}"
    );
}

#[test]
fn tls_is_offered_unless_it_is_off() {
    for (conf, is_offered) in [("listen_tls = 0\n", false), ("listen_tcp = 1\n", true)] {
        let files = [("libvirtd.conf", conf)];
        let help = help("hypervisor-uri-unencrypted", &libvirt_device("tcp"), &files);
        assert_eq!(help.contains("+tls://` once"), is_offered, "{help}");
    }
}
