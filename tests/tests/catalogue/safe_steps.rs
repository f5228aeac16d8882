//! A help names the steps that keep its change safe, and no others.

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::text::Assertions as _;

const STOP: &str = "on all nodes while the whole cluster is stopped";
const ONE_NODE: &str = "restart the cluster software only there";

const CLUSTER: &str = "node 1: a\nnode 2: b
property cib-bootstrap-options: dc-version=2.1.5-a3f44794f94 cluster-name=lab";

pub(crate) fn corosync_conf(totem: &str, rest: &str) -> String {
    format!(
        "totem {{\nversion: 2\ncluster_name: lab\n{totem}\n}}
nodelist {{\nnode {{\nname: a\nnodeid: 1\nring0_addr: 192.0.2.11\n}}\nnode {{\nname: b\nnodeid: 2\nring0_addr: 192.0.2.12\n}}\n}}
quorum {{\nprovider: corosync_votequorum\n{rest}\n}}\n"
    )
}

/// Returns the helps of one rule, for the cluster with further options and files.
#[track_caller]
pub(crate) fn helps(rule: &str, options: &str, files: &[(&str, &str)]) -> Vec<String> {
    let mut cluster = CLUSTER.to_owned();
    if !options.contains("have-watchdog") {
        cluster += " have-watchdog=true";
    }
    let mut sources = vec![SourceFile::new("cib.crm", format!("{cluster} {options}\n"))];
    sources.extend(
        files
            .iter()
            .map(|(name, text)| SourceFile::new(*name, *text)),
    );
    let report = Linter::new(Config::default()).report_only(&sources);
    let findings = report.findings().filter(|it| it.rule.id == rule);
    let helps: Vec<_> = findings.filter_map(|it| it.help.clone()).collect();
    assert!(!helps.is_empty(), "no {rule} in {files:?}");
    helps
}

#[track_caller]
fn help_for_totem(rule: &str, totem: &str) -> String {
    helps(
        rule,
        "",
        &[("corosync.conf", &corosync_conf(totem, "two_node: 1"))],
    )
    .remove(0)
}

#[test]
fn shared_settings_change_while_the_cluster_is_stopped() {
    for (rule, totem) in [
        ("corosync-transport-outdated", "transport: udpu"),
        ("corosync-unencrypted", ""),
        ("corosync-value-ignored", "secauth: yes"),
        ("corosync-key-in-file", "key: abcdefgh"),
        (
            "corosync-link-over-sctp",
            "interface {\nknet_transport: sctp\n}",
        ),
        ("corosync-setting-unknown", "crypto_ciper: aes256"),
        (
            "corosync-setting-unknown",
            "interface {\nmcastprot: 5407\n}",
        ),
        ("corosync-setting-unknown", "interfce {\nmcastport: 5407\n}"),
        (
            "corosync-setting-removed",
            "transport: udpu\nrrp_mode: passive",
        ),
    ] {
        let help = help_for_totem(rule, totem);
        help.assert_has(STOP);
        help.assert_lacks(ONE_NODE);
    }
}

#[test]
fn other_settings_get_no_steps() {
    for (rule, totem) in [
        ("corosync-consensus-short", "token: 5000\nconsensus: 1000"),
        ("corosync-setting-unknown", "tokn: 5000"),
        ("corosync-debug-left-on", "}\nlogging {\ndebug: on"),
        ("corosync-single-link", ""),
        (
            "corosync-address-ignored",
            "interface {\nmcastaddr: 239.1.1.1\n}",
        ),
        (
            "corosync-knet-setting-ignored",
            "transport: udpu\ninterface {\nknet_transport: udp\n}",
        ),
        (
            "corosync-setting-removed",
            "transport: knet\nrrp_mode: passive",
        ),
    ] {
        let help = help_for_totem(rule, totem);
        help.assert_lacks("all nodes");
        help.assert_lacks("restart");
    }
}

