//! Runs the CI examples from the manual the way GitHub and GitLab runners do.

pub(crate) mod pull_requests;

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use saphyr::{LoadableYamlNode as _, Yaml};

use cib_tests::text::Assertions as _;

use crate::support::sandbox::{RunOutput, Sandbox};

const README: &str = include_str!("../../../README.md");
const PAGE: &str = include_str!("../../../docs/cib-lint/ci.md");
pub(crate) const ACTION: &str = include_str!("../../../action.yml");
const RELEASE: &str = include_str!("../../../.github/workflows/release.yml");
const COMPONENT: &str = include_str!("../../../templates/cib-lint.yml");
const FAULTY: &str = include_str!("../../../docs/examples/cib.xml");
const CLEAN: &str = "<resources/>\n";

const REPOSITORY: &str = "https://git.example.org/cib-lint.git";

/// A mock `cargo` that records its arguments and installs the built command.
const MOCK_CARGO: &str = "#!/bin/sh\necho \"$*\" >>asked\nln -s \"$BUILT\" bin/cib-lint\n";

/// Returns the page's GitHub workflow, the job of the GitLab component, and the page's security job.
///
/// They run without `corosync.conf`, so that each must report that the votes were not checked.
fn documented_jobs() -> [Yaml<'static>; 3] {
    let page = PAGE.replace("cib.xml corosync.conf", "cib.xml");
    let blocks = page.split("```yaml\n").skip(2).take(3);
    let texts = blocks.map(|block| block.split_once("```").unwrap().0);
    let documents = texts.map(|text| Yaml::load_from_str(text).unwrap().remove(0));
    let [github, include, security] = documents.collect::<Vec<_>>().try_into().unwrap();
    let files = include["include"][0]["inputs"]["files"].as_str().unwrap();
    [github, component_job(files, ""), security]
}

/// Returns the job of the GitLab component, with the defaults of all inputs but these two.
fn component_job(files: &str, baseline: &str) -> Yaml<'static> {
    let (inputs, job) = COMPONENT.split_once("---\n").unwrap();
    let inputs = Yaml::load_from_str(inputs).unwrap().remove(0);
    let mut job = job
        .replace("$[[ inputs.files ]]", files)
        .replace("$[[ inputs.baseline ]]", baseline);
    for (name, input) in inputs["spec"]["inputs"].as_mapping().unwrap() {
        let default = input["default"].as_str().unwrap();
        job = job.replace(
            &format!("$[[ inputs.{} ]]", name.as_str().unwrap()),
            default,
        );
    }
    job.assert_lacks("$[[");
    Yaml::load_from_str(&job).unwrap().remove(0)
}

/// Returns the action's checking step with these inputs, for a runner that already has cib-lint.
pub(crate) fn action_script(inputs: &Yaml<'_>) -> String {
    let action = Yaml::load_from_str(ACTION).unwrap().remove(0);
    let steps = action["runs"]["steps"].as_sequence().unwrap().iter();
    let mut scripts = steps.filter_map(|step| step.as_mapping_get("run")?.as_str());
    let check = scripts.find(|script| script.contains("--format github"));
    let [files, arguments, baseline] = ["files", "arguments", "baseline"].map(|name| {
        inputs
            .as_mapping_get(name)
            .and_then(Yaml::as_str)
            .unwrap_or_default()
    });
    format!(
        "ln -sf \"$BUILT\" bin/cib-lint\nFILES='{files}' ARGUMENTS='{arguments}' BASELINE='{baseline}'\n{}",
        check.unwrap()
    )
}

/// A simulated checkout on a CI runner.
pub(crate) struct Runner(pub(crate) Sandbox);

impl Runner {
    pub(crate) fn new(cib: &str) -> Self {
        let sandbox = Sandbox::new(&[("cib.xml", cib.as_bytes())]);
        let bin = sandbox.path("bin");
        fs::create_dir(&bin).unwrap();
        fs::write(bin.join("cargo"), MOCK_CARGO).unwrap();
        fs::set_permissions(bin.join("cargo"), Permissions::from_mode(0o755)).unwrap();
        Self(sandbox)
    }

    /// Runs a script, and returns whether it succeeded and its stdout.
    pub(crate) fn run(&self, options: &[&str], script: &str) -> (bool, String) {
        let file = self.0.path("script.sh");
        fs::write(&file, script).unwrap();
        let mut command = Command::new("bash");
        command.args(options).arg(file).env_clear();
        let path = format!("{}:/usr/bin:/bin", self.0.path("bin").display());
        command.env("PATH", path).current_dir(self.0.0.path());
        command.env("BUILT", env!("CARGO_BIN_EXE_cib-lint"));
        command
            .env("CIB_LINT_GIT", REPOSITORY)
            .env("CIB_LINT_REV", "abc123");
        command.env("RUNNER_TEMP", self.0.path("bin"));
        command.env("GITHUB_OUTPUT", self.0.path("bin/output"));
        command.env("GITHUB_STEP_SUMMARY", self.0.path("bin/summary"));
        let result: RunOutput = command.output().unwrap().into();
        (result.code == 0, result.stdout)
    }

