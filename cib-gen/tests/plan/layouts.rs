//! Tests the devices planned for each agent and layout.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{ClusterContext, Device, Encryption, Generated, Note, Spec};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{ON, cib, generate};

fn generated(spec: &str, base: Option<&str>) -> Generated {
    let spec = Spec::from_toml(spec, Encryption::Required).unwrap();
    let base = base.map(|base| SourceFile::new("base", base));
    generate(
        &spec,
        &ClusterContext {
            base: base.as_ref(),
            ..ClusterContext::default()
        },
    )
    .unwrap()
}

/// Describes a device as a list of its id, parameters and bans.
fn describe_device(device: &Device) -> Vec<String> {
    let parameters = device.parameters.iter();
    let parameters = parameters.filter_map(|own| Some((&own.name, own.value.as_ref()?)));
    let bans = device.bans.iter().map(|node| format!("not on {node}"));
    let parameters = parameters.map(|(name, value)| format!("{name}={value}"));
    [device.id.clone()]
        .into_iter()
        .chain(parameters)
        .chain(bans)
        .collect()
}

#[test]
fn one_device_fences_all_guests_of_its_hypervisor() {
    let spec = r#"
layout = "hypervisor"
[[hypervisor]]
uri = "lxc+ssh://root@h1/"
guests = ["a", "B:vm-b"]
"#;
    let fresh = generated(spec, None);
    let expected = [
        "fence-h1",
        "hostlist=a,b:vm-b",
        "hypervisor_uri=lxc+ssh://root@h1/",
        "pcmk_delay_base=a:10s",
    ];
    assert_eq!(describe_device(&fresh.plan.devices[0]), expected);
    assert_eq!(generated(spec, Some(&fresh.document)).edits, []);
    let third = spec.replace("\"a\"", "\"a\", \"c\"");
    let third = generated(&third, Some(&fresh.document));
    third.document.assert_lacks("pcmk_delay_base");
}

#[test]
fn shared_device_keeps_existing_targets_in_order() {
    for (agent, two, three) in [
        ("external/libvirt", "b,a:vm-a", "b,a:vm-a,c"),
        ("fence_virsh", "b:b;a:vm-a", "b:b;a:vm-a;c:c"),
        ("fence_xvm", "b:b;a:vm-a", "b:b;a:vm-a;c:c"),
    ] {
        let spec = |guests: &str| {
            format!(
                "agent = \"{agent}\"\nlayout = \"hypervisor\"\n[[hypervisor]]\nuri = \"lxc+ssh://h1/?keyfile=/k\"\nguests = [{guests}]\n"
            )
        };
        let fresh = generated(&spec("\"b\", \"a:vm-a\""), None).document;
        fresh.assert_has(&format!("value=\"{two}\""));
        let other_order = generated(&spec("\"a:vm-a\", \"b\""), Some(&fresh));
        other_order.document.assert_has(&format!("\"{two}\""));
        let more = generated(&spec("\"c\", \"a:vm-a\", \"b\""), Some(&fresh)).document;
        more.assert_has(&format!("value=\"{three}\""));

        let less = generated(&spec("\"a:vm-a\""), Some(&more));
        less.document.assert_has(&format!("value=\"{three}\""));
        let only = Spec::from_toml(&spec("\"a:vm-a\""), Encryption::Required).unwrap();
        let base = SourceFile::new("base", more.as_str());
        let pruned = generate(&only.pruning(), &ClusterContext::of(&base)).unwrap();
        pruned.document.assert_has("value=\"a:vm-a\"");
        let stays = |node: &str| Note::TargetStays {
            node: node.to_owned(),
            device: "fence-h1".to_owned(),
        };
        assert!(
            ["b", "c"]
                .map(stays)
                .iter()
                .all(|note| less.plan.notes.contains(note))
        );
    }
}

#[test]
fn moved_guest_is_removed_from_old_device() {
    let spec = |first: &str, second: &str| {
        let table = |host: &str, guests: &str| {
            format!("[[hypervisor]]\nuri = \"lxc+ssh://{host}/\"\nguests = [{guests}]\n")
        };
        let tables = table("h1", first) + &table("h2", second);
        format!("layout = \"hypervisor\"\n{tables}")
    };
    let before = generated(&spec("\"a\", \"b\"", "\"c\""), None).document;
    let moved = generated(&spec("\"a\"", "\"c\", \"b\""), Some(&before));
    let hosts = |at: usize| moved.plan.devices[at].parameter("hostlist");
    assert_eq!([hosts(0), hosts(1)], [Some("a"), Some("c,b")]);
}

