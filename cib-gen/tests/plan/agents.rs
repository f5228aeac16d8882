//! Tests the validation of agents and their parameters in a specification.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_gen::{Agent, ClusterContext, Encryption, Note, Spec};
use cib_model::SourceFile;
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};

use crate::bases::{ON, cib, findings, generate};

const PAGE: &str = include_str!("../../../docs/cib-gen/agents.md");

/// Returns the code blocks of a page that have this language.
fn blocks<'p>(page: &'p str, language: &str) -> Vec<&'p str> {
    let start = format!("```{language}\n");
    let blocks = page.split(start.as_str()).skip(1);
    blocks
        .filter_map(|rest| Some(rest.split_once("```")?.0))
        .collect()
}

#[test]
fn documented_examples_match_generated_devices() {
    let (specs, devices) = (blocks(PAGE, "toml"), blocks(PAGE, "xml"));
    assert_eq!((specs.len(), devices.len()), (4, 4));
    for (text, device) in specs.into_iter().zip(devices) {
        let spec = Spec::from_toml(text, Encryption::Required).unwrap();
        let generated = generate(&spec, &ClusterContext::default()).unwrap();
        let notes = generated.plan.notes.iter().filter(|note| note.is_warning());
        assert_eq!(notes.count(), 0, "{text}");
        generated.document.assert_has(device);
    }
}

/// Builds a specification with one hypervisor and three guests.
fn spec(agent: &str, uri: &str, rest: &str) -> String {
    format!(
        "[[hypervisor]]\nagent = \"{agent}\"\nuri = \"{uri}\"\nguests = [\"a\", \"b:vm-b\", \"c\"]\n{rest}\n"
    )
}

/// Returns the message, the help and the highlighted text for an invalid specification.
#[track_caller]
fn refused(text: &str) -> (String, String, String) {
    let error = Spec::from_toml(text, Encryption::Required).unwrap_err();
    let place = error.place.unwrap();
    let source = SourceFile::new("spec", text);
    let help = error.problem.help().unwrap_or_default();
    (error.to_string(), help, source.slice(place.span).to_owned())
}

/// Returns the notes for a valid specification.
#[track_caller]
fn notes(text: &str) -> Vec<String> {
    let spec = Spec::from_toml(text, Encryption::Required).unwrap();
    let generated = generate(&spec, &ClusterContext::default()).unwrap();
    generated.plan.notes.iter().map(Note::to_string).collect()
}

const NODES: &str = r#"<node id="1" uname="a"/><node id="2" uname="B"/><node id="3" uname="c"/>"#;
const SSH: &str = "lxc+ssh://root@h1/?keyfile=/root/.ssh/fence";

#[test]
fn rejects_managed_parameters_with_span() {
    for (agent, name, helps) in [
        ("external/libvirt", "hostlist", "`guests`"),
        ("external/libvirt", "hypervisor_uri", "`uri`"),
        ("fence_virsh", "ip", "`uri`"),
        ("fence_virsh", "login", "`uri`"),
        ("fence_virsh", "ipport", "`uri`"),
        ("fence_xvm", "plug", "`guests`"),
        ("fence_xvm", "domain", "`guests`"),
        ("fence_xvm", "pcmk_host_map", "`guests`"),
        ("fence_virt", "pcmk_delay_base", "`delay`"),
        ("external/libvirt", "pcmk_delay_max", "`delay-max`"),
    ] {
        let (message, help, place) = refused(&spec(
            agent,
            SSH,
            &format!("parameters = {{ {name} = \"x\" }}"),
        ));
        assert_eq!(message, format!("parameter `{name}` is set by cib-gen"));
        help.assert_has(helps);
        assert_eq!(place, name);
    }
    for name in ["action", "stonith-timeout"] {
        let (message, help, place) = refused(&spec(
            "fence_xvm",
            SSH,
            &format!("parameters = {{ {name} = \"off\" }}"),
        ));
        assert_eq!(
            message,
            format!("parameter `{name}` does not reach the agent")
        );
        help.assert_has("pcmk_");
        assert_eq!(place, name);
    }
}

