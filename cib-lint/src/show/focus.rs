//! The overview of one resource: what it needs, and what stops with it.

use cib_model::SourceFile;
use cib_model::diff::{Diff, DiffOptions, apply_script};
use cib_model::internal::StableSort as _;
use cib_model::text::shell_word;

use super::{Link, LinkKind, Overview, links, stacks, units};
use crate::linter::project::Project;
use crate::text::phrases::short_comma_list;

impl Overview {
    /// Describes a resource, and those that it is related to. Returns `None` for an unknown id, and for a fence device.
    pub fn of_resource(project: &Project<'_>, id: &str) -> Option<Self> {
        let cluster = project.cluster;
        let resource = cluster.resource(id)?;
        let (mut units, indexes) = units::of(project);
        let own = *indexes.get(&resource.number())?;
        let mut links = links::of(cluster, &indexes);
        let reach = |ends: fn(&Link) -> (usize, usize)| {
            let mut edges = vec![Vec::new(); units.len()];
            for (from, to) in links
                .iter()
                .filter(|it| {
                    it.kind.is_missing() || (it.is_mandatory && it.kind != LinkKind::Apart)
                })
                .map(ends)
            {
                edges[from].push(to);
            }

            let mut reached = stacks::walk(&edges, own, &mut vec![false; units.len()]);
            reached.pop();
            reached
        };
        let needed = reach(|it| (it.dependent, it.primary));
        let needing = reach(|it| (it.primary, it.dependent));
        let siblings = cluster.primitives_within(&cluster.outermost(resource));
        let before = siblings
            .iter()
            .filter(|it| cluster.group_order(it, resource).is_some())
            .map(|it| it.id());
        let after = siblings
            .iter()
            .filter(|it| cluster.group_order(resource, it).is_some())
            .map(|it| it.id());
        let mut facts = vec![
            (
                "needs",
                list(needed.iter().map(|at| &*units[*at].id).chain(before)),
            ),
            (
                "needed by",
                list(after.chain(needing.iter().rev().map(|at| &*units[*at].id))),
            ),
        ];
        let weak: Vec<_> = links
            .iter()
            .filter(|link| {
                link.dependent == own && link.kind == LinkKind::Order && !link.is_mandatory
            })
            .map(|link| &*link.text)
            .collect();
        if !weak.is_empty() {
            facts.insert(1, ("also", weak.join("; ")));
        }
        facts.push((
            "if it stops",
            effect_of_stop(project, id)
                .unwrap_or_else(|| "not known, because this input cannot be simulated".to_owned()),
        ));
        let related = links
            .iter()
            .map(|it| [it.dependent, it.primary])
            .filter(|ends| ends.contains(&own))
            .flatten();
        let shown: Vec<_> = related.chain(needed).chain(needing).chain([own]).collect();
        stacks::retain(&mut units, &mut links, |at| shown.contains(&at));
        Some(
            Self {
                title: format!("Resource {id}"),
                facts,
                stacks: stacks::arrange(&units, links),
            }
            .redacted(project),
        )
    }
}

fn list<'n>(ids: impl Iterator<Item = &'n str>) -> String {
    let mut ids: Vec<_> = ids.map(str::to_owned).collect();
    ids.dedup();
    if ids.is_empty() {
        "nothing".to_owned()
    } else {
        short_comma_list(&ids, 15)
    }
}

/// Asks the scheduler what happens to the other resources if one is disabled.
fn effect_of_stop(project: &Project<'_>, id: &str) -> Option<String> {
    let cluster = project.cluster;
    let old = project.cluster.parsed();
    let mut options = DiffOptions::default();
    (options.pacemaker, options.now, options.skips_failures) =
        (project.config.pacemaker, project.config.now, true);
    let script = SourceFile::new(
        "stop.sh",
        format!("pcs resource disable {}\n", shell_word(id)),
    );
    let new = apply_script(&script, old, &options).filter(|it| it.unread().is_empty())?;
    let mut actions = match Diff::new(old, &new.parse().ok()?, &options).ok()?.effects {
        Ok(effects) => effects.actions,
        Err(unknown) => return Some(format!("not known, because {}", unknown.reason)),
    };
    if actions.is_empty() {
        return Some("nothing changes now: it does not run, or is not managed".to_owned());
    }

    let own = cluster.primitives_within(cluster.resource(id)?);
    actions.retain(|action| !action.is_direct && own.iter().all(|it| it.id() != action.resource));
    actions.stable_sort_by_key(|action| action.kind);
    let clauses = actions.chunk_by(|one, other| one.kind == other.kind);
    let clauses: Vec<_> = clauses
        .map(|same| {
            format!(
                "{}s {}",
                same[0].kind.name(),
                list(same.iter().map(|it| &*it.resource))
            )
        })
        .collect();
    Some(if clauses.is_empty() {
        "nothing else stops".to_owned()
    } else {
        format!("Pacemaker also {}", clauses.join("; "))
    })
}
