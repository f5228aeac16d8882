//! The summary on stderr, and what cib-gen refuses because cib-lint would report an error.

use cib_tests::text::Assertions as _;

use crate::bases::{
    ON, ban, cib, device, host_table, meta, nodes, online, option, with_section, with_status,
};
use crate::common::{URI, cib_gen, refused};

#[test]
fn summarizes_a_new_configuration() {
    let ran = cib_gen(&["--uri", URI, "--pacemaker", "2.1.5", "a", "b"], "");
    let expected = "\
changes  adds 2 fence devices (`fence-a`, `fence-b`) and 2 bans; enables fencing
fencing  2 of 2 nodes can be fenced
quorum   assumes `two_node` or a quorum device; pass `--corosync FILE` to check
split    `a` survives and fences `b`

note: all fencing depends on `192.168.122.1`: if it cannot be reached, no node can be fenced
note: this is a new configuration: it replaces everything in any CIB that accepts it, including all resources and nodes; to add fencing to an existing cluster, use `--live`, `--base FILE`, or `--base -` for stdin

Before you apply this, install cluster-glue and virsh on each node, then run `cib-gen probe` with the same hypervisors and guests there.
";
    assert_eq!(ran.stderr, expected);

    let mut narrow = std::process::Command::new(env!("CARGO_BIN_EXE_cib-gen"));
    let narrow = narrow
        .args(["--new", "--uri", URI, "a", "b"])
        .env("COLUMNS", "60")
        .output()
        .unwrap();
    let widest = String::from_utf8_lossy(&narrow.stderr)
        .lines()
        .map(str::len)
        .max();
    assert!(matches!(widest, Some(50..=60)), "{narrow:?}");
    let quiet = cib_gen(
        &["--uri", URI, "--pacemaker", "2.1.5", "--quiet", "a", "b"],
        "",
    );
    assert_eq!((quiet.stdout, &*quiet.stderr), (ran.stdout, ""));
}

#[test]
fn summarizes_the_settings_that_enable_the_devices() {
    let options = ON.to_owned() + &option("x", "symmetric-cluster", "false");
    let base = cib([&options, &nodes(&["a", "b"]), "", ""]);
    let base = with_section(&base, "rsc_defaults", &meta("d", "target-role", "Stopped"));
    let ran = cib_gen(&["--base", "-", "--uri", URI, "a", "b"], &base);
    let expected = "2 bans and 2 constraints; sets `target-role=Started` in `fence-a`, `fence-b`\n";
    assert!(
        ran.stderr.replace("\n  ", " ").contains(expected),
        "{ran:?}"
    );
}

#[test]
fn names_the_python_package_for_newer_releases() {
    let ran = cib_gen(&["--uri", URI, "--pacemaker", "3.0.0", "a", "b"], "");
    ran.assert_stderr_has("python3-pacemaker");
}

#[test]
fn warns_where_the_distribution_lacks_the_agent() {
    let version = r#"<nvpair id="dc" name="dc-version" value="3.0.0+20250218.64cd85422c-160000.4.1"/><nvpair"#;
    let base = cib([&ON.replace("<nvpair", version), &nodes(&["a", "b"]), "", ""]);
    let ran = cib_gen(&["--base", "-", "--uri", URI, "a", "b"], &base);
    ran.assert_stderr_has("SLES 16 does not ship");
}

#[test]
fn warns_that_a_single_node_cannot_be_fenced() {
    let ran = cib_gen(
        &["--base", "-", "--uri", URI, "a"],
        &cib([ON, &nodes(&["a"]), "", ""]),
    );
    assert_eq!(ran.code, 0);
    ran.assert_stderr_has("warning: `a` cannot be fenced until a second node joins");
}

#[test]
fn refuses_uris_that_cannot_connect() {
    for (uri, reason) in [
        (
            "qemu+ssh://root@h/system?no_verify=true",
            "non-numeric `no_verify`",
        ),
        (
            "qemu+ssh://root@h/system?mode=direct",
            "only with a local socket",
        ),
        (
            "qemu+ssh://root@192.168.122.256/system",
            "invalid IPv4 address",
        ),
        (
            "qemu+ssh://root@2001:db8::1/system",
            "put the address in brackets",
        ),
    ] {
        refused(&cib_gen(&["--uri", uri, "a", "b"], ""), &[reason]);
    }
}

