//! Runs other tools on the bad examples of the fencing and quorum rules, and reports how many they miss.
//!
//! `mistakes.md` records the result for each example, and `docs/reference/accuracy.md` has the totals.
//! `UPDATE=1` rewrites both.
//! `crm_verify` checks every example in each run. `crmsh` and `pcs` take a second each, so they check a sample and any
//! new examples, or all with `CIB_FULL=1`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{env, fs, thread};

use cib_model::Span;
use cib_rules::{ALL, Area, Example, Rule};
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::sample_size::is_full;
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;

use crate::accuracy_page::assert_section_up_to_date;

/// The tool releases that the page describes: those of Debian 12, whose crmsh 4.4.1 reports itself as 4.4.0.
const RELEASES: [(&str, &str); 3] = [("crm_verify", "2.1.5"), ("crm", "4.4.0"), ("pcs", "0.11.5")];

/// Each run passes one in this many examples to the slow tools.
const SAMPLE: usize = 40;

/// The rules whose mistakes `crm_verify` also rejects, and why they are still useful.
const ALSO_REJECTED_BY_CRM_VERIFY: [(&str, &str); 7] = [
    (
        "libvirt-off-unverified",
        "`crm_verify` warns that `poweroff` is an old name, but not of the problem with the agent",
    ),
    (
        "no-fence-device",
        "`crm_verify` reports that resources will not start, but not which option causes this",
    ),
    (
        "no-quorum-fences-without-fencing",
        "`crm_verify` reports what Pacemaker does instead, and knows only the old spelling of the value",
    ),
    (
        "no-quorum-policy-invalid",
        "`crm_verify` reports that Pacemaker uses the default; the rule also suggests the correct value and can fix it",
    ),
    (
        "requires-fencing-while-disabled",
        "`crm_verify` fails because of a warning that it shows only with `-VV`",
    ),
    (
        "requires-invalid",
        "`crm_verify` reports that the value is invalid; the rule also suggests the correct value and can fix it",
    ),
    (
        "requires-unfencing-on-fence-device",
        "`crm_verify` fails because of a warning that it shows only with `-VV`",
    ),
];

/// A bad example and each tool's result, in the order of [`RELEASES`].
struct Row {
    rule: &'static Rule,
    example: &'static Example,
    cells: [String; 3],
}

#[test]
#[ignore = "crm-pcs: needs crm and pcs"]
fn recorded_results_match_other_tools() {
    check_results(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/other_tools/mistakes.md"));
}

#[test]
fn other_tools_section_is_up_to_date() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let results = folder.join("tests/other_tools/mistakes.md");
    let section = render_section(&fs::read_to_string(results).unwrap());
    assert_section_up_to_date("Other tools", &section);
}

/// Asserts that a file has this content. With `UPDATE` set, writes it instead.
fn assert_up_to_date(path: &Path, text: &str) {
    if env::var_os("UPDATE").is_some() {
        return fs::write(path, text).unwrap();
    }
    let committed = fs::read_to_string(path).unwrap_or_default();
    assert!(
        committed == text,
        "{} is out of date; UPDATE=1 writes it:\n{}",
        path.display(),
        difference(&committed, text)
    );
}

/// Compares the recorded results with the real tools, if they are available.
fn check_results(results: &Path) {
    let what = "what other tools say to our examples";
    let tools = [
        Tool::CrmVerify,
        Tool::Crm,
        Tool::Pcs,
        Tool::FenceVirsh,
        Tool::FenceXvm,
    ];
    if !require(what, &tools) {
        return;
    }
    for (program, release) in RELEASES {
        let ran = Invocation::new(program).arg("--version").run().unwrap();
        if !ran.stdout.contains(release) {
            return announce(what, &format!("{program} {release}"));
        }
    }
    let committed = fs::read_to_string(results).unwrap_or_default();
    let (rows, asked) = rows(&parse_result_cells(&committed));
    assert_up_to_date(results, &render_results(&rows));
    if asked < rows.len() {
        announce(
            &format!(
                "what crmsh and pcs say to {} of {} examples",
                rows.len() - asked,
                rows.len()
            ),
            "CIB_FULL=1, which takes minutes",
        );
    }
    let rejected: BTreeSet<_> = rows
        .iter()
        .filter(|row| row.cells[0].starts_with("rejects"))
        .map(|row| row.rule.id)
        .collect();
    let known: BTreeSet<_> = ALSO_REJECTED_BY_CRM_VERIFY
        .iter()
        .map(|(rule, _)| *rule)
        .collect();
    assert_eq!(rejected, known, "crm_verify rejects what these rules find");
}

fn examples() -> Vec<(&'static Rule, &'static Example)> {
    let areas = [Area::Fencing, Area::FencingTopology, Area::Quorum];
    ALL.iter()
        .filter(|rule| areas.contains(&rule.area))
        .flat_map(|rule| cases::bad(rule).iter().map(|example| (*rule, example)))
        .filter(|(_, example)| example.files.is_empty())
        .collect()
}

