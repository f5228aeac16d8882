//! `cib-gen spec` and `--adopt` correct hand-written devices in place.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use std::fs;

use cib_tests::run::RunOutput;
use cib_tests::text::Assertions as _;

use crate::bases::{ON, URI, ban, cib, device, nodes, option};
use crate::common::{cib_gen, generated, refused};

pub(crate) fn libvirt(id: &str, list: &str) -> String {
    device(id, &[("hostlist", list), ("hypervisor_uri", URI)], "")
}

pub(crate) fn two_nodes(resources: &str) -> String {
    cib([ON, &nodes(&["web1", "web2"]), resources, ""])
}

pub(crate) fn draft(base: &str) -> RunOutput {
    let ran = cib_gen(&["spec", "--from", "-"], base);
    assert_eq!(ran.code, 0, "{ran:?}");
    ran
}

pub(crate) fn adopt(base: &str, spec: &str) -> RunOutput {
    let file = tempfile::NamedTempFile::new().unwrap();
    fs::write(&file, base).unwrap();
    cib_gen(
        &["--base", file.path().to_str().unwrap(), "--adopt", "-"],
        spec,
    )
}

/// Asserts that the existing devices fence both nodes through their own domains, and returns the configuration.
#[track_caller]
fn assert_repaired(base: &str, spec: &str) -> String {
    let ran = adopt(base, spec);
    let mut warnings = ran
        .stderr
        .lines()
        .filter(|line| line.starts_with("warning"));
    assert!(
        ran.stderr.contains("2 of 2 nodes can be fenced")
            && warnings.all(|line| line.contains("is now fenced as domain")),
        "{base}: {ran:?}"
    );
    ran.assert_stdout_has("web1:vm1");
    ran.assert_stdout_has("web2:vm2");
    assert_eq!(
        ran.stdout.matches("<primitive").count(),
        base.matches("<primitive").count()
    );
    ran.stdout
}

#[test]
fn specification_has_no_comment_and_the_next_command_is_on_stderr() {
    let ran = draft(&two_nodes(&libvirt("st", "web1 web2")));
    ran.assert_stdout_lacks("#");
    ran.assert_stderr_lacks("would fail");
    assert!(
        ran.stderr.ends_with("--adopt --diff cluster.toml\n"),
        "{ran:?}"
    );
}

#[test]
fn malformed_list_is_read_as_it_was_meant() {
    let xvm = device("st", &[("pcmk_host_map", "web1:vm1,web2:vm2")], "")
        .replace("external/libvirt", "fence_xvm");
    for resources in [
        libvirt("st", "web1:vm1;web2:vm2"),
        libvirt("st", "web1: vm1 web2=vm2"),
        libvirt("st1", "vm1:web1") + &libvirt("st2", "vm2:web2"),
        format!(
            r#"<clone id="all">{}</clone>"#,
            libvirt("st", "web1:vm1;web2:vm2")
        ),
        xvm,
    ] {
        let base = two_nodes(&resources);
        let ran = draft(&base);
        ran.assert_stderr_has("is malformed");
        assert_repaired(&base, &ran.stdout);
    }
}

#[test]
fn ambiguous_list_gives_no_guest() {
    let base = two_nodes(&libvirt("st", "web1:vm1:web2:vm2"));
    refused(
        &cib_gen(&["spec", "--from", "-"], &base),
        &["`hostlist` is malformed"],
    );
}

#[test]
fn placeholder_is_refused_until_it_is_replaced() {
    let with = |name, uri| device("st2", &[("hostlist", "web2:vm2"), (name, uri)], "");
    let template = "qemu+ssh://root@HOST/system";
    for (second, placeholder, value) in [
        (libvirt("st2", "vm2"), "NODE", "web2"),
        (libvirt("st2", "web1:vm1"), "NODE:DOMAIN", "web2:vm2"),
        (with("hypervisor-uri", URI), template, URI),
        (with("hypervisor_uri", "root:S3cret@h"), template, URI),
        (libvirt("st2", "web2:vm1"), "DOMAIN", "vm2"),
    ] {
        let base = two_nodes(&(libvirt("st1", "web1:vm1") + &second));
        let ran = draft(&base);
        format!("{ran:?}").assert_lacks("S3cret");
        refused(&adopt(&base, &ran.stdout), &["placeholder"]);
        assert_repaired(&base, &ran.stdout.replace(placeholder, value));
    }
}

#[test]
fn draft_keeps_a_uri_except_for_its_password() {
    for (written, kept) in [
        ("lxc+ssh://root:S3cret@h/", URI),
        ("lxc+ssh://root:S3cret/2@S3cret@h/", URI),
        ("lxc+ssh://root@h/?password=S3cret", URI),
        (
            "qemu+ssh://root:S3cret@h:2222/system?no_tty=1",
            "qemu+ssh://root@h:2222/system?no_tty=1",
        ),
    ] {
        let devices = libvirt("st1", "web1:vm1") + &libvirt("st2", "web2:vm2");
        let base = two_nodes(&devices.replace(URI, written));
        let ran = draft(&base);
        assert!(!format!("{ran:?}").contains("S3cret"), "{ran:?}");
        ran.assert_stderr_has("contains a password");
        let uris: Vec<_> = ran
            .stdout
            .lines()
            .filter(|line| line.starts_with("uri"))
            .collect();
        assert_eq!(uris, [format!("uri = {kept:?}")]);
        assert_repaired(&base, &ran.stdout).assert_lacks("S3cret");
    }
}

