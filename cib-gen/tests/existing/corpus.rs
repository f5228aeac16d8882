//! Merges into a corpus of real configurations, if one is available.

use cib_gen::{Encryption, Problem, Spec};
use cib_model::cluster::NodeKind;
use cib_model::{Cluster, SourceFile, parse};
use cib_tests::corpus;
use cib_tests::sample_size::sweep;

use crate::bases::forced;

#[test]
#[ignore = "corpus: needs the corpus"]
fn merge_into_real_configurations_is_idempotent() {
    let Some(files) = corpus::files("merges into real CIBs").unwrap() else {
        return;
    };
    let mut merged = 0;
    for file in sweep(&files, |file| file.name()) {
        let name = file.path.display().to_string();
        let Ok(source) = SourceFile::from_bytes(name.as_str(), file.bytes.clone()) else {
            continue;
        };
        let Ok(parsed) = parse(&source) else { continue };
        let cluster = Cluster::new(&parsed, None);
        let nodes = cluster.nodes().unwrap_or_default().iter();
        let nodes = nodes.filter(|node| node.kind != NodeKind::Guest);
        let nodes: Vec<_> = nodes.map(|node| node.name.to_string()).collect();
        let nodes = nodes.iter().map(String::as_str);
        // On Enterprise Linux, the agent is `fence_virsh`, which needs the key.
        let Ok(spec) = Spec::new(
            "lxc+ssh://root@h/?keyfile=/root/.ssh/id",
            nodes,
            Encryption::Required,
        ) else {
            continue;
        };
        let once = match forced(&spec, source.text()) {
            Ok(once) => once.generated,
            Err(error) => {
                let honest = matches!(
                    error.problem,
                    Problem::Foreign { .. }
                        | Problem::NotWhole(_)
                        | Problem::NobodyMayRun { .. }
                        | Problem::Masked
                        // An existing device has another host or domain for the node.
                        | Problem::WrongMachine { .. }
                        | Problem::DomainMissing { .. }
                );
                assert!(honest, "{name}: {error}");
                continue;
            }
        };
        merged += 1;
        let result = SourceFile::new(name.as_str(), once.document);
        let twice = forced(&spec, result.text()).unwrap().generated;
        assert_eq!(twice.edits, [], "{name}");
        assert_eq!(twice.configuration, result.text(), "{name}");
    }
    assert!(merged > 0, "none of {} was merged into", files.len());
}
