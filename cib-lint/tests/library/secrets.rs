//! Checks that no output shows a secret, wherever it is in the input and however broken the input is.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod crm;
mod debug;
mod marked;
mod outputs;
mod pcs;
mod property;

use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::process::Command;

use cib_lint::{Config, Linter};
use cib_model::text::Language;
use cib_model::{SourceFile, Version, facts};
use cib_tests::optimized::optimized;
use cib_tests::sample_size::in_turn;
use marked::{SECRET, assert_hidden, names};
use tempfile::TempDir;

/// The arguments for every kind of output.
const OUTPUT_ARGUMENTS: [&[&str]; 18] = [
    &["--format", "concise"],
    &["--format", "fancy"],
    &["--format", "json"],
    &["--format", "sarif"],
    &["--commands", "crm", "--format", "fancy"],
    &["--commands", "pcs", "--format", "json"],
    &["--format", "html"],
    &["--target", "3.0.0"],
    &["--diff", "--unsafe-fixes"],
    &["fencing", "--format", "table"],
    &["fencing", "--format", "json"],
    &["fencing", "--format", "svg"],
    &["fencing", "--format", "dot"],
    &["fencing", "--format", "mermaid"],
    &["--category", "state", "--format", "fancy"],
    &["--profile", "sap-hana,azure,sbd", "--format", "fancy"],
    &["--fix"],
    &["--fix", "--unsafe-fixes", "--format", "fancy"],
];

/// The number of pairs in each nvset. All sets together cover every secret name.
const PAIRS_PER_SET: usize = 4;

/// Returns a CIB with pairs in every kind of nvset, covering every secret name. `pair` receives an id and a name.
fn config_with_pairs(pair: &dyn Fn(&str, &str) -> String) -> String {
    let names = names();
    let mut count = 0;
    let mut pairs = |prefix: &str| {
        let mut text = String::new();
        for _ in 0..PAIRS_PER_SET {
            let name = &names[count % names.len()];
            count += 1;
            writeln!(text, "{}", pair(&format!("{prefix}-{count}"), name)).unwrap();
        }
        text
    };
    let mut set = |tag: &str, id: &str| format!("<{tag} id=\"{id}\">\n{}</{tag}>\n", pairs(id));
    let mut text = String::from(
        "<cib validate-with=\"pacemaker-3.9\" crm_feature_set=\"3.16.1\" admin_epoch=\"0\" epoch=\"1\" num_updates=\"0\">\n<configuration>\n<crm_config>\n",
    );
    text += &set("cluster_property_set", "options");
    text += "</crm_config>\n<nodes>\n<node id=\"1\" uname=\"node1\">\n";
    text += &set("instance_attributes", "node-attributes");
    text += &set("utilization", "node-utilization");
    text += "</node>\n<node id=\"2\" uname=\"node2\"/>\n</nodes>\n<resources>\n";
    text += "<template id=\"t\" class=\"ocf\" provider=\"heartbeat\" type=\"mysql\">\n";
    text += &set("instance_attributes", "t-i");
    text += "</template>\n";
    for (id, agent) in [
        ("f1", "fence_virsh"),
        ("f2", "external/libvirt"),
        ("f3", "fence_ipmilan"),
    ] {
        writeln!(
            text,
            "<primitive id=\"{id}\" class=\"stonith\" type=\"{agent}\">"
        )
        .unwrap();
        text += &set("instance_attributes", &format!("{id}-i"));
        text += "</primitive>\n";
    }
    text += "<primitive id=\"p\" class=\"ocf\" provider=\"heartbeat\" type=\"mysql\">\n";
    text += &set("meta_attributes", "p-m");
    text += &set("instance_attributes", "p-i");
    text += &set("utilization", "p-u");
    text += "<operations>\n<op id=\"p-o\" name=\"monitor\" interval=\"10s\">\n";
    text += &set("instance_attributes", "o-i");
    text += &set("meta_attributes", "o-m");
    text += "</op>\n</operations>\n</primitive>\n<clone id=\"c\">\n";
    text += &set("meta_attributes", "c-m");
    text += &set("instance_attributes", "c-i");
    text += "<group id=\"g\">\n";
    text += &set("meta_attributes", "g-m");
    text += "<primitive id=\"d\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>\n</group>\n</clone>\n</resources>\n<constraints/>\n<rsc_defaults>\n";
    text += &set("meta_attributes", "r-m");
    text += "</rsc_defaults>\n<op_defaults>\n";
    text += &set("meta_attributes", "od-m");
    text += "</op_defaults>\n<alerts>\n<alert id=\"a\" path=\"/tmp/alert.sh\">\n";
    text += &set("meta_attributes", "a-m");
    text += &set("instance_attributes", "a-i");
    text += "<recipient id=\"rc\" value=\"\">\n";
    text += &set("meta_attributes", "rc-m");
    text += &set("instance_attributes", "rc-i");
    text += "</recipient>\n</alert>\n</alerts>\n</configuration>\n</cib>\n";
    assert!(count >= names.len(), "more pairs in a place");
    text
}

