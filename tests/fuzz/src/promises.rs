//! The fuzzing invariants. Each is a function that panics if the invariant is violated.

use cib_gen::{ClusterContext, Encryption, ReviewOptions, Spec, generate_reviewed};
use cib_lint::system::diff;
use cib_lint::{Config, FixRejection, Linter, Report, Review, Safety, render};
use cib_model::cib::Resource;
use cib_model::cluster::{
    HostEntry, base_delay_is_read, host_domain_entries, host_list_entries, host_map_entries,
    pattern_groups,
};
use cib_model::input::Translation;
use cib_model::libvirt::LibvirtUri;
use cib_model::secrets::{masked_text, password_in_uri};
use cib_model::text::Compression;
use cib_model::value::{Date, Duration, Scalar as _, Timeout};
use cib_model::xml::xpath_steps;
use cib_model::{Cib, SourceFile, Version, parse};
use cib_tests::lint::ReportOnly as _;

/// Separates the files of a cluster. It is the ASCII record separator, which none of them contains.
pub const FILE_SEPARATOR: u8 = 0x1e;

/// A marker that replaces every secret, so that a leak is easy to detect.
const SECRET: &str = "Quagga7Kumquat";

/// Asserts that findings are deterministic, have spans within their file, and contain no secret.
///
/// The data contains the files of a cluster, each possibly compressed: a CIB or a crm or pcs text, `corosync.conf`, and
/// libvirt's daemon settings and domains.
pub fn assert_findings_are_sound(data: &[u8]) {
    let files = data.split(|byte| *byte == FILE_SEPARATOR);
    assert_sources_are_sound(&files.filter_map(read).collect::<Vec<_>>());
}

fn assert_sources_are_sound(sources: &[SourceFile]) {
    let linter = Linter::new(Config::default());
    let review = linter.review(sources);
    assert_spans_in_bounds(&review.report, sources);
    let text = render_json(&review);
    assert_eq!(text, render_json(&linter.review(sources)));
    assert_no_secret(&text, sources);
}

fn assert_spans_in_bounds(report: &Report, sources: &[SourceFile]) {
    for (file, source) in report.files.iter().zip(sources) {
        assert_eq!(masked_text(source).len(), source.text().len());
        for finding in file.findings() {
            let related = finding.related.iter();
            let here = related.filter(|location| location.elsewhere.is_none());
            for location in std::iter::once(&finding.primary).chain(here) {
                let place = location.span.range();
                assert!(
                    source.text().get(place.clone()).is_some(),
                    "{place:?} of {}",
                    finding.rule.id
                );
            }
        }
    }
}

/// Asserts that [`assert_findings_are_sound`] holds for a text under the name of each outer format, and that every
/// configuration in it becomes well-formed XML.
pub fn assert_documents_are_sound(data: &[u8]) {
    const NAMES: [&str; 6] = ["t.sh", "t.yml", "t.md", "t.rst", "t.adoc", "t.j2"];
    let Ok(text) = std::str::from_utf8(data) else {
        return;
    };
    // One name for each input keeps the runs short.
    let source = SourceFile::new(NAMES[data.len() % NAMES.len()], text);
    if let Some(translation) = Translation::of(&source) {
        for error in translation.unread().iter().chain(translation.ignored()) {
            assert!(text.get(error.span.range()).is_some(), "{error:?}");
        }
        for configuration in std::iter::once(&translation).chain(translation.alternatives()) {
            assert!(
                configuration.parse().is_ok(),
                "{}",
                configuration.source().text()
            );
        }
    }
    // Marking also replaces the text around the commands, so only the first run sees the outer format.
    assert_spans_in_bounds(
        &Linter::default().report_only(std::slice::from_ref(&source)),
        std::slice::from_ref(&source),
    );
    assert_sources_are_sound(&[with_marked_secrets(&source)]);
}

/// Renders the report as JSON, with all messages and fixes.
fn render_json(review: &Review) -> String {
    let mut out = Vec::new();
    // Writing to memory cannot fail.
    let _ = render::json_review(review, &mut out);
    String::from_utf8_lossy(&out).into_owned()
}

/// Decodes the bytes, and replaces every secret with [`SECRET`].
fn read(data: &[u8]) -> Option<SourceFile> {
    let source = SourceFile::from_bytes("t", data.to_vec()).ok()?;
    Some(with_marked_secrets(&source))
}

fn with_marked_secrets(source: &SourceFile) -> SourceFile {
    let masked = masked_text(source);
    let mut text = String::new();
    let mut is_in_secret = false;
    // Masking replaces each byte of a secret with an asterisk.
    let mut at = 0;
    for c in source.text().chars() {
        let is_secret = c != '*' && masked.as_bytes().get(at) == Some(&b'*');
        match (is_in_secret, is_secret) {
            (false, true) => text.push_str(SECRET),
            (_, false) => text.push(c),
            (true, true) => {}
        }
        is_in_secret = is_secret;
        at += c.len_utf8();
    }
    SourceFile::new(source.name(), text)
}

