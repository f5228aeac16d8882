//! Reads the specifications in `layouts.md`, and checks or updates its sample output.

use std::fmt::Write as _;
use std::path::PathBuf;
use std::sync::Mutex;
use std::{env, fs};

use cib_gen::{ClusterContext, Encryption, Plan, Spec};

use crate::bases::generate;

/// Serializes the tests that rewrite the page.
static TURN: Mutex<()> = Mutex::new(());

fn path() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/real/containers/layouts.md")
}

/// A section of the page, identified by its heading.
pub(crate) struct Section(pub(crate) &'static str);

impl Section {
    /// Returns the section's example specification.
    pub(crate) fn spec(&self) -> String {
        let page = fs::read_to_string(path()).unwrap();
        let (start, end) = self.block(&page, "toml", 0);
        page[start..end].to_owned()
    }

    /// Asserts that the `text` block with this index equals `seen`. With `UPDATE` set, rewrites the block instead.
    #[track_caller]
    pub(crate) fn assert_shows(&self, number: usize, seen: &str) {
        let _turn = TURN.lock();
        let mut page = fs::read_to_string(path()).unwrap();
        let (start, end) = self.block(&page, "text", number);
        if env::var_os("UPDATE").is_some() {
            page.replace_range(start..end, seen);
            fs::write(path(), page).unwrap();
        } else {
            assert_eq!(seen, &page[start..end], "run this test with UPDATE=1");
        }
    }

    /// Returns the byte range of a code block's content in the page.
    fn block(&self, page: &str, kind: &str, number: usize) -> (usize, usize) {
        let heading = format!("\n## {}\n", self.0);
        let section = page.find(&heading).unwrap() + heading.len();
        let fence = format!("```{kind}\n");
        let mut blocks = page[section..].match_indices(&fence);
        let start = section + blocks.nth(number).unwrap().0 + fence.len();
        let end = start + page[start..].find("```\n").unwrap();
        assert!(!page[section..end].contains("\n## "), "{}", self.0);
        (start, end)
    }
}

/// Describes the plan for a specification without a base: the devices with their parameters, then the levels.
pub(crate) fn describe_plan(spec: &str) -> String {
    let plan = plan(spec);
    let mut text = String::new();
    for device in &plan.devices {
        let _ = writeln!(text, "{} ({})", device.id, device.agent);
        for parameter in &device.parameters {
            if let Some(value) = &parameter.value {
                let _ = writeln!(text, "  {}={value}", parameter.name);
            }
        }
        for node in &device.bans {
            let _ = writeln!(text, "  not on {node}");
        }
    }
    for level in &plan.levels {
        let devices = level.devices.join(" ");
        let _ = writeln!(text, "{}, level {}: {devices}", level.node, level.index);
    }
    text
}

pub(crate) fn plan(spec: &str) -> Plan {
    let spec = Spec::from_toml(spec, Encryption::Optional).unwrap();
    generate(&spec, &ClusterContext::default()).unwrap().plan
}

#[test]
fn documented_layouts_match_plan() {
    for heading in [
        "One device for each guest",
        "One device for each hypervisor",
        "A second level for each hypervisor",
    ] {
        let section = Section(heading);
        section.assert_shows(0, &describe_plan(&section.spec()));
    }
}
