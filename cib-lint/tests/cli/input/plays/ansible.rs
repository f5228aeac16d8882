//! Compares the values of variables with those of `ansible-inventory` and `ansible-playbook`.
//!
//! `CIB_OTHER_BUILD=PATH` also counts the wrong values of another `cib-lint`.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::Path;
use std::{env, fs, thread};

use cib_tests::run::Invocation;
use cib_tests::sample_size::{sample_or_full, seed};
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use serde_json::Value;

use super::layout::{Layout, PROBE, VAULT_PASSWORD, generate};
use crate::support::sandbox::Sandbox;

/// The first four are the variables that `ansible-inventory` shows as they are.
const EXPRESSIONS: [&str; 9] = [
    "v0 | default('unset')",
    "v1 | default('unset')",
    "v2 | default('unset')",
    "v3 | default('unset')",
    "(map | default(dict())).a | default('unset')",
    "number | default('unset')",
    "number | default(1) == 2",
    "'on' if flag | default(true) else 'off'",
    // Python refuses to order a text and a number.
    "number | default(1) > 0 if number | default(1) is number else 'text'",
];

/// The value for each `PROBE-EXPRESSION-HOST`.
type Values = BTreeMap<String, String>;

/// Writes a layout, with `task` for the texts of each probe.
fn write(layout: &Layout, host: &str, task: fn(&[(String, String)]) -> String) -> Sandbox {
    let sandbox = Sandbox::new(&[]);
    for (path, text) in &layout.files {
        let mut written = String::new();
        for line in text.lines() {
            let Some((indent, probe)) = line.split_once(PROBE) else {
                writeln!(written, "{line}").unwrap();
                continue;
            };
            let texts = EXPRESSIONS.iter().enumerate();
            let texts = texts
                .map(|(at, code)| (format!("{probe}-{at}-{host}"), format!("{{{{ {code} }}}}")));
            writeln!(written, "{indent}- {}", task(&texts.collect::<Vec<_>>())).unwrap();
        }
        sandbox.write(path, written);
    }
    for (path, target) in &layout.links {
        fs::create_dir_all(sandbox.path(path).parent().unwrap()).unwrap();
        std::os::unix::fs::symlink(target, sandbox.path(path)).unwrap();
    }
    sandbox
}

/// Finds each `KEY/VALUE/` after `seen/`.
fn parse(output: &str) -> Values {
    let pairs = output.split("seen/").skip(1).filter_map(|rest| {
        let (key, rest) = rest.split_once('/')?;
        Some((key.to_owned(), rest.split_once('/')?.0.to_owned()))
    });
    pairs
        .filter(|(key, value)| !key.contains('{') && !value.contains('{'))
        .collect()
}

/// Returns the values that cib-lint knows. It quotes each one in a finding about an invalid role.
fn lint(layout: &Layout, program: &Path) -> Values {
    let host = if layout.hides_inventory {
        "any"
    } else {
        "{{ inventory_hostname }}"
    };
    let sandbox = write(layout, host, |texts| {
        let commands = texts.iter().map(|(key, value)| {
            format!("pcs resource create r{key} ocf:pacemaker:Dummy meta target-role=seen/{key}/{value}/\\n")
        });
        format!("shell: \"{}\"", commands.collect::<Vec<_>>().concat())
    });
    let run = Invocation::new(program).args([
        "--format",
        "json",
        "--select",
        "meta-attribute-value-invalid",
        ".",
    ]);
    let run = run.current_dir(sandbox.0.path()).run().unwrap();
    assert!(run.code < 2, "{run:?}");
    parse(&run.stdout)
}

/// Runs a program of Ansible without a network. It is slow, so its output is cached.
fn ansible(sandbox: &Sandbox, layout: &Layout, arguments: &[&str], release: &str) -> String {
    let mut hasher = DefaultHasher::new();
    (
        &layout.files,
        &layout.links,
        &layout.inventory,
        arguments,
        EXPRESSIONS,
        release,
    )
        .hash(&mut hasher);
    let cache =
        Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("ansible-{:x}", hasher.finish()));
    if let Ok(output) = fs::read_to_string(&cache) {
        return output;
    }
    let run = Invocation::new("unshare")
        .args(["--map-root-user", "--net"])
        .args(arguments)
        .args([
            "--inventory",
            &layout.inventory,
            "--vault-password-file",
            "password",
        ])
        .env("HOME", sandbox.0.path())
        .env("LC_ALL", "C.UTF-8")
        .current_dir(sandbox.0.path())
        .run()
        .unwrap();
    assert_eq!(run.code, 0, "{run:?}\n{:#?}", layout.files);
    fs::write(cache, &run.stdout).unwrap();
    run.stdout
}

