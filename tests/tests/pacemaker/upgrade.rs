//! Compares the rules of the category `upgrade` with `cibadmin --upgrade`.
//!
//! Elements are matched by id, or by path if they have none. An element is changed if its name, attributes or parent
//! differ, and dropped if it is gone. The comparison ignores element order, `<cib>` itself, whose version every change
//! raises, and new elements, such as the sets that cibadmin creates for moved pairs.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use cib_lint::{Config, Linter, Report};
use cib_model::{SourceFile, Span, Version, facts, parse};
use cib_rules::{ALL, Category, Rule};
use cib_tests::cib_file::CibFile;
use cib_tests::lint::ReportOnly as _;
use cib_tests::release::DEBIAN_12;
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use cib_tests::{corpus, pacemaker_release};
use roxmltree::{Document, Node};

/// Elements whose `id` refers to another element.
const REFERENCES: [&str; 4] = ["resource_ref", "obj_ref", "role", "role_ref"];

/// A fixture that no upgrade changes.
const CURRENT_FIXTURE: &str = "3.9-nothing-to-do.xml";

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/upgrade")
}

/// Returns the file names of the fixtures, each of which starts with its schema version.
fn fixtures() -> BTreeSet<String> {
    let files = fs::read_dir(folder()).unwrap();
    let name =
        |file: std::io::Result<fs::DirEntry>| file.unwrap().file_name().into_string().unwrap();
    files.map(name).collect()
}

fn fixture(name: &str) -> SourceFile {
    let text = fs::read_to_string(folder().join(name)).unwrap();
    SourceFile::new(name, text)
}

fn lint(source: &SourceFile, target: Version) -> Report {
    let mut config = Config::default();
    config
        .rules
        .retain(|rule| rule.category == Category::Upgrade);
    config.target = Some(target);
    Linter::new(config).report_only(std::slice::from_ref(source))
}

/// The parts of an element that are compared.
#[derive(Debug, PartialEq, Eq)]
struct Element {
    tag: String,
    attributes: BTreeMap<String, String>,
    parent: String,
}

/// Returns an element's id, or else its path: the parent's key, the tag, and its index among siblings with that tag.
fn key(node: Node<'_, '_>) -> String {
    let tag = node.tag_name().name();
    if let Some(id) = node.attribute("id").filter(|_| !REFERENCES.contains(&tag)) {
        return format!("#{id}");
    }
    let Some(parent) = node.parent_element() else {
        return tag.to_owned();
    };
    let earlier = node.prev_siblings().skip(1);
    let number = earlier.filter(|sibling| sibling.has_tag_name(tag)).count();
    format!("{}/{tag}[{number}]", key(parent))
}

fn elements<'d, 'a>(document: &'d Document<'a>) -> Vec<(Node<'d, 'a>, String, Element)> {
    let below_root = document.descendants().filter(Node::is_element).skip(1);
    let read = |node: Node<'d, 'a>| {
        let attributes = node.attributes();
        let element = Element {
            tag: node.tag_name().name().to_owned(),
            attributes: attributes
                .map(|a| (a.name().to_owned(), a.value().to_owned()))
                .collect(),
            parent: node.parent_element().map_or_default(key),
        };
        (node, key(node), element)
    };
    below_root.map(read).collect()
}

/// An element that an upgrade changes or drops.
struct ChangedElement {
    what: String,
    /// The span in which a finding must be: the start tag of a changed element, or all of a dropped one.
    place: Span,
}

