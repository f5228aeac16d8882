//! Both gates find the old side of a change in git.

use saphyr::{LoadableYamlNode as _, Yaml};

use cib_tests::text::Assertions as _;

use super::hand_written::{typed, write_split};
use super::verdicts::{CLUSTER, COROSYNC};
use crate::ci::pull_requests::shell;
use crate::ci::{ACTION, Runner, action_script};
use crate::support::sandbox::RunOutput;

const SETUP: &str = "#!/bin/sh
pcs cluster setup erp e1 e2 e3
pcs stonith create st fence_xvm pcmk_host_list='e1 e2 e3'
pcs resource create vip IPaddr2 ip=192.0.2.100
";

const COMMIT: &str = "git add -A; git commit -q --allow-empty -m change";
const DISABLE: &str = "sed -i 's/cluster-name/stonith-enabled=false &/'";

/// Creates a repository with three clusters, each with an old finding, and commits a change on a branch.
fn repository(change: &str) -> Runner {
    let runner = Runner::new("");
    std::fs::remove_file(runner.0.path("cib.xml")).unwrap();
    runner.0.write(".gitignore", "bin\nscript.sh\n");
    runner.0.write("db/cib.crm", CLUSTER);
    runner.0.write("db/corosync.conf", COROSYNC);
    runner.0.write("erp/setup.sh", SETUP);
    runner.0.write("web/cib-lint.toml", "whole-cluster = true");
    write_split(&runner.0, "web", &typed());
    shell(
        &runner,
        &format!(
            r#"ln -s "$BUILT" bin/cib-lint; sed -i 's/demo/web/; s/\b[abc]\b/w&/g' web/*
            git init -qb main; git config user.name t; git config user.email t@example.org
            {COMMIT}; git checkout -qb change
            {change}
            {COMMIT}"#
        ),
    );
    runner
}

/// Runs `--baseline` and `diff` on these paths.
fn both_gates(runner: &Runner, revision: &str, paths: &str) -> [RunOutput; 2] {
    let paths: Vec<_> = paths.split(' ').collect();
    [
        &["--baseline", revision][..],
        &["diff", "--fail-on=regression", revision],
    ]
    .map(|arguments| runner.0.run(&[arguments, &paths].concat()))
}

#[test]
#[ignore = "offline: needs git"]
fn moves_and_renames_pass_both_gates() {
    for (change, paths) in [
        ("true", "."),
        ("git mv db shop", "."),
        ("git mv db shop", "shop"),
        ("git mv db shop", "shop/cib.crm shop/corosync.conf"),
        ("git mv db shop; sed -i s/demo/shop/ shop/*", "."),
        ("git mv db/cib.crm db/cluster.crm", "db"),
        ("mkdir sites; git mv web erp sites", "sites"),
        ("git mv web/1-services.crm web/3-services.crm", "web"),
        (
            "git mv erp/setup.sh erp/build.sh; echo '# note' >>erp/build.sh",
            ".",
        ),
        (
            "sed -i 's/primitive job/primitive nightly/' db/cib.crm web/*.crm",
            ".",
        ),
    ] {
        let [review, diff] = both_gates(&repository(change), "main...", paths);
        // Renaming a resource, unlike a file, has a hidden side effect in each of the two clusters.
        let warnings = if change.contains("nightly") { 2 } else { 0 };
        // Corosync takes a new cluster name only after a stop.
        let stops = usize::from(change.contains("s/demo/shop/"));
        let lines = review.stdout.lines().count();
        let counts = ["hidden side effect", "`totem.cluster_name` needs a stop"]
            .map(|words| review.stdout.matches(words).count());
        assert_eq!(
            (review.code, lines, counts),
            (0, warnings + stops, [warnings, stops]),
            "{change}: {review:?}"
        );
        assert_eq!(diff.code, 0, "{change}: {diff:?}");
    }
}

