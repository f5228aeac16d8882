//! The names of the core checks, and the words of an administrator, can be looked up and selected.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;
use crate::support::small_cluster::{files, with_bmcs};

#[test]
fn explains_each_core_check() {
    for (check, rule) in [
        ("fencing", "no-fence-device"),
        ("self-fencing", "fence-device-prefers-target"),
        ("connections", "hypervisor-uri-malformed"),
        ("quorum", "two-node-missing"),
    ] {
        let page = Sandbox::new(&[]).run(&["explain", check]).stdout;
        page.assert_starts(&format!("core check {check}\nPasses if"));
        page.assert_has(rule);
    }
}

#[test]
fn explain_understands_guesses_with_stonith() {
    const MISSING: &str = "`no-fence-device` or `fencing-disabled`";
    for (guess, expected) in [
        ("missing-stonith", MISSING),
        ("no-fencing", MISSING),
        ("stonith-enabled", MISSING),
        ("stonith", "`fencing`"),
        ("STONITH_disabled", MISSING),
        ("stonith-race", "`fence-race`"),
        ("stonith-device-without-ban", "`fence-device-without-ban`"),
    ] {
        let ran = Sandbox::new(&[]).run(&["explain", guess]);
        let hint = format!("did you mean {expected}?\n");
        assert!(ran.code == 2 && ran.stderr.ends_with(&hint), "{ran:?}");
    }
}

#[test]
fn search_falls_back_to_the_pages() {
    for words in [&["stonith-enabled"][..], &["split", "brain"]] {
        let list = Sandbox::new(&[]).run(&[&["rules"], words].concat()).stdout;
        assert!(list.contains("fencing-disabled"), "{words:?}: {list}");
    }
}

#[test]
fn selected_check_has_the_findings_that_fail_it() {
    let unrelated = "primitive vip IPaddr2 params ip=192.0.2.100 nick=eth0\n";
    let cib = with_bmcs(2, "").replace("ip=198.51.100.1 ", "") + unrelated;
    let sandbox = files(&cib, 2, "");
    for (check, expected) in [
        ("fencing", [true, true, false]),
        ("self-fencing", [false, false, false]),
        ("connections", [true, false, false]),
        ("quorum", [false, true, false]),
        ("quorum,parameter-unknown", [false, true, true]),
    ] {
        let ran = sandbox.run(&["--select", check, "."]);
        let rules = [
            "[parameter-missing]",
            "[two-node-missing]",
            "[parameter-unknown]",
        ];
        assert_eq!(
            rules.map(|rule| ran.stdout.contains(rule)),
            expected,
            "{check}: {ran:?}"
        );
        assert_eq!(ran.code, i32::from(expected.contains(&true)));
    }
}

#[test]
fn selected_check_leaves_other_findings_alone() {
    let cib = with_bmcs(3, "") + "primitive vip IPaddr2 params ip=192.0.2.100 nick=eth0\n";
    let sandbox = files(&cib, 3, "");
    sandbox.run(&["--select=quorum", "--fix", "--unsafe-fixes", "cib.crm"]);
    assert_eq!(sandbox.read("cib.crm"), cib);

    sandbox.write(
        "old.json",
        sandbox.run(&["--format=json", "cib.crm"]).stdout,
    );
    let ran = sandbox.run(&["--select=quorum", "--baseline=old.json", "cib.crm"]);
    assert!(ran.code == 0 && !ran.stderr.contains("solves"), "{ran:?}");

    sandbox.write(
        "cib-lint.toml",
        "[[allow]]\nrule = \"parameter-unknown\"\nsubject = \"vip\"\nreason = \"ours\"\n",
    );
    let ran = sandbox.run(&["--select=quorum,allow-without-effect", "cib.crm"]);
    assert_eq!((ran.code, &*ran.stdout), (0, ""), "{ran:?}");
}

#[test]
fn stonith_finds_all_fencing_rules() {
    let list = |argument| {
        Sandbox::new(&[])
            .run(&["rules", "--format=json", argument])
            .stdout
    };
    let (found, fencing) = (list("stonith"), list("--area=fencing,fencing-topology"));
    fencing.assert_has(r#""id": "fence-race""#);
    for id in fencing.lines().filter(|line| line.contains(r#""id": "#)) {
        found.assert_has(id);
    }
    found.assert_lacks(r#""id": "duplicate-id""#);
}