#[test]
fn node_with_a_wrong_file_restarts_alone() {
    let [udpu, knet] =
        ["transport: udpu", "transport: knet"].map(|totem| corosync_conf(totem, "two_node: 1"));
    let files = [("a/corosync.conf", &*udpu), ("b/corosync.conf", &*knet)];
    for help in [
        helps("corosync-files-differ", "", &files).remove(0),
        help_for_totem("corosync-value-refused", "transport: kent"),
        help_for_totem(
            "corosync-crypto-refused",
            "transport: udpu\ncrypto_hash: sha256",
        ),
    ] {
        help.assert_has(ONE_NODE);
        help.assert_has(STOP);
    }
}

#[test]
fn cluster_name_changes_in_the_cib() {
    let conf = corosync_conf("", "two_node: 1").replace("lab", "web");
    let help = helps("cluster-name-differs", "", &[("corosync.conf", &conf)]).remove(0);
    help.assert_has("set `cluster-name` in the CIB to `web`");
}

/// Returns the helps of a rule for diskless sbd with a quorum device.
#[track_caller]
fn watchdog_helps(rule: &str, options: &str, sbd: &str) -> Vec<String> {
    let conf = corosync_conf(
        "",
        "device {\nmodel: net\nvotes: 1\nnet {\nhost: 192.0.2.99\n}\n}",
    );
    helps(rule, options, &[("corosync.conf", &conf), ("sbd", sbd)])
}

#[test]
fn short_watchdog_has_one_plan() {
    const PLAN: &str = "first set `stonith-timeout` to 84 and `stonith-watchdog-timeout` to 70; \
        then set `SBD_WATCHDOG_TIMEOUT` to 35 or more on every node; finally, restart the cluster software on each node";
    for rule in [
        "watchdog-timeout-below-sync-timeout",
        "timeout-chain-broken",
    ] {
        let helps = watchdog_helps(
            rule,
            "stonith-watchdog-timeout=10",
            "SBD_WATCHDOG_TIMEOUT=5\n",
        );
        assert!(helps.iter().all(|help| help.starts_with(PLAN)), "{helps:?}");
    }
}

#[test]
fn plan_lowers_no_option_and_keeps_up_a_start_delay() {
    let options = "stonith-watchdog-timeout=120 stonith-timeout=200";
    let helps = watchdog_helps("timeout-chain-broken", options, "SBD_WATCHDOG_TIMEOUT=5\n");
    assert!(
        helps
            .iter()
            .any(|help| help.starts_with("set `SBD_WATCHDOG_TIMEOUT` to 35")),
        "{helps:?}"
    );

    let sbd = "SBD_WATCHDOG_TIMEOUT=5\nSBD_DELAY_START=20\n";
    let help = watchdog_helps("timeout-chain-broken", "stonith-watchdog-timeout=10", sbd).remove(0);
    help.assert_has("on every node, and raise `SBD_DELAY_START` to 77s there");
}

#[test]
fn changing_only_options_needs_no_restart() {
    for rule in [
        "watchdog-timeout-below-sync-timeout",
        "timeout-chain-broken",
    ] {
        let help = watchdog_helps(
            rule,
            "stonith-watchdog-timeout=10",
            "SBD_WATCHDOG_TIMEOUT=35\n",
        )
        .remove(0);
        help.assert_has("`stonith-watchdog-timeout` to ");
        help.assert_lacks("restart");
        help.assert_lacks("SBD_");
    }
}

#[test]
fn option_comes_last_when_sbd_is_enabled() {
    const DEVICE: &str = "\nprimitive watchdog stonith:fence_watchdog";
    let help = helps(
        "watchdog-device-refused",
        &format!("have-watchdog=false{DEVICE}"),
        &[],
    )
    .remove(0);
    help.assert_starts("first enable sbd on every node");
    let help = helps("watchdog-device-refused", DEVICE, &[]).remove(0);
    help.assert_starts("set `stonith-watchdog-timeout`");
}

