//! What tests of texts that other tools print have in common.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is for tests alone"
)]

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::{fs, thread};

use cib_lint::{Config, Linter};
use cib_model::{SourceFile, Version};
use cib_tests::corpus::CorpusFile;
use cib_tests::run::{Invocation, Ran};
use cib_tests::tools::Tool;
use tempfile::NamedTempFile;

/// The release that a text and its XML are judged for, since a text does not say which schema it is of.
const RELEASE: Version = Version::new(2, 1, 5);

/// How often a rule finds something about an object.
pub(super) type Found = BTreeMap<(&'static str, String), usize>;

/// What is found in a text, by rule and object.
pub(super) fn found(name: &str, text: &str) -> Found {
    /// Elements whose ids other tools do not print.
    const NAMELESS: [&str; 7] = [
        "op",
        "fencing-level",
        "rule",
        "expression",
        "date_expression",
        "resource_set",
        "acl_permission",
    ];
    /// Rules whose one finding names the first of several objects, which crmsh and pcs sort.
    const OF_FIRST: [&str; 5] = [
        "failure-timeout-too-short",
        "fenced-by-own-board-only",
        "resource-agent-for-testing",
        "unique-parameter-shared",
        "utilization-ignored",
    ];
    let mut config = Config::default();
    config.pacemaker = Some(RELEASE);
    let source = SourceFile::new(name, without_status(text));
    let report = Linter::new(config).lint(&source);
    let mut found = Found::new();
    for finding in report.findings() {
        let subject = &finding.subject;
        let object = if OF_FIRST.contains(&finding.rule.id) {
            String::new()
        } else if NAMELESS.contains(&subject.kind) {
            subject.kind.to_owned()
        } else {
            subject.to_string()
        };
        *found.entry((finding.rule.id, object)).or_default() += 1;
    }
    found
}

/// A CIB without its status section, which no text of another tool has: some rules only speak when they know the state.
fn without_status(text: &str) -> String {
    let end_tag = "</status>";
    let section = text.find("<status").zip(text.rfind(end_tag));
    let Some((start, end)) = section else {
        return text.to_owned();
    };
    [&text[..start], &text[end + end_tag.len()..]].concat()
}

/// An installed tool that shows configurations.
///
/// It takes a second for each, so its texts are kept in cargo's folder for tests, by the releases of the tool and of
/// Pacemaker and by what is in the configuration.
pub(super) struct Shower {
    show: fn(&Path) -> Invocation,
    is_whole: fn(&Ran) -> bool,
    releases: [String; 2],
    texts: PathBuf,
}

impl Shower {
    /// `show` makes the command that prints a file, and `is_whole` says whether it did.
    pub(super) fn new(
        tool: Tool,
        show: fn(&Path) -> Invocation,
        is_whole: fn(&Ran) -> bool,
    ) -> Self {
        let texts = Path::new(env!("CARGO_TARGET_TMPDIR")).join(tool.program());
        fs::create_dir_all(&texts).unwrap();
        let release = |tool: Tool| Invocation::new(tool.program()).arg("--version").run();
        Self {
            show,
            is_whole,
            releases: [tool, Tool::Cibadmin].map(|tool| release(tool).unwrap().stdout),
            texts,
        }
    }

    /// What the tool prints of a configuration. None for one that it cannot show.
    pub(super) fn show(&self, file: &CorpusFile) -> Option<String> {
        let mut hasher = DefaultHasher::new();
        (&self.releases, &file.bytes).hash(&mut hasher);
        let kept = self.texts.join(format!("{:016x}.txt", hasher.finish()));
        let text = fs::read_to_string(&kept).unwrap_or_else(|_| {
            let text = self.run(&file.bytes);
            // Under its name only when it is complete: a test may be stopped at any time.
            let mut part = NamedTempFile::new_in(&self.texts).unwrap();
            part.write_all(text.as_bytes()).unwrap();
            part.persist(kept).unwrap();
            text
        });
        (!text.is_empty()).then_some(text)
    }

    fn run(&self, cib: &[u8]) -> String {
        let folder = tempfile::tempdir().unwrap();
        let copy = folder.path().join("cib.xml");
        fs::write(&copy, cib).unwrap();
        let ran = (self.show)(&copy).env("HOME", folder.path()).run().unwrap();
        if (self.is_whole)(&ran) {
            ran.stdout
        } else {
            String::new()
        }
    }
}

/// Does something with each configuration, on all processors.
pub(super) fn of_each<T: Send>(
    files: &[&CorpusFile],
    work: impl Fn(&CorpusFile) -> Option<T> + Sync,
) -> Vec<T> {
    let done = Mutex::new(Vec::new());
    let threads = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        for own in files.chunks(files.len().div_ceil(threads).max(1)) {
            scope.spawn(|| {
                for result in own.iter().filter_map(|file| work(file)) {
                    done.lock().unwrap().push(result);
                }
            });
        }
    });
    done.into_inner().unwrap()
}
