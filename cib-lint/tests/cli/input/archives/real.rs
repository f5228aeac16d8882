//! An archive created by the real `crm_report`.

use cib_tests::cluster::OneNodeCluster;

use super::findings;
use super::layouts::cib;

/// Creates an archive in a private directory, lints it, and then lints only the CIB from it.
const SCRIPT: &str = r#"set -e
cd /run/cib-tests
crm_report -S -M -C -f "$(date +%Y-%m-%d) 00:00:00" --dest report >report.log 2>&1 || { cat report.log >&2; exit 99; }
"$0" --exit-zero report.tar.bz2
echo ---
tar xjf report.tar.bz2
"$0" --exit-zero report/node-a/cib.xml.live
"#;

#[test]
#[ignore = "live: needs a cluster"]
fn real_crm_report_has_findings_of_its_cib() {
    let what = "an archive of crm_report";
    let nodes = "<node id=\"1\" uname=\"node1\"/><node id=\"2\" uname=\"node2\"/>";
    let Some(cluster) = OneNodeCluster::require(what, Some(&cib(5).replace(nodes, ""))) else {
        return;
    };
    let command = env!("CARGO_BIN_EXE_cib-lint");
    let ran = cluster.run("sh", &["-c", SCRIPT, command], "").unwrap();
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    let (archive, alone) = ran.stdout.split_once("---\n").unwrap();
    let archive = findings(archive);
    let mut alone = findings(alone);
    assert!(alone.len() > 3, "{alone:?}");
    let added = archive.iter().filter(|finding| {
        let same = alone.iter().position(|other| other == *finding);
        same.map(|at| alone.remove(at)).is_none()
    });
    let added: Vec<_> = added.collect();
    assert!(added.iter().all(|it| it.contains("corosync")), "{added:?}");
    assert!(alone.is_empty(), "{alone:?}");
    let words = "cib.xml.live`: the CIB of the running cluster";
    ran.assert_stderr_has(words);
}
