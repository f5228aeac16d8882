//! Reads the scheduler's node scores from `crm_simulate --show-scores`.

use std::collections::BTreeMap;
use std::fs;

use cib_tests::run::Invocation;
use roxmltree::Document;

use super::simulation::status_with_members_online;

/// A generous limit on the transitions until a cluster without agents is idle.
const MAX_TRANSITIONS: usize = 10;

/// The score of each resource for each node.
pub(super) type Scores = BTreeMap<String, BTreeMap<String, i32>>;

/// Returns the scores of each transition, from a cold start until the cluster is idle.
pub(super) fn cold_start_scores(cib: &str) -> Option<Vec<Scores>> {
    let folder = tempfile::tempdir().ok()?;
    let file = folder.path().join("now.xml");
    fs::write(
        &file,
        cib.replace("<status/>", &status_with_members_online(cib)?),
    )
    .ok()?;
    let mut all = Vec::new();
    for _ in 0..MAX_TRANSITIONS {
        let ran = Invocation::new("crm_simulate")
            .args(["-S", "--show-scores", "--output-as=xml", "-x"])
            .arg(&file)
            .arg("-O")
            .arg(&file)
            .run()
            .ok()?;
        let result = Document::parse(&ran.stdout)
            .ok()
            .filter(|_| ran.code == 0)?;
        let mut scores = Scores::new();
        let shown = result.descendants().filter(|it| {
            // Skip the scores of clones and groups.
            it.attribute("function") == Some("pcmk__primitive_assign")
        });
        for shown in shown {
            let (resource, node) = (shown.attribute("id")?, shown.attribute("node")?);
            let score = match shown.attribute("score")? {
                "INFINITY" => 1_000_000,
                "-INFINITY" => -1_000_000,
                score => score.parse().ok()?,
            };
            let of_resource = scores.entry(resource.to_owned()).or_default();
            of_resource.insert(node.to_owned(), score);
        }
        all.push(scores);
        let transition = result
            .descendants()
            .find(|it| it.has_tag_name("transition"))?;
        if !transition.children().any(|it| it.has_attribute("op")) {
            return Some(all);
        }
    }
    None
}