#[test]
fn rejects_misspelt_and_notes_unknown_parameters() {
    for (agent, wrong, right) in [
        ("external/libvirt", "reset_metod", "reset_method"),
        ("fence_virsh", "login-timeout", "login_timeout"),
        ("fence_xvm", "keyfile", "key_file"),
        ("fence_virt", "pcmk_reboot_timout", "pcmk_reboot_timeout"),
    ] {
        let (message, help, place) = refused(&spec(
            agent,
            SSH,
            &format!("parameters = {{ {wrong} = \"60s\" }}"),
        ));
        message.assert_has("is unknown to the agent and to Pacemaker");
        assert_eq!(help, format!("did you mean `{right}`?"));
        assert_eq!(place, wrong);
    }
    for wrong in ["\"a b\"", "\"\"", "pcmk_frobnicate", "\"k\\u0000\""] {
        let (message, ..) = refused(&spec(
            "fence_xvm",
            SSH,
            &format!("parameters = {{ {wrong} = \"x\" }}"),
        ));
        message.assert_has("is not a fence device parameter");
    }
    let said = notes(&spec(
        "fence_virsh",
        SSH,
        "parameters = { frobnicate = \"x\" }",
    ));
    said[0].assert_starts("`frobnicate` is not a known `fence_virsh` parameter");
}

