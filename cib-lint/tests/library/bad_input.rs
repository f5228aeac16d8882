//! Any input, however bad, gives a finding or a clear error in bounded time and memory.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

use cib_lint::render::{self, TerminalOptions};
use cib_lint::system::diff;
use cib_lint::{Config, Linter, Review, Safety};
use cib_model::SourceFile;
use cib_tests::corpus;
use cib_tests::extreme::Extreme;
use cib_tests::sample_size::{sample_or_full, sweep, sweep_size};
use proptest::prelude::*;

const MARKER: &str = "hunter2";

const WITH_SECRETS: &str = r#"<?xml version="1.0"?>
<cib validate-with="pacemaker-3.9" epoch="1"><configuration>
  <resources><primitive id="f" class="stonith" type="external/libvirt">
    <instance_attributes id="f-p">
      <nvpair id="f-1" name="hostlist" value="é:a,b"/>
      <nvpair id="f-2" name="hypervisor_uri" value="lxc+ssh://root:hunter2@h/"/>
      <nvpair value='hunter2' id="f-3" name="passwd"/>
      <nvpair id="f-4" name="p&#97;ssword" value="hunter2"/>
      <!-- <nvpair id="f-5" name="passwd" value="hunter2"/> -->
    </instance_attributes>
  </primitive></resources>
</configuration><status/></cib>
"#;

/// Renders a report in four formats, concatenated.
fn render_all(review: &Review, sources: &[SourceFile]) -> String {
    let mut out = Vec::new();
    let look = TerminalOptions {
        color: true,
        width: 80,
    };
    render::fancy_review(review, sources, look.into(), &mut out).unwrap();
    render::concise_review(review, &mut out).unwrap();
    render::json_review(review, &mut out).unwrap();
    render::sarif_review(review, sources, &mut out).unwrap();
    String::from_utf8(out).unwrap()
}

fn lint_and_render(text: &str) -> String {
    let source = SourceFile::new("cib.xml", text);
    let linter = Linter::new(Config::default());
    let mut review = linter.review(std::slice::from_ref(&source));
    let report = &mut review.report;
    // SARIF describes every rule that ran, which would take most of the time.
    let rule_ids: Vec<_> = report.findings().map(|finding| finding.rule.id).collect();
    report.rules.retain(|rule| rule_ids.contains(&rule.id));
    let mut shown = String::new();
    if report.findings().any(|finding| finding.fix.is_some()) {
        let fixed = linter.fix_in_cluster(&source, [], Safety::Unsafe).unwrap();
        shown = diff::unified(&source, &fixed.source, true);
    }
    shown + &render_all(&review, &[source])
}

#[test]
#[ignore = "slow: many combinations"]
fn extreme_documents_give_short_reports() {
    for extreme in Extreme::ALL {
        let report = lint_and_render(&extreme.document(extreme.large_size()));
        assert!(report.len() < 1_000_000, "{extreme:?}: {}", report.len());
    }
}

#[test]
fn truncation_never_panics_or_leaks_secret() {
    for end in (0..WITH_SECRETS.len()).filter(|end| WITH_SECRETS.is_char_boundary(*end)) {
        let report = lint_and_render(&WITH_SECRETS[..end]);
        assert!(!report.contains(MARKER), "at byte {end}: {report}");
        assert!(!report.contains("hunter"), "at byte {end}: {report}");
    }
}

/// Returns whether adding or removing a byte here makes the value no longer a secret: inside the parameter name, or
/// just before the password in a URI.
fn edit_unmarks_secret(at: usize) -> bool {
    let within = |part: &str, place: usize, length: usize| {
        WITH_SECRETS
            .match_indices(part)
            .any(|(start, _)| (start + place..=start + place + length).contains(&at))
    };
    within("\"passwd\"", 1, 6) || within("\"p&#97;ssword\"", 1, 12) || within("root:", 4, 0)
}

#[test]
#[ignore = "slow: many combinations"]
fn deleted_byte_never_leaks_secret() {
    for (at, c) in sweep(WITH_SECRETS.char_indices(), |(at, _)| at.to_string()) {
        let text = [&WITH_SECRETS[..at], &WITH_SECRETS[at + c.len_utf8()..]].concat();
        let report = lint_and_render(&text);
        let shows = report.contains("unter");
        assert!(
            !shows || edit_unmarks_secret(at),
            "without byte {at}: {report}"
        );
    }
}

#[test]
fn inserted_byte_never_leaks_secret() {
    let strays = ["<", "\"", "&", "\u{1}", "]]>"];
    for (number, (at, _)) in sweep(WITH_SECRETS.char_indices().enumerate(), |(number, _)| {
        number.to_string()
    }) {
        // Normally one stray character per position, in rotation. The exhaustive run tries all of them everywhere.
        let usual = [strays[number % strays.len()]];
        for stray in sample_or_full(&usual[..], &strays) {
            let text = [&WITH_SECRETS[..at], stray, &WITH_SECRETS[at..]].concat();
            let report = lint_and_render(&text);
            let halves = [MARKER, "hunte", "unter2"];
            let shows = halves.iter().any(|half| report.contains(half));
            assert!(
                !shows || edit_unmarks_secret(at),
                "{stray} at byte {at}: {report}"
            );
        }
    }
}

