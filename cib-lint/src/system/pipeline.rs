//! Finds the programs that an output reaches through pipes, and what they will do to a CIB.
//!
//! This relies on Linux's `/proc`, where only root sees the pipes of other users.

mod processes;

use std::ffi::OsStr;
use std::fs;
use std::os::unix::ffi::OsStrExt as _;
use std::path::{Path, PathBuf};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use super::cibadmin::TIMEOUT;
use super::output_stream::OutputStream;
use super::process;

const CIBADMIN: &str = "cibadmin";

/// The values of `cibadmin --scope` that select a part of the configuration. It ignores an unknown value.
const CONFIGURATION_SCOPES: [&str; 11] = [
    "acls",
    "alerts",
    "configuration",
    "constraints",
    "crm_config",
    "fencing-topology",
    "nodes",
    "op_defaults",
    "resources",
    "rsc_defaults",
    "tags",
];

/// The programs that read an output, directly or from each other.
#[derive(Default)]
pub struct Pipeline(Vec<Program>);

struct Program {
    id: Pid,
    /// The name of its executable or script.
    name: String,
    /// The words of its command line. Those of `ssh node 'cibadmin -R -p'` are split too.
    words: Vec<String>,
    /// Its folder in `/proc`. `None` if it belongs to another user.
    folder: Option<PathBuf>,
}

impl Pipeline {
    /// Waits briefly for the programs to start. There are none unless the stream is a pipe.
    pub fn of(stream: OutputStream) -> Self {
        let readers = stream
            .pipe()
            .map_or_default(|pipe| processes::downstream(&pipe));
        let programs = readers.into_iter().map(|reader| Program {
            id: Pid::from_raw(reader.id),
            words: reader.words(),
            name: reader.name,
            folder: (!reader.is_hidden).then_some(reader.folder),
        });
        Self(programs.collect())
    }

    /// Returns the `cibadmin` that the output reaches.
    pub fn cibadmin(&self) -> Option<Cibadmin<'_>> {
        let calls = self.0.iter().filter_map(|program| {
            let arguments = program.arguments_of(CIBADMIN)?;
            let place = match &program.folder {
                None => Place::OtherUser,
                Some(folder) if program.name == CIBADMIN => Place::Here(folder),
                Some(_) => Place::Elsewhere,
            };
            Some(Cibadmin { arguments, place })
        });
        // The `cibadmin --query` that crm starts has the pipe too, and so have both programs in `timeout 60 cibadmin`.
        calls
            .filter(Cibadmin::reads_xml)
            .min_by_key(|call| call.place)
    }

    /// Returns whether the output leaves this machine through ssh.
    pub fn has_ssh(&self) -> bool {
        // Only the command line shows it in `sudo ssh`, but that of `grep ssh` must not count.
        self.0.iter().any(|program| match program.folder {
            Some(_) => program.name == "ssh",
            None => program.arguments_of("ssh").is_some(),
        })
    }

    /// Returns the command of crm or pcs that replaces the whole configuration with the output.
    pub fn replacer(&self) -> Option<Replacer> {
        self.0.iter().find_map(Program::replacer)
    }

    /// Ends a crm that waits for a whole configuration, because it would take no output for an empty one. Returns whether
    /// that has worked, or `None` if there is no such crm.
    pub fn stop_crm(&self) -> Option<bool> {
        let mut calls = self
            .0
            .iter()
            .filter(|program| {
                matches!(
                    program.replacer(),
                    Some(Replacer::CrmText | Replacer::CrmXml)
                )
            })
            .peekable();
        calls.peek()?;
        // Ending a wrapper such as `ssh` would only close the input of crm.
        let processes = calls.filter(|program| program.name == "crm");
        Some(
            processes
                .filter(|crm| kill(crm.id, Signal::SIGTERM).is_ok())
                .count()
                > 0,
        )
    }
}

/// A command that replaces the whole configuration with its input.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Replacer {
    /// `crm configure load replace`, or `load push`.
    CrmText,
    /// `crm configure load xml replace`, or `load xml push`.
    CrmXml,
    /// `pcs cluster cib-push`.
    Pcs,
}

