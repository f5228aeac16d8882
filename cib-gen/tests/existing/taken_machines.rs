//! A change is refused if a node gets the machine of another node.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_gen::Spec;
use cib_tests::text::Assertions as _;

use crate::bases::{
    ON, URI, ban, board, cib, device, forced, host_table, nodes, parsed_spec, reviewed, spec,
};

const ID: &str = "gen/machine-of-another-node";
const AGENTS: [&str; 3] = ["external/libvirt", "fence_virsh", "fence_xvm"];

/// Builds a specification from the guests of each host, such as `[("h1", "'a:vm1', 'b'")]`.
fn hosts(agent: &str, guests: &[(&str, &str)]) -> Spec {
    let mut text = format!("agent = '{agent}'\n");
    for (number, (host, list)) in guests.iter().enumerate() {
        let daemon = match agent {
            "fence_xvm" => format!("parameters = {{ multicast_address = '225.0.1.{number}' }}"),
            _ => String::new(),
        };
        text += &host_table(host, &format!("guests = [{list}]\n{daemon}"));
    }
    parsed_spec(&text).pruning()
}

/// Returns a cluster of `a`, `b` and `c` that has this fencing.
fn fenced(spec: &Spec) -> String {
    let base = cib([ON, &nodes(&["a", "b", "c"]), "", ""]);
    forced(spec, &base).unwrap().generated.configuration
}

fn refusal_ids(spec: &Spec, base: &str) -> Vec<String> {
    let error = reviewed(spec, base).err();
    error.map_or_default(|error| error.ids())
}

#[test]
fn refuses_swapped_domains_with_any_agents() {
    for old_agent in AGENTS {
        let base = fenced(&hosts(old_agent, &[("h1", "'a:red', 'b:blue', 'c'")]));
        for new_agent in AGENTS {
            let swapped = hosts(new_agent, &[("h1", "'a:blue', 'b:red', 'c'")]);
            assert_eq!(
                refusal_ids(&swapped, &base),
                [ID],
                "{old_agent} {new_agent}"
            );
        }
    }
}

#[test]
fn refusal_says_how_to_correct_an_earlier_swap() {
    let base = fenced(&spec(&["a:red", "b:blue", "c"]));
    // `b` moves on, so no domain is shared afterwards.
    let error = reviewed(&spec(&["a:blue", "b:green", "c"]), &base).unwrap_err();
    assert!(
        error.to_string().ends_with(
            "`a` is now fenced through domain `blue` on `h`, which was the machine of `b`"
        ),
        "{error}"
    );
    let help = error.problem.help().unwrap();
    help.assert_has("corrects an earlier swap");
    help.assert_ends(&format!("`--force={ID}`"));
}

#[test]
fn refuses_swapped_hypervisors_of_equal_domains() {
    let base = fenced(&hosts(
        AGENTS[0],
        &[("h1", "'a:vm', 'c'"), ("h2", "'b:vm'")],
    ));
    let swapped = hosts(AGENTS[0], &[("h1", "'b:vm', 'c'"), ("h2", "'a:vm'")]);
    assert_eq!(refusal_ids(&swapped, &base), [ID]);
}

#[test]
fn hypervisor_is_the_same_without_its_dns_domain() {
    let base = fenced(&hosts(
        AGENTS[0],
        &[("h1.east.test", "'a:red', 'b:blue', 'c'")],
    ));
    let swapped = |host| hosts(AGENTS[0], &[(host, "'a:blue', 'b:red', 'c'")]);
    assert_eq!(refusal_ids(&swapped("h1"), &base), [ID]);
    assert!(refusal_ids(&swapped("h1.west.test"), &base).is_empty());
}

