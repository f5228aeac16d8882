//! Runs the commands of `cib-lint status` that change the CIB with the real tools, on a file.

use cib_lint::status::{Problem, StatusOptions, StatusReport};
use cib_lint::{Config, Project};
use cib_model::text::Language;
use cib_model::value::DateTime;
use cib_model::{SourceFile, Version};
use cib_tests::cib_file::CibFile;
use cib_tests::release::pacemaker_release;
use cib_tests::run::Invocation;
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;

const WHAT: &str = "the commands of the status";
/// Points pcs at the file. No command is forced.
const WRAPPER: &str = r#"pcs() { command pcs -f "$CIB_file" "$@"; }"#;
const DEVICE: &str = r#"<instance_attributes id="f2">"#;

fn problems(cib: &str, commands: Language) -> Vec<Problem> {
    let mut options = StatusOptions::at(DateTime::utc(2026, 12, 27));
    options.commands = commands;
    let mut reports = Project::load_each(
        &[SourceFile::new("cib.xml", cib)],
        &Config::default(),
        |project| StatusReport::of_project(project, &options).ok(),
    );
    reports.remove(0).unwrap().problems
}

/// Returns saved faults, with a schema and feature set that all tested releases read.
fn faults() -> Vec<String> {
    let unmanaged = r#"<meta_attributes id="m"><nvpair id="u" name="is-managed" value="false"/></meta_attributes>"#;
    let device = include_str!("../../../../cib-lint/tests/status/device-failed.xml");
    // pcs refuses to update a device whose agent is not installed, or that lacks a required parameter.
    let login = r#"name="ip" value="hv"/><nvpair id="login" name="username" value="root""#;
    let device = device.replace("fence_lab", "fence_virsh");
    let device = device.replace(r#"name="tag" value="n2""#, login);
    let cibs = [
        include_str!("../../../../cib-lint/tests/status/ban.xml"),
        include_str!("../../../../cib-lint/tests/status/maintenance.xml"),
        include_str!("../../../../cib-lint/tests/status/standby.xml"),
        include_str!("../../../../cib-lint/tests/status/target-role.xml"),
        include_str!("../../../../cib-lint/tests/status/ticket.xml"),
        &device.replace(DEVICE, &format!("{unmanaged}{DEVICE}")),
    ];
    let portable = |cib: &&str| {
        let (_, rest) = cib.split_once('>').unwrap();
        let root = r#"<cib validate-with="pacemaker-3.5" crm_feature_set="3.2.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">"#;
        root.to_owned() + &rest.replace("\"Promoted\"", "\"Master\"")
    };
    // With Pacemaker 2.0, `crm_resource --clear` removes bans only from a live CIB.
    let is_old = pacemaker_release() < Version::new(2, 1, 0);
    cibs.iter().skip(is_old.into()).map(portable).collect()
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn each_command_removes_its_cause() {
    if !require(
        WHAT,
        &[Tool::Cibadmin, Tool::Crm, Tool::Pcs, Tool::FenceVirsh],
    ) {
        return;
    }
    // Offline, crm and pcs still look for the nodes.
    let isolated = || Invocation::new("unshare").arg("--net");
    if !isolated().arg("true").run().is_ok_and(|ran| ran.code == 0) {
        return announce(WHAT, "root, and namespaces");
    }
    let faults = faults();
    let tools = [Language::Xml, Language::Crm, Language::Pcs];
    let cases = faults.iter().flat_map(|cib| tools.map(|tool| (cib, tool)));
    for (cib, tool) in cases {
        let problem = problems(cib, tool).remove(0);
        let script = problem.step.unwrap().commands.join(" && ");
        let (file, home) = (
            CibFile::with(cib.as_bytes()).unwrap(),
            tempfile::tempdir().unwrap(),
        );
        let ran = isolated()
            .args(["sh", "-c", &format!("{WRAPPER}\n{script}")])
            .env("CIB_file", file.path())
            .env("HOME", home.path())
            .run()
            .unwrap();
        assert_eq!(ran.code, 0, "{script}: {}", ran.stderr);
        let left = problems(&file.text().unwrap(), tool);
        assert!(
            left.iter().all(|it| it.cause != problem.cause),
            "{script}: {left:#?}"
        );
    }
}
