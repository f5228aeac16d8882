//! `cib-lint export`.

use std::collections::BTreeSet;

use cib_model::{SourceFile, parse};
use cib_tests::corpus;
use cib_tests::differences::Differences;
use cib_tests::release::pacemaker_version;
use cib_tests::run::Invocation;
use cib_tests::sample_size::{one_in, sample_or_full};
use cib_tests::skip::require;
use cib_tests::text::Assertions as _;
use cib_tests::tools::Tool;
use serde_json::{Value, json};

use crate::settings::own_checks::{CLUSTER, schema};
use crate::support::sandbox::Sandbox;

/// Defaults with rules about agents and operations.
const DEFAULTS: &str = r#"<cib validate-with="pacemaker-3.4" epoch="1" admin_epoch="0" num_updates="0"><configuration><crm_config/><nodes/>
<resources>
<primitive id="a" class="ocf" provider="heartbeat" type="Dummy"><operations>
  <op id="a1" name="monitor" interval="10s"/><op id="a2" name="stop" interval="0"/></operations></primitive>
<group id="g"><primitive id="b" class="ocf" provider="heartbeat" type="Dummy"/></group>
</resources><constraints/>
<rsc_defaults>
<meta_attributes id="r1" score="2"><rule id="r1r" score="0"><rsc_expression id="r1e" class="ocf" provider="heartbeat" type="Dummy"/></rule>
  <nvpair id="r1p" name="priority" value="7"/></meta_attributes>
<meta_attributes id="r2" score="1"><nvpair id="r2p" name="priority" value="3"/></meta_attributes>
</rsc_defaults>
<op_defaults><meta_attributes id="o1"><rule id="o1r" score="0"><op_expression id="o1e" name="monitor" interval="10"/></rule>
  <nvpair id="o1p" name="timeout" value="1min"/></meta_attributes></op_defaults>
</configuration><status/></cib>"#;

fn export(text: &str) -> Value {
    let result = Sandbox::new(&[]).feed(&["export", "-"], text.as_bytes());
    assert_eq!(result.code, 0, "{}", result.stderr);
    let model = serde_json::from_str(&result.stdout).unwrap();
    jsonschema::validate(&schema("export-v1"), &model).unwrap();
    model
}

fn resource<'m>(model: &'m Value, id: &str) -> &'m Value {
    let mut resources = model["resources"].as_array().unwrap().iter();
    resources.find(|it| it["id"] == id).unwrap()
}

#[test]
fn values_have_their_source() {
    let model = export(CLUSTER);
    assert_eq!(
        resource(&model, "f1")["operations"][0]["meta"]["interval"],
        json!({ "value": "5min", "milliseconds": 300_000, "known": true, "source": "template", "from": "ipmi", "line": 3 })
    );
    let vip = resource(&model, "vip");
    assert_eq!(vip["parent"], "web");
    for (name, source) in [
        ("priority", "parent"),
        ("resource-stickiness", "rsc_defaults"),
        ("is-managed", "default"),
    ] {
        assert_eq!(vip["meta"][name]["source"], source);
    }
    let priority = &resource(&model, "night")["meta"]["priority"];
    assert_eq!(
        [&priority["value"], &priority["alternatives"][1]["number"]],
        [&Value::Null, &json!(9)]
    );
    assert_eq!(
        model["options"]["fencing-timeout"]["written_as"],
        "stonith-timeout"
    );
    assert_eq!(
        model["constraints"][1]["attributes"]["kind"]["value"],
        "Mandatory"
    );
    assert_eq!(model["fencing"][0]["devices"][0]["runs_on"], json!(["n2"]));
    assert_eq!(
        export(&format!("\u{feff}{}", CLUSTER.replace('\n', "\r\n"))),
        model
    );
}

#[test]
fn evaluates_rules_about_agents_and_operations() {
    let model = export(DEFAULTS);
    let priority = |id| &resource(&model, id)["meta"]["priority"]["number"];
    assert_eq!([priority("a"), priority("b"), priority("g")], [7, 7, 3]);
    let timeout = |at: usize| &resource(&model, "a")["operations"][at]["meta"]["timeout"]["value"];
    assert_eq!([timeout(0), timeout(1)], ["1min", "20s"]);
}

#[test]
fn masks_secrets_everywhere() {
    let text = "node 1: n1 attributes password=hunter1
primitive a Dummy params pin_passwd=31337 url=\"https://root:hunter2@host/\" meta secret=hunter3 \\
  op monitor interval=10s op_params password=hunter4
property api_key=hunter5\n";
    let model = export(text).to_string();
    model.assert_lacks("hunter");
    model.assert_lacks("31337");
}

