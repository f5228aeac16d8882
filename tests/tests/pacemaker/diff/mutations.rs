//! Makes random changes to a CIB, of the kinds that administrators make.

use std::ops::Range;

use cib_tests::random::Random;
use roxmltree::{Document, Node};

const RESOURCES: [&str; 4] = ["primitive", "group", "clone", "master"];
const CONSTRAINTS: [&str; 4] = ["rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"];

type Edit = (Range<usize>, String);

/// Returns a description and the CIB after one or two changes. Returns `None` if the CIB has nothing that the change applies to.
pub(super) fn mutate(cib: &str, random: &mut Random) -> Option<(String, String)> {
    let (mut descriptions, mut text) = (Vec::new(), cib.to_owned());
    for number in 0..=usize::from(random.once_in(3)) {
        let document = Document::parse(&text).ok()?;
        let id = format!("change{number}");
        let (description, edits) = Mutator {
            document: &document,
            random,
            id,
        }
        .choose()?;
        descriptions.push(description);
        text = apply(&text, edits);
    }
    Some((descriptions.join(" and "), text))
}

/// Gives new ids to the nvsets and pairs that nothing refers to.
pub(super) fn renumber_sets(cib: &str) -> String {
    let document = Document::parse(cib).unwrap();
    let referred: Vec<_> = document
        .descendants()
        .filter_map(|it| it.attribute("id-ref"))
        .collect();
    let elements = document.descendants().filter(|it| {
        is_any(
            it,
            &["instance_attributes", "meta_attributes", "nvpair", "op"],
        )
    });
    let ids = elements
        .filter_map(|it| it.attribute_node("id"))
        .filter(|it| !referred.contains(&it.value()));
    apply(
        cib,
        ids.enumerate()
            .map(|(number, id)| (id.range_value(), format!("renumbered-{number}")))
            .collect(),
    )
}

fn apply(text: &str, mut edits: Vec<Edit>) -> String {
    edits.sort_by_key(|(range, _)| std::cmp::Reverse(range.start));
    let mut text = text.to_owned();
    for (range, replacement) in edits {
        text.replace_range(range, &replacement);
    }
    text
}

fn is_any(node: &Node<'_, '_>, tags: &[&str]) -> bool {
    tags.contains(&node.tag_name().name())
}

fn id<'a>(node: Node<'a, '_>) -> &'a str {
    node.attribute("id").unwrap_or_default()
}

/// Returns the edit that adds `xml` as the last child of an element.
fn append(parent: Node<'_, '_>, xml: &str) -> Edit {
    let (range, tag) = (parent.range(), parent.tag_name().name());
    let text = &parent.document().input_text()[range.clone()];
    if text.ends_with("/>") {
        return (range.end - 2..range.end, format!(">{xml}</{tag}>"));
    }
    let end = range.start + text.rfind("</").unwrap();
    (end..end, xml.to_owned())
}

struct Mutator<'d, 'r> {
    document: &'d Document<'d>,
    random: &'r mut Random,
    /// The prefix of new ids.
    id: String,
}

