//! Writes an overview for Graphviz and Mermaid. An order points to what comes later, any other arrow to what is needed.

use super::{Link, LinkKind, Overview, Unit};
use crate::picture::quoting::{dot_label, mermaid_label};

/// Returns the lines of a primitive. The first has the notes of its unit.
fn texts<'u>(unit: &'u Unit, index: usize, details: &'u str) -> Vec<&'u str> {
    let mut texts = vec![&*unit.rows[index].id, details];
    if index == 0 {
        texts.extend(unit.notes.iter().map(String::as_str));
    }
    texts
}

fn ends(link: &Link) -> [usize; 2] {
    if link.kind.is_order() {
        [link.primary, link.dependent]
    } else {
        [link.dependent, link.primary]
    }
}

/// Returns the overview in Graphviz's DOT language.
pub fn dot(overview: &Overview) -> String {
    let mut lines = vec![
        format!(
            "label={}; labelloc=t; compound=true; fontname=Helvetica;",
            dot_label(&[&overview.title])
        ),
        "node [shape=box, style=rounded, fontname=Helvetica]; edge [fontname=Helvetica];"
            .to_owned(),
    ];

    for (number, stack) in overview.stacks.iter().enumerate() {
        for (at, unit) in stack.units.iter().enumerate() {
            let style = if unit.kind.is_empty() {
                "invis"
            } else {
                "rounded"
            };
            lines.push(format!(
                "subgraph cluster{number}_{at} {{ label={}; style={style};",
                dot_label(&[&unit.heading().unwrap_or_default()])
            ));

            for (index, row) in unit.rows.iter().enumerate() {
                let colour = if row.is_down { "red3" } else { "black" };
                let details = row.details();
                let texts = texts(unit, index, &details);
                lines.push(format!(
                    "  r{number}_{at}_{index} [label={}, color={colour}];",
                    dot_label(&texts)
                ));
                lines.extend(index.checked_sub(1).map(|last| {
                    format!("  r{number}_{at}_{last} -> r{number}_{at}_{index} [style=invis];")
                }));
            }
            lines.push("}".to_owned());
        }

        for link in &stack.links {
            let [from, to] = ends(link).map(|at| format!("{number}_{at}"));
            let look = match link.kind {
                LinkKind::Order => "color=black",
                LinkKind::Together => "color=blue3, arrowhead=dot",
                LinkKind::Apart => "color=blue3, arrowhead=tee",
                LinkKind::MissingOrder => "color=red3, fontcolor=red3",
                LinkKind::MissingColocation => "color=red3, fontcolor=red3, arrowhead=dot",
            };
            let style = if link.is_mandatory { "solid" } else { "dashed" };
            let label = dot_label(&[&link.label]);
            lines.push(format!("r{from}_0 -> r{to}_0 [ltail=cluster{from}, lhead=cluster{to}, label={label}, style={style}, {look}];"));
        }
    }
    format!("digraph resources {{\n  {}\n}}\n", lines.join("\n  "))
}

/// Returns the overview as a Mermaid flowchart.
pub fn mermaid(overview: &Overview) -> String {
    let mut lines = vec!["flowchart TB".to_owned()];
    for (number, stack) in overview.stacks.iter().enumerate() {
        for (at, unit) in stack.units.iter().enumerate() {
            lines.extend(unit.heading().map(|heading| {
                format!("subgraph u{number}_{at} [{}]", mermaid_label(&[&heading]))
            }));

            for (index, row) in unit.rows.iter().enumerate() {
                let suffix = if unit.kind.is_empty() {
                    String::new()
                } else {
                    format!("_{index}")
                };
                let class = if row.is_down { ":::down" } else { "" };
                let details = row.details();
                let texts = texts(unit, index, &details);
                lines.push(format!(
                    "u{number}_{at}{suffix}({}){class}",
                    mermaid_label(&texts)
                ));
                lines.extend(
                    index
                        .checked_sub(1)
                        .map(|last| format!("u{number}_{at}_{last} ~~~ u{number}_{at}_{index}")),
                );
            }
            lines.extend(unit.heading().map(|_| "end".to_owned()));
        }

        for link in &stack.links {
            let [from, to] = ends(link);
            let line = if link.is_mandatory { "--" } else { "-.-" };
            let head = match link.kind {
                LinkKind::Order | LinkKind::MissingOrder => '>',
                LinkKind::Together | LinkKind::MissingColocation => 'o',
                LinkKind::Apart => 'x',
            };
            lines.push(format!(
                "u{number}_{from} {line}{head}|{}| u{number}_{to}",
                mermaid_label(&[&link.label])
            ));
        }
    }

    lines.push("classDef down stroke:#c4202b,stroke-width:3px\n".to_owned());
    lines.join("\n  ")
}