    /// Counts the findings in a SARIF or GitLab Code Quality report.
    fn count_findings(&self, report: &str) -> usize {
        let report: serde_json::Value = serde_json::from_str(&self.0.read(report)).unwrap();
        let results = report.pointer("/runs/0/results").unwrap_or(&report);
        results.as_array().unwrap().len()
    }
}

/// Simulates a GitHub job. Returns whether it succeeded, the number of uploaded findings, and its log.
fn run_github_job(workflow: &Yaml<'_>, cib: &str) -> (bool, Option<usize>, String) {
    let runner = Runner::new(cib);
    let (mut succeeds, mut uploaded, mut log) = (true, None, String::new());
    for step in workflow["jobs"]["cib-lint"]["steps"].as_sequence().unwrap() {
        let condition = step.as_mapping_get("if").and_then(Yaml::as_str);
        assert!(matches!(condition, None | Some("${{ !cancelled() }}")));
        if !succeeds && condition.is_none() {
            continue;
        }
        if step["uses"].as_str().unwrap() == "OWNER/cib-lint@COMMIT" {
            let script = action_script(&step["with"]);
            let (is_done, printed) = runner.run(&["-eo", "pipefail"], &script);
            succeeds &= is_done;
            log.push_str(&printed);
        } else if step["uses"].as_str().unwrap() == "github/codeql-action/upload-sarif@v4" {
            uploaded = Some(runner.count_findings(step["with"]["sarif_file"].as_str().unwrap()));
        }
    }
    (succeeds, uploaded, log)
}

fn expected_cargo_arguments() -> String {
    format!("install --locked --git {REPOSITORY} --rev abc123 cib-lint\n")
}

/// Simulates a GitLab job, with the same result as [`run_github_job`]. GitLab joins the lines into one script, and also
/// uploads the reports of failed jobs.
fn run_gitlab_job(job: &Yaml<'_>, cib: &str) -> (bool, Option<usize>, String) {
    let runner = Runner::new(cib);
    let lines = job["script"].as_sequence().unwrap();
    let lines: Vec<_> = lines.iter().map(|line| line.as_str().unwrap()).collect();
    let (succeeds, log) = runner.run(&["-eo", "pipefail"], &lines.join("\n"));
    assert_eq!(runner.0.read("asked"), expected_cargo_arguments());
    if let Some(paths) = job["artifacts"].as_mapping_get("paths") {
        assert_eq!(job["artifacts"]["when"].as_str(), Some("always"));
        let summary = runner.0.read(paths[0].as_str().unwrap());
        assert!(
            summary.starts_with("### cib-lint") && log.ends_with(&summary),
            "{log}"
        );
    }
    let reports = job["artifacts"]["reports"].as_mapping().unwrap();
    assert_eq!(reports.len(), 1);
    let (kind, report) = reports.iter().next().unwrap();
    // GitLab reads SARIF reports only if the job succeeds.
    let is_read = succeeds || kind.as_str() == Some("codequality");
    let uploaded = is_read && runner.0.path(report.as_str().unwrap()).exists();
    let uploaded = uploaded.then(|| runner.count_findings(report.as_str().unwrap()));
    (succeeds, uploaded, log)
}

#[test]
fn faulty_configuration_fails_job_and_uploads_report() {
    let [github, gitlab, security] = documented_jobs();
    let (succeeds, uploaded, log) = run_github_job(&github, FAULTY);
    // All show a consequence with its cause. In SARIF, the undecided quorum is no result.
    assert_eq!((succeeds, uploaded), (false, Some(3)));
    assert_eq!(log.matches(" file=cib.xml,line=").count(), 4, "{log}");
    let permissions = &github["permissions"];
    assert_eq!(permissions["security-events"].as_str(), Some("write"));
    let (succeeds, uploaded, log) = run_gitlab_job(&gitlab["cib-lint"], FAULTY);
    assert_eq!((succeeds, uploaded), (false, Some(4)));
    log.assert_has("cib.xml:27:69: error[reset-method-reboot] ");
    let (succeeds, uploaded, _) = run_gitlab_job(&security["cib-lint-security"], FAULTY);
    assert_eq!((succeeds, uploaded), (true, Some(3)));
}