/// Asserts that a text shows no secret from the sources. A secret that also occurs as an ordinary value may be shown.
fn assert_no_secret(shown: &str, sources: &[SourceFile]) {
    let is_secret = sources
        .iter()
        .all(|source| !masked_text(source).contains(SECRET));
    assert!(!is_secret || !shown.contains(SECRET), "{shown}");
}

/// Asserts that a fixed text still parses and has nothing left to fix.
pub fn assert_fixes_converge(data: &[u8]) {
    let Some(source) = read(data) else { return };
    let linter = Linter::new(Config::default());
    let Ok(fixed) = linter.fix_in_cluster(&source, [], Safety::Unsafe) else {
        return;
    };
    if parse(&source).is_ok() {
        assert!(parse(&fixed.source).is_ok(), "{}", fixed.source.text());
    }
    let is_endless = |refusal: &FixRejection| matches!(refusal, FixRejection::Endless);
    if !fixed.refused.iter().any(|(_, why)| is_endless(why)) {
        let again = linter.fix_in_cluster(&fixed.source, [], Safety::Unsafe);
        assert!(again.is_ok_and(|again| again.source.text() == fixed.source.text()));
    }
    let shown = diff::unified(&source, &fixed.source, false);
    assert_no_secret(&shown, &[source, fixed.source]);
}

/// Asserts that merging fencing into a configuration is idempotent and leaves everything else unchanged.
pub fn assert_merge_preserves_base(data: &[u8]) {
    let Some(base) = read(data) else { return };
    let uri = "qemu+ssh://root@hypervisor/system";
    let Ok(spec) = Spec::new(uri, ["a", "b"], Encryption::Required) else {
        return;
    };
    let options = ReviewOptions::default();
    let merged = match generate_reviewed(&spec, &ClusterContext::of(&base), options) {
        Ok(reviewed) => reviewed.generated,
        Err(error) => return assert_no_secret(&error.to_string(), &[base]),
    };
    let result = SourceFile::new("t", merged.configuration);
    let (before, after) = (parse(&base), parse(&result));
    assert!(before.is_ok() && after.is_ok(), "{}", result.text());
    let (Ok(before), Ok(after)) = (before, after) else {
        return;
    };
    let kept = after.ids();
    let lost: Vec<_> = before
        .ids()
        .into_iter()
        .filter(|id| !kept.contains(id))
        .collect();
    assert!(lost.is_empty(), "{lost:?} went from {}", base.text());
    assert!(
        non_fencing_resources(&before.cib).eq(non_fencing_resources(&after.cib)),
        "{}",
        result.text()
    );
    assert!(
        before.cib.nodes().eq(after.cib.nodes()),
        "{}",
        result.text()
    );
    if let Ok(again) = generate_reviewed(&spec, &ClusterContext::of(&result), options) {
        assert_eq!(again.generated.configuration, result.text());
    }
}

/// Returns the resources that contain no fence device.
fn non_fencing_resources<'a, 'c>(cib: &'a Cib<'c>) -> impl Iterator<Item = &'a Resource<'c>> {
    let fences = |resource: &&Resource<'_>| {
        let classes = resource.primitives().filter_map(|it| it.class.as_ref());
        classes.into_iter().any(|class| class.as_str() == "stonith")
    };
    cib.resources().filter(move |it| !fences(it))
}

/// Runs the parsers for URIs, host lists and maps, delays, dates, patterns and paths on a value. Asserts that all
/// returned ranges lie within it.
pub fn assert_value_ranges_in_bounds(data: &[u8]) {
    let Ok(text) = std::str::from_utf8(data) else {
        Compression::of(data).map(|it| it.unpack_start(1 << 16, data));
        return;
    };
    let is_within = |range| assert!(text.get(range).is_some(), "{text:?}");
    match LibvirtUri::parse(text) {
        Ok(uri) => {
            is_within(uri.scheme());
            uri.path_refused_by();
        }
        Err(error) => is_within(error.range),
    }
    if let Some(range) = password_in_uri(text) {
        is_within(range);
    }
    let _ = Date::read(text);
    let _ = Duration::read(text);
    let _ = Timeout::read(text);
    let _ = Version::read(text);
    pattern_groups(text);
    for (_, range) in xpath_steps(text).into_iter().flatten() {
        is_within(range);
    }
    let are_within = |entries: Vec<HostEntry<'_>>| {
        for entry in entries {
            is_within(entry.range);
            is_within(entry.host_range);
        }
    };
    for version in [Version::new(2, 0, 0), Version::new(3, 0, 2)] {
        base_delay_is_read(text, version);
        are_within(host_map_entries(text, version));
    }
    are_within(host_list_entries(text));
    are_within(host_domain_entries(text));
}
