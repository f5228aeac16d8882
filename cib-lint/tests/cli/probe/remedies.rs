//! The causes and remedies for failures that the message of the agent does not explain.

use serde_json::Value;

use super::node::{Node, device};
use super::{LOGIN, OFF, assert_failed};

const UUID: &str = "00000000-0000-4000-8000-000000000001";

fn help(probed: &Value) -> &str {
    probed["devices"][0]["help"].as_str().unwrap()
}

/// Probes `external/libvirt` on a hypervisor that has only these domains. The plug of `node1` is `other_domain`.
fn probe_missing(domain: &str, other_domain: &str, existing: &str) -> Value {
    let external = |id, hostlist: &str| {
        let uri = ("hypervisor_uri", "qemu+ssh://root@192.0.2.1/system");
        device(id, "external/libvirt", &[("hostlist", hostlist), uri])
    };
    let devices = external("f", &format!("node2:{domain}"))
        + &external("g", &format!("node1:{other_domain}"));
    let virsh = format!(
        "case \"$*\" in *' list '*) printf '%s\\n' {existing} ;; *) echo failed to get domain >&2; exit 1 ;; esac"
    );
    Node::new(&devices).answers("virsh", &virsh).probe().1
}

#[test]
fn never_proposes_a_used_or_unrelated_domain() {
    for (domain, other_domain, existing) in [
        ("node2", "node1", "node1"),
        ("node2", "node1", "mail"),
        // Similar to the domain of another device, or to the name of another node.
        ("Guest", "guest", "guest"),
        ("Guest", "Guest", "guest"),
        ("nodee3", "vm1", "node3"),
        // The domain has the name of this node, but another node runs in it.
        ("vm2", "Node2", "Node2"),
        // The UUID could be that of any domain.
        ("Guest", UUID, "guest"),
    ] {
        let probed = probe_missing(domain, other_domain, existing);
        assert_failed(&probed, "has no domain", "may have moved or been renamed");
        assert!(
            !help(&probed).contains(&format!("`{existing}`")),
            "{probed}"
        );
    }
}

#[test]
fn suggests_an_unused_misspelled_or_renamed_domain() {
    for (domain, meant) in [("Guest", "guest"), ("node2-old", "node2")] {
        let probed = probe_missing(domain, "vm1", &format!("vm1 {meant}"));
        assert_failed(&probed, "has no domain", &format!("did you mean `{meant}`"));
    }
}

fn probe_xvm(script: &str) -> Value {
    let xvm = device("f", "fence_xvm", &[("pcmk_host_list", "node2")]);
    Node::new(&xvm).answers("fence_xvm", script).probe().1
}

#[test]
fn missing_domain_names_the_uri_of_fence_virtd() {
    let probed = probe_xvm(&format!(
        "if has action=list; then echo 'test {UUID} on'; else {OFF}; fi"
    ));
    assert_failed(&probed, "has no domain `node2`", "`uri`");
    assert!(!help(&probed).contains("`test`"), "{probed}");
}

#[test]
fn silent_fence_virtd_may_wait_for_libvirt() {
    for message in ["Timed out waiting for response", "Unknown response (-1)"] {
        let probed = probe_xvm(&format!("echo '{message}'; exit 255"));
        assert_failed(&probed, "`fence_virtd`", "libvirt");
    }
}

fn probe_agent(agent: &str, parameters: &[(&str, &str)], script: &str) -> Value {
    let parameters = [parameters, &LOGIN, &[("pcmk_host_list", "node2")]].concat();
    let node = Node::new(&device("f", agent, &parameters));
    node.answers(agent, script).probe().1
}

#[test]
fn timeout_names_sudo_only_if_it_is_used() {
    for script in ["exec sleep 30", "echo Connection timed out >&2; exit 1"] {
        for (value, is_named) in [("1", true), ("0", false)] {
            let parameters = [("use_sudo", value), ("pcmk_status_timeout", "1")];
            let probed = probe_agent("fence_virsh", &parameters, script);
            assert_failed(&probed, "`fence_virsh`", "firewall");
            assert_eq!(help(&probed).contains("sudo"), is_named, "{probed}");
        }
    }
}

#[test]
fn redfish_without_power_state_names_login_and_system() {
    for message in [
        "ERROR: Unable to get PowerState: https://192.0.2.1:443/redfish/v1/Systems/1",
        "KeyError: 'Members'",
    ] {
        let script = format!("echo \"{message}\" >&2; exit 1");
        let probed = probe_agent("fence_redfish", &[], &script);
        assert_failed(&probed, "Redfish", "the user and the password");
        assert_failed(&probed, "Redfish", "`systems_uri`");
    }
}

#[test]
fn explains_connection_errors_of_any_agent() {
    for (error, cause) in [
        ("[Errno 111] Connection refused", "nothing listens"),
        ("[Errno -2] Name or service not known", "cannot resolve"),
        ("an unknown error", "HTTPSConnection object>: an unknown"),
    ] {
        let script = format!(
            "echo 'ERROR: Failed: <HTTPSConnection object at 0x7fa46c475590>: {error}' >&2; exit 1"
        );
        for agent in ["fence_redfish", "fence_ipmilan"] {
            let probed = probe_agent(agent, &[], &script);
            assert_failed(&probed, cause, "");
            assert!(!probed.to_string().contains("0x7f"), "{probed}");
        }
    }
}
