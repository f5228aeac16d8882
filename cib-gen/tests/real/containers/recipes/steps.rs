//! Reads the numbered steps of the recipes, with their commands and edits.

use crate::agents::site::TestSite;

/// The page with the recipes.
pub(super) struct Page(String);

#[derive(Debug)]
pub(super) struct Step {
    pub(super) actions: Vec<Action>,
    pub(super) interrupts_services: bool,
}

#[derive(Debug)]
pub(super) enum Action {
    /// A line of an `sh` block, without the comment that says where it runs.
    Run(Place, String),
    /// A `diff` block, which applies to the file on all nodes.
    Edit {
        file: String,
        old: String,
        new: String,
    },
}

#[derive(Debug)]
pub(super) enum Place {
    Node(String),
    EachNode,
}

impl Page {
    pub(super) fn read(site: &TestSite) -> Self {
        let page = site.adapted_page("docs/cib-gen/guests.md");
        // Blocks are indented below the number of their step.
        Self(page.replace("\n   ", "\n"))
    }

    pub(super) fn first_specification(&self) -> &str {
        let block = self.0.split("```").nth(1).unwrap();
        block.strip_prefix("toml\n").unwrap()
    }

    /// Returns the steps of a recipe that have a code block.
    pub(super) fn steps(&self, heading: &str) -> Vec<Step> {
        let (_, rest) = self.0.split_once(&format!("\n## {heading}\n")).unwrap();
        let section = rest.split("\n## ").next().unwrap();
        let parts: Vec<_> = section.split("```").collect();
        let step = |pair: &[&str; 2]| Step {
            actions: match pair[1].split_once('\n').unwrap() {
                ("sh", lines) => lines.lines().map(read_command).collect(),
                ("diff", lines) => vec![read_edit(lines)],
                (kind, _) => panic!("unknown kind of block: {kind}"),
            },
            interrupts_services: pair[0].contains("This interrupts the services"),
        };
        parts.as_chunks::<2>().0.iter().map(step).collect()
    }
}

fn read_command(line: &str) -> Action {
    let (command, place) = line.rsplit_once(" # on ").unwrap();
    let place = match place {
        "each node" => Place::EachNode,
        node => Place::Node(node.to_owned()),
    };
    Action::Run(place, command.trim_end().to_owned())
}

fn read_edit(block: &str) -> Action {
    let (header, lines) = block.split_once('\n').unwrap();
    let without = |sign: char| {
        let kept = lines
            .split_inclusive('\n')
            .filter(|line| !line.starts_with(sign));
        kept.map(|line| &line[1..]).collect()
    };
    Action::Edit {
        file: header.strip_prefix("--- ").unwrap().to_owned(),
        old: without('+'),
        new: without('-'),
    }
}
