//! A repair that can change the meaning of a text never passes, and a harmless one does.

#![expect(
    clippy::unwrap_used,
    reason = "this file has only tests and their helpers"
)]

use cib_lint::compare::DiffReport;
use cib_lint::drill::{self, DrillGate, DrillReport};
use cib_lint::fencing::FencingCheck;
use cib_lint::{Config, CoreStatus, Gate, Linter, Outcome, Project, Review, Severity, SourceFile};
use cib_tests::text::Assertions as _;

const CRM: &str = r#"node 1: ash
node 2: birch
node 3: elm
primitive power stonith:fence_virsh \
  params ip=192.0.2.1 username=root identity_file="/root/.ssh/fence" pcmk_host_map="ash:vm1;birch:vm2;elm:vm3" \
  op monitor interval=60s timeout=60s
primitive vip IPaddr2 \
  params ip=192.0.2.50 cidr_netmask=24 \
  op monitor interval=10s timeout=20s
location vip-not-on-elm vip -inf: elm
property cib-bootstrap-options: \
  cluster-name=shop \
  stonith-enabled=true
"#;

const COROSYNC: &str = "totem {
  version: 2
  cluster_name: shop
  crypto_cipher: aes256
  crypto_hash: sha256
}
nodelist {
  node {
    name: ash
    nodeid: 1
    ring0_addr: 192.0.2.11
  }
  node {
    name: birch
    nodeid: 2
    ring0_addr: 192.0.2.12
  }
  node {
    name: elm
    nodeid: 3
    ring0_addr: 192.0.2.13
  }
}
quorum {
  provider: corosync_votequorum
}
";

const SCRIPT: &str = r#"#!/bin/sh
HOST="192.0.2.1"
pcs cluster setup shop ash birch elm --start
pcs stonith create power fence_virsh ip=$HOST username="root" identity_file=/root/.ssh/fence \
  pcmk_host_map="ash:vm1;birch:vm2;elm:vm3"
pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.50 cidr_netmask=24
pcs property set stonith-enabled=true
"#;

fn files(text: &str) -> Vec<SourceFile> {
    if text.contains("#!/bin/sh") {
        return vec![SourceFile::new("setup.sh", text)];
    }
    vec![
        SourceFile::new("shop.crm", text),
        SourceFile::new("corosync.conf", COROSYNC),
    ]
}

fn review(text: &str) -> Review {
    Linter::new(Config::default()).review(&files(text))
}

/// Returns the outcomes of the lint, `fencing` and the drill. No finding fails the lint.
fn outcomes(text: &str) -> [Outcome; 3] {
    let mut gate = Gate::default();
    gate.fail_on = None;
    let files = files(text);
    let drill = Project::load(&files, &Config::standard(), DrillReport::of_project)
        .unwrap()
        .unwrap();
    [
        review(text).outcome(gate),
        FencingCheck::new(&files, &Config::default())
            .unwrap()
            .outcome,
        drill.outcome(DrillGate::default()),
    ]
}

/// Returns the severity and the marked text of each finding of a rule.
fn findings<'t>(text: &'t str, rule: &str) -> Vec<(Severity, &'t str)> {
    let review = review(text);
    let all = review.report.findings().filter(|it| it.rule.id == rule);
    all.map(|it| (it.severity, &text[it.primary.span.range()]))
        .collect()
}

fn changed(text: &str, old: &str, new: &str) -> String {
    text.assert_has(old);
    text.replace(old, new)
}

fn assert_altered(text: &str, place: &str) {
    let expected = [(Severity::Warning, place)];
    assert_eq!(findings(text, "text-damaged"), expected, "{text}");
    let checks = review(text).core_checks();
    let mut statuses = checks.iter().map(|check| check.outcome.status);
    assert!(statuses.all(|it| it == CoreStatus::NotChecked), "{text}");
    assert_eq!(outcomes(text), [Outcome::Unknown; 3], "{text}");
}

fn assert_passes(text: &str) {
    assert_eq!(
        review(text).outcome(Gate::default()),
        Outcome::Passed,
        "{text}"
    );
    assert_eq!(outcomes(text), [Outcome::Passed; 3], "{text}");
}

