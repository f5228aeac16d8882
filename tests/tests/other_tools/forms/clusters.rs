//! The clusters whose forms are compared.

use std::collections::HashSet;
use std::fs;
use std::path::{Path, PathBuf};

use cib_model::facts::Platform;
use cib_model::text::apply_edits;
use cib_model::{Cluster, SourceFile, Version, parse};
use cib_rules::ALL;
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::corpus::CorpusFile;
use cib_tests::release::downgrade;

use super::answer::is_core;
use crate::shown::without_status;

/// Every cluster that has run has this set. Without any option, the output of pcs looks truncated.
const OPTIONS: &str = r#"<crm_config><cluster_property_set id="cib-bootstrap-options">
<nvpair id="stack" name="cluster-infrastructure" value="corosync"/></cluster_property_set></crm_config>"#;

/// A whole cluster, without its status.
#[derive(Clone)]
pub(super) struct TestCluster {
    pub(super) name: String,
    pub(super) xml: String,
    /// The names and contents of the related files.
    pub(super) files: Vec<(&'static str, String)>,
    /// The release that all forms are checked for, because commands do not name it.
    pub(super) pacemaker: Version,
    /// The value of `--platform`, if it is given.
    pub(super) platform: Option<&'static Platform>,
    pub(super) members: Vec<String>,
}

impl TestCluster {
    /// Returns `None` if the document lists no nodes.
    pub(super) fn new(name: String, xml: &str, pacemaker: Option<Version>) -> Option<Self> {
        let source = SourceFile::new("cib.xml", without_status(xml));
        let parsed = parse(&source).ok()?;
        let cluster = Cluster::new(&parsed, pacemaker);
        let members = cluster.members().filter(|members| !members.is_empty())?;
        Some(Self {
            name,
            xml: source.text().to_owned(),
            files: Vec::new(),
            pacemaker: cluster.version,
            platform: None,
            members: members.iter().map(|node| node.name.to_string()).collect(),
        })
    }

    /// Returns the cluster with a `--platform` for its `dc-version`, which no command sets.
    pub(super) fn with_platform(&self) -> Self {
        let source = SourceFile::new("cib.xml", self.xml.as_str());
        let platform = Cluster::new(&parse(&source).unwrap(), None).platform();
        Self {
            platform,
            ..self.clone()
        }
    }

    /// Returns the cluster with the monitor that pcs adds to each primitive that has none.
    pub(super) fn with_monitors(&self) -> Self {
        let source = SourceFile::new("cib.xml", self.xml.as_str());
        let parsed = parse(&source).unwrap();
        let cluster = Cluster::new(&parsed, None);
        let mut edits = cluster.edits();
        for primitive in cluster.primitives() {
            if !cluster
                .operations(primitive)
                .iter()
                .any(|it| it.action() == "monitor")
            {
                let id = primitive.id();
                let monitor = format!(
                    r#"<operations><op id="{id}-added" name="monitor" interval="60s"/></operations>"#
                );
                edits.append(primitive.primitive.place, monitor);
            }
        }
        Self {
            xml: apply_edits(&self.xml, &edits.finish()),
            ..self.clone()
        }
    }

    /// Returns the cluster with the `corosync.conf` that `pcs cluster setup` writes, unless it has one.
    pub(super) fn with_corosync(&self) -> Self {
        let mut cluster = self.clone();
        if self.files.iter().any(|(name, _)| name.contains("corosync")) {
            return cluster;
        }
        let nodes = self.members.iter().zip(1..).map(|(name, id)| {
            format!("node {{\nring0_addr: {name}\nname: {name}\nnodeid: {id}\n}}\n")
        });
        let conf = format!(
            "totem {{\nversion: 2\ncluster_name: test\ntransport: knet\n}}\nnodelist {{\n{}}}\n\
             quorum {{\nprovider: corosync_votequorum\n{}}}\n",
            nodes.collect::<Vec<_>>().concat(),
            if self.members.len() == 2 {
                "two_node: 1\n"
            } else {
                ""
            }
        );
        cluster.files.push(("corosync.conf", conf));
        cluster
    }

    pub(super) fn as_file(&self) -> CorpusFile {
        CorpusFile {
            path: PathBuf::from(&self.name),
            bytes: self.xml.clone().into_bytes(),
        }
    }
}

/// Returns the examples of the fencing and quorum rules that list their nodes.
pub(super) fn examples_by_rule() -> Vec<Vec<TestCluster>> {
    let (mut by_rule, mut seen) = (Vec::new(), HashSet::new());
    for rule in ALL.iter().filter(|rule| is_core(rule)) {
        let mut clusters = Vec::new();
        for example in cases::all(rule).filter(|example| example.xml.contains("<node ")) {
            let (xml, _) = whole_document(&unmark(example.xml).0);
            let xml = downgrade(&xml.replace("<crm_config/>", OPTIONS));
            let name = format!("{}: {}", rule.id, example.title);
            let Some(mut cluster) = TestCluster::new(name, &xml, example.pacemaker) else {
                continue;
            };
            for (name, marked) in example.files {
                cluster.files.push((name, unmark(marked).0));
            }
            if seen.insert((xml, cluster.files.clone(), cluster.pacemaker)) {
                clusters.push(cluster);
            }
        }
        by_rule.push(clusters);
    }
    by_rule
}

pub(super) fn of_corpus(files: &[CorpusFile]) -> Vec<TestCluster> {
    let cluster = |file: &CorpusFile| {
        let name = file.path.file_stem()?.to_string_lossy().into_owned();
        TestCluster::new(name, std::str::from_utf8(&file.bytes).ok()?, None)
    };
    files.iter().filter_map(cluster).collect()
}

/// Returns the clusters in a folder of `fixtures`.
pub(super) fn fixtures(folder: &str) -> Vec<TestCluster> {
    let mut paths: Vec<_> = fs::read_dir(fixture_folder(folder))
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "xml"))
        .collect();
    paths.sort();
    let cluster = |path: &PathBuf| {
        let name = path.file_stem()?.to_string_lossy().into_owned();
        TestCluster::new(name, &downgrade(&fs::read_to_string(path).unwrap()), None)
    };
    paths.iter().filter_map(cluster).collect()
}

pub(super) fn fixture_folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("fixtures")
        .join(name)
}
