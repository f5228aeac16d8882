//! The options that mean the same in every command.

use cib_tests::text::Assertions as _;

use crate::support::sandbox::Sandbox;

const CIB: &[u8] = include_bytes!("../../../../docs/examples/status.xml");

#[test]
#[ignore = "slow: many combinations"]
fn every_report_can_go_to_a_file() {
    for command in [
        "check",
        "show",
        "status",
        "fencing",
        "needs",
        "drill",
        "export",
        "diff cib.xml",
    ] {
        let sandbox = Sandbox::new(&[("cib.xml", CIB)]);
        let run = |more: &str| {
            sandbox.run(
                &format!("{command} cib.xml --exit-zero --now 2026-07-01 {more}")
                    .split_whitespace()
                    .collect::<Vec<_>>(),
            )
        };
        let (printed, written) = (run(""), run("-o report"));
        assert_eq!(
            (written.code, &*written.stdout),
            (0, ""),
            "{command}: {written:?}"
        );
        assert_eq!(sandbox.read("report"), printed.stdout, "{command}");
        let (format, start) = if command == "show" {
            ("svg", '<')
        } else {
            ("json", '{')
        };
        assert_eq!(
            run(&format!("--output {format}:other")).stdout,
            printed.stdout
        );
        assert!(sandbox.read("other").starts_with(start), "{command}");
        assert_eq!(
            run(&format!("-o twice -o {format}:./twice")).code,
            2,
            "{command}"
        );
        assert_eq!(run("-o cib.xml").code, 2, "{command}");
    }
}

#[test]
fn short_help_fits_a_screen_and_starts_with_examples() {
    for command in [
        "check", "show", "status", "fencing", "needs", "drill", "export", "diff", "rules",
        "explain",
    ] {
        let help = Sandbox::new(&[]).run(&[command, "-h"]).stdout;
        assert!(
            help.lines().nth(2) == Some("Examples:") && help.lines().count() <= 40,
            "{help}"
        );
    }
}

#[test]
fn explains_a_misplaced_command() {
    let ran = Sandbox::new(&[("cib.xml", CIB)]).run(&["--format", "json", "drill", "cib.xml"]);
    assert_eq!(ran.code, 2, "{ran:?}");
    ran.assert_stderr_has("must come first");
}

#[test]
fn output_knows_html_and_spares_logs() {
    let sandbox = Sandbox::new(&[("a/cib.xml", CIB), ("a/pacemaker.log", b"kept")]);
    sandbox.run(&["a", "-o", "report.html"]);
    sandbox.read("report.html").assert_has("<html");
    assert_eq!(
        sandbox.run(&["status", "a", "-o", "a/pacemaker.log"]).code,
        2
    );
    assert_eq!(sandbox.read("a/pacemaker.log"), "kept");
}

#[test]
fn option_of_a_misplaced_command_is_not_blamed() {
    let ran = Sandbox::new(&[("cib.xml", CIB)]).run(&["cib.xml", "drill", "--event", "a fails"]);
    ran.assert_stderr_has("must come first");
}
