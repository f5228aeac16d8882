//! Guests that run on any of several hypervisors.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::internal::{
    FoundDomain, HypervisorDomains, Inventory, Naming, Reply, Subject, Verdict, checklist,
    compare_with_cluster, verdicts,
};
use cib_gen::{Agent, ClusterContext, Encryption, Hypervisor, Spec, plan, recover};
use cib_model::{SourceFile, parse};
use cib_tests::text::Assertions as _;

use crate::bases::{ON, board, cib, findings, host_table, merge_into, nodes, parsed_spec};

const BOTH: &str = "migrating = ['a', 'b:vm-b']";

fn on_two_hosts(first: &str, second: &str) -> String {
    format!(
        "agent = 'fence_virsh'\n{}{}",
        host_table("h1", first),
        host_table("h2", second)
    )
}

#[test]
fn one_level_asks_every_hypervisor() {
    let made = merge_into(
        &parsed_spec(&on_two_hosts(BOTH, BOTH)),
        &cib([ON, &nodes(&["a", "b"]), "", ""]),
    )
    .unwrap();
    assert_eq!(made.plan.levels.len(), 2);
    for level in &made.plan.levels {
        assert_eq!(level.devices, ["fence-migrating-h1", "fence-migrating-h2"]);
    }
    let delays: Vec<_> = made
        .plan
        .devices
        .iter()
        .map(|device| device.parameter("pcmk_delay_base"))
        .collect();
    assert_eq!(delays, [Some("a:10s"), None]);
    assert_eq!(findings(&made.document), [""; 0]);
}

#[test]
fn specification_is_recovered_from_the_result() {
    for text in [
        on_two_hosts(BOTH, BOTH),
        on_two_hosts("guests = ['a']\nmigrating = ['b']", "migrating = ['b']"),
        on_two_hosts(
            "migrating = ['a', { node = 'b', delay = '15s' }]",
            "migrating = ['a', 'b']",
        ),
        format!("delay-max = '15s'\n{}", on_two_hosts(BOTH, BOTH)),
    ] {
        let spec = parsed_spec(&text);
        let made = merge_into(&spec, &cib([ON, &nodes(&["a", "b"]), "", ""])).unwrap();
        let recovered = recover(&SourceFile::new("cib.xml", made.document), None).unwrap();
        assert_eq!(recovered.notes, []);
        assert_eq!(parsed_spec(&recovered.to_toml()), spec);
    }
}

#[test]
fn refuses_what_could_miss_the_guest() {
    let with = |keys: &str| on_two_hosts(BOTH, &format!("{BOTH}\n{keys}"));
    for (text, advice) in [
        (with("agent = 'external/libvirt'"), "fence_virsh"),
        (with("agent = 'fence_xvm'"), "fence_virsh"),
        (with(&board("h2")), "remove `second-level`"),
        (
            with("parameters = { pcmk_on_action = 'on' }"),
            "cib-gen sets it",
        ),
        (
            with("parameters = { use_sudo = '1' }").replace("qemu", "lxc"),
            "select the driver",
        ),
        (
            on_two_hosts(BOTH, "migrating = ['a']"),
            "every hypervisor that may run it",
        ),
        (
            on_two_hosts(BOTH, "migrating = ['a', 'b']"),
            "the same domain",
        ),
        (
            on_two_hosts("guests = ['a']", "guests = ['a']"),
            "under `migrating`",
        ),
    ] {
        let error = Spec::from_toml(&text, Encryption::Required).unwrap_err();
        assert!(error.problem.help().unwrap().contains(advice), "{error}");
    }
}

#[test]
fn discovered_guests_may_run_on_all_hosts() {
    let found = |host: &str, domains: &[(&str, &str)]| HypervisorDomains {
        hypervisor: Hypervisor::new(
            &format!("qemu+ssh://root@{host}/system?keyfile=/root/.ssh/fence"),
            Agent::Virsh,
            None,
        ),
        domains: domains
            .iter()
            .map(|(name, uuid)| FoundDomain {
                name: (*name).to_owned(),
                uuid: Some(uuid.repeat(32)),
                is_transient: host == "h2",
                place: None,
            })
            .collect(),
    };
    let spec = |uuid| {
        let hosts = vec![
            found("h1", &[("a", "1")]),
            found("h2", &[("a", uuid), ("b", "2")]),
        ];
        Inventory::new(hosts).migrating_spec(&Naming::default())
    };
    let list = "migrating = ['a:a', 'b:b']";
    assert_eq!(spec("1").unwrap(), parsed_spec(&on_two_hosts(list, list)));
    assert!(spec("3").is_err(), "two machines have the same name");
}

#[test]
fn checklist_advises_against_autostart() {
    let list = checklist(
        &parsed_spec(&on_two_hosts(BOTH, BOTH)),
        &ClusterContext::default(),
    )
    .unwrap()
    .to_string();
    list.assert_has("No migrating domain starts");
    list.assert_lacks("Each domain starts");
}

/// Returns the verdict for a guest, given the exit status of the agent on each host, and the state of its node.
fn probed(statuses: [i32; 2], is_defined: bool, in_ccm: &str) -> Verdict {
    let spec = parsed_spec(&on_two_hosts("migrating = ['a']", "migrating = ['a']"));
    let ended = |code, stderr: &str| Reply::Ended {
        code: Some(code),
        stdout: String::new(),
        stderr: stderr.to_owned(),
    };
    let mut replies = Vec::new();
    for (at, status) in statuses.into_iter().enumerate() {
        replies.push((Subject::Status(at), ended(status, "")));
        if !is_defined {
            replies.push((
                Subject::Domain(at),
                ended(1, "error: failed to get domain 'a'"),
            ));
        }
    }
    let mut verdicts = verdicts(
        &spec,
        &plan(&spec, &ClusterContext::default()).unwrap(),
        &replies,
    );
    let cib = SourceFile::new(
        "cib.xml",
        format!("<cib><status><node_state uname='a' {in_ccm}/></status></cib>"),
    );
    compare_with_cluster(&mut verdicts, Some(&parse(&cib).unwrap().cib));
    assert_eq!(verdicts.len(), 1);
    verdicts.remove(0)
}

#[test]
fn probe_needs_every_host_and_the_running_domain() {
    let (online, offline) = ("in_ccm='true'", "in_ccm='false'");
    let running = probed([2, 0], true, online);
    assert_eq!(
        (&*running.device, running.problem, running.unknown),
        ("fence-migrating-h2", None, None)
    );
    assert!(probed([0, 1], true, online).problem.is_some());
    probed([2, 2], true, online)
        .problem
        .unwrap()
        .says
        .assert_has("is shut off");
    probed([2, 2], false, offline)
        .problem
        .unwrap()
        .says
        .assert_has("none of its hypervisors");
    assert_eq!(probed([2, 2], true, offline).problem, None);
    probed([2, 2], true, "")
        .unknown
        .unwrap()
        .assert_starts("not checked");
    probed([0, 0], true, online)
        .unknown
        .unwrap()
        .assert_has("runs twice");
}
