//! A specification that is built in code equals that from TOML, and has the same errors.

use cib_gen::{Agent, Encryption, GuestBuilder, Hypervisor, Monitor, Sbd, SecondLevel, Spec};

use crate::bases::{board, host_table};

fn host(name: &str, agent: Agent) -> Hypervisor {
    Hypervisor::new(
        &format!("qemu+ssh://root@{name}/system?keyfile=/root/.ssh/fence"),
        agent,
        None,
    )
}

#[test]
fn builder_agrees_with_toml() {
    let pair = || Spec::builder().hypervisor(host("h1", Agent::Libvirt), ["a", "b:vm"]);
    let with_pair = |keys: &str| format!("{keys}\n{}", host_table("h1", "guests = ['a', 'b:vm']"));
    let disks = |paths: &[&str]| Sbd::Disks {
        devices: paths.iter().map(ToString::to_string).collect(),
        message_wait: None,
        monitor: Monitor::default(),
    };
    let mut with_board = host("h2", Agent::Libvirt);
    with_board.second_level = Some(SecondLevel::with_agent(
        "fence_ipmilan",
        [
            ("ip", "h2-bmc"),
            ("username", "u"),
            ("password_script", "/p"),
        ],
    ));
    let migrating = || [GuestBuilder::new("a").migrating()];

    for (builder, text, is_valid) in [
        (
            pair().delay("5s").priority_fencing_delay("10s"),
            with_pair("delay = '5s'\npriority-fencing-delay = '10s'"),
            true,
        ),
        (
            pair().delay_max("9s").fencing_timeout("2min"),
            with_pair("delay-max = '9s'\nfencing-timeout = '2min'"),
            true,
        ),
        (
            pair().no_quorum_policy("freeze"),
            with_pair("no-quorum-policy = 'freeze'"),
            true,
        ),
        (
            pair().sbd(disks(&["/dev/x"])),
            with_pair("[sbd]\ndevices = ['/dev/x']"),
            true,
        ),
        (
            pair().hypervisor(with_board, [GuestBuilder::new("c").delay("9s")]),
            with_pair("")
                + &host_table(
                    "h2",
                    &(board("h2") + "guests = [{ node = 'c', delay = '9s' }]"),
                ),
            true,
        ),
        (
            Spec::builder()
                .hypervisor(host("h1", Agent::Virsh), migrating())
                .hypervisor(host("h2", Agent::Virsh), migrating()),
            ["h1", "h2"]
                .map(|name| host_table(name, "agent = 'fence_virsh'\nmigrating = ['a']"))
                .concat(),
            true,
        ),
        (pair().delay("soon"), with_pair("delay = 'soon'"), false),
        (
            pair().delay("5s").delay_max("5s"),
            with_pair("delay = '5s'\ndelay-max = '5s'"),
            false,
        ),
        (
            pair().no_quorum_policy("halt"),
            with_pair("no-quorum-policy = 'halt'"),
            false,
        ),
        (
            pair().sbd(disks(&[])),
            with_pair("[sbd]\ndevices = []"),
            false,
        ),
        (Spec::builder(), String::new(), false),
    ] {
        let [built, read] = [
            builder.build(Encryption::Required),
            Spec::from_toml(&text, Encryption::Required),
        ]
        .map(|result| result.map_err(|error| error.problem));
        assert_eq!(built.is_ok(), is_valid, "{text}");
        assert_eq!(built, read, "{text}");
    }
}

#[test]
fn invalid_monitor_is_rejected_in_code() {
    for interval in ["banana", "0"] {
        let mut hypervisor = host("h", Agent::Libvirt);
        hypervisor.monitor.interval = interval.to_owned();
        let error = Spec::on(hypervisor, ["a"], Encryption::Required).unwrap_err();
        assert!(error.to_string().contains("monitor-interval"), "{error}");
    }
}