fn changed_elements(before: &str, after: &str) -> Vec<ChangedElement> {
    let (before, after) = (
        Document::parse(before).unwrap(),
        Document::parse(after).unwrap(),
    );
    let kept: BTreeMap<_, _> = elements(&after)
        .into_iter()
        .map(|(_, key, element)| (key, element))
        .collect();
    let mut losses = Vec::new();
    for (node, key, element) in elements(&before) {
        let all = node.range();
        let (verb, end) = match kept.get(&key) {
            Some(now) if *now == element => continue,
            Some(_) => (
                "changes",
                node.first_child()
                    .map_or(all.end, |child| child.range().start),
            ),
            None => ("drops", all.end),
        };
        let place = Span::new(
            u32::try_from(all.start).unwrap(),
            u32::try_from(end).unwrap(),
        );
        losses.push(ChangedElement {
            what: format!("{verb} <{}> {key}", element.tag),
            place,
        });
    }
    losses
}

/// Asserts that every change by the upgrade is reported, and that no reported rewrite is false.
fn assert_changes_are_reported(name: &str) {
    let source = fixture(name);
    let schema = format!("pacemaker-{}", name.split('-').next().unwrap());
    let valid = tools::relax_ng(source.text(), &schema).unwrap();
    assert_eq!(valid.code, 0, "{name}: {}", valid.stderr);

    let file = CibFile::with(source.text().as_bytes()).unwrap();
    let ran = file.upgrade().unwrap();
    assert_eq!(ran.code, 0, "{name}: {}", ran.stderr);
    let after = file.text().unwrap();
    let newest = facts::newest_schema(pacemaker_release())
        .unwrap()
        .validate_with;
    assert!(
        after.contains(&format!("validate-with=\"{newest}\"")),
        "{name}: {after}"
    );
    let losses = changed_elements(source.text(), &after);
    assert!(
        !losses.is_empty(),
        "{name}: an upgrade that changes nothing shows nothing"
    );

    let report = lint(&source, pacemaker_release());
    let mut places = Vec::new();
    for finding in report.findings() {
        places.push(finding.primary.span);
        places.extend(finding.related.iter().map(|related| related.span));
    }
    let unsaid: Vec<_> = losses
        .iter()
        .filter(|loss| !places.iter().any(|place| loss.place.contains(*place)))
        .map(|loss| &loss.what)
        .collect();
    assert!(unsaid.is_empty(), "{name}: cibadmin {unsaid:#?}");
    for finding in report.findings() {
        let is_lost = losses
            .iter()
            .any(|loss| loss.place.contains(finding.primary.span));
        // The comparison ignores the order of elements.
        let says_so =
            finding.message.contains("the upgrade") && !finding.message.contains("their order");
        assert!(
            is_lost || !says_so,
            "{name}: cibadmin does not: {}",
            finding.message
        );
    }
}

fn require_tools(what: &str) -> bool {
    require(what, &[Tool::Cibadmin, Tool::Xmllint, Tool::Schemas])
}

#[test]
#[ignore = "offline: needs cibadmin, Pacemaker's schemas and xmllint"]
fn reports_everything_that_cibadmin_changes() {
    if !require_tools("rules about upgrades against cibadmin --upgrade") {
        return;
    }
    let names = fixtures();
    let old = names.iter().filter(|name| **name != CURRENT_FIXTURE);
    assert!(old.clone().count() >= 10, "{names:?}");
    for name in old {
        assert_changes_are_reported(name);
    }
}

/// The rules iterate over sets through their owners, so a set that is missed there would be skipped silently.
#[test]
fn model_visits_every_set() {
    const SETS: [&str; 4] = [
        "cluster_property_set",
        "meta_attributes",
        "instance_attributes",
        "utilization",
    ];
    let fixtures = fixtures().into_iter().map(|name| folder().join(name));
    let corpus = corpus::files("sets of real configurations")
        .unwrap()
        .unwrap_or_default();
    for path in fixtures.chain(corpus.into_iter().map(|file| file.path)) {
        let source =
            SourceFile::from_bytes(path.display().to_string(), fs::read(&path).unwrap()).unwrap();
        let document = Document::parse(source.text()).unwrap();
        let mut below = document.descendants();
        let configuration = below
            .find(|node| node.has_tag_name("configuration"))
            .unwrap();
        let is_set = |node: &Node<'_, '_>| SETS.contains(&node.tag_name().name());
        let written = configuration.descendants().filter(is_set).count();
        let held = parse(&source).unwrap().cib.scoped_sets().len();
        assert_eq!(held, written, "{}", source.name());
    }
}

