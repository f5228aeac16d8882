//! Checks the facts about replaced and removed agents against the manual and Debian's agents.

use std::fs;
use std::path::Path;

use cib_model::facts;
use cib_tests::skip::{assert_ignored, skip_unless_required};

/// The folder of the `heartbeat` provider from resource-agents.
const HEARTBEAT: &str = "/usr/lib/ocf/resource.d/heartbeat";

/// Former agents that Debian 12 also lacks.
const ABSENT: &[&str] = &["drbd"];

#[test]
fn manual_lists_every_platform_and_its_release() {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/reference/platforms.md");
    let page = fs::read_to_string(page).unwrap();
    let rows = facts::platforms().iter().map(|it| {
        let (name, title, release) = (it.name, it.title, it.release);
        format!("| `{name}` | {title} | {release} |")
    });
    let rows: Vec<_> = rows.collect();
    let mut lines = page.lines();
    lines.find(|line| line.starts_with("| name |")).unwrap();
    let table = lines.skip(1).take_while(|line| line.starts_with('|'));
    assert_eq!(table.collect::<Vec<_>>(), rows);
}

#[test]
fn replacement_agent_is_not_itself_replaced() {
    for former in facts::former_agents() {
        assert!(
            !(former.is_replaced && former.instead.is_empty()),
            "{former:?}"
        );
        for name in former.instead {
            let next = facts::former_agent(name);
            assert!(next.is_none_or(|next| !next.is_replaced), "{former:?}");
        }
    }
}

#[test]
#[ignore = "offline: needs resource-agents"]
fn former_agents_and_replacements_exist() {
    assert_ignored();
    if !Path::new(HEARTBEAT).is_dir() {
        return skip_unless_required("the names of agents that platforms lack", "resource-agents");
    }
    let is_there = |name: &str| Path::new(HEARTBEAT).join(name).exists();
    let names = facts::former_agents().iter();
    let names = names.filter_map(|it| it.name.strip_prefix("ocf:heartbeat:"));
    let absent: Vec<_> = names.filter(|name| !is_there(name)).collect();
    assert_eq!(absent, ABSENT);
    for former in facts::former_agents() {
        let instead = former.instead.iter();
        for name in instead.filter_map(|it| it.strip_prefix("ocf:heartbeat:")) {
            assert!(is_there(name), "{name}");
        }
    }
}