#[test]
fn accepts_renamed_moved_and_added_guests() {
    for agent in AGENTS {
        let base = fenced(&hosts(agent, &[("h1", "'a:red', 'b:blue'")]));
        for guests in [
            &[("h1", "'a:pink', 'b:blue', 'c'")][..],
            &[("h1", "'a:red', 'c'"), ("h2", "'b:blue'")],
            // Equal domain names on different hypervisors.
            &[("h1", "'a:red', 'b:blue'"), ("h2", "'c:red'")],
        ] {
            let ids = refusal_ids(&hosts(agent, guests), &base);
            assert!(ids.is_empty(), "{agent} {guests:?}: {ids:?}");
        }
    }
}

#[test]
fn accepts_guests_that_begin_to_migrate() {
    let base = fenced(&hosts(
        AGENTS[0],
        &[("h1", "'a:red', 'c'"), ("h2", "'b:blue'")],
    ));
    let migrating = "migrating = ['a:red', 'b:blue', 'c']";
    let text = format!(
        "agent = 'fence_virsh'\n{}{}",
        host_table("h1", migrating),
        host_table("h2", migrating)
    );
    assert!(refusal_ids(&parsed_spec(&text).pruning(), &base).is_empty());
}

#[test]
fn accepts_guests_that_exchange_hypervisors_with_a_bmc() {
    let on = |first: &str, second: &str| {
        let table =
            |host, guest| host_table(host, &format!("guests = ['{guest}']\n{}", board(host)));
        parsed_spec(&(table("h1", first) + &table("h2", second) + &table("h3", "c"))).pruning()
    };
    assert!(refusal_ids(&on("b", "a"), &fenced(&on("a", "b"))).is_empty());
}

#[test]
fn accepts_machine_of_a_removed_node() {
    let base = fenced(&spec(&["a", "b", "c:blue"])).replace(r#"uname="c""#, r#"uname="d""#);
    assert_eq!(
        refusal_ids(&spec(&["a", "b", "d:blue"]).pruning().adopting(), &base),
        [""; 0]
    );
}

#[test]
fn accepts_correction_of_doubtful_or_shared_target() {
    for lists in [
        ["web2:vm1", "web1:vm2"],
        ["web1:vm2", "web2:vm2"],
        ["web2:vm1", "web2:vm2"],
    ] {
        let [mut devices, mut bans] = [String::new(), String::new()];
        for (node, list) in ["web1", "web2"].into_iter().zip(lists) {
            let id = format!("st-{node}");
            devices += &device(&id, &[("hostlist", list), ("hypervisor_uri", URI)], "");
            bans += &ban(&id, node, "-INFINITY");
        }
        let base = cib([ON, &nodes(&["web1", "web2"]), &devices, &bans]);
        let ids = refusal_ids(&spec(&["web1:vm1", "web2:vm2"]).adopting(), &base);
        assert!(!ids.contains(&ID.to_owned()), "{lists:?}");
    }

    let crossed = fenced(&spec(&["a:vm-b", "b:vm-a", "c"]));
    assert!(refusal_ids(&spec(&["a:vm-a", "b:vm-b", "c"]), &crossed).is_empty());
}

#[test]
fn doubt_excuses_the_other_node_unless_it_has_its_namesake() {
    let crossed = fenced(&spec(&["a:vm-b", "b:red", "c"]));
    assert!(refusal_ids(&spec(&["a:red", "b:vm-b", "c"]), &crossed).is_empty());

    let cloned = fenced(&spec(&["a:b-clone", "b:b", "c"]));
    let ids = refusal_ids(&spec(&["a:b", "b:b-clone", "c"]), &cloned);
    assert!(ids.contains(&ID.to_owned()), "{ids:?}");
}

#[test]
fn domain_with_the_name_of_another_node_is_explained() {
    let base = fenced(&hosts("fence_virsh", &[("h1", "'a', 'b', 'c'")]));
    let swapped = hosts("fence_virsh", &[("h1", "'a:b', 'b:a', 'c'")]);
    let error = forced(&swapped, &base).unwrap_err();
    assert!(
        error
            .to_string()
            .contains("the domain of `b` is also named `a`"),
        "{error}"
    );
    error.problem.help().unwrap().assert_lacks("template");
}