#[test]
fn current_document_has_no_upgrade_findings() {
    let source = fixture(CURRENT_FIXTURE);
    let report = lint(&source, DEBIAN_12);
    let reported: Vec<_> = report.findings().map(|finding| &finding.message).collect();
    assert!(reported.is_empty(), "{reported:#?}");
}

#[test]
#[ignore = "offline: needs cibadmin, Pacemaker's schemas and xmllint"]
fn upgrade_keeps_current_document() {
    let source = fixture(CURRENT_FIXTURE);
    if require_tools("a document with nothing old against cibadmin --upgrade") {
        let file = CibFile::with(source.text().as_bytes()).unwrap();
        assert_eq!(file.upgrade().unwrap().code, 0);
        let losses = changed_elements(source.text(), &file.text().unwrap());
        assert!(
            losses.is_empty(),
            "{:?}",
            losses.iter().map(|loss| &loss.what).collect::<Vec<_>>()
        );
    }
}

#[test]
fn upgrade_rules_are_silent_without_target() {
    for name in &fixtures() {
        let mut config = Config::default();
        config
            .rules
            .retain(|rule| rule.category == Category::Upgrade);
        assert!(config.rules.len() > 20 && config.rules.len() < ALL.len());
        // A deprecated agent parameter is reported even without an upgrade target.
        let is_of_now = |rule: &Rule| rule.id == "parameter-deprecated";
        let report = Linter::new(config).report_only(&[fixture(name)]);
        let mut findings = report.findings();
        assert!(findings.all(|finding| is_of_now(finding.rule)), "{name}");
    }
}

/// Edits must be in bounds, sorted and non-overlapping, and no finding may be reported twice.
#[test]
#[ignore = "corpus: needs the corpus"]
fn upgrade_findings_on_corpus_are_well_formed() {
    let files = corpus::files("upgrades of real configurations")
        .unwrap()
        .unwrap_or_default();
    for file in files {
        let name = file.path.display().to_string();
        let source = SourceFile::from_bytes(name, file.bytes).unwrap();
        let report = lint(&source, Version::new(3, 0, 0));
        let mut seen = BTreeSet::new();
        for finding in report.findings() {
            let span = finding.primary.span;
            assert!(
                source.text().get(span.range()).is_some(),
                "{}: {finding:?}",
                source.name()
            );
            let once = seen.insert((finding.rule.id, span, finding.message.clone()));
            assert!(once, "{}: twice: {finding:?}", source.name());
            let edits = finding.fix.iter().flat_map(|fix| &fix.edits);
            let mut done = 0;
            for edit in edits {
                assert!(edit.span.start() >= done, "{}: {finding:?}", source.name());
                assert!(
                    source.text().get(edit.span.range()).is_some(),
                    "{}: {finding:?}",
                    source.name()
                );
                done = edit.span.end();
            }
        }
    }
}

/// Returns a CIB with this schema, options, resources and further sections.
fn document(schema: &str, options: &str, resources: &str, more: &str) -> String {
    format!(
        r#"<cib validate-with="{schema}" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config><cluster_property_set id="s">{options}</cluster_property_set></crm_config><nodes/><resources>{resources}</resources><constraints/>{more}</configuration><status/></cib>"#
    )
}