#[test]
fn rename_has_no_command_with_a_value_that_must_be_raised() {
    for (watchdog, has_command) in [(5, true), (30, false)] {
        let crm = CLUSTER.replace("2.1.5", "3.0.2");
        let sources = [
            SourceFile::new(
                "cib.crm",
                format!("{crm} have-watchdog=true stonith-watchdog-timeout=10\n"),
            ),
            SourceFile::new("sbd", format!("SBD_WATCHDOG_TIMEOUT={watchdog}\n")),
        ];
        let report = Linter::new(Config::default()).report_only(&sources);
        let rename = report.findings().find(|it| it.rule.id == "option-renamed");
        let help = rename.unwrap().help.as_deref().unwrap();
        assert_eq!(
            help.contains("fencing-watchdog-timeout=10"),
            has_command,
            "{help}"
        );
    }
}

#[test]
fn edit_that_keeps_the_value_needs_no_stop() {
    let crypto = "crypto_cipher: aes256\ncrypto_hash: sha256";
    for (rule, totem, needs_stop) in [
        ("corosync-setting-unknown", "transprot: knet", false),
        ("corosync-setting-unknown", "transprot: udpu", true),
        (
            "corosync-setting-unknown",
            "transport: udpu\ntransprot: knet",
            true,
        ),
        (
            "corosync-setting-unknown",
            "secauth: on\ncrypto_ciper: none",
            true,
        ),
        (
            "corosync-setting-removed",
            &format!("transport: knet\n{crypto}\ncrypto_type: nss"),
            false,
        ),
        (
            "corosync-setting-removed",
            "transport: knet\ncrypto_type: nss",
            true,
        ),
    ] {
        let help = help_for_totem(rule, totem);
        assert_eq!(help.contains(STOP), needs_stop, "{totem}: {help}");
    }
}

#[test]
fn changed_node_is_no_reload() {
    let conf = corosync_conf("", "two_node: 1");
    let help_for_copy = |copy: &str| {
        let files = [("a/corosync.conf", &*conf), ("b/corosync.conf", copy)];
        helps("corosync-files-differ", "", &files).remove(0)
    };
    let help_for_address = |rule, address| {
        let conf = conf.replace("192.0.2.12", address);
        helps(rule, "", &[("corosync.conf", &conf)]).remove(0)
    };
    for help in [
        help_for_copy(&conf.replace("192.0.2.12", "192.0.2.13")),
        help_for_copy(&conf.replace("nodeid: 2", "nodeid: 3")),
        help_for_copy(&conf.replace("name: b", "name: c")),
        help_for_address("corosync-address-repeated", "192.0.2.11"),
        help_for_address("corosync-address-families-mixed", "2001:db8::2"),
    ] {
        help.assert_has(ONE_NODE);
        help.assert_lacks("cfgtool");
    }

    let further_node = "nodelist {\nnode {\nname: c\nnodeid: 3\nring0_addr: 192.0.2.13\n}";
    let help = help_for_copy(&conf.replace("nodelist {", further_node));
    help.assert_has("cfgtool");
    help.assert_lacks(STOP);
    let help = help_for_copy(&corosync_conf("transport: knet", "two_node: 1"));
    help.assert_lacks(STOP);
}

#[test]
fn renaming_to_ignore_needs_fencing_first() {
    for (policy, is_first) in [("ignore", true), ("freeze", false)] {
        let options = format!("stonith-enabled=false no_quorum_policy={policy}");
        let help = helps("option-renamed", &options, &[]).remove(0);
        assert_eq!(help.starts_with("first enable fencing"), is_first, "{help}");
    }
}

#[test]
fn lone_node_fences_only_with_startup_fencing() {
    let conf = corosync_conf("", "two_node: 1\nwait_for_all: 0");
    for (option, fences) in [
        ("", true),
        ("stonith-enabled=false", false),
        ("startup-fencing=false", false),
    ] {
        let sources = [
            SourceFile::new("cib.crm", format!("{CLUSTER} {option}\n")),
            SourceFile::new("corosync.conf", &*conf),
        ];
        let report = Linter::new(Config::default()).report_only(&sources);
        let mut findings = report.findings();
        let message = &findings
            .find(|it| it.rule.id == "wait-for-all-off")
            .unwrap()
            .message;
        assert_eq!(message.ends_with("fences the other"), fences, "{message}");
    }
}