#[test]
fn excerpt_has_no_defaults() {
    let model = export("pcs resource create vip IPaddr2 ip=$IP\n");
    let vip = resource(&model, "vip");
    assert_eq!([&model["options"], &vip["meta"]], [&json!({}); 2]);
    assert_eq!(
        [&vip["complete"], &vip["params"]["ip"]["known"]],
        [false; 2]
    );
}

/// Compares some values of a CIB with `crm_resource`. The names come from the CIB, so that an omitted value is noticed.
/// Returns the number of values and their first difference, or `None` if Pacemaker rejects the CIB.
fn compare(bytes: &[u8], per_kind: usize) -> Option<(usize, Option<String>)> {
    let sandbox = Sandbox::new(&[("cib.xml", bytes)]);
    let result = sandbox.run(&["export", "--pacemaker", pacemaker_version(), "cib.xml"]);
    let model: Value = serde_json::from_str(&result.stdout).unwrap();
    let source = SourceFile::from_bytes("cib.xml", bytes.to_vec()).unwrap();
    let parsed = parse(&source).unwrap();
    let sets = parsed.cib.scoped_sets().into_iter();
    let sets = sets.filter(|it| it.holder.is_resource() || it.holder.tag() == "rsc_defaults");
    let names = sets.flat_map(|held| {
        let key = if held.kind == cib_model::cib::SetKind::Meta {
            "meta"
        } else {
            "params"
        };
        held.set
            .pairs
            .iter()
            .filter_map(move |it| Some((key, it.name.as_ref()?.as_str())))
    });
    let names: BTreeSet<_> = names.collect();
    // Values that are set on the resource, inherited, and not set.
    let mut kinds = [Vec::new(), Vec::new(), Vec::new()];
    for resource in model["resources"].as_array().unwrap() {
        for &(key, name) in names
            .iter()
            .filter(|(key, _)| *key == "meta" || resource["kind"] == "primitive")
        {
            let value = &resource[key][name];
            let kind = match value["source"].as_str() {
                // `crm_resource` knows no old names, and prints invalid values.
                _ if value["known"] == false || !value["written_as"].is_null() => continue,
                Some("default") if !value["line"].is_null() => continue,
                None | Some("default" | "agent") => 2,
                Some("own") => 0,
                Some(_) => 1,
            };
            let text = value["value"].as_str();
            kinds[kind].push((resource["id"].as_str().unwrap(), key, name, text));
        }
    }
    let (mut compared, mut difference) = (0, None);
    for (kind, cases) in kinds.iter().enumerate() {
        for &(id, key, name, ours) in cases.iter().step_by(cases.len().div_ceil(per_kind).max(1)) {
            let call = Invocation::new("crm_resource").env("CIB_file", sandbox.path("cib.xml"));
            let call = call.args(["--resource", id, "--get-parameter", name]);
            let output = call
                .args((key == "meta").then_some("--meta"))
                .run()
                .unwrap();
            let is_unset = output.stderr.contains(&format!("'{name}' not found"));
            if output.code != 0 && !is_unset {
                continue;
            }
            let theirs = (!is_unset).then(|| output.stdout.strip_suffix('\n').unwrap_or_default());
            compared += 1;
            // `crm_resource` prints few of the defaults.
            if ours != theirs && !(kind == 2 && is_unset) {
                difference = Some(format!("{key} {name} of {id}: {ours:?}, not {theirs:?}"));
            }
        }
    }
    (compared > 0).then_some((compared, difference))
}

#[test]
#[expect(clippy::print_stderr, reason = "shows the size of the sample")]
#[ignore = "corpus: needs crm_resource and the corpus"]
fn values_match_crm_resource() {
    if !require("exported values", &[Tool::CrmResource]) {
        return;
    }
    let (mut differences, mut total) = (Differences::default(), [0, 0]);
    differences.add("defaults", compare(DEFAULTS.as_bytes(), 9).unwrap().1);
    let files = corpus::files("exported values")
        .unwrap()
        .unwrap_or_default();
    for file in one_in(80, &files, |file| file.name()) {
        if let Some((compared, difference)) = compare(&file.bytes, sample_or_full(2, 6)) {
            total = [total[0] + 1, total[1] + compared];
            differences.add(file.path.file_stem().unwrap().to_str().unwrap(), difference);
        }
    }
    eprintln!("compared {} values of {} CIBs", total[1], total[0]);
    differences.assert_known(&[]);
}