fn truth(layout: &Layout, release: &str) -> Values {
    let sandbox = write(layout, "{{ inventory_hostname }}", |texts| {
        let words = texts
            .iter()
            .map(|(key, value)| format!("seen/{key}/{value}/ "));
        format!("debug: {{msg: \"{}\"}}", words.collect::<Vec<_>>().concat())
    });
    sandbox.write("password", VAULT_PASSWORD);
    let playbook = ["ansible-playbook", "--connection", "local", "site.yml"];
    let mut values = parse(&ansible(&sandbox, layout, &playbook, release));
    // The `vars` of `import_playbook` reach the first play too.
    if !layout.folder.is_empty() {
        return values;
    }
    let inventory = ["ansible-inventory", "--list", "--playbook-dir", "./"];
    let listed: Value =
        serde_json::from_str(&ansible(&sandbox, layout, &inventory, release)).unwrap();
    for host in ["n1", "n2"] {
        for at in 0..4 {
            let value = &listed["_meta"]["hostvars"][host][format!("v{at}")];
            values.insert(
                format!("0-{at}-{host}"),
                value.as_str().unwrap_or("unset").to_owned(),
            );
        }
    }
    values
}

fn truths(layouts: &[Layout], release: &str) -> Vec<Values> {
    let threads = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        let parts = layouts.chunks(layouts.len().div_ceil(threads));
        let of_part = |part: &[Layout]| {
            part.iter()
                .map(|layout| truth(layout, release))
                .collect::<Vec<_>>()
        };
        let workers: Vec<_> = parts
            .map(|part| scope.spawn(move || of_part(part)))
            .collect();
        workers
            .into_iter()
            .flat_map(|worker| worker.join().unwrap())
            .collect()
    })
}

#[derive(Default)]
struct Tally {
    values: usize,
    unknown: usize,
    differences: Vec<String>,
    wrong_layouts: usize,
}

impl Tally {
    fn add(&mut self, number: usize, truth: &Values, ours: &Values) {
        let before = self.differences.len();
        for (key, value) in truth {
            self.values += 1;
            let of_any_host = format!("{}-any", key.rsplit_once('-').unwrap().0);
            match ours.get(key).or(ours.get(&of_any_host)) {
                None => self.unknown += 1,
                Some(own) if own == value => {}
                Some(own) => self.differences.push(format!(
                    "layout {number}, {key}: {own}, but Ansible has {value}"
                )),
            }
        }
        self.wrong_layouts += usize::from(self.differences.len() > before);
    }

    fn summary(&self) -> String {
        let Self {
            values,
            unknown,
            wrong_layouts,
            ..
        } = self;
        format!(
            "of {values} values, {} differ (in {wrong_layouts} layouts), and {unknown} are unknown",
            self.differences.len()
        )
    }
}

#[test]
#[ignore = "offline: needs ansible-playbook"]
#[expect(
    clippy::print_stdout,
    reason = "the counts are for whoever runs the test with --nocapture"
)]
fn each_value_is_that_of_ansible_or_unknown() {
    if !require("variables with Ansible", &[Tool::Ansible, Tool::Unshare]) {
        return;
    }
    let release = Invocation::new("ansible-playbook")
        .arg("--version")
        .env("LC_ALL", "C.UTF-8");
    let release = release.run().unwrap().stdout;
    let release = release.lines().next().unwrap();
    let other_build = env::var_os("CIB_OTHER_BUILD");
    let (mut own, mut other) = (Tally::default(), Tally::default());
    let layouts: Vec<_> = (0..sample_or_full(16, 300))
        .map(|number| generate(seed() * 1000 + number))
        .collect();
    for (number, (layout, truth)) in layouts.iter().zip(truths(&layouts, release)).enumerate() {
        own.add(
            number,
            &truth,
            &lint(layout, env!("CARGO_BIN_EXE_cib-lint").as_ref()),
        );
        if let Some(program) = &other_build {
            other.add(number, &truth, &lint(layout, program.as_ref()));
        }
    }
    println!("{release}: {}", own.summary());
    if other_build.is_some() {
        println!("the other build: {}", other.summary());
    }
    assert!(own.differences.is_empty(), "{}", own.differences.join("\n"));
    assert!(own.unknown * 4 < own.values, "{}", own.summary());
}