#[test]
fn numbered_guest_device_is_not_host_device() {
    let spec = |layout: &str| {
        format!(
            "layout = \"{layout}\"\n[[hypervisor]]\nuri = \"lxc+ssh://web/\"\nguests = [\"web-1\", \"web-2\"]\n"
        )
    };
    let before = generated(&spec("guest"), None).document;
    before.assert_has("id=\"fence-web-1\"");
    let after = generated(&spec("hypervisor"), Some(&before));
    assert_eq!(after.plan.devices[0].id, "fence-web");
    assert!(!after.plan.devices[0].exists);
    assert_eq!(
        generated(&spec("hypervisor"), Some(&after.document)).edits,
        []
    );
}

#[test]
fn node_with_longer_name_gets_zero_delay() {
    // One name is a prefix of the other, and the fencer matches the entries of the map by prefix.
    let spec = r#"
layout = "hypervisor"
[[hypervisor]]
uri = "lxc+ssh://root@h1/"
guests = ["ct", "Ct-2"]
"#;
    let fresh = generated(spec, None);
    let delay = fresh.plan.devices[0].parameter("pcmk_delay_base");
    assert_eq!(delay, Some("Ct-2:0s;ct:10s"));
    let merged = generated(spec, Some(&cib([ON, "", "", ""])));
    assert_eq!(generated(spec, Some(&merged.document)).edits, []);
    let other = spec.replace("\"Ct-2\"", "{ node = 'Ct-2', delay = '10s' }");
    let changed = generated(&other, Some(&merged.document));
    changed.document.assert_has("\"Ct-2:10s\"");
}

#[test]
fn fence_virsh_parameters_come_from_uri() {
    let spec = r#"
agent = "fence_virsh"
[[hypervisor]]
uri = "qemu+ssh://h1:2222/system?keyfile=/root/.ssh/fence"
guests = ["a:vm-a"]
parameters = { login_timeout = "15" }
"#;
    let fresh = generated(spec, Some(&cib([ON, "", "", ""])));
    let expected = [
        "fence-a",
        "ip=h1",
        "username=root",
        "ipport=2222",
        "identity_file=/root/.ssh/fence",
        "pcmk_host_map=a:vm-a",
        "login_timeout=15",
        r#"ssh_options=-t '/bin/bash -c "LC_ALL=C PS1=\\[EXPECT\\]#\\  /bin/bash --noprofile --norc"'"#,
        "not on a",
    ];
    assert_eq!(describe_device(&fresh.plan.devices[0]), expected);
    assert_eq!(generated(spec, Some(&fresh.document)).edits, []);

    let plain = spec.replace(":2222", "");
    let plain = generated(&plain, Some(&fresh.document)).document;
    plain.assert_lacks("ipport");
    plain.assert_has("identity_file");
    let by_password = spec.replace("?keyfile=/root/.ssh/fence", "");
    let by_password = by_password.replace("login_timeout = ", "password_script = ");
    let by_password = generated(&by_password, Some(&fresh.document)).document;
    by_password.assert_has("password_script");
    by_password.assert_lacks("identity_file");
}

#[test]
fn fence_virt_uses_tcp_without_local_transport() {
    let spec = r#"
agent = "fence_virt"
[[hypervisor]]
uri = "qemu+ssh://root@192.0.2.1/system"
guests = ["a", "b", "c"]
"#;
    let tcp = generated(spec, None);
    let expected = [
        "fence-192.0.2.1",
        "ipaddr=192.0.2.1",
        "pcmk_host_map=a:a;b:b;c:c",
    ];
    assert_eq!(describe_device(&tcp.plan.devices[0]), expected);
    let socket = generated(
        &format!("{spec}parameters = {{ vsock = \"2\" }}\n"),
        Some(&tcp.document),
    );
    let expected = ["fence-192.0.2.1", "pcmk_host_map=a:a;b:b;c:c", "vsock=2"];
    assert_eq!(describe_device(&socket.plan.devices[0]), expected);
    socket.document.assert_lacks("ipaddr");
}

#[test]
fn fence_xvm_defaults_to_shared_device() {
    let spec = r#"
[[hypervisor]]
uri = "qemu+ssh://root@h1/system"
agent = "fence_xvm"
guests = ["a", "b", "c"]
parameters = { key_file = "/etc/cluster/h1.key" }
"#;
    let fresh = generated(spec, None);
    let expected = [
        "fence-h1",
        "pcmk_host_map=a:a;b:b;c:c",
        "key_file=/etc/cluster/h1.key",
    ];
    assert_eq!(describe_device(&fresh.plan.devices[0]), expected);
    fresh.document.assert_has(r#"type="fence_xvm""#);
}