#[test]
fn clean_configuration_passes_with_only_a_notice() {
    let [github, gitlab, security] = documented_jobs();
    let (succeeds, uploaded, log) = run_github_job(&github, CLEAN);
    assert_eq!(uploaded, Some(0));
    assert!(
        succeeds && log.starts_with("::notice ") && log.lines().count() == 1,
        "{log}"
    );
    let (succeeds, uploaded, log) = run_gitlab_job(&gitlab["cib-lint"], CLEAN);
    assert_eq!((succeeds, uploaded), (true, Some(1)));
    log.assert_starts("### cib-lint: No errors");
    let result = run_gitlab_job(&security["cib-lint-security"], CLEAN);
    assert_eq!(result, (true, Some(0), String::new()));
}

#[test]
fn unreadable_input_fails_every_job() {
    const UNREADABLE: &str = "no configuration";
    let [github, gitlab, security] = documented_jobs();
    for (succeeds, ..) in [
        run_github_job(&github, UNREADABLE),
        run_gitlab_job(&gitlab["cib-lint"], UNREADABLE),
        run_gitlab_job(&security["cib-lint-security"], UNREADABLE),
    ] {
        assert!(!succeeds);
    }
}

/// GitHub runs the action's steps in bash, with the inputs in the environment.
#[test]
fn github_action_annotates_and_fails() {
    let action = Yaml::load_from_str(ACTION).unwrap().remove(0);
    for (cib, is_fine) in [(FAULTY, false), (CLEAN, true)] {
        let runner = Runner::new(cib);
        let setting = "export HOME=$PWD GITHUB_ACTION_PATH=$PWD GITHUB_OUTPUT=output GITHUB_PATH=path FILES=cib.xml\n";
        let steps = action["runs"]["steps"].as_sequence().unwrap();
        let unconditional = steps
            .iter()
            .filter(|step| step.as_mapping_get("if").is_none());
        let scripts = unconditional.filter_map(|step| step.as_mapping_get("run"));
        let ran: Vec<_> = scripts
            .map(|script| {
                runner.run(
                    &["-eo", "pipefail"],
                    &format!("{setting}{}", script.as_str().unwrap()),
                )
            })
            .collect();
        let [(true, _), (true, _), (true, _), (succeeds, log)] = ran.as_slice() else {
            panic!("{ran:?}");
        };
        let annotations = if is_fine { 1 } else { 4 };
        assert_eq!(
            (*succeeds, log.matches(" file=cib.xml,line=").count()),
            (is_fine, annotations)
        );
        runner
            .0
            .read("asked")
            .assert_starts("install --locked --path ");
    }
}

#[test]
fn weekly_workflow_runs_every_slow_step() {
    let mut script = include_str!("../../../.ci/full").lines();
    let steps = script.find_map(|line| line.strip_prefix("steps=(")?.strip_suffix(')'));
    let matrix = format!("step: [{}]", steps.unwrap().replace(' ', ", "));
    include_str!("../../../.github/workflows/weekly.yml").assert_has(&matrix);
}

#[test]
fn readme_ci_command_reports_and_fails() {
    let mut lines = README.lines().map(str::trim);
    let line = lines.find(|line| line.starts_with("cib-lint ") && line.contains("cib.sarif"));
    let runner = Runner::new(FAULTY);
    std::os::unix::fs::symlink(
        env!("CARGO_BIN_EXE_cib-lint"),
        runner.0.path("bin/cib-lint"),
    )
    .unwrap();
    let (succeeds, log) = runner.run(&["-e"], line.unwrap());
    assert!(
        !succeeds && log.contains("error[reset-method-reboot]"),
        "{log}"
    );
    assert_eq!(runner.count_findings("cib.sarif"), 3);
}

