//! Shared helpers for tests of crm and pcs output.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::{fs, thread};

use cib_lint::{Config, Linter};
use cib_model::SourceFile;
use cib_tests::corpus::CorpusFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::pacemaker_release;
use cib_tests::release::DEBIAN_12;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::{is_full, one_in};
use cib_tests::tools::{Tool, schema_file};
use tempfile::NamedTempFile;

/// Returns the configurations to show. For Pacemaker 2.0, it omits the many that have a newer schema.
pub(super) fn sample(files: &[CorpusFile]) -> Vec<&CorpusFile> {
    let has_known_schema = |file: &CorpusFile| {
        let text = String::from_utf8_lossy(&file.bytes);
        let name = text.split("validate-with=\"").nth(1);
        let name = name.and_then(|rest| rest.split('"').next());
        name.is_some_and(|name| schema_file(name).exists())
    };
    // crmsh and pcs take a second for each configuration.
    let mut files = one_in(14, files, |file| file.name());
    files.retain(|file| pacemaker_release() >= DEBIAN_12 || has_known_schema(file));
    files
}

/// Fails if a rule has a reason to differ, but does not. Only the whole corpus with the tools of Debian 12 can show that.
#[track_caller]
pub(super) fn assert_reasons_needed(reasons: &[(&str, &str)], differs: impl Fn(&str) -> bool) {
    if is_full() && pacemaker_release() == DEBIAN_12 {
        let unneeded: Vec<_> = reasons.iter().filter(|(rule, _)| !differs(rule)).collect();
        assert!(unneeded.is_empty(), "no longer needed: {unneeded:#?}");
    }
}

/// The number of findings for each rule and object.
pub(super) type FindingCounts = BTreeMap<(&'static str, String), usize>;

/// Lints a text, and counts its findings by rule and object.
pub(super) fn count_findings(name: &str, text: &str) -> FindingCounts {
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
    /// Rules whose single finding names the first of several objects, whose order crmsh and pcs change by sorting.
    const NAMES_FIRST_OBJECT: [&str; 6] = [
        "bundle-control-port-shared",
        "failure-timeout-too-short",
        "fenced-by-own-board-only",
        "resource-agent-for-testing",
        "unique-parameter-shared",
        "utilization-ignored",
    ];
    let mut config = Config::default();
    config.pacemaker = Some(pacemaker_release());
    let source = SourceFile::new(name, without_status(text));
    let report = Linter::new(config).report_only(std::slice::from_ref(&source));
    let mut found = FindingCounts::new();
    for finding in report.findings() {
        let subject = &finding.subject;
        let object = if NAMES_FIRST_OBJECT.contains(&finding.rule.id) {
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

/// Removes the status section, which crm and pcs output lacks and which some rules need.
pub(super) fn without_status(text: &str) -> String {
    let end_tag = "</status>";
    let section = text.find("<status").zip(text.rfind(end_tag));
    let Some((start, end)) = section else {
        return text.to_owned();
    };
    [&text[..start], "<status/>", &text[end + end_tag.len()..]].concat()
}

/// Runs an installed tool that prints configurations, and caches its output.
///
/// Each call takes a second, so the output is cached in cargo's temporary folder for tests, keyed by the configuration
/// and the releases of the tool and Pacemaker.
pub(super) struct CachedPrinter {
    show: fn(&Path) -> Invocation,
    is_complete: fn(&RunOutput) -> bool,
    releases: [String; 2],
    texts: PathBuf,
}

impl CachedPrinter {
    /// Creates a printer. `show` builds the command that prints a file, and `is_complete` checks its result.
    pub(super) fn new(
        tool: Tool,
        show: fn(&Path) -> Invocation,
        is_complete: fn(&RunOutput) -> bool,
    ) -> Self {
        let texts = Path::new(env!("CARGO_TARGET_TMPDIR")).join(tool.program());
        fs::create_dir_all(&texts).unwrap();
        let release = |tool: Tool| Invocation::new(tool.program()).arg("--version").run();
        Self {
            show,
            is_complete,
            releases: [tool, Tool::Cibadmin].map(|tool| release(tool).unwrap().stdout),
            texts,
        }
    }

    /// Keeps the output apart from that of the tool's other commands.
    pub(super) fn cached_as(mut self, name: &str) -> Self {
        self.texts.push(name);
        fs::create_dir_all(&self.texts).unwrap();
        self
    }

    /// Returns the tool's output for a configuration, or `None` if it cannot show it.
    pub(super) fn show(&self, file: &CorpusFile) -> Option<String> {
        let mut hasher = DefaultHasher::new();
        (&self.releases, &file.bytes).hash(&mut hasher);
        let kept = self.texts.join(format!("{:016x}.txt", hasher.finish()));
        let text = fs::read_to_string(&kept).unwrap_or_else(|_| {
            let text = self.run(&file.bytes);
            // Write the cache file atomically, because a test may be stopped at any time.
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
        if (self.is_complete)(&ran) {
            ran.stdout
        } else {
            String::new()
        }
    }
}

/// Applies `work` to each configuration in parallel, and collects the results.
pub(super) fn parallel_filter_map<F: Sync, T: Send>(
    files: &[&F],
    work: impl Fn(&F) -> Option<T> + Sync,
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
