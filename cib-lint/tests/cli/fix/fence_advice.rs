//! The advice for fence devices is safe to follow, in the order in which it is given.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

const LOGIN: &str = "username=fence password_script=/bin/pw lanplus=1";

/// Returns the output of `crm configure show` for two nodes. `device` has the agent and parameters that fence `db2`.
fn cluster(device: &str, rest: &str) -> String {
    format!(
        "node 1: db1\nnode 2: db2\n\
         primitive f1 stonith:fence_ipmilan params ip=192.0.2.51 {LOGIN} pcmk_host_list=db1 pcmk_delay_base=10 op monitor interval=60s timeout=60s\n\
         primitive f2 stonith:{device} op monitor interval=60s timeout=60s\n\
         primitive vip IPaddr2 params ip=192.0.2.100 op monitor interval=10s timeout=20s\n\
         location ban1 f1 -inf: db1\n\
         property cib-bootstrap-options: dc-version=2.1.5 cluster-infrastructure=corosync {rest}\n"
    )
}

fn ipmi(address: &str) -> String {
    format!("fence_ipmilan params ip={address} {LOGIN} pcmk_host_list=db2")
}

/// Returns the terminal report as one line.
fn report(files: &[(&str, &[u8])]) -> String {
    let text = Sandbox::new(files)
        .run(&["--format", "text", "--verbose", "--commands", "pcs", "."])
        .stdout;
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn lint(device: &str, rest: &str) -> String {
    report(&[("cib.crm", cluster(device, rest).as_bytes())])
}

#[test]
fn broken_device_comes_before_enabling_fencing() {
    let command = "pcs property set stonith-enabled=true";
    let text = lint(&ipmi("192.0.2.52"), "stonith-enabled=false");
    text.assert_has(command);
    let without_address = format!("fence_ipmilan params {LOGIN} pcmk_host_list=db2");
    for device in [ipmi("192.0.2.51"), ipmi("db1-ipmi"), without_address] {
        let text = lint(&device, "stonith-enabled=false");
        text.assert_lacks(command);
        assert!(
            text.split("cib.crm:").nth(1).unwrap().starts_with("4:"),
            "{text}"
        );
    }
}

#[test]
fn translates_parameters_of_a_similar_agent() {
    for (device, commands) in [
        (
            "fence_ipmilan params hostname=db2 ip=192.0.2.52 userid=fence password=x interface=lanplus priv=OPERATOR",
            &[
                "pcmk_host_list=db2 hostname=",
                "username=fence userid=",
                "lanplus=1 interface=",
                "privlvl=OPERATOR priv=",
            ][..],
        ),
        (
            "external/ipmi params hostname=db2 ip=192.0.2.52 username=fence passwd=x lanplus=1",
            &[
                "ipaddr=192.0.2.52 ip=",
                "userid=fence username=",
                "interface=lanplus lanplus=",
            ],
        ),
        (
            "fence_vmware_rest params VI_SERVER=vc username=u password=x ssl=1 HOSTLIST=\"db2=vm2\"",
            &["ip=vc VI_SERVER=", "pcmk_host_map=db2:vm2 HOSTLIST="],
        ),
    ] {
        let text = lint(device, "");
        for command in commands {
            assert!(
                text.contains(&format!("pcs stonith update f2 {command}")),
                "{command}: {text}"
            );
        }
        text.assert_lacks("[parameter-missing]");
    }
}

#[test]
fn keeps_a_parameter_without_mechanical_translation() {
    let text = lint(
        "fence_ipmilan params hostname=other ip=192.0.2.52 username=u password=/etc/pw passwd_method=file",
        "",
    );
    assert_eq!(text.matches("[parameter-unknown]").count(), 2, "{text}");
    text.assert_lacks("update f2 hostname=");
    text.assert_lacks("update f2 passwd_method=");
}

#[test]
fn service_after_a_grouped_device_is_a_warning() {
    for (members, severity) in [("f2 vip", "warning"), ("vip f2", "info")] {
        let text = lint(&ipmi("192.0.2.52"), &format!("\ngroup g {members}"));
        text.assert_has(&format!("{severity}[fence-device-grouped]"));
    }
}

#[test]
fn suggested_timeouts_satisfy_the_whole_chain() {
    let lint = |options: &str, delay: u32| {
        let cib = cluster(
            &ipmi("192.0.2.52"),
            &format!("have-watchdog=true {options}"),
        );
        let sbd = format!(
            "SBD_WATCHDOG_DEV=/dev/watchdog\nSBD_WATCHDOG_TIMEOUT=40\nSBD_DELAY_START={delay}\n"
        );
        report(&[("cib.crm", cib.as_bytes()), ("sbd", sbd.as_bytes())])
    };
    let text = lint("stonith-watchdog-timeout=10", 20);
    let help = "first raise `SBD_DELAY_START` to 80s, `stonith-timeout` to 80s; then set `stonith-watchdog-timeout` to at least 80s";
    text.assert_has(help);
    let text = lint("stonith-watchdog-timeout=10 stonith-timeout=80", 80);
    text.assert_has("set stonith-watchdog-timeout=80 ");
    let text = lint("stonith-watchdog-timeout=80 stonith-timeout=80", 80);
    text.assert_lacks("[timeout-chain-broken]");
    text.assert_lacks("[watchdog-timeout-");
}

#[test]
fn moved_ban_gets_the_advised_score() {
    let device = "external/libvirt params hostlist=db2 hypervisor_uri=qemu+ssh://h/system";
    let text = cluster(device, "\nlocation ban2 f2 -100: db1");
    let result = Sandbox::new(&[]).feed(&["--format", "text", "-"], text.as_bytes());
    result.assert_stdout_has("location ban2 f2 -inf: db2");
}

#[test]
fn no_ban_for_device_that_service_depends_on() {
    let order = "remove the ordering constraints that wait for `f2`, then";
    let separation = "separate `f2` from its group, clone or colocations, then";
    for (relation, preparation) in [
        ("order o Optional: f2 vip", None),
        ("order o Mandatory: vip f2", None),
        ("order o Mandatory: f2 vip", Some(order)),
        ("order o Mandatory: vip:stop f2:stop", Some(order)),
        ("colocation c inf: vip f2", Some(separation)),
        ("group g f2 vip", Some(separation)),
    ] {
        for (hosts, location, command) in [
            ("db2", "", Some("pcs constraint location f2 avoids db2")),
            (
                "db2",
                "location l f2 100: db2",
                Some("run: cibadmin --modify"),
            ),
            // The domain may be the wrong one, so the ban is advised only in words.
            ("db2:vm2", "location l f2 100: db2", None),
        ] {
            let device = format!(
                "external/libvirt params hostlist={hosts} hypervisor_uri=qemu+ssh://h/system"
            );
            let text = lint(&device, &format!("\n{relation}\n{location}"));

            let advised = [order, separation]
                .into_iter()
                .find(|step| text.contains(step));
            assert_eq!(advised, preparation, "{relation}: {text}");
            if let Some(command) = command {
                assert_eq!(
                    text.contains(command),
                    preparation.is_none(),
                    "{relation}: {text}"
                );
            }
        }
    }
}

#[test]
fn shared_location_is_not_reversed() {
    let device = "external/libvirt params hostlist=db2 hypervisor_uri=qemu+ssh://h/system";
    for location in [
        "tag t f2 vip\nlocation l t 100: db2",
        "location l { f2 vip } 100: db2",
        "location l /f2|vip/ 100: db2",
    ] {
        let text = lint(device, &format!("\n{location}"));
        text.assert_has("give `f2` its own location constraint");
        text.assert_lacks("run: cibadmin --modify");
    }
}

#[test]
fn command_announces_lost_failover() {
    let device = "external/libvirt params hostlist=db2 hypervisor_uri=qemu+ssh://h/system";
    for (rest, is_lost) in [
        ("\nlocation l f2 100: db2", false),
        ("\nlocation l vip -inf: db2.example.com", true),
    ] {
        let text = lint(device, rest);
        let effect = "keeps `vip` from surviving the failure of `db1`";
        assert_eq!(text.contains(effect), is_lost, "{text}");
    }
}