/// Asserts that no output of any command shows the secret in these files.
#[track_caller]
fn assert_no_leak(title: &str, files: &[(&str, &str)]) {
    let turn = title.bytes().map(usize::from).sum();
    // Each command is previewed, which is slow with many secrets. Such inputs have many variants, which take turns.
    let is_large = files[0].1.matches(SECRET).count() > 20;
    let commands = match turn % if is_large { 6 } else { 2 } {
        0 => Language::Crm,
        1 => Language::Pcs,
        _ => Language::Xml,
    };
    let mut sources = Vec::new();
    for (name, text) in files {
        assert!(text.contains(SECRET), "{title}: no secret in {name}");
        sources.push(SourceFile::new(*name, *text));
    }
    let mut rendered = outputs::render_all(&linter_with_all_rules(commands), &sources);
    rendered.extend(outputs::render_fixes(
        &linter_with_all_rules(Language::Xml),
        &sources[0],
    ));
    for (format, text) in rendered {
        assert_hidden(&format!("{title}: {format}"), &text);
    }
    // The command adds messages of its own. It lints again for each output, so the inputs take turns with the outputs.
    for arguments in in_turn(OUTPUT_ARGUMENTS.len(), turn, OUTPUT_ARGUMENTS) {
        let folder = TempDir::new().unwrap();
        for (name, text) in files {
            fs::write(folder.path().join(name), text).unwrap();
        }
        assert_run_hides_secret(title, arguments, folder.path());
    }
}

/// Returns a linter that also checks the state, an upgrade and profiles, and prints commands.
fn linter_with_all_rules(commands: Language) -> Linter {
    let mut config = Config::default();
    config.rules = cib_rules::ALL.to_vec();
    config.target = Some(Version::new(3, 0, 0));
    config.profiles = ["sap-hana", "azure", "sbd"]
        .map(|name| facts::profile(name).unwrap())
        .to_vec();
    config.commands = Some(commands);
    Linter::new(config)
}

#[track_caller]
fn assert_run_hides_secret(title: &str, arguments: &[&str], folder: &Path) {
    let output = Command::new(optimized(Path::new(env!("CARGO_BIN_EXE_cib-lint"))))
        .args(arguments)
        .arg("--debug")
        .arg(folder)
        .env("NO_COLOR", "1")
        .output()
        .unwrap();
    assert!(
        output.status.code().is_some_and(|code| code < 3),
        "{title}: {arguments:?}"
    );
    assert!(output.stderr.starts_with(b"debug: "));
    for bytes in [&output.stdout, &output.stderr] {
        let title = format!("{title}: {arguments:?}");
        assert_hidden(&title, &String::from_utf8_lossy(bytes));
    }
}

