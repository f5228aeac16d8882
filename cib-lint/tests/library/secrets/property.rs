//! Property tests: no format shows a secret, whatever its name, position or quoting.

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_tests::sample_size::{sample_or_full, sweep_size};
use cib_tests::text::Assertions as _;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

use crate::secrets::marked::{SECRET, assert_hidden, names};
use crate::secrets::outputs::{render_all, render_fixes};

/// A CIB with one of everything that rules quote in their messages.
const CIB: &str = r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0">
<configuration>
<crm_config><cluster_property_set id="o">
<nvpair id="o1" name="no-quorum-policy" value="stop"/>
<nvpair id="o2" name="stonith-timeout" value="60s"/>
<nvpair id="o3" name="cluster-name" value="c"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"><utilization id="u"><nvpair id="u1" name="cpu" value="2"/></utilization></node></nodes>
<resources>
<primitive id="f1" class="stonith" type="external/libvirt"><instance_attributes id="f1-i">
<nvpair id="f1-h" name="hostlist" value="n1:d1"/>
<nvpair id="f1-u" name="hypervisor_uri" value="lxc+ssh://root@h/"/>
</instance_attributes><operations><op id="f1-m" name="monitor" interval="60s" timeout="60s"/></operations></primitive>
<primitive id="f2" class="stonith" type="fence_virsh"><instance_attributes id="f2-i">
<nvpair id="f2-h" name="pcmk_host_map" value="n2:d2"/>
<nvpair id="f2-l" name="pcmk_host_list" value="n2"/>
<nvpair id="f2-a" name="ip" value="h"/>
<nvpair id="f2-d" name="pcmk_delay_base" value="5s"/>
<nvpair id="f2-s" name="ssh" value="1"/>
</instance_attributes></primitive>
<group id="g"><primitive id="w" class="ocf" provider="heartbeat" type="apache"><meta_attributes id="w-m"><nvpair id="w-r" name="target-role" value="Started"/></meta_attributes>
<instance_attributes id="w-i"><nvpair id="w-p" name="port" value="80"/></instance_attributes>
<operations><op id="w-o" name="monitor" interval="10s" timeout="20s" on-fail="restart"/></operations></primitive></group>
<bundle id="b"><podman image="x" replicas="2" run-command="/run"/><network ip-range-start="10.0.0.1"/></bundle>
</resources>
<constraints>
<rsc_location id="l" rsc="g" node="n1" score="100"/>
<rsc_order id="r" first="g" then="b" kind="Mandatory"/>
<rsc_colocation id="k" rsc="g" with-rsc="b" score="INFINITY"/>
</constraints>
<fencing-topology><fencing-level id="t" target="n1" index="1" devices="f1"/></fencing-topology>
<tags><tag id="tg"><obj_ref id="g"/></tag></tags>
<alerts><alert id="a" path="/x.sh"><recipient id="a1" value="y"/></alert></alerts>
</configuration>
</cib>
"#;

const COROSYNC: &str = "totem {
  version: 2
  cluster_name: c
  transport: knet
  token: 3000
  interface {
    linknumber: 0
    bindnetaddr: 10.0.0.0
  }
}
nodelist {
  node {
    ring0_addr: 10.0.0.1
    name: n1
    nodeid: 1
  }
}
quorum {
  provider: corosync_votequorum
}
";

/// Generates the secret with various escapes and surrounding characters.
fn secret_variant() -> impl Strategy<Value = String> {
    let forms = [
        "SECRET",
        "a&amp;SECRET",
        "SECRET&quot;x",
        "SECRET'*x*",
        "a`SECRET",
        "SECRET\nx",
        "SECRETSECRETSECRETSECRETSECRET",
        "0SECRET1",
    ];
    select(forms.to_vec()).prop_map(|form| form.replace("SECRET", SECRET))
}

/// Generates a value that embeds a secret, such as a URI or a command line.
fn value_embedding_secret() -> impl Strategy<Value = String> {
    let forms = [
        "lxc+tls://root:SECRET@hv/",
        "n1:lxc+tls://root:SECRET@hv/",
        "https://a-host-with-a-very-long-name.example.com/@root:SECRET@hv/",
        "qemu+ssh:/root:SECRET@host/system",
        "/run --password SECRET --more",
        "sshpass -pSECRET ssh h",
        "user=a,passwd=SECRET",
        "password: SECRET",
    ];
    select(forms.to_vec()).prop_map(|form| form.replace("SECRET", SECRET))
}

/// Replaces one of the values between the delimiters `before` and `behind`, chosen by `at`.
fn replace_value(text: &str, (before, behind): (&str, &str), at: Index, value: &str) -> String {
    let places: Vec<_> = text.match_indices(before).collect();
    let (start, _) = places[at.index(places.len())];
    let start = start + before.len();
    let end = text[start..]
        .find(behind)
        .map_or(text.len(), |end| start + end);
    format!("{}{value}{}", &text[..start], &text[end..])
}

fn cib() -> impl Strategy<Value = String> {
    let named =
        (select(names()), secret_variant(), any::<Index>()).prop_map(|(name, value, at)| {
            let text = replace_value(
                CIB,
                (" name=\"", "/>"),
                at,
                &format!("{name}\" value=\"{value}\""),
            );
            text.assert_has(SECRET);
            text
        });
    let carried = (value_embedding_secret(), any::<Index>());
    let carried = carried.prop_map(|(value, at)| replace_value(CIB, ("=\"", "\""), at, &value));
    prop_oneof![named, carried]
}

