//! Checks that cib-lint reports everything that `crm_verify` reports for real configurations, on the same object.
//!
//! Every error and warning of `crm_verify -V -V -V` is classified by its text, or by the function that logs it. A message about the
//! configuration requires a finding of certain rules on the object that it names. A message about the scheduler's
//! current decisions requires none.

mod document;
mod messages;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::SystemTime;

use cib_lint::{Config, Linter};
use cib_model::value::DateTime;
use cib_model::{SourceFile, Version};
use cib_rules::find;
use cib_tests::corpus::{self, CorpusFile};
use cib_tests::lint::ReportOnly as _;
use cib_tests::pacemaker_release;
use cib_tests::release::DEBIAN_12;
use cib_tests::run::Invocation;
use cib_tests::sample_size::one_in;
use cib_tests::skip::require;
use cib_tests::tools::Tool;
use document::Document;
use messages::{MESSAGES, Message, RUN_TIME};

const TIMES: &str = "2.1.5 cannot read the times that releases from 2.1.7 on write";
const MIGRATED: &str =
    "where a resource is that has failed to move alive, no history tells for certain";
const INSTANCES: &str =
    "an instance more than the clone has: the cluster counts them anew, and stops it by itself";

const WHOLE: &str = "`1.0` is read as the 1 that it is";
const COMPARED: &str =
    "the fault is said of the expression that takes the attribute for a whole number";

/// The messages that cib-lint does not report, by function and file, with the reason. An empty file name matches every
/// file.
const KNOWN_GAPS: &[(&str, &str, &str)] = &[
    (
        "get_ordering_type",
        "order-wrong-kind",
        "the document turns its check off, and that is said",
    ),
    ("scan_ll", "rsc_dep1", WHOLE),
    ("scan_ll", "rsc_dep2", WHOLE),
    ("scan_ll", "rsc_dep3", WHOLE),
    ("scan_ll", "rsc_dep5", WHOLE),
    ("scan_ll", "rsc_dep7", WHOLE),
    ("scan_ll", "rsc_dep8", WHOLE),
    ("scan_ll", "simple6", WHOLE),
    ("scan_ll", "rule-dbl-as-integer-match", COMPARED),
    ("scan_ll", "rule-dbl-as-integer-no-match", COMPARED),
    (
        "unpack_transient_attributes",
        "rsc-discovery-per-node",
        "one of the nodes has it until it leaves only",
    ),
    (
        "determine_online_status",
        "coloc-cloned-group-promoted-dependent1",
        TIMES,
    ),
    (
        "schedule_fencing_and_shutdowns",
        "coloc-cloned-group-promoted-dependent1",
        TIMES,
    ),
    (
        "determine_online_status",
        "coloc-cloned-group-promoted-dependent2",
        TIMES,
    ),
    (
        "schedule_fencing_and_shutdowns",
        "coloc-cloned-group-promoted-dependent2",
        TIMES,
    ),
    ("pcmk__primitive_create_actions", "migrate-fail-2", MIGRATED),
    ("pcmk__primitive_create_actions", "migrate-fail-6", MIGRATED),
    (
        "pcmk__primitive_create_actions",
        "not-reschedule-unneeded-monitor",
        MIGRATED,
    ),
    ("pcmk__primitive_create_actions", "797", INSTANCES),
    ("process_rsc_state", "anon-instance-pending", INSTANCES),
    ("process_rsc_state", "bundle-replicas-change", INSTANCES),
    ("process_rsc_state", "clone-anon-dup", INSTANCES),
    (
        "process_rsc_state",
        "clone-requires-quorum-recovery",
        INSTANCES,
    ),
    ("process_rsc_state", "cloned-group", INSTANCES),
    ("process_rsc_state", "inc9", INSTANCES),
    (
        "unpack_node_state",
        "node-pending-timeout",
        "a node that joins has no name yet, in releases from 2.1.7 on",
    ),
];

const INSIDE: &str = "the rule does not count failures of a guest node or a contained resource; `status` reports them";

