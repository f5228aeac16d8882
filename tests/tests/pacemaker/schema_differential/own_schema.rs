//! Validates real configurations against their own declared schema.

use std::collections::BTreeMap;

use cib_model::facts::Schema;
use cib_model::{SourceFile, parse};
use cib_tests::corpus;

use crate::schema_differential::{installed_schemas, verdict};

#[test]
#[ignore = "corpus: needs Pacemaker's schemas, xmllint and the corpus"]
fn validator_agrees_with_libxml2_on_corpus() {
    let what = "real configurations under their own schema";
    let Some(schemas) = installed_schemas(what) else {
        return;
    };
    let mut by_label: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for file in corpus::files(what).unwrap().unwrap_or_default() {
        let text = String::from_utf8(file.bytes).unwrap();
        by_label.entry(label(&text)).or_default().push(text);
    }
    for (label, texts) in by_label {
        let is_meant = |schema: &&&'static Schema| schema.validate_with == label;
        let Some(schema) = schemas.iter().find(is_meant) else {
            println!("{label:16} {:>4}, judged by nobody", texts.len());
            continue;
        };
        let libxml2 = verdict::libxml2(&texts, schema);
        let valid = libxml2.iter().filter(|verdict| verdict.is_valid).count();
        println!("{label:16} {:>4}, valid {valid:>4}", texts.len());
        for (text, libxml2) in texts.iter().zip(libxml2) {
            let ours = verdict::ours(text, schema);
            assert_eq!(
                ours.is_valid, libxml2.is_valid,
                "{text}\nlibxml2: {}\nwe: {}",
                libxml2.messages, ours.messages
            );
        }
    }
}

/// Returns the document's `validate-with`, or an empty string if it has none.
fn label(text: &str) -> String {
    let source = SourceFile::new("document", text);
    let label = parse(&source).unwrap().cib.validate_with;
    label.map_or_else(String::new, |label| label.as_str().to_owned())
}