/// If `crm_verify` reports that the cluster cannot use the document, cib-lint must report an error.
#[test]
#[ignore = "offline: needs crm_verify"]
fn impossible_upgrade_is_an_error() {
    if !require("refused upgrades against crm_verify", &[Tool::CrmVerify]) {
        return;
    }
    let fencing = r#"<nvpair id="se" name="stonith-enabled" value="false"/>"#;
    let agent = format!(r#"{fencing}<nvpair id="na" name="notification-agent" value="/x"/>"#);
    let acls = |right: &str| {
        format!(
            r#"<acls><acl_role id="r">{right}</acl_role><acl_user id="alice"><role_ref id="r"/></acl_user></acls>"#
        )
    };
    let permission = |of: &str| {
        format!(
            r#"<acls><acl_role id="r"><acl_permission id="w" kind="read" reference="{of}"/></acl_role></acls>"#
        )
    };
    let device = |id: &str, pair: &str| {
        format!(
            r#"<primitive id="{id}" class="stonith" type="fence_xvm"><instance_attributes id="{id}-i">{pair}</instance_attributes></primitive>"#
        )
    };
    let mapped = device("f", r#"<nvpair id="map" name="pcmk_arg_map" value="a:b"/>"#);
    let shared = device("g", r#"<nvpair id-ref="map"/>"#);
    let (old, newer) = ("pacemaker-1.2", "pacemaker-2.10");
    let tag = |of: &str| format!(r#"<tags><tag id="t"><obj_ref id="{of}"/></tag></tags>"#);
    let user = document(old, fencing, "", &acls(r#"<write id="w" ref="alice"/>"#));
    for (is_refused, text) in [
        (true, user),
        (
            false,
            document(old, fencing, "", &acls(r#"<write id="w" xpath="/cib"/>"#)),
        ),
        (true, document(newer, &agent, "", &permission("na"))),
        (false, document(newer, &agent, "", &permission("se"))),
        (true, document(newer, &agent, "", &tag("na"))),
        (false, document(newer, &agent, "", &tag("se"))),
        (
            true,
            document(newer, fencing, &format!("{mapped}{shared}"), ""),
        ),
        (false, document(newer, fencing, &mapped, "")),
        (
            true,
            document(
                newer,
                fencing,
                r#"<primitive id="x" class="ocf" provider="y"/>"#,
                "",
            ),
        ),
        (true, document("pacemaker-9.9", fencing, "", "")),
        (true, document("pacemaker-1.1", fencing, "", "")),
    ] {
        let ran = tools::crm_verify(&*text).unwrap();
        let unusable =
            ran.stderr.contains("NOT be able to use") || ran.stderr.contains("not valid");
        assert_eq!(unusable, is_refused, "{text}: {ran:?}");
        let report = lint(&SourceFile::new("cib.xml", text), DEBIAN_12);
        let mut refused = report.findings();
        let reported = refused.any(|finding| finding.rule.id == "upgrade-refused");
        assert_eq!(reported, is_refused, "{report:?}");
    }
}

/// Nothing is transformed if the document is already valid under the next schema, or declares no schema.
#[test]
#[ignore = "offline: needs cibadmin, Pacemaker's schemas and xmllint"]
fn claims_no_transformation_that_does_not_happen() {
    if !require_tools("documents that no upgrade transforms") {
        return;
    }
    let stickiness = r#"<primitive id="a" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="m"><nvpair id="n" name="resource-failure-stickiness" value="-INFINITY"/></meta_attributes></primitive>"#;
    let policy = r#"<nvpair id="n" name="no_quorum_policy" value="freeze"/>"#;
    for text in [
        document("pacemaker-2.10", "", stickiness, ""),
        document("none", policy, "", ""),
    ] {
        let file = CibFile::with(text.as_bytes()).unwrap();
        assert_eq!(file.upgrade().unwrap().code, 0);
        let losses = changed_elements(&text, &file.text().unwrap());
        assert_eq!(losses.len(), 0, "{text}");
        let report = lint(&SourceFile::new("cib.xml", text), DEBIAN_12);
        let reported: Vec<_> = report.findings().map(|finding| &finding.message).collect();
        assert!(!reported.is_empty());
        assert!(
            !reported
                .iter()
                .any(|reported| reported.contains("the upgrade")),
            "{reported:?}"
        );
    }
}