/// Further gaps with Pacemaker 3.
const GAPS_OF_PACEMAKER_3: &[(&str, &str, &str)] = &[
    (
        "pe_get_failcount",
        "expire-non-blocked-failure",
        "blocking after a failed stop is normal",
    ),
    (
        "determine_online_status",
        "node-pending-timeout",
        "`node-pending-timeout` is not modelled, and `status` says that it cannot tell what follows",
    ),
    (
        "pcmk__threshold_reached",
        "remote-orphaned2",
        "the resources are no longer configured",
    ),
    ("pcmk__threshold_reached", "container-group-4", INSIDE),
    ("pcmk__threshold_reached", "whitebox-fail3", INSIDE),
];

/// An error or a warning from `crm_verify`. Repeats within a file count once.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct LogLine {
    function: String,
    text: String,
}

#[test]
fn every_message_names_existing_rules() {
    for message in MESSAGES {
        for rule in message.rules {
            assert!(find(rule).is_some(), "{rule}");
        }
    }
}

#[test]
#[expect(
    clippy::print_stdout,
    reason = "the list is for whoever reads the test"
)]
#[ignore = "offline: needs crm_verify"]
fn every_crm_verify_message_has_a_finding() {
    let what = "what crm_verify says of real configurations";
    if !require(what, &[Tool::CrmVerify]) {
        return;
    }
    let mut files = corpus::files(what).unwrap().unwrap_or_default();
    let is_debian_12 = pacemaker_release() == DEBIAN_12;
    let further_gaps = if pacemaker_release() >= Version::new(3, 0, 0) {
        GAPS_OF_PACEMAKER_3
    } else {
        &[]
    };
    if !is_debian_12 {
        let has_gap = |file: &CorpusFile| further_gaps.iter().any(|gap| gap.1 == file.name());
        let (with_gap, others): (Vec<_>, Vec<_>) = files.into_iter().partition(has_gap);
        files = one_in(5, others, CorpusFile::name);
        files.extend(with_gap);
    }
    let (mut found, mut not_found) = (BTreeMap::new(), BTreeSet::new());
    for (file, lines) in crm_verify_all(&files) {
        let name = file.name();
        let missing = unmatched_messages(file, &lines);
        for line in lines {
            let count = found.entry(line.function.clone()).or_insert((0, 0));
            count.0 += 1;
            count.1 += usize::from(missing.contains(&line));
        }
        not_found.extend(
            missing
                .into_iter()
                .map(|line| (line.function, name.clone(), line.text)),
        );
    }
    println!(
        "{:40} {:>6} {:>9}   in {} files",
        "function",
        "lines",
        "not found",
        files.len()
    );
    for (function, (lines, missing)) in found {
        println!("{function:40} {lines:>6} {missing:>9}");
    }
    let mut needed: BTreeSet<&(&str, &str, &str)> = BTreeSet::new();
    let mut unexplained = 0;
    for (function, file, text) in not_found {
        let reason = KNOWN_GAPS
            .iter()
            .chain(further_gaps)
            .find(|known| known.0 == function && (known.1.is_empty() || known.1 == file));
        let words = reason.map_or("NO REASON", |known| known.2);
        println!("{file}: {function}: {text}: {words}");
        needed.extend(reason);
        unexplained += usize::from(reason.is_none());
    }
    assert_eq!(
        unexplained, 0,
        "messages without a finding and without a reason; see above"
    );
    if !files.is_empty() {
        let expected = if is_debian_12 {
            KNOWN_GAPS
        } else {
            further_gaps
        };
        let unneeded: Vec<_> = expected
            .iter()
            .filter(|known| !needed.contains(known))
            .collect();
        assert!(
            unneeded.is_empty(),
            "reasons for what is found: {unneeded:?}"
        );
    }
}

/// Returns the distinct `crm_verify` messages for each file.
fn crm_verify_all(files: &[CorpusFile]) -> Vec<(&CorpusFile, BTreeSet<LogLine>)> {
    let next = AtomicUsize::new(0);
    let work = || {
        let mut all = Vec::new();
        while let Some(file) = files.get(next.fetch_add(1, Ordering::Relaxed)) {
            all.push((file, crm_verify_messages(&file.path)));
        }
        all
    };
    let mut all: Vec<_> = thread::scope(|scope| {
        let count = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..count).map(|_| scope.spawn(work)).collect();
        workers
            .into_iter()
            .flat_map(|worker| worker.join().unwrap())
            .collect()
    });
    all.sort_by_key(|(file, _)| &file.path);
    all
}