#[test]
#[ignore = "offline: needs git"]
fn harm_in_any_file_fails_both_gates() {
    for (change, paths) in [
        (&*format!("git mv db shop; {DISABLE} shop/cib.crm"), "shop"),
        (
            "sed -i /provider/d db/corosync.conf",
            "db/cib.crm db/corosync.conf",
        ),
        ("sed -i \"s/ e3'/'/\" erp/setup.sh", "."),
        ("sed -i \"s/ e3'/'/\" erp/setup.sh", "erp/setup.sh"),
        ("sed -i /fence-wb/d web/2-fencing.crm", "."),
        (
            "sed -i /fence-wb/d web/2-fencing.crm",
            "web/2-fencing.crm web/corosync.conf",
        ),
        ("cp -r db copy", "."),
        ("git mv web/2-fencing.crm web/2-fencing.crm.disabled", "."),
        (
            "sed -i 's/setup erp e1 e2 e3/& quorum auto_tie_breaker=1 last_man_standing=2/' erp/setup.sh",
            "erp",
        ),
    ] {
        for ran in both_gates(&repository(change), "main...", paths) {
            assert_eq!(ran.code, 1, "{change} {paths}: {ran:?}");
        }
    }
}

#[test]
#[ignore = "offline: needs git"]
fn diff_takes_folders_and_revisions() {
    let runner =
        repository("sed -i s/2.100/2.101/ erp/setup.sh; git rm -qr db; cp erp/setup.sh runbook.md");
    shell(&runner, "git worktree add -q bin/old main");
    for sides in [
        ["main:.", "."],
        ["main", "change"],
        ["main:.", "change:."],
        ["bin/old", "."],
    ] {
        let ran = runner.0.run(&["diff", sides[0], sides[1]]);
        assert_eq!(ran.code, 1, "{ran:?}");
        ran.assert_stdout_has("restart  vip");
        ran.assert_stdout_has("- cluster ");
        ran.assert_stdout_lacks("web");
    }

    // A script with another name is applied, and then creates `vip` a second time.
    shell(&runner, "cp erp/setup.sh bin/again.sh");
    for (new, code) in [("erp/setup.sh", 1), ("bin/again.sh", 2)] {
        assert_eq!(runner.0.run(&["diff", "main:erp/setup.sh", new]).code, code);
    }
    assert_eq!(runner.0.run(&["diff", "main", "mistyped"]).code, 2);
}

#[test]
#[ignore = "offline: needs git"]
fn cluster_that_is_no_longer_checked_gets_a_warning() {
    for change in ["git rm -qr db", "echo \"exclude = ['db']\" >cib-lint.toml"] {
        let ran = repository(change).0.run(&["--baseline", "main", "."]);
        assert_eq!(ran.code, 0, "{ran:?}");
        ran.assert_stdout_has("db/cib.crm:1:1: warning[regression]");
    }
}

#[test]
#[ignore = "offline: needs git"]
fn named_revision_stays_exact() {
    let runner = repository(&format!(
        "git checkout -q main; sed -i /job/d db/cib.crm; {COMMIT}; git checkout -q change"
    ));
    for (revision, code) in [("main", 1), ("main...", 0), ("main...change", 0)] {
        for ran in both_gates(&runner, revision, "db") {
            assert_eq!(ran.code, code, "{revision}: {ran:?}");
            assert_eq!(ran.stderr.contains("write `main...`"), code == 1, "{ran:?}");
        }
    }
    assert_eq!(
        runner
            .0
            .run(&["--baseline", "main...:db/cib.crm", "db/cib.crm"])
            .code,
        0
    );
}

#[test]
#[ignore = "offline: needs git"]
fn baseline_is_never_the_checked_file() {
    let runner = repository(&format!("git branch db; {DISABLE} db/cib.crm"));
    for ran in both_gates(&runner, "db", "db") {
        assert_eq!(ran.code, 2, "{ran:?}");
        ran.assert_stderr_has("write `db^0`");
    }
    assert_eq!(
        both_gates(&runner, "db^0", "db").map(|ran| ran.code),
        [1, 1]
    );

    for (target, code) in [("$PWD/db/cib.crm", 2), ("db/cib.crm", 1)] {
        let runner = repository(&format!(
            "ln -s {target} link.crm; {COMMIT}; {DISABLE} db/cib.crm"
        ));
        assert_eq!(
            both_gates(&runner, "HEAD~1", "link.crm").map(|ran| ran.code),
            [code, code]
        );
        assert_eq!(
            runner.0.run(&["diff", "HEAD~1:link.crm", "link.crm"]).code,
            code
        );
    }
}

