//! Fences with the devices that cib-gen writes or adopts.

use std::fs;

use cib_tests::random::Random;
use cib_tests::sample_size::{one_in, seed};

use super::cases::{Case, Device, GUESTS, Guest, LIBVIRT_AGENTS, SSH_KEY, URI, cib};
use super::lab::Lab;
use crate::common::cib_gen;

/// Merges the devices of an agent into a cluster that has the `existing` ones.
fn merged(
    name: String,
    guest: Guest,
    (agent, layout): (&str, &str),
    existing: &[Device],
    random: &mut Random,
) -> Case {
    let Guest { node, domain, .. } = guest;
    let key = if agent == "fence_virsh" {
        format!("?keyfile={SSH_KEY}")
    } else {
        String::new()
    };
    let spec = format!(
        "[[hypervisor]]\nuri = '{URI}{key}'\nagent = '{agent}'\nlayout = '{layout}'\nguests = ['node1:vm1', '{node}:{domain}']\n"
    );

    let action = *random.pick(&["off", "reboot"]);
    let base = tempfile::NamedTempFile::new().unwrap();
    fs::write(&base, cib(guest, existing, &[], action)).unwrap();
    let ran = cib_gen(
        &["--adopt", "--base", base.path().to_str().unwrap(), "-"],
        &spec,
    );
    assert_eq!(ran.code, 0, "{name}: {ran:?}");

    Case {
        name,
        guest,
        cib: ran.stdout,
        has_all_names: true,
    }
}

fn cases_of(agent: &'static str, random: &mut Random) -> Vec<Case> {
    let mut cases = Vec::new();
    for guest in GUESTS {
        let layout = *random.pick(&["guest", "hypervisor"]);
        let name = format!("new-{}-{}", agent.replace('/', "-"), guest.node);
        cases.push(merged(name, guest, (agent, layout), &[], random));
    }
    if agent == "external/libvirt" {
        return cases;
    }

    for parameter in ["port", "plug", "domain"] {
        let guest = *random.pick(&GUESTS);
        let mut device = Device::new(agent, random);
        device.set("pcmk_host_list", guest.node);
        device.set(parameter, guest.domain);

        let name = format!("adopted-{agent}-{parameter}");
        cases.push(merged(name, guest, (agent, "guest"), &[device], random));
    }
    cases
}

#[test]
#[ignore = "main-job: needs a fencer, agents and libvirtd"]
fn written_devices_fence_the_right_machine() {
    let Some(lab) = Lab::require("real fencings with the devices of cib-gen") else {
        return;
    };
    // Each real fencing takes seconds. The sample has each agent.
    let random = &mut Random::new(seed());
    let mut cases = Vec::new();
    for agent in LIBVIRT_AGENTS {
        cases.extend(one_in(8, cases_of(agent, random), |case| case.name.clone()));
    }
    lab.record(&cases, &[]);

    for case in &cases {
        assert!(
            lab.was_fenced(case),
            "{}: {}\n{}",
            case.name,
            case.cib,
            lab.read(case, "fencer.log")
        );
    }
}