impl Program {
    fn replacer(&self) -> Option<Replacer> {
        if let Some(words) = self.arguments_of("pcs") {
            return words
                .iter()
                .any(|it| it == "cib-push")
                .then_some(Replacer::Pcs);
        }
        let words = self.arguments_of("crm")?.iter().map(String::as_str);
        let words: Vec<_> = words.skip_while(|word| *word != "load").collect();
        match words[..] {
            [_, "replace" | "push", ..] => Some(Replacer::CrmText),
            [_, "xml", "replace" | "push", ..] => Some(Replacer::CrmXml),
            _ => None,
        }
    }

    /// Returns the words after a program's name, which may follow a wrapper such as `sudo` or `python3`.
    fn arguments_of(&self, name: &str) -> Option<&[String]> {
        let mut words = self.words.iter();
        words.find(|word| Path::new(word).ends_with(name))?;
        Some(words.as_slice())
    }
}

/// The `cibadmin` that reads an output.
pub struct Cibadmin<'p> {
    arguments: &'p [String],
    place: Place<'p>,
}

/// Where a `cibadmin` runs, from the best known to the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Place<'p> {
    /// It is the process with this folder in `/proc`.
    Here(&'p Path),
    /// It belongs to another user, as after `sudo`.
    OtherUser,
    /// Another program will start it, such as `ssh` or `docker exec`.
    Elsewhere,
}

/// The part of a CIB that `cibadmin --replace` overwrites.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// Whatever the input contains: there is no `--scope`.
    Whole,
    /// The configuration, or one of its sections.
    Configuration,
    /// The status section.
    Status,
}

impl Cibadmin<'_> {
    /// Returns what it replaces. `None` for an option that merges, such as `--modify`.
    pub fn replaces(&self) -> Option<Scope> {
        if !self.has_option("--replace", 'R') {
            return None;
        }

        let has_scope = |scope| {
            self.arguments.iter().any(|word| {
                // The value follows `--scope` or `-o`, as a word of its own or in the same one.
                word.strip_suffix(scope)
                    .is_some_and(|option| option.is_empty() || option.starts_with('-'))
            })
        };
        Some(if CONFIGURATION_SCOPES.into_iter().any(has_scope) {
            Scope::Configuration
        } else if has_scope("status") {
            Scope::Status
        } else {
            Scope::Whole
        })
    }

    fn reads_xml(&self) -> bool {
        self.has_option("--xml-pipe", 'p')
            || self.has_option("--xml-file", 'x')
            || self.replaces().is_some()
    }

    fn has_option(&self, long: &str, short: char) -> bool {
        self.arguments.iter().any(|word| {
            // Short options can be joined, as in `-Rp`.
            let is_short = word.starts_with('-') && !word.starts_with("--");
            // A long one can be abbreviated, as in `--repl`.
            let name = word.split('=').next().unwrap_or_default();
            (name.len() > "--".len() && long.starts_with(name))
                || (is_short && word.contains(short))
        })
    }

    /// Returns whether another program will start it, probably on another machine.
    pub fn runs_elsewhere(&self) -> bool {
        self.place == Place::Elsewhere
    }

    /// Returns the CIB that it will change, which its own `CIB_file` can select. `None` if that cannot be read.
    pub fn query(&self) -> Option<Vec<u8>> {
        let Place::Here(folder) = self.place else {
            return None;
        };
        let environment = fs::read(folder.join("environ")).ok()?;
        let variables: Vec<_> = environment
            .split(|byte| *byte == 0)
            .filter_map(|pair| {
                let (name, value) = pair.split_at(pair.iter().position(|byte| *byte == b'=')?);
                Some((OsStr::from_bytes(name), OsStr::from_bytes(&value[1..])))
            })
            .collect();
        let working_folder = folder.join("cwd");
        let answer = process::run_in_environment(
            CIBADMIN,
            &["--query"],
            &variables,
            &working_folder,
            TIMEOUT,
        );
        let answer = answer.ok()??;
        answer.status.success().then_some(answer.stdout)
    }
}
