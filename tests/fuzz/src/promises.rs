//! The promises, each as a function that panics where one is broken.

use cib_gen::{ClusterContext, Encryption, Spec, generate};
use cib_lint::system::diff;
use cib_lint::{Config, FixRejection, Linter, Report, Safety, render};
use cib_model::cib::Resource;
use cib_model::cluster::{
    HostEntry, base_delay_is_read, host_domain_entries, host_list_entries, host_map_entries,
    pattern_groups,
};
use cib_model::libvirt::LibvirtUri;
use cib_model::secrets::{masked_text, password_in_uri};
use cib_model::text::Compression;
use cib_model::value::{Date, Duration, Scalar as _, Timeout};
use cib_model::xml::xpath_steps;
use cib_model::{Cib, SourceFile, Version, parse};

/// Stands between the files of a cluster: the record separator of ASCII, which is in none of them.
pub const BETWEEN_FILES: u8 = 0x1e;

/// Takes the place of every secret, so that one is known where it is shown.
const SECRET: &str = "Quagga7Kumquat";

/// The texts of a cluster: a CIB or one in the words of crm or pcs, `corosync.conf`, the settings of libvirt's daemons, and its
/// domains, each packed or not. Findings are at places within their file, the same every time, and have no secret in them.
pub fn texts_are_judged(data: &[u8]) {
    let files = data.split(|byte| *byte == BETWEEN_FILES);
    let sources: &[_] = &files.filter_map(read).collect::<Vec<_>>();
    let linter = Linter::new(Config::default());
    let report = linter.lint_cluster(sources);
    for (file, source) in report.files.iter().zip(sources) {
        assert_eq!(masked_text(source).len(), source.text().len());
        for finding in &file.findings {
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
    let text = shown(&report);
    assert_eq!(text, shown(&linter.lint_cluster(sources)));
    assert_no_secret(&text, sources);
}

/// The report with all messages and fixes.
fn shown(report: &Report) -> String {
    let mut out = Vec::new();
    // Nothing fails that is written into memory.
    let _ = render::json(report, &mut out);
    String::from_utf8_lossy(&out).into_owned()
}

/// The text in these bytes, with one word in place of every secret.
fn read(data: &[u8]) -> Option<SourceFile> {
    let source = SourceFile::from_bytes("t", data.to_vec()).ok()?;
    let masked = masked_text(&source);
    let mut text = String::new();
    let mut is_in_secret = false;
    // A secret has a star for each of its bytes.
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
    Some(SourceFile::new("t", text))
}

/// Asserts that a text shows no secret of the sources. One that also stands where it is none may be shown.
fn assert_no_secret(shown: &str, sources: &[SourceFile]) {
    let is_secret = sources
        .iter()
        .all(|source| !masked_text(source).contains(SECRET));
    assert!(!is_secret || !shown.contains(SECRET), "{shown}");
}

/// A text after its fixes is still one, and has nothing left to fix.
pub fn fixes_converge(data: &[u8]) {
    let Some(source) = read(data) else { return };
    let linter = Linter::new(Config::default());
    let fixed = linter.fix(&source, Safety::Unsafe);
    if parse(&source).is_ok() {
        assert!(parse(&fixed.source).is_ok(), "{}", fixed.source.text());
    }
    let is_endless = |refusal: &FixRejection| matches!(refusal, FixRejection::Endless);
    if !fixed.refused.iter().any(|(_, why)| is_endless(why)) {
        let again = linter.fix(&fixed.source, Safety::Unsafe);
        assert_eq!(again.source.text(), fixed.source.text());
    }
    let shown = diff::unified(&source, &fixed.source, false);
    assert_no_secret(&shown, &[source, fixed.source]);
}

/// Fencing that is merged into a configuration changes nothing a second time, and leaves alone what is no fencing.
pub fn a_merge_keeps_what_is_there(data: &[u8]) {
    let Some(base) = read(data) else { return };
    let uri = "qemu+ssh://root@hypervisor/system";
    let Ok(spec) = Spec::new(uri, ["a", "b"], Encryption::Required) else {
        return;
    };
    let merged = match generate(&spec, &ClusterContext::of(&base)) {
        Ok(merged) => merged,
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
        others(&before.cib).eq(others(&after.cib)),
        "{}",
        result.text()
    );
    assert!(
        before.cib.nodes().eq(after.cib.nodes()),
        "{}",
        result.text()
    );
    if let Ok(again) = generate(&spec, &ClusterContext::of(&result)) {
        assert_eq!(again.configuration, result.text());
    }
}

/// The resources without fence devices in them.
fn others<'a, 'c>(cib: &'a Cib<'c>) -> impl Iterator<Item = &'a Resource<'c>> {
    let fences = |it: &&Resource<'_>| {
        let classes = it.primitives().filter_map(|it| it.class.as_ref());
        classes.into_iter().any(|class| class.as_str() == "stonith")
    };
    cib.resources().filter(move |it| !fences(it))
}

/// What stands in a value: a URI, lists and maps of hosts, delays, dates, patterns and paths. What is said of a part of it is
/// said of a place within it.
pub fn a_value_is_read(data: &[u8]) {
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