#[track_caller]
fn assert_no_leak_in_any_nvset(title: &str, pair: &dyn Fn(&str, &str) -> String) {
    assert_no_leak(title, &[("cib.xml", &config_with_pairs(pair))]);
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_every_secret_name_in_every_nvset() {
    assert_no_leak_in_any_nvset("a pair", &|id, name| {
        format!("<nvpair id=\"{id}\" name=\"{name}\" value=\"{SECRET}\"/>")
    });
    assert_no_leak_in_any_nvset("another order", &|id, name| {
        format!("<nvpair value='{SECRET}'\n name='{name}' id='{id}'></nvpair>")
    });
    assert_no_leak_in_any_nvset("twice", &|id, name| {
        format!(
            "<nvpair id=\"{id}\" name=\"{name}\" value=\"{SECRET}\"/><nvpair id=\"{id}-2\" name=\"{name}\" value=\"{SECRET}2\"/>"
        )
    });
    assert_no_leak_in_any_nvset("the same id", &|_, name| {
        format!("<nvpair id=\"same\" name=\"{name}\" value=\"{SECRET}\"/>")
    });
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_unusual_values() {
    for (title, value) in [
        ("escapes", format!("&#65;&amp;{SECRET}&lt;")),
        ("quotation marks", format!("&quot;{SECRET}&quot;")),
        ("quotes", format!("'{SECRET}'")),
        ("blanks", format!(" {SECRET} ")),
        ("lines", format!("\n{SECRET}\n{SECRET}\n")),
        ("length", SECRET.repeat(40)),
        ("a path", format!("/{SECRET}")),
        ("a URI", format!("qemu+ssh://root:{SECRET}@host/system")),
        ("a list", format!("node1:{SECRET};node2:{SECRET}")),
        ("an assignment", format!("passwd={SECRET}")),
        ("a number", format!("12{SECRET}")),
    ] {
        assert_no_leak_in_any_nvset(title, &|id, name| {
            format!("<nvpair id=\"{id}\" name=\"{name}\" value=\"{value}\"/>")
        });
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_invalid_pairs() {
    for (title, pair) in [
        ("no id", r#"<nvpair name="NAME" value="SECRET"/>"#),
        (
            "a wrong element",
            r#"<nvpiar id="ID" name="NAME" value="SECRET"/>"#,
        ),
        (
            "a wrong attribute",
            r#"<nvpair id="ID" name="NAME" vlaue="SECRET"/>"#,
        ),
        (
            "a wrong name of the name",
            r#"<nvpair id="ID" nmae="NAME" value="SECRET"/>"#,
        ),
        (
            "an attribute too many",
            r#"<nvpair id="ID" name="NAME" value="SECRET" NAME="SECRET"/>"#,
        ),
        (
            "the value as text",
            r#"<nvpair id="ID" name="NAME">SECRET</nvpair>"#,
        ),
        (
            "an element of that name",
            r#"<NAME id="ID" value="SECRET"/>"#,
        ),
        (
            "the id has it",
            r#"<nvpair id="ID" name="NAME" value="SECRET" extra="1"/><!-- NAME=SECRET -->"#,
        ),
    ] {
        assert_no_leak_in_any_nvset(title, &|id, name| {
            pair.replace("SECRET", SECRET)
                .replace("ID", id)
                .replace("NAME", name)
        });
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_pairs_that_use_id_ref() {
    assert_no_leak_in_any_nvset("a name for the value of another", &|id, name| {
        format!(
            "<nvpair id=\"{id}-v\" name=\"data\" value=\"{SECRET}\"/>\n<nvpair id-ref=\"{id}-v\" name=\"{name}\"/>"
        )
    });
    assert_no_leak_in_any_nvset("another name for a secret", &|id, name| {
        format!(
            "<nvpair id=\"{id}\" name=\"{name}\" value=\"{SECRET}\"/>\n<nvpair id-ref=\"{id}\" name=\"hostlist\"/>"
        )
    });
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_malformed_documents() {
    let pair =
        |id: &str, name: &str| format!("<nvpair id=\"{id}\" name=\"{name}\" value=\"{SECRET}\"/>");
    let text = config_with_pairs(&pair);
    for (title, broken) in [
        ("no end", text.replace("</cib>", "")),
        (
            "a quote is missing",
            text.replacen(&format!("{SECRET}\"/>"), &format!("{SECRET}/>"), 1),
        ),
        (
            "the first quote is missing",
            text.replacen(&format!("\"{SECRET}"), SECRET, 1),
        ),
        (
            "an ampersand",
            text.replacen(SECRET, &format!("a&{SECRET}"), 1),
        ),
        (
            "a quote too many",
            text.replacen(SECRET, &format!("a\"{SECRET}"), 1),
        ),
        (
            "less than",
            text.replacen(SECRET, &format!("a<{SECRET}"), 1),
        ),
        (
            "a wrong end tag",
            text.replacen("</instance_attributes>", "</instance_attribute>", 1),
        ),
        (
            "an entity",
            format!("<!DOCTYPE cib [<!ENTITY pw \"{SECRET}\">]>\n{text}"),
        ),
        ("another document", text.replace("cib", "cab")),
    ] {
        assert_no_leak(title, &[("cib.xml", &broken)]);
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_passwords_in_uris() {
    for uri in [
        "qemu+ssh://root:SECRET@host/system",
        "qemu+shs://root:SECRET@host/system",
        "qemu+ssh:/root:SECRET@host/system",
        "qemu+ssh//root:SECRET@host",
        "qemu+tcp://root:SECRET@host/sys?no_verify=1",
        "lxc+ssh://root:SECRET@/",
        "xen://root:SECRET%40host/?password=SECRET",
        "kvm+ssh://root:SECRET@host:99999/",
    ] {
        let uri = uri.replace("SECRET", SECRET);
        let text = format!(
            "<resources>\n<primitive id=\"f\" class=\"stonith\" type=\"external/libvirt\">\n<instance_attributes id=\"i\">\n\
             <nvpair id=\"h\" name=\"hostlist\" value=\"node1:a node1:a\"/>\n\
             <nvpair id=\"u\" name=\"hypervisor_uri\" value=\"{uri}\"/>\n<nvpair id=\"u2\" name=\"hypervisor_uri\" value=\"{uri}\"/>\n\
             </instance_attributes>\n</primitive>\n</resources>\n"
        );
        assert_no_leak(&uri, &[("cib.xml", &text)]);
    }
}

#[test]
#[ignore = "slow: many combinations"]
fn redacts_passwords_in_invalid_or_shared_values() {
    for value in [
        format!("http://root:{SECRET}@host/"),
        format!("password={SECRET}"),
        format!("/dev/a?token={SECRET}"),
    ] {
        let mut text = String::from("<resources>\n");
        for (id, agent, names) in [
            (
                "f",
                "class=\"stonith\" type=\"fence_ipmilan\"",
                ["ipport", "lanplus", "privlvl"],
            ),
            (
                "a",
                "class=\"ocf\" provider=\"heartbeat\" type=\"apache\"",
                ["port", "use_ipv6", "status_url"],
            ),
            (
                "c",
                "class=\"ocf\" provider=\"heartbeat\" type=\"crypt\"",
                ["encrypted_dev", "crypt_dev", "crypt_typ"],
            ),
            (
                "d",
                "class=\"ocf\" provider=\"heartbeat\" type=\"crypt\"",
                ["encrypted_dev", "crypt_dev", "crypt_typ"],
            ),
        ] {
            writeln!(
                text,
                "<primitive id=\"{id}\" {agent}>\n<instance_attributes id=\"{id}-i\">"
            )
            .unwrap();
            for name in names {
                writeln!(
                    text,
                    "<nvpair id=\"{id}-{name}\" name=\"{name}\" value=\"{value}\"/>"
                )
                .unwrap();
            }
            text += "</instance_attributes>\n</primitive>\n";
        }
        text += "</resources>\n";
        assert_no_leak(&value, &[("cib.xml", &text)]);
    }
}

#[test]
fn redacts_secrets_outside_nvpairs() {
    let compared = |id: &str, kind: &str| {
        format!(
            "<expression id=\"{id}\" attribute=\"db_password\" operation=\"gt\" {kind} value=\"{SECRET}\"/>\n"
        )
    };
    let text = format!(
        "<cib validate-with=\"pacemaker-3.9\" crm_feature_set=\"3.16.1\" admin_epoch=\"0\" epoch=\"1\" num_updates=\"0\">\n<configuration>\n\
         <crm_config/>\n<nodes><node id=\"1\" uname=\"node1\"/><node id=\"2\" uname=\"node2\"/></nodes>\n<resources>\n\
         <primitive id=\"p\" class=\"ocf\" provider=\"heartbeat\" type=\"mysql\"/>\n\
         <bundle id=\"b\">\n<docker image=\"x\" options=\"-e DB_PASSWORD={SECRET}\" run-command=\"x --password={SECRET}\" repilcas=\"2\"/>\n\
         <storage><storage-mapping id=\"s\" source-dir=\"/x\" target-dir=\"x\" options=\"password={SECRET}\"/></storage>\n</bundle>\n\
         </resources>\n<constraints>\n<rsc_location id=\"l\" rsc=\"p\"><rule id=\"r\" score=\"1\">\n{}{}{}</rule></rsc_location>\n</constraints>\n\
         <acls><acl_role id=\"ro\"><acl_permission id=\"a\" kind=\"write\" xpath=\"//nvpair[@name='password' and @value='{SECRET}']\"/></acl_role></acls>\n\
         <alerts><alert id=\"al\" path=\"a.sh\"><recipient id=\"r1\" value=\"https://u:{SECRET}@h/\"/><recipient id=\"r2\" value=\"https://u:{SECRET}@h/\"/>\
         <recipient id=\"r3\" value=\"h?token={SECRET}\"/><recipient id=\"r4\" value=\"h?token={SECRET}\"/></alert></alerts>\n</configuration>\n<status>\n\
         <node_state id=\"1\" uname=\"node1\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\">\n<lrm id=\"1\"><lrm_resources>\n\
         <lrm_resource id=\"p\" class=\"ocf\" provider=\"heartbeat\" type=\"mysql\"><lrm_rsc_op id=\"p_last_failure_0\" operation=\"monitor\" operation_key=\"p_monitor_10000\" \
         transition-magic=\"0:1;1:1:0:a\" transition-key=\"1:1:0:a\" call-id=\"5\" rc-code=\"1\" op-status=\"0\" interval=\"10000\" exit-reason=\"password={SECRET} was refused\"/></lrm_resource>\n\
         <lrm_resource id=\"gone\" class=\"ocf\" provider=\"heartbeat\" type=\"mysql\"><lrm_rsc_op id=\"gone_last_0\" operation=\"start\" operation_key=\"gone_start_0\" \
         transition-magic=\"0:0;1:1:0:a\" transition-key=\"1:1:0:a\" call-id=\"6\" rc-code=\"0\" op-status=\"0\" interval=\"0\"><parameters password=\"{SECRET}\"/></lrm_rsc_op></lrm_resource>\n\
         </lrm_resources></lrm>\n<transient_attributes id=\"1\"><instance_attributes id=\"t\"><nvpair id=\"t1\" name=\"db_password\" value=\"{SECRET}\"/></instance_attributes></transient_attributes>\n\
         </node_state>\n</status>\n</cib>\n",
        compared("e1", ""),
        compared("e2", "type=\"number\""),
        compared("e3", "type=\"bogus\""),
    );
    assert_no_leak("elsewhere", &[("cib.xml", &text)]);
}

#[test]
fn redacts_secrets_in_related_files() {
    let conf = format!(
        "totem {{\n  version: 2\n  key: {SECRET}\n  key: {SECRET}\n  tokne: 5\n}}\nquorum {{\n  # key: {SECRET}\n  provider corosync\n}}\n"
    );
    assert_no_leak("corosync.conf", &[("corosync.conf", &conf)]);
    let domain = format!(
        "<domain type='kvn'>\n<name>web</name>\n<devices><graphics type='vnc' passwd='{SECRET}'/></devices>\n<os><initenv name='DB'>{SECRET}</initenv></os>\n</domain>\n"
    );
    assert_no_leak("a domain", &[("web.xml", &domain)]);
    let broken = domain.replace("</os>", "");
    assert_no_leak("a broken domain", &[("web.xml", &broken)]);
    let conf = format!(
        "listen_tcp = 1\nkey = \"{SECRET}\"\n#passwd = \"{SECRET}\"\nauth_tcp = \"nothing\n"
    );
    assert_no_leak("libvirtd.conf", &[("libvirtd.conf", &conf)]);
}