#[test]
fn refuses_parameters_that_the_agent_rejects() {
    let spec = |agent: &str, query: &str, parameters: &str| {
        let uri = format!("qemu+ssh://root@h/system{query}");
        format!(
            "agent = '{agent}'\n[[hypervisor]]\nuri = '{uri}'\nguests = ['a', 'b']\nparameters = {{ {parameters} }}\n"
        )
    };
    refused(
        &cib_gen(&["-"], &spec("fence_xvm", "", "timeout = '30s'")),
        &["`timeout`", "`30`"],
    );
    refused(
        &cib_gen(&["-"], &spec("fence_virsh", "?keyfile=~/key", "")),
        &["`/root/key`"],
    );
}

#[test]
fn warns_about_doubtful_connections() {
    for (uri, guest, rule) in [
        (
            "qemu+ssh://root@h/system?key_file=/key",
            "a",
            "hypervisor-uri-parameter-ignored",
        ),
        ("qemu+ssh://root@h:16509/system", "a", "fence-port-invalid"),
        (URI, "a:b", "fence-domain-of-another-node"),
    ] {
        let base = cib([ON, &nodes(&["a", "b"]), "", ""]);
        let ran = cib_gen(&["--base", "-", "--uri", uri, guest, "b:vm"], &base);
        assert!(ran.code == 0 && ran.stderr.contains(rule), "{ran:?}");
    }
}

#[test]
fn refuses_a_ban_that_leaves_a_guest_unfenceable() {
    let shared = device("st", &[("hostlist", "a b"), ("hypervisor_uri", URI)], "");
    let base = cib([
        ON,
        &nodes(&["a", "b"]),
        &shared,
        &ban("st", "a", "-INFINITY"),
    ]);
    let args = [
        "--base",
        "-",
        "--adopt",
        "--layout",
        "hypervisor",
        "--uri",
        URI,
        "a",
        "b",
    ];
    refused(&cib_gen(&args, &base), &["fencing `b` would fail"]);
}