impl<'d> Mutator<'d, '_> {
    fn choose(&mut self) -> Option<(String, Vec<Edit>)> {
        match self.random.below(20) {
            0..=3 => {
                let name = *self.random.pick(&["fake", "envfile", "state", "extra"]);
                self.set(&["primitive"], "instance_attributes", name, "changed")
            }
            4 => self.set(&RESOURCES, "meta_attributes", "target-role", "Stopped"),
            5 => {
                let settings = [
                    ("is-managed", "false"),
                    ("resource-stickiness", "0"),
                    ("allow-migrate", "true"),
                    ("priority", "50"),
                    ("target-role", "Started"),
                ];
                let (name, value) = *self.random.pick(&settings);
                self.set(&RESOURCES, "meta_attributes", name, value)
            }
            6 => {
                let value = (1 + self.random.below(4)).to_string();
                self.set(&["clone", "master"], "meta_attributes", "clone-max", &value)
            }
            7 | 8 => {
                let name = *self
                    .random
                    .pick(&["standby", "standby", "standby", "maintenance"]);
                self.set(&["node"], "instance_attributes", name, "true")
            }
            9..=11 => self.add_location(),
            12 => self.add_constraint(|a, b, score| {
                format!(r#"rsc_colocation rsc="{a}" with-rsc="{b}" score="{score}""#)
            }),
            13 => self.add_constraint(|a, b, _| format!(r#"rsc_order first="{a}" then="{b}""#)),
            14 => self.pick(&CONSTRAINTS).map(|it| {
                (
                    format!("remove {}", id(it)),
                    vec![(it.range(), String::new())],
                )
            }),
            15 | 16 => self.add_primitive(),
            17 | 18 => self.remove_resource(),
            _ => self.rename_resource(),
        }
    }

    fn elements(&self, tags: &[&str]) -> Vec<Node<'d, 'd>> {
        let configuration = self
            .document
            .descendants()
            .find(|it| it.has_tag_name("configuration"));
        configuration
            .iter()
            .flat_map(Node::descendants)
            .filter(|it| is_any(it, tags))
            .collect()
    }

    fn pick(&mut self, tags: &[&str]) -> Option<Node<'d, 'd>> {
        let elements = self.elements(tags);
        self.random.pick_any(&elements)
    }

    fn pick_top_level(&mut self) -> Option<&'d str> {
        let mut resources = self.elements(&RESOURCES);
        resources.retain(|it| {
            it.parent()
                .is_some_and(|parent| parent.has_tag_name("resources"))
        });
        self.random.pick_any(&resources).map(id)
    }

    /// Sets a value: in place if the element has it, else in a new set.
    fn set(
        &mut self,
        tags: &[&str],
        set: &str,
        name: &str,
        value: &str,
    ) -> Option<(String, Vec<Edit>)> {
        let element = self.pick(tags)?;
        let pairs = element
            .children()
            .filter(|it| it.has_tag_name(set))
            .flat_map(|it| it.children());
        let values = pairs
            .filter(|it| it.attribute("name") == Some(name))
            .filter_map(|it| it.attribute_node("value"));
        let mut edits: Vec<_> = values
            .map(|it| (it.range_value(), value.to_owned()))
            .collect();
        if edits.is_empty() {
            let xml = format!(
                r#"<{set} id="{0}"><nvpair id="{0}-pair" name="{name}" value="{value}"/></{set}>"#,
                self.id
            );
            edits.push(append(element, &xml));
        }
        Some((format!("{name}={value} on {}", id(element)), edits))
    }

    fn add_location(&mut self) -> Option<(String, Vec<Edit>)> {
        let node = self.pick(&["node"])?.attribute("uname")?;
        self.add_constraint(|resource, _, score| {
            format!(r#"rsc_location rsc="{resource}" node="{node}" score="{score}""#)
        })
    }

    /// `write` gets two top-level resources and a score, and returns the tag with its attributes.
    fn add_constraint(
        &mut self,
        write: impl Fn(&str, &str, &str) -> String,
    ) -> Option<(String, Vec<Edit>)> {
        let (one, other) = (self.pick_top_level()?, self.pick_top_level()?);
        let constraint = write(
            one,
            other,
            self.random
                .pick::<&str>(&["INFINITY", "-INFINITY", "200", "-50"]),
        );
        (constraint.matches(&format!("\"{one}\"")).count() == 1).then_some(())?;
        let edit = append(
            self.pick(&["constraints"])?,
            &format!(r#"<{constraint} id="{}"/>"#, self.id),
        );
        Some((format!("add {constraint}"), vec![edit]))
    }

    fn add_primitive(&mut self) -> Option<(String, Vec<Edit>)> {
        let xml = format!(
            r#"<primitive id="{}" class="ocf" provider="pacemaker" type="Dummy"/>"#,
            self.id
        );
        let next = self.pick(&["primitive"])?;
        if next.parent().is_some_and(|it| it.has_tag_name("group")) {
            let start = next.range().start;
            return Some((
                format!("insert before {}", id(next)),
                vec![(start..start, xml)],
            ));
        }
        Some((
            "add a primitive".to_owned(),
            vec![append(self.pick(&["resources"])?, &xml)],
        ))
    }

    /// Removes a resource that is not the only one in its group or clone, with the constraints that name it.
    fn remove_resource(&mut self) -> Option<(String, Vec<Edit>)> {
        let resource = self.pick(&RESOURCES)?;
        let parent = resource.parent()?;
        (parent
            .children()
            .filter(|it| is_any(it, &RESOURCES))
            .count()
            > 1)
        .then_some(())?;
        let ids: Vec<_> = resource
            .descendants()
            .filter(|it| is_any(it, &RESOURCES))
            .map(id)
            .collect();
        let names_it = |constraint: &Node<'_, '_>| {
            constraint
                .descendants()
                .flat_map(|it| it.attributes())
                .any(|it| ids.contains(&it.value()))
        };
        let removed = self
            .elements(&CONSTRAINTS)
            .into_iter()
            .filter(names_it)
            .chain([resource]);
        Some((
            format!("remove {}", id(resource)),
            removed.map(|it| (it.range(), String::new())).collect(),
        ))
    }

    fn rename_resource(&mut self) -> Option<(String, Vec<Edit>)> {
        let old = id(self.pick(&RESOURCES)?);
        let elements =
            self.elements(&[&RESOURCES[..], &CONSTRAINTS, &["resource_ref", "obj_ref"]].concat());
        let names = elements.iter().flat_map(Node::attributes);
        let names = names.filter(|it| {
            it.value() == old && matches!(it.name(), "id" | "rsc" | "with-rsc" | "first" | "then")
        });
        Some((
            format!("rename {old}"),
            names
                .map(|it| (it.range_value(), format!("{old}-renamed")))
                .collect(),
        ))
    }
}