#[test]
#[ignore = "offline: needs git"]
fn submodule_has_the_commit_that_the_revision_records() {
    let runner = repository(&format!(
        "git clone -q . bin/inner; git -c protocol.file.allow=always submodule -q add \"$PWD/bin/inner\" inner; {COMMIT}; git tag before
        cd inner; git checkout -qB before; {DISABLE} db/cib.crm; git -c user.name=t -c user.email=t@example.org commit -qam off; cd .."
    ));
    assert_eq!(
        both_gates(&runner, "before", "inner/db").map(|ran| ran.code),
        [1, 1]
    );
}

#[test]
#[ignore = "offline: needs git"]
fn works_in_hooks_and_without_large_files() {
    // The filter behaves like Git LFS without access to its server.
    let runner = repository("echo pointer >boot.iso; echo '*.iso filter=lfs' >.gitattributes");
    shell(
        &runner,
        r#"git config filter.lfs.smudge '[ "$GIT_LFS_SKIP_SMUDGE" = 1 ] && cat'; git config filter.lfs.clean cat
        git config filter.lfs.required true; cib-lint --baseline HEAD .
        printf '#!/bin/sh\nexec cib-lint --baseline HEAD db\n' >.git/hooks/pre-commit; chmod +x .git/hooks/pre-commit
        git worktree add -q bin/linked main; cd bin/linked; echo '# note' >>db/cib.crm; git commit -am note
        cd ..; git clone -q --bare .. bare; cd bare; cib-lint diff main~1:db main:db"#,
    );
}

#[test]
#[ignore = "offline: needs git"]
fn action_shows_a_restart_and_only_diff_from_fails() {
    let runner = repository("sed -i s/2.10/2.11/ db/cib.crm");
    let inputs = Yaml::load_from_str("{files: ., baseline: main}")
        .unwrap()
        .remove(0);
    assert!(runner.run(&["-eo", "pipefail"], &action_script(&inputs)).0);
    let summary = runner.0.read("bin/summary");
    summary.assert_has("**When you apply this:** restart `vip`");
    let output = runner.0.read("bin/output");
    assert_eq!(
        runner.0.read(output.trim().trim_start_matches("summary=")),
        summary
    );

    let action = Yaml::load_from_str(ACTION).unwrap().remove(0);
    let step = action["runs"]["steps"]
        .as_sequence()
        .unwrap()
        .last()
        .unwrap();
    let script = format!(
        "FILES=. DIFF_FROM=main DIFF_ARGUMENTS=\n{}",
        step["run"].as_str().unwrap()
    );
    assert!(!runner.run(&["-eo", "pipefail"], &script).0);
    runner
        .0
        .read("bin/summary")
        .assert_has("| **restart** | vip on ");
}

#[test]
#[ignore = "offline: needs git"]
fn summary_begins_with_the_verdict_of_the_job() {
    let action = Yaml::load_from_str(ACTION).unwrap().remove(0);
    let steps = action["runs"]["steps"].as_sequence().unwrap();
    let diff = steps.last().unwrap()["run"].as_str().unwrap();
    let inputs = Yaml::load_from_str("{files: ., baseline: main}")
        .unwrap()
        .remove(0);
    let restart = "sed -i s/2.10/2.11/ db/cib.crm";
    for (change, arguments, passes, headline) in [
        (
            restart,
            "",
            false,
            "failed because of `diff-from`: 1 change: 1 restart.",
        ),
        (
            restart,
            "--fail-on regression",
            true,
            "passed: `demo`: restarts `vip`",
        ),
        (
            restart,
            "--no-such-flag",
            false,
            "is incomplete: `diff-from`",
        ),
        (
            "sed -i /fence-b/d db/cib.crm",
            "",
            false,
            "failed: `demo`: `b` cannot be fenced",
        ),
    ] {
        let runner = repository(change);
        let run = |script: String| runner.run(&["-eo", "pipefail"], &script).0;
        let has_passed = run(format!("DIFF_FROM=main\n{}", action_script(&inputs)));
        let check = if has_passed { "success" } else { "failure" };
        let output = runner.0.read("bin/output");
        let comment = output.trim().trim_start_matches("summary=");
        let variables = format!(
            "FILES=. DIFF_FROM=main DIFF_ARGUMENTS='{arguments}' SUMMARY='{comment}' CHECK={check}"
        );
        assert_eq!(run(format!("{variables}\n{diff}")), passes);

        for text in [runner.0.read("bin/summary"), runner.0.read(comment)] {
            text.assert_starts(&format!("### cib-lint {headline}"));
            assert_eq!(
                text.matches("**When you apply this:**").count(),
                1,
                "{text}"
            );
        }
    }
}

