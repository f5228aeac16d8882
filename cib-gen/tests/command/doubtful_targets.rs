//! Neither `cib-gen spec` nor a merge trusts a host list that the device's id, domain or ban contradicts.

use crate::bases::{ON, URI, ban, cib, device, nodes};
use crate::common::{cib_gen, refused};
use crate::takeover::{adopt, draft, libvirt};

/// A device as its id, its host list and the node that it is banned from, if any.
type Device = [&'static str; 3];

/// Clusters in which the lists say that `web2` runs in `vm1`, and other parts say that `web1` does.
const CROSSED: [[Device; 2]; 4] = [
    [
        ["st-web1", "web2:vm1", "web1"],
        ["st-web2", "web1:vm2", "web2"],
    ],
    [["st-web1", "web2:vm1", ""], ["st-web2", "web1:vm2", ""]],
    [["st1", "web2:vm1", "web1"], ["st2", "web1:vm2", "web2"]],
    [["st1", "web2:vm1", "web1"], ["st2", "web1:vm2", ""]],
];

fn base(devices: [Device; 2]) -> String {
    let resources = devices.map(|[id, list, _]| libvirt(id, list)).concat();
    let banned = devices.iter().filter(|[.., node]| !node.is_empty());
    let bans: String = banned
        .map(|[id, _, node]| ban(id, node, "-INFINITY"))
        .collect();
    cib([ON, &nodes(&["web1", "web2"]), &resources, &bans])
}

fn spec(guests: [&str; 2]) -> String {
    format!("[[hypervisor]]\nuri = '{URI}'\nguests = {guests:?}\n")
}

#[test]
fn draft_shows_both_readings_and_needs_an_edit() {
    for base in CROSSED.map(base) {
        let assumed = cib_gen(&["spec", "--uri", URI, "--base", "-"], &base);
        for ran in [draft(&base), assumed] {
            ran.assert_stdout_has("\"NODE:vm1\"");
            ran.assert_stderr_has("`web1:vm1` if");
            ran.assert_stderr_has("`web2:vm1` if");
            refused(&adopt(&base, &ran.stdout), &["placeholder"]);
        }
    }
}

#[test]
fn draft_withholds_a_domain_named_after_another_node() {
    let base = base([
        ["st1", "web1:vm-web2", "web1"],
        ["st2", "web2:vm-web1", "web2"],
    ]);
    let ran = draft(&base);
    ran.assert_stdout_has("web1:DOMAIN");
    ran.assert_stdout_has("web2:DOMAIN");

    // The devices stay with their nodes.
    let merged = adopt(&base, &spec(["web1:vm-web1", "web2:vm-web2"]));
    merged.assert_stdout_has(r#""st1-p0" name="hostlist" value="web1:vm-web1""#);
    // Names can mislead, and this merge hides nothing.
    let merged = adopt(&base, &spec(["web1:vm-web2", "web2:vm-web1"]));
    assert_eq!(merged.code, 0, "{merged:?}");
    merged.assert_stderr_has("(fence-domain-of-another-node)");
}

#[test]
fn merge_refuses_to_ban_from_a_doubtful_target() {
    for base in CROSSED.map(base) {
        for flag in ["--quiet", "--force", "--diff"] {
            let listed = ["web2:vm1", "web1:vm2"];
            let flags = ["--uri", URI, "--base", "-", "--adopt", flag];
            for guests in [&listed[..], &[]] {
                let ran = cib_gen(&[&flags[..], guests].concat(), &base);
                refused(
                    &ran,
                    &[
                        "(gen/doubtful-target)\n",
                        "to `web1:vm1`",
                        "from `web2`, and run",
                    ],
                );
                ran.assert_stderr_lacks("--force");
            }
        }
    }
}

#[test]
fn corrected_pairs_merge() {
    for (index, devices) in CROSSED.into_iter().enumerate() {
        let ran = adopt(&base(devices), &spec(["web1:vm1", "web2:vm2"]));
        ran.assert_stderr_has("2 of 2 nodes can be fenced");
        assert_eq!(ran.stdout.matches("<primitive").count(), 2);
        ran.assert_stdout_has("web1:vm1");
        ran.assert_stdout_has("web2:vm2");

        // If both devices show the mistake, they exchange their lists, and keep their bans.
        let first = format!(r#"rsc="{}" node="web1""#, devices[0][0]);
        assert_eq!(ran.stdout.contains(&first), index < 3, "{ran:?}");
    }
}

#[test]
fn listed_pairs_merge_once_the_bans_agree() {
    let base = base([
        ["st-web1", "web2:vm1", "web2"],
        ["st-web2", "web1:vm2", "web1"],
    ]);
    assert_eq!(adopt(&base, &spec(["web2:vm1", "web1:vm2"])).code, 0);
}

#[test]
fn clear_target_gets_its_ban() {
    for devices in [
        // The id, or the domain, names the listed node.
        [
            ["st-web1", "web1:vm1", "web2"],
            ["st-web2", "web2:vm2", "web1"],
        ],
        [["st1", "web1:vm-web1", "web2"], ["st2", "web2", "web1"]],
        // Nothing points to another node.
        [["st1", "web1:vm1", ""], ["st2", "web2:vm2", ""]],
        [["st1", "web1:vm1", "wbe1"], ["st2", "web2:vm2", "web2"]],
    ] {
        let base = base(devices);
        let ran = draft(&base);
        ran.assert_stderr_lacks("warning");
        let merged = adopt(&base, &ran.stdout);
        for ([id, ..], node) in devices.into_iter().zip(["web1", "web2"]) {
            let ban = format!(r#"rsc="{id}" node="{node}" score="-INFINITY""#);
            merged.assert_stdout_has(&ban);
        }
        assert_eq!(merged.stdout.matches("<rsc_location").count(), 2);
    }
}

#[test]
fn delay_stays_with_the_machine_of_a_crossed_device() {
    let delay = r#"<nvpair id="delay" name="pcmk_delay_base" value="7s"/>"#;
    for devices in [CROSSED[0], CROSSED[1]] {
        let first_parameter = r#"<nvpair id="st-web2-p0""#;
        let base = base(devices).replace(first_parameter, &[delay, first_parameter].concat());
        let ran = adopt(&base, &spec(["web1:vm1", "web2:vm2"]));
        ran.assert_stdout_has(delay);
        ran.assert_stderr_has("`web2` survives");
    }
}

#[test]
fn domain_in_the_host_list_hides_no_crossed_map() {
    let xvm = |id, map, domain| {
        device(
            id,
            &[("pcmk_host_list", domain), ("pcmk_host_map", map)],
            "",
        )
        .replace("external/libvirt", "fence_xvm")
    };
    let devices = xvm("st1", "web2:vm1", "vm1") + &xvm("st2", "web1:vm2", "vm2");
    for (banned, is_doubtful) in [(["web1", "web2"], true), (["web2", "web1"], false)] {
        let bans = ban("st1", banned[0], "-INFINITY") + &ban("st2", banned[1], "-INFINITY");
        let base = cib([ON, &nodes(&["web1", "web2"]), &devices, &bans]);
        let spec = draft(&base).stdout;
        assert_eq!(spec.contains("NODE:vm1"), is_doubtful, "{spec}");
        assert_eq!(
            adopt(&base, &spec)
                .stderr
                .contains("2 of 2 nodes can be fenced"),
            !is_doubtful
        );
    }
}

/// Writes the constraints that ban a device from a node.
type BanForm<'f> = &'f dyn Fn(&str, &str) -> String;

#[test]
fn any_form_of_ban_casts_doubt() {
    let by_rule = |id: &str, node: &str| {
        format!(
            r##"<rsc_location id="{id}-l" rsc="{id}"><rule id="{id}-r" score="-INFINITY">
<expression id="{id}-e" attribute="#uname" operation="eq" value="{node}"/></rule></rsc_location>"##
        )
    };
    let by_pcs = |id: &str, node: &str| {
        ban(id, node, "-INFINITY").replace(
            &format!("{id}-l"),
            &format!("location-{id}-{node}--INFINITY"),
        )
    };
    let with_preference = |id: &str, node: &str| {
        let peer = if node == "web1" { "web2" } else { "web1" };
        by_pcs(id, node) + &ban(id, peer, "100")
    };

    let forms: [BanForm<'_>; 3] = [&by_rule, &by_pcs, &with_preference];
    for (form, count) in forms.into_iter().flat_map(|form| [(form, 2), (form, 3)]) {
        let devices = [
            ("st1", "web2:vm1"),
            ("st2", "web1:vm2"),
            ("st3", "web3:vm3"),
        ];
        let (devices, members) = (&devices[..count], &["web1", "web2", "web3"][..count]);
        let resources: String = devices.iter().map(|(id, list)| libvirt(id, list)).collect();
        let bans: String = devices
            .iter()
            .zip(members)
            .map(|((id, _), node)| form(id, node))
            .collect();
        let base = cib([ON, &nodes(members), &resources, &bans]);
        assert!(draft(&base).stdout.contains("NODE:vm1"), "{base}");

        let merge = |guests: &[&str]| {
            cib_gen(
                &[&["--uri", URI, "--base", "-", "--adopt"], &guests[..count]].concat(),
                &base,
            )
        };
        refused(
            &merge(&["web2:vm1", "web1:vm2", "web3:vm3"]),
            &["(gen/doubtful-target)"],
        );
        let ran = merge(&["web1:vm1", "web2:vm2", "web3:vm3"]);
        assert_eq!(
            ran.stdout.matches("<rsc_location").count(),
            bans.matches("<rsc_location").count(),
            "{ran:?}"
        );
    }
}

#[test]
fn ban_from_a_witness_casts_no_doubt() {
    let devices = libvirt("st1", "web1:vm1") + r#"<primitive id="db" class="systemd" type="db"/>"#;
    let bans = ban("st1", "vote", "-INFINITY") + &ban("db", "vote", "-INFINITY");
    let base = cib([ON, &nodes(&["web1", "web2", "vote"]), &devices, &bans]);
    draft(&base).assert_stdout_has("\"web1:vm1\"");
}

#[test]
fn shared_ban_from_a_third_node_is_kept() {
    let devices =
        libvirt("st1", "web1:vm1") + &libvirt("st2", "web2:vm2") + &libvirt("st3", "web3:vm3");
    let bans = ban("st1", "web3", "-INFINITY") + &ban("st2", "web3", "-INFINITY");
    let base = cib([ON, &nodes(&["web1", "web2", "web3"]), &devices, &bans]);
    let merged = adopt(&base, &draft(&base).stdout);
    for (id, node) in [
        ("st1", "web1"),
        ("st1", "web3"),
        ("st2", "web2"),
        ("st2", "web3"),
    ] {
        merged.assert_stdout_has(&format!(r#"rsc="{id}" node="{node}""#));
    }
}

#[test]
fn name_of_a_domain_refuses_only_beside_another_ban() {
    let merge = |banned| {
        let base = base([
            ["st-web1", "web1", "web1"],
            ["st-web2", "web2:web1-clone", banned],
        ]);
        adopt(&base, &spec(["web1", "web2:web1-clone"]))
    };
    let merged = merge("");
    assert_eq!(merged.code, 0, "{merged:?}");
    merged.assert_stderr_has("(fence-domain-of-another-node)");
    merged.assert_stdout_has(r#"rsc="st-web2" node="web2""#);

    refused(&merge("web1"), &["(gen/doubtful-target)"]);
}
