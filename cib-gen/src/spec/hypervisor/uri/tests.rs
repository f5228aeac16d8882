//! Tests which URIs are accepted, and the errors for the others.

use super::*;

#[track_caller]
fn reason(text: &str) -> String {
    match check(text, Agent::Libvirt, Encryption::Required) {
        Err(Problem::Uri { reason, help, .. }) => format!("{reason} / {help}"),
        other => panic!("{text}: {other:?}"),
    }
}

#[test]
fn accepts_remote_uris() {
    for uri in [
        "lxc+ssh://root@192.168.122.1/",
        "lxc+ssh://h",
        "qemu+ssh://root@h:2222/system?keyfile=/k&no_tty=1",
        "xen+tls://h/",
        "qemu+tls://[fd00::1]/system",
        "qemu+libssh2://h/system",
        "ch+ssh://h/",
        "ch+ssh://u@h/session",
        "vmwarews+ssh://u@h/session",
    ] {
        assert_eq!(
            check(uri, Agent::Libvirt, Encryption::Required),
            Ok(Vec::new()),
            "{uri}"
        );
    }
}

#[test]
fn rejects_malformed_and_local_uris() {
    assert!(reason("lxc+ssh//h/").contains("no `:`"));
    assert!(reason("lxc:///").contains("is local"));
    assert!(reason("lxc+ssh://localhost/").contains("is local"));
    assert!(reason("lxc+tcp://").contains("no host"));
    assert!(reason("lxc+ssh://-oProxyCommand=x/").contains("neither a name nor an address"));
    assert!(reason("lxc+ssh://h$(id)/").contains("neither a name nor an address"));
    assert!(reason("lxc+ssh://0.0.0.0/").contains("is local"));
    assert!(reason("lxc+ssh://[ff02::1]/").contains("multicast or broadcast"));
    assert!(reason("xen://h/").contains("`xen+ssh` or `xen+tls`"));
    assert!(reason("lxc+ext://h/?command=x").contains("cannot tell"));
}

#[test]
fn rejects_unsupported_drivers_and_transports() {
    assert!(reason("kvm+ssh://h/system").contains("unknown libvirt driver `kvm`"));
    assert!(reason("test+ssh://h/default").contains("only simulates"));
    assert!(reason("uml+ssh://h/system").contains("no longer"));
    assert!(reason("remote+ssh://h/").contains("lets the host choose"));
    assert!(reason("LXC+ssh://h/").contains("`lxc`"));
    assert!(reason("lxc+http://h/").contains("`http`"));
}

#[test]
fn direct_drivers_reject_transport_and_need_login() {
    let said = reason("esx+ssh://root@h/?no_verify=1");
    assert!(said.contains("the `esx` driver takes no transport"));
    assert!(said.contains("`esx://root@h/?no_verify=1`; or use the agent `fence_vmware_soap`"));
    assert!(reason("hyperv+tls://h/").ends_with("`hyperv://h/`"));
    assert!(reason("esx:///").contains("has no host"));
    assert!(!reason("esx://root:hunter2@h/").contains("hunter2"));
    let login = |uri: &str| check(uri, Agent::Libvirt, Encryption::Required).unwrap();

    for uri in [
        "esx://h/",
        "vpx://root@h/dc/server",
        "gsx://h:8333/",
        "hyperv://h/",
    ] {
        assert!(
            matches!(login(uri)[..], [Note::LoginInAuthConf { .. }]),
            "{uri}"
        );
    }

    assert_eq!(login("esx://h/?authfile=/root/esx.conf"), []);
    let notes = login("esx://h/?transport=http");
    assert!(matches!(notes[..], [_, Note::PasswordInClear { .. }]));
    let refused = check("esx://h/", Agent::Virsh, Encryption::Required).unwrap_err();
    assert!(refused.to_string().contains("a host without `virsh`"));
    let notes = check("esx://h/", Agent::Xvm, Encryption::Required).unwrap();
    assert!(matches!(notes[..], [Note::DaemonElsewhere { .. }]));
}