#[test]
#[ignore = "offline: needs git"]
fn diff_lists_what_changes_and_nothing_else() {
    let playbook = "printf -- '- hosts: a,b\\n  roles: [ha_cluster]\\n  vars:\\n    ha_cluster_cluster_name: one\\n' >play.yml";
    for (change, paths, expected) in [
        (
            "echo note >README",
            "web/2-fencing.crm web/corosync.conf",
            "No changes.",
        ),
        (
            "git mv db/cib.crm db/shop.crm",
            "db/shop.crm db/corosync.conf",
            "No changes.",
        ),
        ("git rm -q db/corosync.conf", "db", "- file corosync.conf"),
        (
            "sed -i 's/setup erp e1 e2 e3/& totem token=30000/' erp/setup.sh",
            ".",
            "totem.token",
        ),
        (
            "sed -i '/cluster setup/d' erp/setup.sh",
            ".",
            "==> erp/setup.sh",
        ),
        (
            &format!("{playbook}; {COMMIT}; git branch -f main; sed -i s/one/two/ play.yml"),
            ".",
            "==> play.yml",
        ),
        (
            &format!(
                "echo \"exclude = ['erp', 'web']\" >cib-lint.toml; {COMMIT}; git branch -f main; sed -i s/2.10/2.11/ db/cib.crm"
            ),
            ".",
            "restart  vip",
        ),
        (
            "echo 'primitive vip IPaddr2 params ip=192.0.2.7' >>web/2-fencing.crm",
            "web",
            "run `cib-lint` on their folder",
        ),
    ] {
        let [_, diff] = both_gates(&repository(change), "main...", paths);
        assert!(!diff.stdout.contains("solved"), "{change}: {diff:?}");
        assert!(
            diff.stdout.contains(expected) || diff.stderr.contains(expected),
            "{change}: {diff:?}"
        );
    }
}

#[test]
#[ignore = "offline: needs git"]
fn named_file_finds_the_one_that_it_replaces() {
    let runner = repository("");
    let xml = crate::support::sample::healthy();
    runner.0.write("lab/cib.xml", &xml);
    runner.0.write("lab/README", "Our test cluster.\n");
    shell(&runner, &format!("{COMMIT}; git rm -q lab/*"));
    let crm = "node 1: alpha1\nnode 2: alpha2
primitive fence1 stonith:fence_xvm params pcmk_host_list=alpha1 key_file=/etc/cluster/host1.key pcmk_delay_base=10s op monitor interval=60s timeout=60s
primitive fence2 stonith:fence_xvm params pcmk_host_list=alpha2 key_file=/etc/cluster/host2.key op monitor interval=60s timeout=60s
location ban1 fence1 -inf: alpha1\nlocation ban2 fence2 -inf: alpha2
property cib-bootstrap-options: dc-version=2.1.5 stonith-enabled=true\n";
    let summary = |path: &str| {
        runner
            .0
            .run(&["--format=markdown", "--baseline=HEAD", path])
            .stdout
    };

    runner
        .0
        .write("lab/cluster.crm", crm.replace("=true", "=false"));
    let headline = "### cib-lint failed: `lab/cluster.crm`: disables fencing";
    summary("lab/cluster.crm").assert_starts(headline);
    let diff = runner.0.run(&["diff", "HEAD", "lab/cluster.crm"]);
    assert_eq!(diff.code, 1, "{diff:?}");
    diff.assert_stdout_has("stonith-enabled");

    // Another cluster is no earlier version, and a deleted file in another folder is not even read.
    runner
        .0
        .write("lab/cluster.crm", crm.replace("alpha", "beta"));
    runner.0.write("other/cluster.crm", crm);
    for path in ["lab/cluster.crm", "other/cluster.crm"] {
        summary(path).assert_lacks("When you apply this");
    }
}
