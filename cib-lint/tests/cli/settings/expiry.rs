//! An `[[allow]]` entry with `expires` accepts its finding only until that day.

use cib_lint::{Linter, Settings, SourceFile};
use cib_tests::text::Assertions as _;

use crate::support::fleet::{cib, cib_with_job};
use crate::support::sandbox::Sandbox;

const RULE: &str = "resource-without-monitor";
const LATER: &str = "--now=2027-04-01";

fn entry(expires: &str) -> String {
    format!("[[allow]]\nrule = '{RULE}'\nsubject = 'job'\nreason = 'cron'\n{expires}\n")
}

fn lab() -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    sandbox.add_cluster("lab", &cib_with_job("lab"));
    sandbox.write("cib-lint.toml", entry("expires = 2027-03-31"));
    sandbox
}

#[test]
fn accepts_until_the_end_of_the_day() {
    let sandbox = lab();
    for expires in ["expires = 2027-03-31", "expires = '2027-03-31'"] {
        sandbox.write("cib-lint.toml", entry(expires));
        assert!(
            sandbox
                .lines_of(RULE, &["--now=2027-03-31T23:59:59Z", "lab"])
                .is_empty()
        );
        let lines = sandbox.lines_of(RULE, &[LATER, "lab"]);
        assert!(
            lines[0].contains("(its `[[allow]]` expired on 2027-03-31)"),
            "{lines:?}"
        );
    }
}

#[test]
fn rejects_anything_but_a_date() {
    let sandbox = lab();
    for value in [
        "2027-03-31T12:00:00",
        "'31.03.2027'",
        "2027",
        "2027-02-30",
        "'2027-02-30'",
    ] {
        sandbox.write("cib-lint.toml", entry(&format!("expires = {value}")));
        let result = sandbox.run(&["lab"]);
        assert_eq!(result.code, 2, "{value}");
        result.assert_stderr_has("cib-lint.toml:5:");
    }
}

#[test]
fn expired_finding_is_new_for_a_baseline() {
    let sandbox = lab();
    sandbox.add_cluster("old/lab", &cib_with_job("lab"));
    sandbox.write(
        "saved.json",
        sandbox.run(&["--format=json", LATER, "lab"]).stdout,
    );
    for baseline in ["--baseline=old/lab", "--baseline=saved.json"] {
        sandbox.write("cib-lint.toml", entry("expires = 2027-03-31"));
        assert_eq!(sandbox.lines_of(RULE, &[LATER, baseline, "lab"]).len(), 1);

        // Without the entry, the finding is as old as any other.
        sandbox.write("cib-lint.toml", "");
        assert!(sandbox.lines_of(RULE, &[LATER, baseline, "lab"]).is_empty());
    }
}

#[test]
fn other_allow_still_accepts_the_finding() {
    let sandbox = lab();
    for other in ["", "expires = 2027-06-30"] {
        sandbox.write(
            "cib-lint.toml",
            entry("expires = 2027-03-31") + &entry(other),
        );
        assert!(sandbox.lines_of(RULE, &[LATER, "lab"]).is_empty());
    }

    sandbox.write("cib-lint.toml", entry("expires = 2027-03-31"));
    let comment = format!("# cib-lint: allow({RULE}) cron\nprimitive job");
    sandbox.add_cluster(
        "lab",
        &cib_with_job("lab").replace("primitive job", &comment),
    );
    assert!(sandbox.lines_of(RULE, &[LATER, "lab"]).is_empty());
}

#[test]
fn expired_entry_is_unused_only_without_its_finding() {
    let sandbox = lab();
    assert!(
        sandbox
            .lines_of("allow-without-effect", &[LATER, "lab"])
            .is_empty()
    );
    sandbox.add_cluster("lab", &cib("lab"));
    assert_eq!(
        sandbox
            .lines_of("allow-without-effect", &[LATER, "lab"])
            .len(),
        1
    );
}

#[test]
fn fix_corrects_an_expired_finding() {
    let sandbox = lab();
    let job = r#"<resources><primitive id="job" class="systemd" type="job"/></resources>"#;
    sandbox.write("job.xml", job);
    let fix = |now| {
        sandbox
            .run(&["--diff", "--unsafe-fixes", now, "job.xml"])
            .stdout
    };
    assert_eq!(fix("--now=2027-03-31"), "");
    fix(LATER).assert_has(r#"name="monitor""#);
}

#[test]
fn accepts_nothing_without_a_clock() {
    let sandbox = lab();
    sandbox.write("cib-lint.toml", entry("expires = 9999-12-31"));
    let settings = Settings::read(sandbox.path("cib-lint.toml")).unwrap();
    let is_reported = |config| {
        let review = Linter::new(config).review(&[SourceFile::new("cib.crm", cib_with_job("lab"))]);
        review
            .report
            .findings()
            .any(|finding| finding.rule.id == RULE)
    };

    let mut config = settings.config().unwrap();
    assert!(!is_reported(config.clone()));
    config.now = None;
    assert!(is_reported(config));
}
