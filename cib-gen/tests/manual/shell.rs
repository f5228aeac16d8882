//! A shell session in a temporary folder, with both commands and a copy of the examples.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use cib_tests::skip::skip_unless_required;
use tempfile::TempDir;

use crate::pages::workspace;

pub(crate) struct Shell {
    _root: TempDir,
    folder: PathBuf,
    path: String,
    /// The exit status of the last command, for `echo $?`.
    status: i32,
    imitates_terminal: bool,
}

impl Shell {
    /// Starts a session, or returns `None` if cib-lint was not built, as with `cargo test -p cib-gen`.
    pub(crate) fn new() -> Option<Self> {
        let programs = Path::new(env!("CARGO_BIN_EXE_cib-gen")).parent().unwrap();
        if !programs.join("cib-lint").exists() {
            skip_unless_required("the manual", "`cargo build -p cib-lint`");
            return None;
        }
        let root = tempfile::tempdir().unwrap();
        let folder = root.path().to_owned();
        fs::create_dir(folder.join("docs")).unwrap();
        let mut copy = Command::new("cp");
        copy.arg("-R").arg(workspace().join("docs/examples"));
        assert!(copy.arg(folder.join("docs")).status().unwrap().success());
        Some(Self {
            _root: root,
            folder,
            path: format!("{}:{}", programs.display(), env::var("PATH").unwrap()),
            status: 0,
            imitates_terminal: false,
        })
    }

    /// Gives later lints without `--format` the format that they have in a terminal.
    pub(crate) fn imitate_terminal(&mut self) {
        self.imitates_terminal = true;
    }

    pub(crate) fn write(&self, name: &str, text: &str) {
        let path = self.folder.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    /// Runs a command line, and returns its stdout and stderr, interleaved. Exit status 1 means findings, so only a
    /// higher one fails the test.
    pub(crate) fn run(&mut self, line: &str) -> String {
        if let Some(folder) = line.strip_prefix("cd ") {
            self.folder.push(folder);
            return String::new();
        }
        // The first argument of a lint is an option or a file, and not a subcommand.
        let first = line
            .strip_prefix("cib-lint ")
            .and_then(|rest| rest.split(' ').next());
        let is_lint = first.is_some_and(|word| word.contains(['-', '.']));
        let line = if self.imitates_terminal
            && is_lint
            && !line.contains("--format")
            && !line.contains("--diff")
        {
            line.replacen(' ', " --format text ", 1)
        } else {
            line.to_owned()
        };

        let output = Command::new("sh")
            .arg("-c")
            .arg(format!("exec 2>&1; (exit {}); {line}", self.status))
            .current_dir(&self.folder)
            .env_clear()
            .env("PATH", &self.path)
            .env("COLUMNS", "100")
            // Without a base, cib-gen calls `cibadmin`, which must not find a cluster on this machine.
            .env("CIB_file", "no-cluster.xml")
            .stdin(Stdio::null())
            .output()
            .unwrap();
        self.status = output.status.code().unwrap();
        let text = String::from_utf8(output.stdout).unwrap();
        assert!(self.status < 2, "{line}: {text}");
        text
    }
}
