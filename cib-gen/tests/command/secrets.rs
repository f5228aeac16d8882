//! Tests that secrets appear only in the generated configuration and its commands, never in other output.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_tests::sample_size::sweep_size;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

use crate::common::{self, cib_gen};
use crate::marked::{SECRET, assert_hidden, names};

const SPEC: &str = r#"no-quorum-policy = "stop"
delay-max = "5s"

[[hypervisor]]
uri = "qemu+ssh://root@hv1/system?keyfile=/k"
agent = "fence_virsh"
guests = ["alpha", "beta:vm"]
monitor-interval = "60s"
parameters = { login_timeout = "9", "plug_separator" = "," }
second-level = { agent = "fence_ipmilan", plug = "7", parameters = { "ip" = "bmc1", "username" = "f", "password_script" = "/p" } }

[[hypervisor]]
uri = "qemu+ssh://root@hv2/system"
guests = ["gamma", { node = "delta", domain = "d" }]
"#;

const BASE: &str = r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0">
<configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/></nodes>
<resources>
<primitive id="old" class="stonith" type="external/libvirt"><instance_attributes id="old-i">
<nvpair id="old-h" name="hostlist" value="alpha"/>
<nvpair id="old-u" name="hypervisor_uri" value="lxc+ssh://root@192.168.122.1/"/>
</instance_attributes></primitive>
<primitive id="board" class="stonith" type="fence_ipmilan"><instance_attributes id="board-i">
<nvpair id="board-h" name="pcmk_host_list" value="beta"/>
<nvpair id="board-a" name="ip" value="bmc"/>
</instance_attributes></primitive>
<primitive id="db" class="ocf" provider="heartbeat" type="mysql"><instance_attributes id="db-i"><nvpair id="db-u" name="user" value="x"/></instance_attributes></primitive>
</resources>
<constraints/>
</configuration>
</cib>
"#;

/// Generates values with an embedded secret, such as a URI with a password.
fn value_with_embedded_secret() -> impl Strategy<Value = String> {
    let forms = [
        "lxc+tls://root:SECRET@hv/",
        "https://root:SECRET@hv/with/a/long/path/that/no/message/shows/to/its/end/of/all",
        "qemu+ssh:/root:SECRET@host/system",
        "/run --password SECRET",
        "user=a,passwd=SECRET",
    ];
    select(forms.to_vec()).prop_map(|form| form.replace("SECRET", SECRET))
}

/// Replaces the text between one occurrence of `before` and the next `behind` with `value`.
fn replaced(text: &str, (before, behind): (&str, &str), at: Index, value: &str) -> String {
    let places: Vec<_> = text.match_indices(before).collect();
    let (start, _) = places[at.index(places.len())];
    let start = start + before.len();
    let end = text[start..].find(behind).unwrap();
    format!("{}{value}{}", &text[..start], &text[start + end..])
}

fn specification() -> impl Strategy<Value = String> {
    let values = ["SECRET", "a \\\"SECRET", "SECRET*'x", "0SECRET"];
    let named = (select(names()), select(values.to_vec()), any::<Index>());
    let named = named.prop_map(|(name, value, at)| {
        let value = value.replace("SECRET", SECRET);
        let pair = format!("{name}\" = \"{value}\", \"");
        // Insert before a parameter with a quoted name, or into the guest list, where it is an error.
        replaced(SPEC, (", \"", ""), at, &pair)
    });
    let carried = (value_with_embedded_secret(), any::<Index>());
    let carried = carried.prop_map(|(value, at)| replaced(SPEC, ("= \"", "\""), at, &value));
    prop_oneof![named, carried]
}

fn base() -> impl Strategy<Value = String> {
    let named = (select(names()), any::<Index>()).prop_map(|(name, at)| {
        let pair = format!("{name}\" value=\"{SECRET}\"");
        replaced(BASE, (" name=\"", "/>"), at, &pair)
    });
    let carried = (value_with_embedded_secret(), any::<Index>());
    let carried = carried.prop_map(|(value, at)| replaced(BASE, ("=\"", "\""), at, &value));
    prop_oneof![named, carried]
}

/// Runs `look` on generated texts, with a fixed seed.
fn check(texts: impl Strategy<Value = String>, look: impl Fn(&str)) {
    let config = ProptestConfig {
        cases: sweep_size(40),
        failure_persistence: None,
        max_shrink_iters: 20,
        ..ProptestConfig::default()
    };
    let random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let tried = TestRunner::new_with_rng(config, random).run(&texts, |text| {
        look(&text);
        Ok(())
    });
    let failure = tried.err().map(|error| error.to_string());
    assert_eq!(failure, None);
}

#[track_caller]
fn assert_no_secret(args: &[&str], stdin: &str) {
    let ran = cib_gen(&[args, &["--debug"]].concat(), stdin);
    assert!(ran.stderr.starts_with("debug: "), "{args:?}: {ran:?}");
    assert!((0..3).contains(&ran.code), "{args:?}: {ran:?}");
    assert_hidden(&format!("{args:?}"), &ran.stdout);
    assert_hidden(&format!("{args:?}: stderr"), &ran.stderr);
}

#[test]
fn no_secret_of_a_specification_is_shown() {
    check(specification(), |spec| {
        assert_no_secret(&["--diff", "-"], spec);
        assert_no_secret(&["--format", "json", "-"], spec);
        assert_no_secret(&["checklist", "-"], spec);
        let made = cib_gen(&["-"], spec);
        assert_hidden("stderr", &made.stderr);
        if made.code == 0 {
            assert_no_secret(&["spec", "--from", "-"], &made.stdout);
        }
    });
}

#[test]
fn no_secret_of_a_base_is_shown() {
    let guests = ["--base", "-", "--uri", common::URI, "alpha", "beta"];
    check(base(), |base| {
        for wanted in [
            &["--diff"][..],
            &["--adopt", "--diff"],
            &["--format", "json"],
        ] {
            assert_no_secret(&[wanted, &guests].concat(), base);
        }
        assert_no_secret(&["spec", "--from", "-"], base);
    });
}