#[test]
fn rejects_invalid_parameter_values() {
    let value = |value: &str| {
        refused(&spec(
            "fence_xvm",
            SSH,
            &format!("parameters = {{ key_file = {value} }}"),
        ))
    };
    assert_eq!(value("\"\"").0, "parameter `key_file` has no value");
    let (message, _, place) = value(r#""/etc/a\nplug=b""#);
    assert_eq!(message, "parameter `key_file` contains a control character");
    assert_eq!(place, r#""/etc/a\nplug=b""#);
    value("\"****\"").0.assert_has("asterisks");
    let (message, _, place) = value("7");
    assert!(
        message.contains("expected a string, found a number") && place == "7",
        "{message}"
    );
}

#[test]
fn accepts_secret_with_redacted_warning() {
    let text = spec(
        "fence_virsh",
        "qemu+ssh://h1/system",
        "parameters = { password = \"hunter2\" }",
    );
    let said = notes(&text);
    assert_eq!(
        said,
        [
            "the `fence_virsh` device for `h1` stores `password` in plain text: anyone who can read the configuration can see it; use `password_script`, a command that prints the password on every node"
        ]
    );
    let wrong = text.replace("hunter2", "hunter2\\u0007");
    let error = Spec::from_toml(&wrong, Encryption::Required).unwrap_err();
    format!("{error:?}").assert_lacks("hunter2");
}

#[test]
fn fence_virsh_requires_credentials() {
    let uri = "qemu+ssh://root@h1/system";
    let (message, help, place) = refused(&spec("fence_virsh", uri, ""));
    assert_eq!(
        message,
        "`fence_virsh` cannot log in to `h1`: neither a key nor a password is set"
    );
    help.assert_starts("add `?keyfile=");
    assert_eq!(place, format!("\"{uri}\""));
    for way in ["identity_file", "password_script"] {
        assert_eq!(
            notes(&spec(
                "fence_virsh",
                uri,
                &format!("parameters = {{ {way} = \"/x\" }}")
            )),
            [""; 0]
        );
    }
    let (message, ..) = refused(&spec(
        "fence_virsh",
        SSH,
        "parameters = { identity_file = \"/x\" }",
    ));
    message.assert_has("conflicts with the `keyfile`");
}

#[test]
fn fence_virsh_rejects_unusable_uri_parts() {
    let uri = |uri: &str| refused(&spec("fence_virsh", uri, "")).0;
    uri("qemu+tls://h1/system").assert_has("does not use ssh");
    uri("lxc+ssh://h1/?keyfile=/a%20b").assert_has("cannot be used on a command line");
    uri("lxc+ssh://a%20b@h1/?keyfile=/a").assert_has("cannot be used on a command line");
    uri("lxc+ssh://h1/?keyfile=/a&keyfile=/b").assert_has("more than one");
    let said = notes(&spec(
        "fence_virsh",
        "lxc+ssh://h1/?keyfile=/k&no_tty=1&known_hosts=/x",
        "",
    ));
    assert_eq!(said, ["`fence_virsh` ignores `known_hosts` in the URI"]);
}

#[test]
fn ssh_options_require_expected_prompt() {
    let options = |options: &str| format!("parameters = {{ ssh_options = {options} }}");
    let (message, help, _) = refused(&spec("fence_virsh", SSH, &options("\"-x\"")));
    assert_eq!(
        message,
        "parameter `ssh_options` lacks the prompt that the agent waits for"
    );
    help.assert_has(r#"`-x -t '/bin/bash -c "LIBVIRT_DEFAULT_URI=lxc:/// LC_ALL=C PS1="#);
    let whole = help
        .trim_start_matches("change it to `")
        .trim_end_matches('`');
    assert_eq!(
        notes(&spec(
            "fence_virsh",
            SSH,
            &options(&format!("'''{whole}'''"))
        )),
        [""; 0]
    );

    let silent = options(r#"'''-t '/bin/bash -c "PS1=\\[EXPECT\\]# /bin/bash --norc"''''"#);
    let told = [
        "`virsh` on `h1` must use `lxc:///` by default: set `uri_default = \"lxc:///\"` in /etc/libvirt/libvirt.conf there",
    ];
    assert_eq!(notes(&spec("fence_virsh", SSH, &silent)), told);
    assert_eq!(
        notes(&spec(
            "fence_virsh",
            SSH,
            "parameters = { use_sudo = \"1\" }"
        )),
        told
    );
    let qemu = "qemu+ssh://h1/system?keyfile=/k";
    assert_eq!(notes(&spec("fence_virsh", qemu, &silent)), [""; 0]);
}

#[test]
fn fence_virt_agents_ignore_uri_transport() {
    for agent in ["fence_xvm", "fence_virt"] {
        for uri in [
            "qemu+tcp://192.0.2.1/system",
            "lxc+tcp://192.0.2.1/",
            "xen://192.0.2.1/",
        ] {
            assert_eq!(notes(&spec(agent, uri, "")), [""; 0]);
        }
        for (uri, wrong) in [
            ("lxc:///", "is local"),
            ("test+ssh://h1/default", "only simulates"),
            ("qemu+ssh://h1/", "set the URI's path to `/system`"),
        ] {
            let (message, help, _) = refused(&spec(agent, uri, ""));
            assert!(
                format!("{message} {help}").contains(wrong),
                "{message} {help}"
            );
        }
    }
    let (message, ..) = refused(&spec("external/libvirt", "lxc+tcp://h1/", ""));
    message.assert_has("not encrypted");
}

#[test]
fn rejects_indistinguishable_daemons() {
    let two = |agent: &str, first: &str, second: &str| {
        let table = |host: &str, node: &str, rest: &str| {
            format!(
                "[[hypervisor]]\nagent = \"{agent}\"\nuri = \"lxc+ssh://{host}/\"\nguests = [\"{node}\"]\nparameters = {{ {rest} }}\n"
            )
        };
        table("h1", "a", first) + &table("h2", "b", second)
    };
    let (message, help, place) = refused(&two("fence_xvm", "", ""));
    assert_eq!(
        message,
        "`fence_xvm` sends the same request to `h1` and `h2`: the first to answer may not know the guest"
    );
    help.assert_has("`key_file`");
    help.assert_has("`cpg`");
    assert_eq!(place, "\"lxc+ssh://h2/\"");
    let key = "key_file = \"/etc/cluster/h2.key\"";
    for apart in [
        key,
        "multicast_address = \"225.0.0.13\"",
        "ipport = \"1230\"",
    ] {
        assert_eq!(notes(&two("fence_xvm", "", apart)), [""; 0]);
    }
    refused(&two("fence_xvm", key, key));
    // Each host has an address of its own.
    let address = |last: &str| format!("ipaddr = \"192.0.2.{last}\"");
    assert_eq!(
        notes(&two("fence_virt", &address("1"), &address("2"))),
        [""; 0]
    );
    refused(&two("fence_virt", &address("1"), &address("1")));
}

#[test]
fn fence_virt_requires_ip_address() {
    let uri = "qemu+ssh://root@h1.example.com/system";
    let (message, help, place) = refused(&spec("fence_virt", uri, ""));
    assert_eq!(
        message,
        format!("the URI `{uri}` has a host name, and `fence_virt` connects only to IP addresses")
    );
    assert_eq!(place, format!("\"{uri}\""));
    // Both suggested fixes work.
    let beside = help.split('`').nth(3).unwrap();
    assert_eq!(notes(&spec("fence_virt", uri, beside)), [""; 0]);
    for address in ["192.0.2.1", "[fd00::1]"] {
        let uri = uri.replace("h1.example.com", address);
        let text = spec("fence_virt", &uri, "");
        let made = generate(
            &Spec::from_toml(&text, Encryption::Required).unwrap(),
            &ClusterContext::default(),
        );
        let told = format!(
            "name=\"ipaddr\" value=\"{}\"",
            address.trim_matches(['[', ']'])
        );
        assert!(made.unwrap().document.contains(&told), "{told}");
    }

    for (agent, name, wrong) in [
        ("fence_virt", "ipaddr", "h1"),
        ("fence_virt", "ipaddr", "127.1"),
        ("fence_virt", "channel_address", "h1"),
        ("fence_xvm", "multicast_address", "h1"),
        ("fence_xvm", "multicast_address", "192.0.2.1"),
    ] {
        let (message, help, _) = refused(&spec(
            agent,
            uri,
            &format!("parameters = {{ {name} = \"{wrong}\" }}"),
        ));
        message.assert_starts(&format!("parameter `{name}` is not "));
        let right = help.rsplit('`').nth(1).unwrap();
        let mended = format!("parameters = {{ {name} = \"{right}\" }}");
        assert_eq!(notes(&spec(agent, uri, &mended)), [""; 0]);
    }
}

#[test]
fn merge_replaces_host_name_with_address() {
    let text = spec(
        "fence_virt",
        "qemu+ssh://h1/system",
        "parameters = { ipaddr = \"192.0.2.1\" }",
    );
    let spec = Spec::from_toml(&text, Encryption::Required).unwrap();
    let new = generate(&spec, &ClusterContext::default())
        .unwrap()
        .document;
    let old = new.replace("192.0.2.1", "h1");
    let base = SourceFile::new("base", old);
    let merged = generate(&spec, &ClusterContext::of(&base)).unwrap();
    assert_eq!(merged.document.matches("192.0.2.1").count(), 1);
    merged.document.assert_lacks("value=\"h1\"");
}

#[test]
fn local_transport_needs_vm_and_single_host() {
    let (message, help, place) = refused(&spec(
        "fence_virt",
        "lxc+ssh://h1/",
        "parameters = { vsock = \"2\" }",
    ));
    assert_eq!(
        message,
        "parameter `vsock` requires a device that containers do not have"
    );
    assert!(help.contains("over TCP") && place == "\"lxc+ssh://h1/\"");
    let one = spec(
        "fence_virt",
        "qemu+ssh://h1/system",
        "parameters = { serial_device = \"/dev/ttyS1\" }",
    );
    assert_eq!(notes(&one), [""; 0]);
    let two = format!("{one}[[hypervisor]]\nuri = \"qemu+ssh://h2/system\"\nguests = [\"d\"]\n");
    let said = notes(&two);
    assert!(
        said[0].starts_with("with `serial_device`, a node reaches only its own hypervisor"),
        "{said:?}"
    );
}

#[test]
fn shared_layout_rejects_duplicates_and_guest_monitors() {
    let shared = "layout = \"hypervisor\"\n";
    let table = "[[hypervisor]]\nuri = \"lxc+ssh://h1/\"\nguests = [\"a\"]\n";
    let twice = format!(
        "{shared}{table}{}",
        table.replace("\"a\"", "\"b\"").replace("h1", "H1")
    );
    let (message, _, place) = refused(&twice);
    assert_eq!(
        message,
        "hypervisor `H1` is listed twice, but all its guests share one fence device"
    );
    assert_eq!(place, "\"lxc+ssh://H1/\"");
    assert!(Spec::from_toml(&twice.replace(shared, ""), Encryption::Required).is_ok());

    let own = |key: &str| {
        let guest = format!("{{ node = \"a\", {key} = \"90s\" }}");
        format!("{shared}{}", table.replace("\"a\"", &guest))
    };
    for key in ["monitor-interval", "monitor-timeout"] {
        let (message, help, place) = refused(&own(key));
        message.assert_starts(&format!("`{key}` would have no effect for `a`"));
        help.assert_has("on the hypervisor");
        assert_eq!(place, "\"90s\"");
        assert!(Spec::from_toml(&own(key).replace(shared, ""), Encryption::Required).is_ok());
    }
}

/// Generates a document for every agent and layout, both from scratch and from a base with nodes.
fn all_agents_and_layouts() -> Vec<(String, String)> {
    let mut all = Vec::new();
    for agent in Agent::ALL {
        for layout in ["guest", "hypervisor"] {
            for uri in [
                SSH,
                "qemu+ssh://root@h1/system?keyfile=/k",
                "qemu+ssh://admin@h1/system?keyfile=/k",
            ] {
                let uri = uri.replace("h1", "192.0.2.1");
                let text = spec(agent.name(), &uri, &format!("layout = \"{layout}\""));
                let spec = Spec::from_toml(&text, Encryption::Required).unwrap();
                for base in [None, Some(cib([ON, NODES, "", ""]))] {
                    let base = base.map(|base| SourceFile::new("base", base));
                    let around = base.as_ref().map_or_default(ClusterContext::of);
                    let generated = generate(&spec, &around).unwrap();
                    all.push((
                        format!("{} {layout} {uri}", agent.name()),
                        generated.document,
                    ));
                }
            }
        }
    }
    all
}

#[test]
fn every_agent_and_layout_passes_lint() {
    for (what, document) in all_agents_and_layouts() {
        assert_eq!(findings(&document), [""; 0], "{what}");
    }
}

#[test]
#[ignore = "offline: needs crm_verify, Pacemaker's schemas and xmllint"]
fn pacemaker_accepts_every_agent_and_layout() {
    let tools = [Tool::CrmVerify, Tool::Xmllint, Tool::Schemas];
    if !require("every agent and layout with crm_verify and xmllint", &tools) {
        return;
    }
    for (what, document) in all_agents_and_layouts() {
        let valid = tools::relax_ng(document.as_str(), "pacemaker-3.9").unwrap();
        assert_eq!(valid.code, 0, "{what}: {valid:?}");
        // With nodes but no status, `crm_verify` would plan to fence them all, so skip those documents.
        if document.contains("<nodes/>") {
            let verified = tools::crm_verify(document.as_str()).unwrap();
            assert_eq!((verified.code, &*verified.stderr), (0, ""), "{what}");
        }
    }
}