/// Returns all rows, and how many were passed to the slow tools. The other results are copied from the recorded ones.
fn rows(committed: &BTreeMap<String, [String; 3]>) -> (Vec<Row>, usize) {
    let all = is_full();
    let examples = examples();
    let (next, asked) = (AtomicUsize::new(0), AtomicUsize::new(0));
    let work = || {
        let mut rows = Vec::new();
        loop {
            let at = next.fetch_add(1, Ordering::Relaxed);
            let Some((rule, example)) = examples.get(at) else {
                return rows;
            };
            let shown = ExampleFile::new(rule, example);
            let first = shown.verdict(0);
            let known = committed.get(&row_key(rule, example));
            let known = known.filter(|cells| !all && at % SAMPLE != 0 && cells[0] == first);
            let cells = known.cloned().unwrap_or_else(|| {
                asked.fetch_add(1, Ordering::Relaxed);
                [first, shown.verdict(1), shown.verdict(2)]
            });
            rows.push((
                at,
                Row {
                    rule,
                    example,
                    cells,
                },
            ));
        }
    };
    let mut rows: Vec<_> = thread::scope(|scope| {
        let count = thread::available_parallelism().map_or(1, usize::from);
        let workers: Vec<_> = (0..count).map(|_| scope.spawn(work)).collect();
        workers
            .into_iter()
            .flat_map(|worker| worker.join().unwrap())
            .collect()
    });
    rows.sort_by_key(|(at, _)| *at);
    let rows = rows.into_iter().map(|(_, row)| row).collect();
    (rows, asked.into_inner())
}

/// An example, written to a file that every tool accepts.
struct ExampleFile {
    dir: tempfile::TempDir,
    /// The marked text of the mistake, and the names of the elements around it.
    names: BTreeSet<String>,
}

impl ExampleFile {
    fn new(rule: &Rule, example: &Example) -> Self {
        let (text, mark) = unmark(example.xml);
        let (document, _) = whole_document(&text);
        let dir = tempfile::tempdir().unwrap();
        fs::write(
            dir.path().join("cib.xml"),
            complete_example(rule, &document),
        )
        .unwrap();
        Self {
            dir,
            names: identifying_strings(&text, mark.unwrap()),
        }
    }

    fn file(&self) -> PathBuf {
        self.dir.path().join("cib.xml")
    }

    fn verdict(&self, tool: usize) -> String {
        let (program, _) = RELEASES[tool];
        let run = Invocation::new(program).env("HOME", self.dir.path());
        let run = match tool {
            0 => run.args(["-V", "-x"]).arg(self.file()),
            1 => run
                .env("CIB_file", self.file())
                .args(["-F", "configure", "verify"]),
            _ => run
                .args(["cluster", "verify", "--full", "-f"])
                .arg(self.file()),
        };
        verdict(&run.run().unwrap(), &self.names)
    }
}