#[test]
fn shared_device_has_a_ban_only_while_it_has_one_target() {
    let merge = |base: &str, guests: &[&str]| {
        let args = [
            &["--base", "-", "--layout", "hypervisor", "--uri", URI],
            guests,
        ]
        .concat();
        let ran = cib_gen(&args, base);
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.stdout
    };
    let one = merge(&cib([ON, &nodes(&["a", "b"]), "", ""]), &["a"]);
    one.assert_has(r#"node="a" score="-INFINITY""#);
    let two = merge(&one, &["a", "b"]);
    two.assert_lacks("<rsc_location");
}

#[test]
fn diff_reports_what_restarts() {
    let folder = tempfile::tempdir().unwrap();
    let run = |base: &str, arguments: &[&str]| {
        let file = folder.path().join("cib.xml");
        std::fs::write(&file, base).unwrap();
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_cib-gen"));
        let output = command
            .args(arguments)
            .arg("--base")
            .arg(file)
            .args(["a", "b"])
            .output()
            .unwrap();
        [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap())
    };
    let empty = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
        <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes><resources/><constraints/></configuration><status/></cib>"#;
    let [fenced, _] = run(empty, &["--uri", "qemu+ssh://root@kvm1/system"]);
    let [_, summary] = run(&fenced, &["--diff", "--uri", "qemu+ssh://root@kvm2/system"]);
    summary.assert_has("restart fence-a, fence-b");
    let [_, summary] = run(empty, &["--diff", "--uri", "qemu+ssh://root@kvm1/system"]);
    summary.assert_has("start fence-a, fence-b; nothing stops");
}

#[test]
fn names_risk_of_hypervisor_without_second_level() {
    let board = r#"second-level = { agent = "fence_ipmilan", parameters = { ip = "bmc-HOST", username = "u", password_script = "/p" } }"#;
    for (second_level, has_risk) in [("", true), (board, false)] {
        let hosts = ["a", "b"].map(|guest| {
            let second_level = second_level.replace("HOST", guest);
            format!("[[hypervisor]]\nuri = \"lxc+ssh://host-{guest}/\"\nguests = [\"{guest}\"]\n{second_level}\n")
        });
        let ran = cib_gen(&["-"], &hosts.concat());
        assert_eq!(ran.code, 0, "{}", ran.stderr);
        let risk = "note: `a` and `b` cannot be fenced if their hypervisor fails";
        assert_eq!(ran.stderr.contains(risk), has_risk, "{}", ran.stderr);
    }
}

#[test]
fn warns_once_about_an_unencrypted_uri() {
    let ran = cib_gen(&["--allow-insecure", "--uri", "lxc+tcp://h/", "a", "b"], "");
    assert_eq!(ran.stderr.matches("warning: ").count(), 1, "{ran:?}");
}

#[test]
fn risk_names_every_guest() {
    let spec = host_table("h1", "guests = ['a', 'b']") + &host_table("h2", "guests = ['c']");
    let ran = cib_gen(&["-"], &spec);
    ran.assert_stderr_has("note: `a`, `b` and `c` cannot be fenced");
}

#[test]
fn single_guest_has_a_reason_why_it_cannot_be_fenced() {
    let reasons = |arguments: &[&str], base: &str| {
        let ran = cib_gen(&[&["--uri", URI], arguments].concat(), base);
        ran.stderr.matches("until a second node joins").count()
    };
    let base = |names| cib(["", &nodes(names), "", ""]);
    assert_eq!(reasons(&["--new", "a"], ""), 1);
    assert_eq!(reasons(&["--base=-", "a"], &base(&["a"])), 1);
    assert_eq!(reasons(&["--base=-", "a"], &base(&["a", "b"])), 0);
    assert_eq!(reasons(&["--new", "a", "b"], ""), 0);
}

#[test]
fn success_has_one_next_step_that_fits_the_output() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name| folder.path().join(name).to_str().unwrap().to_owned();
    let [before, after] = ["before.xml", "after.xml"].map(path);
    let states = online(0, "a", "") + &online(1, "b", "");
    let export = with_status(&cib([ON, &nodes(&["a", "b"]), "", ""]), &states);
    let push = format!("`pcs cluster cib-push {after} diff-against={before}`");
    for (flags, step) in [
        (&[][..], "Afterwards, test the devices"),
        (&["-o", &after], &*push),
        (&["-o", &before], "with `--live --format patch`: "),
    ] {
        std::fs::write(&before, &export).unwrap();
        // Unlike `cib_gen`, this reads the output from a pipe.
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_cib-gen"));
        command.args(["--base", &before, "--uri", URI, "a", "b"]);
        let summary = String::from_utf8(command.args(flags).output().unwrap().stderr).unwrap();
        let lines: Vec<_> = summary.lines().filter(|line| !line.is_empty()).collect();
        assert!(lines.len() == 6 && lines[5].contains(step), "{summary}");
    }
}

#[test]
fn advice_edits_a_specification_only_if_there_is_one() {
    let options = ON.to_owned() + &option("x", "no-quorum-policy", "ignore");
    let base = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&base, cib([&options, &nodes(&["a", "b"]), "", ""])).unwrap();
    let base = base.path().to_str().unwrap();

    let flags = cib_gen(&["--base", base, "--uri", URI], "").stderr;
    flags.assert_has("`crm_attribute ");
    flags.assert_lacks("specification");
    let file = cib_gen(
        &["--base", base, "-"],
        &host_table("h", "guests = ['a', 'b']"),
    )
    .stderr;
    file.assert_has("\"stop\"` in the specification");
}

#[test]
fn masks_passwords_but_not_its_own_examples() {
    for (line, text) in [
        ("", r#"as in `uri = "qemu+ssh://root@HOST/system"`"#),
        (
            "user = 'root'",
            "unknown key `user`: put the user in `uri`, as in `qemu+ssh://root@HOST/system`",
        ),
        ("'qemu+ssh://root:hunter2@h/' = 1", "root:****@h"),
        ("agent = 'qemu+ssh://root:hunter2@h/'", "****@h"),
    ] {
        let ran = cib_gen(&["-"], &format!("[[hypervisor]]\nguests = ['a']\n{line}\n"));
        refused(&ran, &[text]);
        ran.assert_stderr_lacks("hunter2");
    }
}
