//! Checks the complete clusters from vendor guides with `crm_verify`.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use cib_model::{Cluster, SourceFile, parse};
use cib_tests::skip::require;
use cib_tests::tools::{self, Tool};
use cib_tests::xml::ONLINE;

/// The guide that Pacemaker itself warns about, because its orders have a score instead of a kind.
const WARNED_OF: &str = "postgresql-pgsql.xml";

/// Adds a status in which all members are online and have quorum.
fn with_online_status(text: &str) -> String {
    let text = text.replacen("<status/>", "", 1);
    let source = SourceFile::new("cib.xml", text.as_str());
    let parsed = parse(&source).unwrap();
    let mut status = String::from("<status>");
    for node in Cluster::new(&parsed, None).cib.nodes() {
        let [id, name] = [&node.id, &node.uname].map(|it| it.as_ref().unwrap().as_str());
        write!(status, r#"<node_state id="{id}" uname="{name}" {ONLINE}/>"#).unwrap();
    }
    status.push_str("</status></cib>");
    let text = text.replacen("<cib ", r#"<cib have-quorum="1" "#, 1);
    text.replacen("</cib>", &status, 1)
}

#[test]
#[ignore = "offline: needs crm_verify"]
fn crm_verify_accepts_guide_clusters() {
    if !require(
        "clusters from guides, against crm_verify",
        &[Tool::CrmVerify],
    ) {
        return;
    }
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/healthy");
    let mut refused = Vec::new();
    for file in fs::read_dir(folder).unwrap() {
        let path = file.unwrap().path();
        if path.extension().is_some_and(|it| it == "xml") {
            let text = with_online_status(&fs::read_to_string(&path).unwrap());
            if tools::crm_verify(text).unwrap().code != 0 {
                refused.push(path.file_name().unwrap().to_str().unwrap().to_owned());
            }
        }
    }
    assert_eq!(refused, [WARNED_OF]);
}