#[test]
fn typographic_character_in_crm_text_prevents_a_pass() {
    assert_passes(CRM);
    for (old, new, place) in [
        ("\"/root/.ssh/fence\"", "“/root/.ssh/fence”", "“"),
        ("username=root", "username=‘root’", "‘"),
        ("username=root", "username=«root»", "«"),
        ("-inf:", "–inf:", "–"),
        ("-inf:", "\"−inf:\"", "−"),
        ("50 cidr", "50\u{a0}cidr", "\u{a0}"),
        ("root id", "root\u{200b} id", "\u{200b}"),
        ("\"", "&quot;", "&quot;"),
    ] {
        assert_altered(&changed(CRM, old, new), place);
    }
}

#[test]
fn typographic_character_in_script_prevents_a_pass() {
    assert_passes(SCRIPT);
    for (old, new, place) in [
        ("\"root\"", "“root”", "“"),
        ("\"192.0.2.1\"", "“192.0.2.1”", "“"),
        ("50 cidr", "50\u{a0}cidr", "\u{a0}"),
        ("\n  pcmk", "\n\u{a0}\u{a0}pcmk", "\u{a0}"),
        ("\npcs property", "\n\u{a0}\npcs property", "\u{a0}"),
        ("=true\n", "=true\u{a0}\n", "\u{a0}"),
        (
            "pcs property set stonith-enabled=true",
            "for on in “true”; do pcs property set stonith-enabled=$on; done",
            "“",
        ),
        (
            "pcs property set stonith-enabled=true",
            "for on in “true” yes\ndo\n  pcs property set stonith-enabled=$on\ndone",
            "“",
        ),
        (
            "pcs property set stonith-enabled=true",
            "ssh ash 'pcs property set stonith-enabled=“true”'",
            "“",
        ),
        (
            "pcs property set stonith-enabled=true",
            "ssh ash “pcs property set stonith-enabled=true”",
            "“",
        ),
    ] {
        assert_altered(&changed(SCRIPT, old, new), place);
    }
}

#[test]
fn skipped_configuration_prevents_a_pass() {
    for line in [
        "stonith-enabled=false",
        "op start timeout=60s",
        "service web ocf:heartbeat:apache",
        "// location ban power -inf: ash",
    ] {
        assert_altered(&format!("{CRM}\n{line}\n"), line);
    }
    let commented = changed(CRM, "location", "<!--\nlocation");
    assert_altered(&changed(&commented, "property", "-->\nproperty"), "<!--");

    let output = "Resources:\n  Resource: vip (class=ocf provider=heartbeat type=IPaddr2)\nCluster Properties:\n  cluster-name: shop\nstonith-enabled: false\n";
    let expected = [(Severity::Warning, "stonith-enabled: false")];
    assert_eq!(findings(output, "text-damaged"), expected);
}

#[test]
fn repaired_text_is_still_linted() {
    let text = changed(CRM, "=true", "=“false”");
    assert_eq!(
        findings(&text, "fencing-disabled"),
        [(Severity::Error, "false")]
    );
}

#[test]
fn last_line_of_the_drill_names_the_doubt() {
    for (text, is_damaged) in [
        (CRM.to_owned(), false),
        (changed(CRM, "=root", "=“root”"), true),
    ] {
        let report = Project::load(&files(&text), &Config::standard(), DrillReport::of_project)
            .unwrap()
            .unwrap();
        let mut table = Vec::new();
        drill::table(&report, false, 200, &mut table).unwrap();
        let table = String::from_utf8(table).unwrap();
        assert_eq!(table.contains("not fully checked"), is_damaged, "{table}");
    }
}

#[test]
fn ignoring_the_warning_gives_no_pass() {
    let mut config = Config::default();
    config.rules.retain(|rule| rule.id != "text-damaged");
    let review = Linter::new(config).review(&files(&changed(CRM, "-inf:", "–inf:")));
    assert_eq!(review.outcome(Gate::default()), Outcome::Unknown);
}