fn corosync() -> impl Strategy<Value = String> {
    let lines = ["key: ", "key ", "Key: ", "KEY=", "kye: ", "#key: ", "key\t"];
    let named = (select(lines.to_vec()), any::<Index>()).prop_map(|(name, at)| {
        let line = format!("\n  {name}{SECRET}\n");
        replace_value(COROSYNC, ("\n", ""), at, &line)
    });
    let uri = any::<Index>().prop_map(|at| {
        let uri = format!("https://root:{SECRET}@host/");
        replace_value(COROSYNC, (": ", "\n"), at, &uri)
    });
    prop_oneof![named, uri]
}

/// Generates a script or guide that passes the secret to another program, or in a command that may not reach the configuration.
fn script() -> impl Strategy<Value = String> {
    let lines = vec![
        "echo SECRET | passwd --stdin hacluster",
        "echo hacluster:SECRET | chpasswd; CALL",
        "CALL && echo SECRET > /root/key",
        "CALL # SECRET",
        "P='a SECRET' CALL",
        "sshpass -p SECRET ssh node1 CALL",
        "P=SECRET",
        "# log in with SECRET",
        "Log in as hacluster (SECRET).",
        "pcs host auth node1 node2 -u hacluster -p SECRET",
        "pcs hots auth node1 addr=n1 -u hacluster -p SECRET",
        "crm_resource -r f -p NAME -v SECRET",
        "crm configure set f.NAME SECRET",
        "crm resource param f set NAME VALUE",
        "fence_ipmilan -a 192.0.2.1 \\\n  -p SECRET",
        "pcs stonith update f NAME=VALUE",
        "pcs stonith update f 'NAME=a SECRET'",
        "pcs stonith craete f fence_ipmilan NAME=VALUE",
        "pcs stonith create f fence_ipmilan NAME=VALUE",
        "pcs stonith create f fence_ipmilan NAME = VALUE",
        "pcs stonith create f fence_ipmilan NAME=VALUE\npcs stonith update f NAME=other",
        "retry pcs stonith create f fence_ipmilan NAME=VALUE",
        "crm configure primitive f stonith:fence_ipmilan params NAME=VALUE",
        "crm configure primitive f stonith:fence_ipmilan params NAME=VALUE\ncrm configure delete f",
        "crm configure primitve f stonith:fence_ipmilan params NAME=VALUE",
    ];
    let values = vec![
        "SECRET",
        "a\\ SECRET",
        "'a'\\''b SECRET'",
        "'a<SECRET'",
        "'a<b>SECRET'",
        "“a SECRET”",
        "\"a \\\n  SECRET\"",
        "\"a;SECRET\"",
        "\\\n  SECRET",
        "\nSECRET",
    ];
    let calls = vec![
        "pcs resource create vip IPaddr2 ipp=192.0.2.10",
        "crm configure primitive vip IPaddr2 params ipp=192.0.2.10",
    ];
    let mut names = names();
    names.retain(|name| !name.contains(char::is_whitespace));
    (select(lines), select(values), select(names), select(calls)).prop_map(
        |(line, value, name, call)| {
            let line = line
                .replace("CALL", &call.replace("vip", "vip2"))
                .replace("VALUE", value);
            let line = line.replace("SECRET", SECRET).replace("NAME", &name);
            format!("{call}\n{line}\n{}\n", call.replace("vip", "vip3"))
        },
    )
}

/// Asserts that no output shows the secret. The random inputs are the same in every run.
fn assert_never_leaks(cases: u32, texts: impl Strategy<Value = [String; 2]>, with_diff: bool) {
    let config = ProptestConfig {
        cases: sweep_size(cases),
        failure_persistence: None,
        max_shrink_iters: 20,
        ..ProptestConfig::default()
    };
    let random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let tried = TestRunner::new_with_rng(config, random).run(&texts, |[cib, conf]| {
        let sources = [
            SourceFile::new("cib.xml", cib),
            SourceFile::new("corosync.conf", conf),
        ];
        let linter = Linter::new(Config::default());
        let mut rendered = render_all(&linter, &sources);
        if with_diff {
            rendered.extend(render_fixes(&linter, &sources[0]));
        }
        for (format, text) in rendered {
            assert_hidden(format, &text);
        }
        Ok(())
    });
    let failure = tried.err().map(|error| error.to_string());
    assert_eq!(failure, None);
}

#[test]
#[ignore = "slow: many combinations"]
fn no_format_leaks_secret_from_any_position() {
    assert_never_leaks(
        sample_or_full(50, 1_000),
        (cib(), corosync()).prop_map(|(cib, conf)| [cib, conf]),
        false,
    );
}

#[test]
fn no_format_leaks_secret_from_a_script() {
    assert_never_leaks(
        sample_or_full(120, 2_000),
        script().prop_map(|script| [script, COROSYNC.to_owned()]),
        false,
    );
}

#[test]
fn diff_never_leaks_secret() {
    assert_never_leaks(25, cib().prop_map(|cib| [cib, COROSYNC.to_owned()]), true);
}