#[test]
fn reports_for_code_hosts_have_relative_paths() {
    let sandbox = Sandbox::new(&[("cib.xml", FAULTY.as_bytes())]);
    let absolute = sandbox.path("cib.xml").canonicalize().unwrap();
    let result = sandbox.run(&["--format", "gitlab", absolute.to_str().unwrap()]);
    assert_eq!(result.stdout.matches(r#""path": "cib.xml""#).count(), 4);
    for path in [".", absolute.to_str().unwrap()] {
        let result = sandbox.run(&["--format", "github", path]);
        assert_eq!(
            result.stdout.matches(" file=cib.xml,").count(),
            4,
            "{result:?}"
        );
    }
}

const CODE_HOST_FORMATS: [&str; 3] = ["github", "gitlab", "sarif"];

#[test]
fn report_from_a_subfolder_equals_that_from_the_root() {
    let sandbox = Sandbox::new(&[
        ("repo/web/cib.xml", FAULTY.as_bytes()),
        ("repo/db/notes", b""),
    ]);
    let run = |folder: &str, job: Option<(&str, &str)>, args: &[&str]| {
        let mut command = sandbox.command(args);
        command.current_dir(sandbox.path(folder));
        command.envs(job.map(|(name, folder)| (name, sandbox.path(folder))));
        RunOutput::from(command.output().unwrap()).stdout
    };
    let compare = |job| {
        for format in CODE_HOST_FORMATS {
            let from_root = run("repo", job, &["--format", format, "web/cib.xml"]);
            from_root.assert_has("web/cib.xml");
            from_root.assert_lacks("repo/");
            for (folder, path) in [
                ("repo/web", "cib.xml"),
                ("repo/web", "."),
                ("repo/db", "../web"),
            ] {
                assert_eq!(
                    run(folder, job, &["--format", format, path]),
                    from_root,
                    "{job:?} {path}"
                );
            }
        }
    };

    compare(Some(("CI_PROJECT_DIR", "repo")));
    sandbox.write("repo/.git/HEAD", "");
    compare(None);
    // The job has checked out into a subfolder, and `web` is a submodule.
    sandbox.write("repo/web/.git", "");
    compare(Some(("GITHUB_WORKSPACE", ".")));
}

#[test]
fn other_formats_and_standard_input_keep_their_names() {
    let sandbox = Sandbox::new(&[("web/cib.xml", FAULTY.as_bytes()), (".git/HEAD", b"")]);
    for (format, path, name) in [
        ("concise", "cib.xml", "cib.xml:"),
        ("github", "-", "file=<stdin>,"),
    ] {
        let mut command = sandbox.command(&["--format", format, path]);
        command.current_dir(sandbox.path("web"));
        command.stdin(fs::File::open(sandbox.path("web/cib.xml")).unwrap());
        let report = RunOutput::from(command.output().unwrap()).stdout;
        report.assert_has(name);
        report.assert_lacks("web/");
    }
}

#[test]
fn sarif_and_checkstyle_messages_have_the_help() {
    let sandbox = Sandbox::new(&[("cib.xml", FAULTY.as_bytes())]);
    let sarif = sandbox.run(&["--format=sarif", "cib.xml"]).stdout;
    let sarif: serde_json::Value = serde_json::from_str(&sarif).unwrap();
    let checkstyle = sandbox.run(&["--format=checkstyle", "cib.xml"]).stdout;

    let results = sarif["runs"][0]["results"].as_array().unwrap();
    assert!(!results.is_empty());
    for result in results {
        let help = result["properties"]["help"].as_str().unwrap();
        result["message"]["text"]
            .as_str()
            .unwrap()
            .assert_ends(help);
        let help = help.replace('"', "&quot;");
        assert!(checkstyle.contains(&format!("(help: {help})")), "{help}");
    }
}

/// The combined action `actions/cache` saves only if the job succeeds, so findings would cause a build in every run.
#[test]
fn github_action_saves_build_before_checking() {
    let position = |text| ACTION.find(text).unwrap();
    assert!(position("cargo install") < position("actions/cache/save@"));
    assert!(position("actions/cache/save@") < position("--format github"));
}

#[test]
fn github_action_downloads_only_verified_binary() {
    const MOCK_CURL: &str = r#"curl() { cp -- "${@: -2}" .; }"#;
    let action = Yaml::load_from_str(ACTION).unwrap().remove(0);
    let download = action["runs"]["steps"][0]["run"].as_str().unwrap();
    let workflow = Yaml::load_from_str(RELEASE).unwrap().remove(0);
    let collect = workflow["jobs"]["publish"]["steps"][1]["run"]
        .as_str()
        .unwrap();

    for (change, succeeds, is_installed) in [
        ("", true, true),
        ("rm -r release", true, false),
        ("echo damage | tee -a release/cib-lint-*", false, false),
    ] {
        let runner = Runner::new(CLEAN);
        for processor in ["x86_64", "aarch64"] {
            for file in [
                "cib-lint",
                "cib-gen",
                "cib-lint.html",
                "cib.deb",
                "cib.rpm",
                "cib.whl",
            ] {
                runner
                    .0
                    .write(&format!("{processor}/{file}"), format!("echo {file}"));
            }
        }
        assert!(runner.run(&["-e"], collect).0);

        let variables =
            "RELEASE=$PWD/release RUNNER_OS=Linux RUNNER_TEMP=$PWD GITHUB_PATH=$PWD/path";
        let script = [change, MOCK_CURL, variables, download].join("\n");
        assert_eq!(runner.run(&["-eo", "pipefail"], &script).0, succeeds);
        let (_, printed) = runner.run(&["-e"], "PATH=$(cat path) cib-lint");
        assert_eq!(printed == "cib-lint\n", is_installed, "{change}");
    }
}