#[test]
fn harmless_repairs_stay_infos_and_pass() {
    let prefixed = |prefix: &dyn Fn(usize) -> String| -> String {
        let lines = CRM.lines().enumerate();
        lines
            .map(|(at, line)| prefix(at + 1) + line + "\n")
            .collect()
    };
    let mut texts = vec![
        format!("root@ash:~# crm configure show\n{CRM}root@ash:~#\n"),
        format!("Welcome to Debian – “bookworm”\n*****\n\n{CRM}"),
        prefixed(&|_| "> ".to_owned()),
        prefixed(&|_| ">>>>>>> ".to_owned()),
        prefixed(&|number| format!("{number:3}  ")),
        CRM.replace(" \\\n", "\n"),
    ];
    for line in [
        "--More--",
        "lines 1-13/13 (END)",
        "=======",
        "I have set stonith-enabled=true, as the “guide” says.",
        "Property “stonith-enabled” is the important one.",
        "queued=0ms, exec=0ms",
        "vip (ocf::heartbeat:IPaddr2): Started ash",
    ] {
        texts.push(format!("{CRM}\n{line}\n"));
    }

    for text in texts {
        let found = findings(&text, "text-damaged");
        assert!(found.iter().all(|it| it.0 == Severity::Info), "{text}");
        assert_passes(&text);
    }

    // This sentence also has the syntax of a constraint.
    let text = format!("{CRM}\nOrder the “vip” first.\n");
    assert_eq!(findings(&text, "text-damaged"), []);
}

#[test]
fn intended_typographic_characters_are_no_finding() {
    for text in [
        format!("# the “shop” –\u{a0}production\n{CRM}"),
        changed(
            CRM,
            "IPaddr2 ",
            "IPaddr2 description=\"the “shop” –\u{a0}main\" ",
        ),
        changed(CRM, "IPaddr2 ", "IPaddr2 description='„shop“' "),
        changed(CRM, "IPaddr2 ", "IPaddr2 description=Anna’s "),
        // crm strips any indentation.
        changed(CRM, "\n  ", "\n\u{a0}\u{a0}"),
        changed(SCRIPT, "=true", "=true # “on” –\u{a0}always"),
        changed(SCRIPT, "=24", "=24 meta description=\"the “shop”\""),
        format!("{SCRIPT}echo “done” – ok\n"),
        format!("{SCRIPT}echo Done\u{a0}!\n"),
    ] {
        assert_eq!(findings(&text, "text-damaged"), [], "{text}");
        assert_passes(&text);
    }
}

#[test]
fn conflict_is_one_syntax_error() {
    for text in [CRM, SCRIPT] {
        let (first, last) = (text.lines().next().unwrap(), text.lines().last().unwrap());
        let other = last.replace("true", "false");
        for (line, conflict, place) in [
            (
                last,
                format!("<<<<<<< HEAD\n{last}\n=======\n{other}\n>>>>>>> topic"),
                "<<<<<<<",
            ),
            (
                last,
                format!("<<<<<<< HEAD\n{last}\n||||||| base\n=======\n{other}\n>>>>>>> topic"),
                "<<<<<<<",
            ),
            (
                first,
                format!("<<<<<<< HEAD\n{first}\n=======\n>>>>>>> topic"),
                "<<<<<<<",
            ),
            (last, format!("{last}\n>>>>>>> topic"), ">>>>>>>"),
        ] {
            let text = changed(text, line, &conflict);
            let review = review(&text);
            let problems = review
                .report
                .findings()
                .filter(|it| it.severity > Severity::Info);
            let problems: Vec<_> = problems
                .map(|it| (it.rule.id, &text[it.primary.span.range()]))
                .collect();
            assert_eq!(problems, [("line-unreadable", place)], "{text}");
            assert!(!review.not_checked.is_empty(), "{text}");
            assert!(FencingCheck::new(&files(&text), &Config::default()).is_err());
        }
    }
}

#[test]
fn banner_is_no_conflict() {
    assert_passes(&format!("{CRM}\n<<<<<<< end of the output >>>>>>>\n"));
    assert_passes(&format!("{SCRIPT}cat <<END\nDone\n=======\nEND\n"));
}

#[test]
fn diff_applies_no_damaged_script() {
    let linter = Linter::new(Config::default());
    let is_applied = |commands: &str| {
        let script = SourceFile::new("change.sh", format!("#!/bin/sh\n{commands}\n"));
        DiffReport::new(&files(CRM)[..1], &[script], &linter).is_ok()
    };
    assert!(is_applied("pcs resource update vip nic=\"eth0\" # “new”"));
    assert!(is_applied(
        "crm configure <<END\n\u{a0}set vip.ip \"192.0.2.51\"\ncommit\nEND"
    ));
    assert!(!is_applied("pcs resource update vip nic=“eth0”"));
    assert!(!is_applied(
        "crm configure <<END\nset vip.ip “192.0.2.51”\ncommit\nEND"
    ));
    assert!(!is_applied(
        "<<<<<<< HEAD\npcs resource disable vip\n=======\n>>>>>>> topic"
    ));
}
