//! Tests what the formats omit, the JSON plan, and the running time for large bases.

use cib_gen::{ClusterContext, Format};
use cib_model::SourceFile;
use cib_tests::text::Assertions as _;

use crate::bases::{self, MONITOR, ON, cib, device, generate, nodes, output, spec};
use crate::formats::{TICKET, VIP, emit_change, merge_cases};

#[test]
fn formats_omit_status_and_unchanged_resources() {
    let base = cib([ON, &nodes(&["a", "b"]), VIP, TICKET]);
    let base = bases::with_status(
        &base,
        r#"<node_state id="0" uname="a" in_ccm="true" crmd="online"/>"#,
    );
    let source = SourceFile::new("base", base.as_str());
    for format in [
        Format::Configuration,
        Format::Patch,
        Format::Crmsh,
        Format::Pcs,
    ] {
        let text = output(format, &spec(&["a", "b"]), &ClusterContext::of(&source)).unwrap();
        text.assert_lacks("node_state");
        let is_whole = format == Format::Configuration;
        assert_eq!(text.contains("vip"), is_whole, "{text}");
    }
}

#[test]
fn json_plan_matches_schema_without_secrets() {
    let schema = include_str!("../../../../docs/reference/schemas/plan-v1.schema.json");
    let schema = serde_json::from_str(schema).unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();
    for (base, spec) in merge_cases(cib([""; 4])) {
        let source = SourceFile::new("base", base.as_str());
        for base in [None, Some(&source)] {
            let context = ClusterContext {
                base,
                ..ClusterContext::default()
            };
            let generated = generate(&spec, &context).unwrap();
            let text = output(Format::Json, &spec, &context).unwrap();
            let value: serde_json::Value = serde_json::from_str(&text).unwrap();
            let errors: Vec<_> = validator.iter_errors(&value).collect();
            assert!(errors.is_empty(), "{text}\n{errors:?}");
            text.assert_lacks("it's");
            assert_eq!(
                value["devices"].as_array().unwrap().len(),
                generated.plan.devices.len()
            );
        }
    }
}

#[test]
fn new_device_in_large_base_gives_short_output() {
    let size = 5_000;
    let base = cib_tests::large_cib::cib(size);
    assert!(base.len() > 500 * size, "{}", base.len());
    let after = base.replacen(
        "</resources>",
        &format!(
            "{}</resources>",
            device("new", &[("hostlist", "a")], MONITOR)
        ),
        1,
    );
    for format in [Format::Patch, Format::Crmsh, Format::Pcs] {
        let text = emit_change(&base, &after, format).unwrap();
        assert!(text.len() < 2000, "{text}");
    }
}
