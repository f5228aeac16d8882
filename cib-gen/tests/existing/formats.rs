//! Applies each output format with the real tools.
//!
//! Tested with Pacemaker 2.1.5, crmsh 4.4.1 and pcs 0.11.5.

#![expect(
    clippy::unwrap_used,
    reason = "clippy sees tests only in the functions marked so, and this file is nothing else"
)]

mod changes;
mod patch;
mod pcs_releases;
mod plan;
mod summary;
mod versions;

use cib_gen::{ClusterContext, Encryption, Format, Problem, Spec};
use cib_model::internal::{
    Element, ElementPair, crm_script, known_release, pcs_script, render_patch,
};
use cib_model::{SourceFile, parse};
use cib_tests::cib_file::CibFile;
use cib_tests::run::{Invocation, RunOutput};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::{self, Tool};
use summary::{normalized, patch_operations};

use crate::bases::{
    MONITOR, ON, ban, cib, device, generate, generate_forced, nodes, option, output, reviewed_for,
    spec,
};
use crate::restrictive::{kdump_by_pattern, opt_in, with_default};

/// Returns the output of a merge for the installed Pacemaker. The bases name 2.1.5, whose form of patch 3.0.2 rejects.
fn output_for_installed(format: Format, spec: &Spec, base: &SourceFile) -> String {
    let mut reviewed = reviewed_for(format, spec, &ClusterContext::of(base)).unwrap();
    reviewed.generated.plan.version = cib_tests::pacemaker_release();
    String::from_utf8(reviewed.emit().unwrap()).unwrap()
}

/// Writes any change with the code behind a format. The error is the part of the change that the format cannot express.
pub(crate) fn emit_change(before: &str, after: &str, format: Format) -> Result<String, String> {
    let sources = [before, after].map(|text| SourceFile::new("cib.xml", text));
    let [before, after] = sources.each_ref().map(|source| parse(source).unwrap());
    let [old, new] = [&before, &after].map(|parsed| parsed.raw_configuration().unwrap_or_default());
    let root = ElementPair::new(Element::root(&old), Element::root(&new));
    let written = match format {
        Format::Crmsh => crm_script(root),
        Format::Pcs => pcs_script(root),
        _ => {
            let release = known_release(&before.cib, None).map(|_| cib_tests::pacemaker_release());
            render_patch(&before.cib, root, release)
        }
    };
    written.map_err(|error| error.what)
}

pub(crate) fn apply_patch(file: &CibFile, patch: &str) -> RunOutput {
    file.cibadmin(&["--patch", "--xml-pipe"], patch).unwrap()
}

pub(crate) fn apply_crmsh(file: &CibFile, definitions: &str) -> RunOutput {
    let home = tempfile::tempdir().unwrap();
    Invocation::new("crm")
        .args(["configure", "load", "update", "-"])
        .env("CIB_file", file.path())
        .env("HOME", home.path())
        .stdin(definitions)
        .run()
        .unwrap()
}

pub(crate) fn apply_pcs(file: &CibFile, script: &str) -> RunOutput {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("script");
    std::fs::write(&path, script).unwrap();
    Invocation::new("sh")
        .arg(&path)
        .arg("-f")
        .arg(file.path())
        .run()
        .unwrap()
}

pub(crate) const VIP: &str = r#"<!-- theirs --><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><!-- no ip yet --><meta_attributes id="vip-m"><nvpair id="vip-m-s" name="resource-stickiness" value="1"/></meta_attributes></primitive>"#;
pub(crate) const TICKET: &str = r#"<rsc_ticket id="t" rsc="vip" ticket="T"/>"#;

/// Returns pairs of a base and a specification to merge into it. `empty` is the base without any content.
pub(crate) fn merge_cases(empty: String) -> Vec<(String, Spec)> {
    let two = || {
        let guests = spec(&["a:a", "b:vm-b"])
            .to_toml()
            .replace("\"a:a\"", "{ node = 'a', domain = 'a', delay = '10s' }");
        crate::bases::parsed_spec(&guests).adopting()
    };
    let names = nodes(&["a", "b"]);
    let others = cib([ON, &names, VIP, TICKET]);
    let uri = ("hypervisor_uri", "lxc+ssh://root@other/");
    let old = [
        device(
            "fence-a",
            &[("hostlist", "a:old"), uri, ("pcmk_delay_base", "3s")],
            MONITOR,
        ),
        device("fence-b", &[("hostlist", "b:vm-b"), uri], ""),
    ];
    let off = option("cib-bootstrap-options", "stonith-enabled", "false");
    let changing = cib([
        &off,
        &names,
        &format!("{VIP}{}", old.concat()),
        &ban("fence-a", "a", "-INFINITY"),
    ]);
    let agents = r#"
[[hypervisor]]
uri = "qemu+ssh://root@h1/system"
agent = "fence_virsh"
parameters = { password = "it's \"a $b; `c`\\\\ <&>#", login_timeout = "7" }
guests = ["a"]
[[hypervisor]]
uri = "lxc+ssh://root@h2/?keyfile=/k&no_tty=1"
layout = "hypervisor"
guests = ["b", "c:vm-c"]
"#;
    let agents = Spec::from_toml(agents, Encryption::Required).unwrap();
    let three = cib(["", &nodes(&["a", "b", "c"]), "", ""]);
    let held = |base: &str| with_default(base, "target-role", "Stopped");
    vec![
        (held(&opt_in(&["a", "b"], VIP, "")), two()),
        (held(&changing), two()),
        (kdump_by_pattern(), spec(&["a", "b", "c"])),
        (empty, two()),
        (others, two()),
        (changing, two()),
        (three, agents),
    ]
}