#[test]
fn draft_keeps_domains_that_list_and_map_agree_on() {
    let base = |list| {
        let map = ("pcmk_host_map", "web1:vm1;web2:vm2");
        two_nodes(&device(
            "st",
            &[("hostlist", list), map, ("hypervisor_uri", URI)],
            "",
        ))
    };
    assert_repaired(&base("vm1 vm2"), &draft(&base("vm1 vm2")).stdout);
    let without_domains = format!(
        "[[hypervisor]]\nuri = '{URI}'\nlayout = 'hypervisor'\nguests = ['web1', 'web2']\n"
    );
    refused(&adopt(&base("vm1 vm2"), &without_domains), &["`web1:vm1`"]);

    // The agent finds these nodes in its own list, and ignores the map.
    for list in ["web1 web2", "web1:ct1 web2:ct2 vm1 vm2"] {
        assert!(!draft(&base(list)).stdout.contains("vm"), "{list}");
    }
}

#[test]
fn shared_layout_names_the_guest_of_the_second_device() {
    let spec = format!(
        "[[hypervisor]]\nuri = '{URI}'\nlayout = 'hypervisor'\nguests = ['web1:vm1', 'web2:vm2']\n"
    );
    let with_lists = |first, second| two_nodes(&(libvirt("st1", first) + &libvirt("st2", second)));
    refused(
        &adopt(&with_lists("vm1", "vm2"), &spec),
        &["`st2` already fences `web2`", "`layout = \"guest\"`"],
    );
    refused(
        &adopt(&with_lists("vm2", "vm2"), &spec),
        &["`st2` already fences `web2`, but so does another device"],
    );
}

#[test]
fn pcs_overrides_an_option_of_a_later_set() {
    let own = option("site", "stonith-enabled", "false");
    let sets = option("cib-bootstrap-options", "cluster-name", "lab") + &own;
    let base = cib([&sets, &nodes(&["web1", "web2"]), "", ""]);
    let script = generated(&["--base", "-", "--format", "pcs"], &base);
    script.assert_has("property set stonith-enabled=true");
    // The other formats can change the value where it is.
    let document = generated(&["--base", "-"], &base);
    assert!(
        document.contains(&own.replace("false", "true")),
        "{document}"
    );
}

#[test]
fn ban_from_another_node_is_corrected_unless_its_id_names_that_node() {
    let devices = ["web1", "web2", "web3"]
        .map(|node| libvirt(&format!("st-{node}"), node))
        .concat();
    for (id, constraints) in [("ban", 3), ("no-route-from-web3", 4)] {
        let ban = ban("st-web1", "web3", "-INFINITY").replace("st-web1-l", id);
        let base = cib([ON, &nodes(&["web1", "web2", "web3"]), &devices, &ban]);
        let ran = adopt(&base, &draft(&base).stdout);
        assert_eq!(
            ran.stdout.matches("<rsc_location").count(),
            constraints,
            "{ran:?}"
        );
    }
}

#[test]
fn option_in_a_set_with_a_rule_stays() {
    let rule = r#"<rule id="r" score="0"><date_expression id="d" operation="gt" start="2020-01-01"/></rule><nvpair"#;
    let set = option("dated", "stonith-enabled", "false").replace("<nvpair", rule);
    let base = cib([
        &set,
        &nodes(&["web1", "web2"]),
        &libvirt("st", "web1 web2"),
        "",
    ]);
    let ran = adopt(&base, &draft(&base).stdout);
    ran.assert_stdout_has(&set);
}

#[test]
fn next_command_accepts_the_existing_unencrypted_uri() {
    for list in ["web1 web2", "vm1 vm2"] {
        let ran = draft(&two_nodes(&libvirt("st", list)).replace(URI, "lxc+tcp://h/"));
        ran.assert_stderr_has("--allow-insecure --adopt");
    }
}

fn with_virsh(ip: &str, login: &str) -> String {
    let parameters = [
        ("pcmk_host_map", "web1:vm1;web2:vm2"),
        ("ip", ip),
        ("username", "root"),
        (login, "S3cret"),
    ];
    two_nodes(&device("st", &parameters, "").replace("external/libvirt", "fence_virsh"))
}

#[test]
fn uri_in_place_of_an_address_becomes_its_host() {
    let base = with_virsh("qemu+ssh://kvm1/system", "password");
    let ran = adopt(&base, &draft(&base).stdout);
    ran.assert_stderr_has("sets `ip=kvm1` in `st`");
}

#[test]
fn misspelt_parameter_is_reported_first_without_its_value() {
    let ran = cib_gen(&["spec", "--from", "-"], &with_virsh("kvm1", "pasword"));
    assert!(
        ran.stderr.lines().next().unwrap().contains("`pasword`"),
        "{ran:?}"
    );
    format!("{ran:?}").assert_lacks("S3cret");
}

#[test]
fn adopted_devices_share_one_note() {
    let base = two_nodes(&(libvirt("st1", "web1") + &libvirt("st2", "web2")));
    let ran = adopt(&base, &draft(&base).stdout);
    assert_eq!(ran.stderr.matches("adopting").count(), 1, "{ran:?}");
    ran.assert_stderr_has("adopting `st1`, `st2`: they");
}

#[test]
fn assumed_domains_are_listed_only_if_they_differ() {
    for (resources, note) in [
        (String::new(), "named after its node (`web1`, `web2`)"),
        (libvirt("st", "web1:vm1"), "`web1:vm1`, `web2:web2`"),
    ] {
        let ran = cib_gen(
            &["--base", "-", "--uri", URI, "--adopt"],
            &two_nodes(&resources),
        );
        let text = ran.stderr.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains(note), "{ran:?}");
    }
}