/// Following the help text must not lead to another error.
#[test]
fn accepts_every_suggested_uri() {
    let drivers = facts::libvirt_drivers()
        .iter()
        .filter(|own| own.supported && own.hypervisor && !own.pseudo);
    let rests = [
        ":///system",
        ":///",
        "://localhost/",
        "+tcp:///",
        "+ssh://[ff02::1]/",
        "+ext://h/",
        "+tls://h/x",
        "+ssh://a%20b@h/",
        "+ssh://h/?keyfile=/a&keyfile=/b",
    ];

    let mut advised = 0;
    for driver in drivers {
        for rest in rests {
            for agent in Agent::ALL {
                let uri = format!("{}{rest}", driver.name);
                let Err(problem) = check(&uri, agent, Encryption::Required) else {
                    continue;
                };

                let help = problem.help().unwrap();
                for advice in help.split('`').filter(|word| word.contains("://")) {
                    let advice = advice.replace("HOST", "h");
                    let again = check(&advice, agent, Encryption::Required);
                    assert!(again.is_ok(), "{uri}: {again:?}");
                    advised += 1;
                }
            }
        }
    }
    assert!(advised > 100, "{advised}");
}

#[test]
fn accepts_legacy_uris_without_transport() {
    for uri in ["ch://h/system", "vmwarews://h/session"] {
        let notes = check(uri, Agent::Libvirt, Encryption::Required).unwrap();
        assert!(matches!(notes[..], [Note::ImplicitTls { .. }]), "{uri}");
    }
}

#[test]
fn suggests_correct_uri_path() {
    assert!(reason("qemu+ssh://h/").contains("path to `/system`"));
    assert!(reason("qemu+ssh://h").contains("has no path"));
    assert!(reason("qemu+ssh://h/session").contains("only one user's domains"));
    assert!(reason("lxc+ssh://h/foo").contains("path to `/`"));
    assert!(reason("vmwarews+ssh://h/").contains("path to `/session`"));
    let notes = check("lxc+ssh://h/system", Agent::Libvirt, Encryption::Required).unwrap();
    assert!(matches!(notes[..], [Note::LatePath { right: "/", .. }]));
}

#[test]
fn unencrypted_transport_requires_opt_in() {
    assert!(reason("lxc+tcp://h/").contains("--allow-insecure"));
    let notes = check("lxc+tcp://h/", Agent::Libvirt, Encryption::Optional).unwrap();
    assert!(matches!(notes[..], [Note::NotEncrypted { .. }]));
}

#[test]
fn rejects_and_redacts_password_in_uri() {
    let problem = check(
        "lxc+ssh://root:hunter2@h/",
        Agent::Libvirt,
        Encryption::Required,
    )
    .unwrap_err();
    assert!(
        problem
            .to_string()
            .contains("`lxc+ssh://root:****@h/` contains a password")
    );

    for uri in [
        "lxc+ssh://h/?password=hunter2",
        "lxc+ssh://h:x/?passwd=hunter2",
    ] {
        let problem = check(uri, Agent::Libvirt, Encryption::Required).unwrap_err();
        assert!(!format!("{problem:?}").contains("hunter2"), "{problem:?}");
    }

    let problem = check(
        "lxc+ssh//root:hunter2@h:9:9/",
        Agent::Libvirt,
        Encryption::Required,
    )
    .unwrap_err();
    assert!(!format!("{problem:?}").contains("hunter2"));
}

#[test]
fn fence_virt_agents_use_only_uri_host() {
    for uri in [
        "esx+ssh://192.0.2.7/",
        "vmwarews+ssh://192.0.2.7/",
        "qemu+ssh://192.0.2.7/system",
    ] {
        for agent in [Agent::Xvm, Agent::Virt] {
            let notes = check(uri, agent, Encryption::Required);
            assert!(notes.is_ok(), "{uri}: {notes:?}");
        }
    }
}