/// Adds the parts whose absence the tools would complain about: quorum, the nodes that the topology names, and a fence
/// device, unless its absence is the mistake.
fn complete_example(rule: &Rule, document: &str) -> String {
    const DEVICE: &str = concat!(
        r#"<resources><primitive id="other-tools" class="stonith" type="external/libvirt">"#,
        r#"<instance_attributes id="other-tools-p"><nvpair id="other-tools-h" name="hostlist" value="other"/>"#,
        r#"<nvpair id="other-tools-u" name="hypervisor_uri" value="lxc+ssh://192.0.2.1/"/></instance_attributes>"#,
        r#"<operations><op id="other-tools-m" name="monitor" interval="60s"/></operations></primitive>"#
    );
    let mut document = document.replacen("<cib ", r#"<cib have-quorum="1" "#, 1);
    let nodes: BTreeSet<_> = document
        .split(r#" target=""#)
        .skip(1)
        .filter_map(|rest| rest.split('"').next())
        .collect();
    let nodes = nodes
        .iter()
        .enumerate()
        .fold(String::new(), |nodes, (at, name)| {
            nodes + &format!(r#"<node id="other-{at}" uname="{name}"/>"#)
        });
    if !nodes.is_empty() {
        document = document.replacen("<nodes/>", &format!("<nodes>{nodes}</nodes>"), 1);
    }
    if rule.id != "no-fence-device" && !document.contains(r#"class="stonith""#) {
        document = document
            .replacen("<resources/>", "<resources></resources>", 1)
            .replacen("<resources>", DEVICE, 1);
    }
    document
}

/// Returns the strings of which a message must contain one to count as being about the mistake.
fn identifying_strings(text: &str, mark: Span) -> BTreeSet<String> {
    let document = roxmltree::Document::parse(text).unwrap();
    let inside = document
        .descendants()
        .filter(|node| node.is_element() && node.range().contains(&mark.range().start));
    let mut names: BTreeSet<_> = inside
        .flat_map(|node| ["id", "uname", "name"].map(|name| node.attribute(name)))
        .flatten()
        .map(str::to_owned)
        .collect();
    names.insert(text[mark.range()].to_owned());
    // Very short strings would match almost any message.
    names.retain(|name| name.len() > 2);
    names
}

fn verdict(ran: &RunOutput, names: &BTreeSet<String>) -> String {
    let output = without_colours(&format!("{}{}", ran.stdout, ran.stderr));
    let messages: Vec<_> = output.lines().filter(|line| is_message(line)).collect();
    let about = messages
        .iter()
        .filter(|line| names.iter().any(|name| line.contains(name)));
    let mut verdict = match ran.code {
        0 => "accepts".to_owned(),
        code => format!("rejects ({code})"),
    };
    let (about, count) = (about.count(), messages.len());
    if count > 0 {
        let s = if count == 1 { "" } else { "s" };
        write!(verdict, ", {count} message{s}, {about} about it").unwrap();
    }
    verdict
}

/// Returns whether a line is a real message, not a tool's header or footer.
fn is_message(line: &str) -> bool {
    const FRAMES: [&str; 5] = [
        "crm_verify: ",
        "ERROR: crm_verify: ",
        "Error: invalid cib:",
        "Error: Errors have occurred",
        "Use --full",
    ];
    !line.trim().is_empty() && !FRAMES.iter().any(|frame| line.starts_with(frame))
}

fn without_colours(text: &str) -> String {
    let mut parts = text.split('\u{1b}');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |plain, part| {
        plain + part.split_once('m').map_or("", |(_, rest)| rest)
    })
}

fn row_key(rule: &Rule, example: &Example) -> String {
    format!("| {} | {} |", rule.id, title(example))
}

fn title(example: &Example) -> String {
    let title = example.title.replace('|', "\\|");
    match example.pacemaker {
        Some(version) => format!("{title} (for Pacemaker {version})"),
        None => title,
    }
}

/// Parses the recorded results into the last three cells of each row, keyed by the cells before them.
fn parse_result_cells(page: &str) -> BTreeMap<String, [String; 3]> {
    let cells = |line: &str| -> Option<(String, [String; 3])> {
        let mut parts = line.strip_suffix(" |")?.rsplitn(4, " | ");
        let [pcs, crmsh, verify, key] = [(); 4].map(|()| parts.next().map(str::to_owned));
        Some((key? + " |", [verify?, crmsh?, pcs?]))
    };
    page.lines().filter_map(cells).collect()
}

const RESULTS_HEADER: &str =
    "| rule | example | crm_verify | crmsh | pcs |\n| --- | --- | --- | --- | --- |\n";

/// Lists whether each tool accepts each example, its exit status, and how many of its messages are about the mistake.
fn render_results(rows: &[Row]) -> String {
    let mut table = RESULTS_HEADER.to_owned();
    for row in rows {
        let key = row_key(row.rule, row.example);
        writeln!(table, "{key} {} |", row.cells.join(" | ")).unwrap();
    }
    table
}

/// Returns for each rule whether each tool misses all its examples.
fn misses(results: &str) -> BTreeMap<String, [bool; 3]> {
    let mut by_rule = BTreeMap::new();
    for (key, cells) in parse_result_cells(results.strip_prefix(RESULTS_HEADER).unwrap()) {
        let rule = key.split(' ').nth(1).unwrap().to_owned();
        let tools = by_rule.entry(rule).or_insert([true; 3]);
        for (is_missed, cell) in tools.iter_mut().zip(cells) {
            *is_missed &=
                cell == "accepts" || (cell.starts_with("accepts") && cell.ends_with(" 0 about it"));
        }
    }
    by_rule
}

fn render_section(results: &str) -> String {
    let by_rule = misses(results);
    let [verify, crmsh, pcs] = RELEASES.map(|(_, release)| release);
    let missed = |tool: usize| by_rule.values().filter(|it| it[tool]).count();
    format!(
        "Of the {} fencing and quorum rules that need only the CIB, `crm_verify -V` ({verify}) misses {}, `crm configure verify` ({crmsh})\n\
         misses {}, and `pcs cluster verify` ({pcs}) misses {}. A tool misses a rule if it accepts all of cib-lint's own examples of it, without\n\
         a message about the mistake. The repository has the [result for each example](../../tests/tests/other_tools/mistakes.md).\n",
        by_rule.len(),
        missed(0),
        missed(1),
        missed(2)
    )
}

fn difference(committed: &str, text: &str) -> String {
    let (old, new): (BTreeSet<_>, BTreeSet<_>) =
        (committed.lines().collect(), text.lines().collect());
    let gone = old.difference(&new).map(|line| format!("- {line}\n"));
    let come = new.difference(&old).map(|line| format!("+ {line}\n"));
    gone.chain(come).collect()
}
