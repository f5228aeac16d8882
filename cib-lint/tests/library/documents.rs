//! Guides, scripts, playbooks and templates.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use cib_lint::{Config, Linter, Report};
use cib_model::SourceFile;
use cib_model::input::Translation;
use cib_model::secrets::masked_text;
use cib_rules::Severity;
use cib_tests::sample_size::sweep_size;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

/// Returns the names and texts of the samples, in which `«` and `»` mark each error and warning.
fn samples() -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/fixtures/documents");
    let files = fs::read_dir(folder).into_iter().flatten().flatten();
    let read = |file: fs::DirEntry| {
        Some((
            file.file_name().into_string().ok()?,
            fs::read_to_string(file.path()).ok()?,
        ))
    };
    let mut samples: Vec<_> = files.filter_map(read).collect();
    samples.sort();
    assert!(samples.len() > 5);
    samples
}

fn unmarked(text: &str) -> String {
    text.replace(['«', '»'], "")
}

fn lint(source: &SourceFile) -> Report {
    Linter::new(Config::default())
        .review(std::slice::from_ref(source))
        .report
}

/// Returns the messages for the parts of a file that are not read.
fn unread(name: &str, text: &str) -> Vec<String> {
    let translation = Translation::of(&SourceFile::new(name, text));
    let errors = translation.iter().flat_map(Translation::unread);
    errors.map(|it| it.message.clone()).collect()
}

#[test]
fn findings_are_at_the_marks() {
    let mut wrong = String::new();
    for (name, marked) in samples() {
        let expected: Vec<_> = marked
            .split('«')
            .skip(1)
            .filter_map(|it| it.split('»').next())
            .collect();
        let text = unmarked(&marked);
        for text in [format!("\u{feff}{}", text.replace('\n', "\r\n")), text] {
            let source = SourceFile::new(name.as_str(), text);
            let report = lint(&source);
            let findings = report
                .findings()
                .filter(|it| it.severity >= Severity::Warning);
            let found: Vec<_> = findings.map(|it| source.slice(it.primary.span)).collect();
            if found != expected {
                writeln!(wrong, "{name}: {found:?}").unwrap();
            }
        }
    }
    assert_eq!(wrong, "");
}

#[test]
fn secrets_remain_masked() {
    for (name, marked) in samples() {
        let source = SourceFile::new(name.as_str(), unmarked(&marked));
        let shown = format!("{}{:?}", masked_text(&source), lint(&source));
        assert!(!shown.contains("Quagga7"), "{name}");
    }
}

#[test]
fn mostly_unreadable_block_has_one_error() {
    let block = |valid: usize| {
        let valid = (0..valid).fold(String::new(), |all, it| {
            all + &format!("pcs tag create t{it} a\n")
        });
        format!(
            "```\npcs resource add a b\npcs resource add c d\npcs resource add e f\n{valid}```\n"
        )
    };
    assert_eq!(
        [1, 4].map(|valid| unread("a.md", &block(valid)).len()),
        [1, 3]
    );
}

#[test]
fn only_certain_commands_are_duplicates() {
    let twice = "pcs resource create a systemd:a\npcs resource create a systemd:b\n";
    assert_eq!(
        ["a.sh", "a.md"].map(|name| unread(name, twice).len()),
        [1, 0]
    );
    let guide = Translation::of(&SourceFile::new("a.md", twice)).unwrap();
    assert!(guide.ambiguity().is_some());
}

#[test]
fn conflict_within_one_example_is_reported() {
    let text = "```\npcs constraint order a then b\npcs constraint order b then a\n```\n";
    let create = "```\npcs resource create a systemd:a\npcs resource create b systemd:b\n```\n";
    let report = lint(&SourceFile::new("a.md", format!("{create}{text}")));
    assert!(report.findings().any(|it| it.rule.id == "ordering-loop"));
}

#[test]
fn limits_give_a_clear_refusal() {
    let call = "pcs property set a=b";
    let documents = (0..10).fold(call.to_owned(), |inner, it| {
        format!("sh <<E{it}\n{inner}\nE{it}")
    });
    let branches = format!(
        "{{% if a %}}{}{{% endif %}}\n{call}\n",
        "{% elif b %}".repeat(40)
    );
    let items = format!(
        "- shell: 'true {{{{ item }}}} #{}'\n  loop: [{}]\n",
        "x".repeat(9000),
        "a,".repeat(120)
    );
    for (name, text, problem) in [
        ("a.sh", documents, "nested more than 8"),
        ("a.j2", branches, "more than 32"),
        ("a.yml", items, "more than 1 MiB"),
        (
            "a.yml",
            format!("{}shell: {call}", "- ".repeat(100)),
            "nested more than 64",
        ),
        ("a.yml", format!("- shell: '{call}\n"), "invalid YAML"),
    ] {
        let errors = unread(name, &text);
        assert!(
            errors.iter().any(|it| it.contains(problem)),
            "{problem}: {errors:?}"
        );
    }
}

#[test]
fn aliases_do_not_multiply_commands() {
    let mut text = "a0: &a0\n  shell: pcs property set a=b\n".to_owned();
    for level in 1..40 {
        writeln!(text, "a{level}: &a{level} [*a{0}, *a{0}]", level - 1).unwrap();
    }
    assert!(
        Translation::of(&SourceFile::new("a.yml", text)).is_some_and(|it| it.unread().is_empty())
    );
}

/// Inserts syntax into the samples, deletes parts of them, and reads them under the name of any sample.
#[test]
fn damaged_documents_keep_spans_in_bounds() {
    const TOKENS: [&str; 28] = [
        "\"", "'", "`", "\\", "\\\n", "\n", "\r", "\t", "é", "“", "$", "$(", "${", "(", ")", "<",
        "<<", ">", "{{", "}}", "{%", "%}", "<%", "```\n", "#", "&", ": ", "*",
    ];
    let (names, texts): (Vec<_>, Vec<_>) = samples().into_iter().unzip();
    let edits = prop::collection::vec((any::<Index>(), 0..12_usize, select(&TOKENS[..])), 1..6);
    let inputs = (any::<Index>(), any::<Index>(), any::<bool>(), edits);
    let config = ProptestConfig {
        cases: sweep_size(400),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let random = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let result = TestRunner::new_with_rng(config, random).run(
        &inputs,
        |(name, sample, is_renamed, edits)| {
            let mut text: Vec<_> = unmarked(&texts[sample.index(texts.len())])
                .chars()
                .collect();
            for (at, deleted, token) in edits {
                let at = at.index(text.len());
                text.splice(at..text.len().min(at + deleted), token.chars());
            }
            let name = &names[if is_renamed { name } else { sample }.index(names.len())];
            let source = SourceFile::new(name.as_str(), String::from_iter(text));
            let Some(translation) = Translation::of(&source) else {
                return Ok(());
            };
            let mut spans: Vec<_> = translation
                .unread()
                .iter()
                .chain(translation.ignored())
                .map(|it| it.span)
                .collect();
            for configuration in std::iter::once(&translation).chain(translation.alternatives()) {
                let parsed = configuration.parse().unwrap();
                spans.extend(
                    parsed
                        .cib
                        .primitives()
                        .filter_map(|it| configuration.original(it.place.whole)),
                );
            }
            prop_assert!(
                spans
                    .iter()
                    .all(|it| source.text().get(it.range()).is_some()),
                "{}",
                source.text()
            );
            prop_assert_eq!(masked_text(&source).len(), source.text().len());
            Ok(())
        },
    );
    assert_eq!(result.err().map(|error| error.to_string()), None);
}
