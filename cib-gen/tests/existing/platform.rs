//! The distribution decides the default agent.

use cib_gen::Problem;
use cib_tests::text::Assertions as _;

use crate::bases::{ON, cib, findings, host_table, merge_into, nodes, option, parsed_spec, spec};

const EL_7: &str = "2.1.5-1.el7_9.1-9acf116022";
const EL_9: &str = "2.1.7-5.el9-0f7f88312";
const SLES_16: &str = "3.0.0+20250218.64cd85422c-160000.4.1";

fn base(build: &str) -> String {
    cib([
        &(ON.to_owned() + &option("build", "dc-version", build)),
        &nodes(&["a", "b"]),
        "",
        "",
    ])
}

#[test]
fn default_agent_exists_on_the_distribution() {
    let spec = parsed_spec(&host_table("h", "guests = ['a', 'b']"));
    for (build, agent) in [
        (EL_9, "fence_virsh"),
        (SLES_16, "fence_virsh"),
        ("2.1.5-a3f44794f94", "external/libvirt"),
    ] {
        let made = merge_into(&spec, &base(build)).unwrap();
        assert_eq!(made.plan.devices[0].agent, agent);
        assert_eq!(findings(&made.document), [""; 0]);
        assert_eq!(merge_into(&spec, &made.document).unwrap().edits, []);
    }
}

#[test]
fn asks_for_the_key_that_fence_virsh_needs() {
    let error = merge_into(&spec(&["a", "b"]), &base(EL_9)).unwrap_err();
    assert!(
        matches!(error.problem, Problem::NoDefaultAgent { .. }),
        "{error}"
    );
    let help = error.problem.help().unwrap();
    help.assert_has("`lxc+ssh://root@h/?keyfile=");
}

#[test]
fn explicit_agent_and_existing_devices_are_never_replaced() {
    let table = host_table("h", "guests = ['a', 'b']");
    let explicit = parsed_spec(&format!("agent = 'external/libvirt'\n{table}"));
    let made = merge_into(&explicit, &base(EL_7)).unwrap();
    assert_eq!(made.plan.devices[0].agent, "external/libvirt");
    assert_eq!(
        merge_into(&parsed_spec(&table), &made.document)
            .unwrap()
            .edits,
        []
    );
    let error = merge_into(&explicit, &base(EL_9)).unwrap_err();
    assert!(
        matches!(error.problem, Problem::Unfenceable { .. }),
        "{error}"
    );
}