/// Mistyped URIs that contain a password.
const URIS_WITH_PASSWORDS: &[&str] = &[
    "lxc+ssh://root:hunter2@h/",
    "lxc+ssh//root:hunter2@h/",
    "lxc+ssh:/root:hunter2@h/",
    "lxc+ssh:///root:hunter2@h/",
    "lxc+ssh:////root:hunter2@h/",
    "lxc+tcp:root:hunter2@h/",
    "lxc:root:hunter2@h/",
    "lxc/ssh://root:hunter2@h/",
    "lxc+ssh;//root:hunter2@h/",
    "lxc ssh://root:hunter2@h/",
    "+ssh://root:hunter2@h/",
    "://root:hunter2@h/",
    "//root:hunter2@h/",
    "root:hunter2@h",
    "root:hunter2 @h",
    "root:a hunter2@h",
    "root:hunter2@h:22/",
    "lxc+shs://root:hunter2@h/",
    "lxd+ssh://root:hunter2@h/",
    "uml+ssh://root:hunter2@h/",
    "test+ssh://root:hunter2@h/",
    "lxc+ssh+x://root:hunter2@h/",
    "lxc+://root:hunter2@h/",
    "lxc+s_h://root:hunter2@h/",
    "lxc+unix://root:hunter2@h/",
    "lxc+ext://root:hunter2@h/",
    "lxc://root:hunter2@h/",
    "lxc://root:hunter2@node1/",
    "lxc+tcp://root:hunter2@127.0.0.1/x",
    "lxc+ssh://root:hunter2@/",
    "lxc+ssh://root:hunter2@h:x/",
    "lxc+ssh://root:hunter2@x@h/",
    "lxc+ssh://root:x@hunter2@h/",
    "lxc+ssh://root@x:hunter2@h/",
    "lxc+ssh://root:12/hunter2@h/x",
    "lxc+ssh://root:12?hunter2@h/x",
    "lxc+ssh://root:12#hunter2@h/x",
    "lxc://root:12/hunter2@h/x",
    "lxc+ssh://root:?hunter2@h/",
    "lxc+ssh://root:/hunter2/@h/",
    "lxc://root:x@hunter2/@h/",
    "qemu+ssh://root:x@hunter2/y@h/system",
    "lxc+ssh://root:[hunter2@h/",
    "lxc+ssh://[::1]:hunter2@h/",
    "lxc+ssh://root:%hunter2@h/",
    "lxc+ssh://root:é hunter2@h/",
    "lxc+ssh://root:&quot;hunter2@h/",
    "lxc+ssh://root:&lt;hunter2@h/",
    "lxc+ssh://root%3Ahunter2@h/",
    "lxc+ssh://root:hunter2%40h/",
    "lxc+ssh&#58;//root&#58;hunter2&#64;h/",
    "lxc+ssh://root:hunter2h/",
    "lxc+ssh://root@h/?password=hunter2",
    "lxc+ssh://root:x@h/?a=[b]&amp;password=hunter2",
    "qemu+ssh://root:1@h/system?passwd=hunter2",
];

#[test]
#[ignore = "slow: many combinations"]
fn mistyped_uri_never_leaks_password() {
    for uri in URIS_WITH_PASSWORDS {
        for quote in ['"', '\''] {
            let device = |node: &str| {
                format!(
                    "<primitive id='f-{node}' class='stonith' type='external/libvirt'><instance_attributes id='p-{node}'>
<nvpair id='l-{node}' name='hostlist' value='{node}'/>
<nvpair id='u-{node}' name='hypervisor_uri' value={quote}{uri}{quote} x=''/>
</instance_attributes></primitive>"
                )
            };
            let (first, second) = (device("node1"), device("node2"));
            let report = lint_and_render(&format!("<resources>{first}{second}</resources>"));
            // The unknown attribute makes sure that the line is shown.
            assert!(report.contains(" 3 │ "), "{uri}: {report}");
            assert!(!report.contains("hunte"), "{uri}: {report}");
            assert!(!report.contains("unter2"), "{uri}: {report}");
        }
    }
}

#[test]
#[ignore = "corpus: needs the corpus"]
fn truncated_real_cibs_never_panic() {
    let Some(files) = corpus::files("truncations of real CIBs").unwrap() else {
        return;
    };
    let texts: Vec<_> = files
        .iter()
        .filter_map(|file| Some((file.name(), std::str::from_utf8(&file.bytes).ok()?)))
        .collect();
    for (_, text) in sweep(&texts, |(name, _)| name.clone()) {
        lint_and_render(text);
    }
    let ten = texts.iter().step_by(texts.len().div_ceil(10).max(1));
    for (_, text) in sweep(ten, |(name, _)| name.clone()) {
        for end in (0..text.len())
            .step_by(sample_or_full(700, 100))
            .filter(|end| text.is_char_boundary(*end))
        {
            lint_and_render(&text[..end]);
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: sweep_size(500), ..ProptestConfig::default() })]

    #[test]
    fn random_bytes_never_panic(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
        if let Ok(source) = SourceFile::from_bytes("cib.xml", bytes) {
            lint_and_render(source.text());
        }
    }

    #[test]
    fn random_xml_fragments_never_panic(parts in proptest::collection::vec(xml_fragment(), 0..40)) {
        lint_and_render(&parts.concat());
    }
}

/// Generates a random fragment of XML syntax.
fn xml_fragment() -> impl Strategy<Value = String> {
    let words = [
        "<",
        ">",
        "/>",
        "</",
        "\"",
        "'",
        "=",
        "&",
        ";",
        "<!--",
        "-->",
        "<![CDATA[",
        "]]>",
        "<?",
        "?>",
        "\n",
        "\r\n",
        " ",
        "\t",
        "\u{feff}",
        "é",
        "漢",
        "\u{202e}",
        "cib",
        "resources",
        "nvpair",
        "name",
        "value",
        "passwd",
        "<cib>",
        "</cib>",
        "<resources>",
        "</resources>",
        "://u:p@",
        "<!DOCTYPE",
    ];
    prop_oneof![
        4 => proptest::sample::select(words.to_vec()).prop_map(str::to_owned),
        1 => ".{0,5}",
    ]
}