fn crm_verify_messages(path: &Path) -> BTreeSet<LogLine> {
    let verify = Invocation::new("crm_verify")
        .args(["-V", "-V", "-V", "-x"])
        .arg(path);
    let ran = verify.run().unwrap();
    ran.stderr.lines().filter_map(LogLine::read).collect()
}

impl LogLine {
    /// Parses `(function) \terror: text`. Returns `None` unless the line is an error or a warning.
    ///
    /// Functions differ between releases, and Pacemaker 3 often omits them. A known message therefore gets its name from
    /// [`MESSAGES`].
    fn read(line: &str) -> Option<Self> {
        let prefixed = line.strip_prefix('(').and_then(|rest| rest.split_once(')'));
        let (function, rest) = prefixed.unwrap_or(("", line));
        let rest = rest.trim_start();
        let text = ["error: ", "warning: "]
            .iter()
            .find_map(|level| rest.strip_prefix(level))?
            .trim_end();
        // Pacemaker 3 adds this line to any error.
        if function.is_empty() && text == "CIB did not pass schema validation" {
            return None;
        }
        let known = MESSAGES.iter().find(|it| it.objects(text).is_some());
        let known = known.filter(|_| !is_run_time(function));
        Some(Self {
            function: known.map_or(function, |it| it.function).to_owned(),
            text: text.to_owned(),
        })
    }
}

fn is_run_time(function: &str) -> bool {
    RUN_TIME.iter().any(|(known, _)| *known == function)
}

/// Returns the messages about the configuration that have no matching finding.
fn unmatched_messages(file: &CorpusFile, lines: &BTreeSet<LogLine>) -> BTreeSet<LogLine> {
    let about: Vec<_> = lines
        .iter()
        .filter_map(|line| Some((line, required_finding(line)?)))
        .collect();
    if about.is_empty() {
        return BTreeSet::new();
    }
    let name = file.path.display().to_string();
    let source = SourceFile::from_bytes(name, file.bytes.clone()).unwrap();
    let mut config = Config::default();
    config.pacemaker = Some(pacemaker_release());
    // `crm_verify` warns about the deprecations of its own release.
    config.target = Some(pacemaker_release());
    config.now = Some(now());
    let report = Linter::new(config).report_only(std::slice::from_ref(&source));
    let xml = roxmltree::Document::parse(source.text()).unwrap();
    let document = Document::new(&xml);
    let is_missing = |message: &Message, objects: &[messages::Object<'_>]| {
        let mut findings = report
            .findings()
            .filter(|finding| message.rules.contains(&finding.rule.id));
        !findings.any(|finding| {
            let places: Vec<_> = std::iter::once(&finding.primary)
                .chain(&finding.related)
                .map(|place| place.span.range().start)
                .collect();
            objects.is_empty()
                || objects
                    .iter()
                    .any(|object| document.is_about(object, &places, &finding.subject.id))
        })
    };
    let missing = about
        .into_iter()
        .filter(|(_, (message, objects))| is_missing(message, objects));
    missing.map(|(line, _)| line.clone()).collect()
}

/// Returns the current time, which `crm_verify` also uses to expire failures after `failure-timeout`.
fn now() -> DateTime {
    let since = SystemTime::now()
        .duration_since(SystemTime::UNIX_EPOCH)
        .unwrap();
    DateTime::from_epoch_seconds(since.as_secs().try_into().unwrap())
}

/// Returns the known message and the objects for which a line requires a finding, or `None` if it is about the
/// scheduler's current decisions.
fn required_finding(line: &LogLine) -> Option<(&'static Message, Vec<messages::Object<'_>>)> {
    if is_run_time(&line.function) {
        return None;
    }
    let known = MESSAGES
        .iter()
        .find_map(|message| Some((message, message.objects(&line.text)?)));
    assert!(known.is_some(), "a message that is not known: {line:?}");
    known
}