#[test]
#[ignore = "offline: needs cibadmin, crm, fence-agents and pcs"]
fn all_formats_give_same_configuration() {
    let tools = [Tool::Cibadmin, Tool::Crm, Tool::Pcs, Tool::FenceVirsh];
    if !require("definitions for crmsh and scripts for pcs", &tools) {
        return;
    }
    for (base, spec) in merge_cases(CibFile::empty().unwrap().text().unwrap()) {
        let source = SourceFile::new("base", base.as_str());
        let generated = generate(&spec, &ClusterContext::of(&source)).unwrap();
        let text = |format| output_for_installed(format, &spec, &source);
        let file = || CibFile::with(base.as_bytes()).unwrap();

        let replaced = file();
        let ran = replaced.replace(text(Format::Xml)).unwrap();
        assert_eq!(ran.code, 0, "{ran:?}");
        let expected = normalized(&replaced.text().unwrap());

        let configured = file();
        let args = ["--replace", "--scope", "configuration", "--xml-pipe"];
        let ran = configured
            .cibadmin(&args, text(Format::Configuration))
            .unwrap();
        assert_eq!(ran.code, 0, "{ran:?}");
        assert_eq!(normalized(&configured.text().unwrap()), expected);

        let by_patch = file();
        let patch = text(Format::Patch);
        assert_eq!(
            patch_operations(&patch),
            patch_operations(&crm_diff(&base, &generated.document))
        );
        let ran = apply_patch(&by_patch, &patch);
        assert_eq!(ran.code, 0, "{ran:?}");
        assert_eq!(normalized(&by_patch.text().unwrap()), expected);

        let defined = file();
        let definitions = text(Format::Crmsh);
        let ran = apply_crmsh(&defined, &definitions);
        assert_eq!(ran.code, 0, "{definitions}\n{ran:?}");
        assert_eq!(
            normalized(&defined.text().unwrap()),
            expected,
            "{definitions}"
        );

        let commanded = file();
        let script = text(Format::Pcs);
        let ran = apply_pcs(&commanded, &script);
        assert_eq!(ran.code, 0, "{script}\n{ran:?}");
        assert_eq!(normalized(&commanded.text().unwrap()), expected, "{script}");
    }
}

#[test]
#[ignore = "offline: needs cibadmin and pcs"]
fn patch_and_pcs_apply_pruning() {
    if !require("pruning by patch and by pcs", &[Tool::Cibadmin, Tool::Pcs]) {
        return;
    }
    let names = ["a", "b", "c"];
    assert_pruning_applies(&cib([ON, &nodes(&names), VIP, ""]));
    assert_pruning_applies(&opt_in(&names, VIP, ""));
    assert_pruning_applies(&kdump_by_pattern());
}

/// Merges the guests `a`, `b` and `c` into the base, and then prunes `c` in each format.
fn assert_pruning_applies(base: &str) {
    let source = SourceFile::new("base", base);
    let three = generate(&spec(&["a", "b", "c"]), &ClusterContext::of(&source)).unwrap();
    let source = SourceFile::new("base", three.configuration.as_str());
    let pruning = spec(&["a", "b"]).pruning();
    let two = generate_forced(&pruning, &ClusterContext::of(&source)).unwrap();
    let expected = normalized(&two.document);
    two.document.assert_lacks("fence-c");
    for (format, run) in [
        (
            Format::Patch,
            apply_patch as fn(&CibFile, &str) -> RunOutput,
        ),
        (Format::Pcs, apply_pcs),
    ] {
        let text = output_for_installed(format, &pruning, &source);
        let file = CibFile::with(source.text().as_bytes()).unwrap();
        let ran = run(&file, &text);
        assert_eq!(ran.code, 0, "{text}\n{ran:?}");
        assert_eq!(normalized(&file.text().unwrap()), expected, "{text}");
    }
    let problem = output(Format::Crmsh, &pruning, &ClusterContext::of(&source))
        .unwrap_err()
        .problem;
    assert!(matches!(problem, Problem::NoWords { .. }), "{problem:?}");
}

pub(crate) fn crm_diff(before: &str, after: &str) -> String {
    let ran = tools::crm_diff(before.as_bytes(), after.as_bytes()).unwrap();
    ran.stdout
}
