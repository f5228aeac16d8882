//! Checks what the pcs reader takes for granted: that the objects exist, and that it understands every argument.
//!
//! The reader is lenient, because the lint must accept fragments. A prediction for a script must not be: it would show the
//! effect of a command that pcs rejects, or that the reader applies only in part. Such a command is refused here.
//!
//! The functions get a command twice, with the same indexes: `words` for the slice patterns, and `spanned` for the
//! location in a message. In `tag update web ...`, the name of the tag is `spanned[2]`.

use std::collections::BTreeSet;

use crate::readers::calls::pcs_arguments::Arguments;
use crate::readers::draft::{Element, SpannedText};
use crate::readers::store::Store;
use crate::readers::store::refusal::{Outcome, USE_A_COPY, missing, refuse, unsupported};
use crate::readers::store::tree;
use crate::text::{Span, quote_value};

/// Returns whether a command is an error if it changes nothing. Setting a value that is already set is fine, but a
/// removal without an effect names something that does not exist.
pub(super) fn must_change(words: &[&str]) -> bool {
    match words {
        ["property" | "node" | "cluster", ..] => false,
        ["resource" | "stonith", subcommand @ ..] => !matches!(
            subcommand,
            ["update" | "meta" | "utilization" | "clear", _, ..]
                | [
                    "enable" | "disable" | "manage" | "unmanage" | "defaults",
                    ..
                ]
                | ["op", "defaults", ..]
                | ["level", "clear", ..]
        ),
        _ => true,
    }
}

/// Refuses a command that pcs would reject, or whose effect the reader cannot reproduce.
pub(super) fn check(store: &Store, call: &Arguments, words: &[&str], span: Span) -> Outcome {
    let spanned = &call.words;
    let is_tag = |id: &SpannedText| store.elements("tags").any(|it| tree::has_id(it, id.text()));
    match *words {
        ["resource" | "stonith", ..] => return check_resource(store, call, &words[1..], span),
        ["constraint", "delete" | "remove", ..] => {
            exist(store, "constraints", "constraint", &spanned[2..])?;
        }
        ["constraint", "location" | "rule", "delete" | "remove", ..] => {
            exist(store, "constraints", "constraint", &spanned[3..])?;
        }
        // `constraint order remove RESOURCE...` names no constraint, so only its result can be checked.
        ["constraint", _, "delete" | "remove", ..] => {}
        ["constraint", "order" | "colocation", ..] if spanned[2..].iter().any(is_tag) => {
            let help = "name the resources of the tag, or use `cibadmin --create`";
            return refuse(span, "pcs does not accept a tag here", help);
        }
        // Even `--force` does not allow this.
        ["constraint", "order", ..] if has_two_of_one_group(store, &words[2..]) => {
            let help = "a group starts its members in sequence; reorder them with `pcs resource group add`";
            return refuse(span, "pcs does not order two members of one group", help);
        }
        // pcs wants the id of a clone or bundle, not that of a group or primitive in it.
        ["constraint", ..] if !call.has("--force") => {
            let is_cloned = |id: &&SpannedText| {
                let parent = store.parent(id.text());
                let outer = parent.and_then(|it| store.parent(it.effective_id()));
                outer.or(parent).is_some_and(|it| it.tag() != "group")
            };
            if let Some(id) = spanned.iter().skip(2).find(is_cloned) {
                let problem = format!("{} is inside a clone or bundle", quote_value(id.text()));
                return refuse(id.span(), &problem, "use the id of the clone or bundle");
            }
        }
        ["tag", "delete" | "remove", ..] => exist(store, "tags", "tag", &spanned[2..])?,
        ["tag", "update", _, ..] => exist(store, "tags", "tag", &spanned[2..3])?,
        ["alert", "delete" | "remove", ..] => exist(store, "alerts", "alert", &spanned[2..])?,
        ["alert", "update", _, ..] => exist(store, "alerts", "alert", &spanned[2..3])?,
        ["alert", "recipient", verb, ..] if verb != "add" => return unsupported(span),
        _ => {}
    }
    Ok(())
}

fn has_two_of_one_group(store: &Store, words: &[&str]) -> bool {
    let ids: BTreeSet<_> = words.iter().collect();
    let mut parents = ids.into_iter().filter_map(|id| store.parent(id));
    let mut seen = BTreeSet::new();
    parents.any(|parent| parent.tag() == "group" && !seen.insert(parent.effective_id()))
}

/// Checks the words after `resource` or `stonith`.
fn check_resource(store: &Store, call: &Arguments, words: &[&str], span: Span) -> Outcome {
    let spanned = &call.words[1..];
    let resources_exist =
        |ids: &[SpannedText]| ids.iter().try_for_each(|id| store.find(id).map(drop));
    match *words {
        // create ID AGENT ARGUMENT...
        ["create", _, _, ..] => check_creation(store, call, &spanned[3..])?,
        // update ID ARGUMENT...: of a clone, pcs updates only the meta-attributes.
        ["update", _, ..] => {
            let resource = store.find(&spanned[1])?;
            if resource.tag() != "primitive" && (!tree::is_clone(resource) || words.contains(&"op"))
            {
                return missing("primitive", &spanned[1]);
            }
            check_role_names(resource, &spanned[2..])?;
        }
        ["meta" | "utilization" | "clear", _, ..] => return resources_exist(&spanned[1..2]),
        ["enable" | "disable" | "manage" | "unmanage", ..] => {
            return resources_exist(&store.without_tags(&spanned[1..]));
        }
        // For the resource of a remote or guest node, pcs does more than delete the element.
        ["delete" | "remove", ..] => {
            for id in &spanned[1..] {
                let resource = store.find(id)?;
                if resource.text("type") == Some("remote")
                    || tree::has_pair(resource, "meta_attributes", "remote-node")
                {
                    return refuse(
                        id.span(),
                        "it also removes a remote or guest node",
                        USE_A_COPY,
                    );
                }
            }
        }
        ["op", "add" | "delete" | "remove", ..] => check_operation_change(store, call, words)?,
        ["defaults", ..] => return check_defaults(store, "rsc_defaults", &spanned[1..], span),
        ["op", "defaults", ..] => return check_defaults(store, "op_defaults", &spanned[2..], span),
        ["clone" | "promotable" | "unclone", _, ..] => resources_exist(&spanned[1..2])?,
        // group add GROUP MEMBER...
        ["group", "add", _, ..] => {
            spanned[3..]
                .iter()
                .try_for_each(|id| of_kind(store, id, "primitive").map(drop))?;
            check_group(
                store,
                spanned.get(2),
                call.value("--before").or(call.value("--after")),
                &spanned[3..],
            )?;
        }
        // group delete GROUP MEMBER...
        ["group", "delete" | "remove", _, ..] => check_members(store, &spanned[2], &spanned[3..])?,
        ["ungroup", _, ..] => check_members(store, &spanned[1], &spanned[2..])?,
        ["bundle", "update", _, ..] => {
            of_kind(store, &spanned[2], "bundle")?;
        }
        // level add INDEX TARGET DEVICE...: the reader does not know the prefix in `node%n1`.
        ["level", "add", _, target, ..] if target.starts_with("node%") => return unsupported(span),
        ["level", "delete" | "remove", _, _, ..] | ["level", "clear", _, ..]
            if store
                .elements("fencing-topology")
                .any(|it| it.text("target").is_none()) =>
        {
            return refuse(
                span,
                "some levels have a pattern or attribute as their target",
                USE_A_COPY,
            );
        }
        _ => {}
    }
    Ok(())
}

/// Checks the group or bundle that `resource create` puts a resource into.
fn check_creation(store: &Store, call: &Arguments, arguments: &[SpannedText]) -> Outcome {
    // Depending on its release, pcs takes `--group web` or `group web`.
    let value_of = |keyword: &str| {
        let mut from_keyword = arguments.iter().skip_while(|word| word.text() != keyword);
        call.value(&format!("--{keyword}")).or(from_keyword.nth(1))
    };
    let neighbor = value_of("before").or(value_of("after"));
    check_group(store, value_of("group"), neighbor, &[])?;

    if let Some(id) = value_of("bundle")
        && tree::members(of_kind(store, id, "bundle")?)
            .next()
            .is_some()
    {
        return refuse(
            id.span(),
            "the bundle already has a resource",
            "delete that resource first",
        );
    }
    Ok(())
}

/// Checks `resource op add` and `resource op remove`.
fn check_operation_change(store: &Store, call: &Arguments, words: &[&str]) -> Outcome<()> {
    let spanned = &call.words[1..];
    match *words {
        // op add RESOURCE NAME OPTION...: a second `monitor` needs another role or check level.
        ["op", "add", _, name, ref options @ ..] => {
            let role = options.iter().find_map(|it| it.strip_prefix("role="));
            let has_level = options.iter().any(|it| it.starts_with("OCF_CHECK_LEVEL="));
            let mut known = tree::section(of_kind(store, &spanned[2], "primitive")?, "operations");
            if !call.has("--force")
                && !has_level
                && known.any(|it| it.text("name") == Some(name) && it.text("role") == role)
            {
                return refuse(
                    spanned[3].span(),
                    "the resource already has this operation",
                    "use `pcs resource update`, or add `--force`",
                );
            }
        }
        ["op", "delete" | "remove", _, name, ref options @ ..] => {
            // pcs requires all attributes of the operation, or none.
            let is_match = |operation: &Element| {
                let mut own = operation
                    .attributes
                    .iter()
                    .filter(|it| !matches!(&*it.name, "id" | "name"))
                    .map(|it| format!("{}={}", it.name, it.value.text()));
                operation.text("name") == Some(name)
                    && (options.is_empty() || own.all(|it| options.contains(&&*it)))
            };
            if !tree::section(of_kind(store, &spanned[2], "primitive")?, "operations").any(is_match)
            {
                return missing("operation with exactly these attributes named", &spanned[3]);
            }
        }
        _ => {}
    }
    Ok(())
}

fn of_kind<'e>(store: &'e Store, id: &SpannedText, tag: &str) -> Outcome<&'e Element> {
    match store.find(id) {
        Ok(resource) if resource.tag() == tag => Ok(resource),
        _ => missing(tag, id),
    }
}

/// Checks that a section has elements with these ids. The id of a rule counts if its constraint has no other rule.
fn exist(store: &Store, section: &'static str, kind: &str, ids: &[SpannedText]) -> Outcome {
    for id in ids {
        let has_id = |it: &Element| it.effective_id() == id.text();
        let has_rule = |constraint: &Element| {
            constraint.children.len() == 1
                && constraint
                    .elements()
                    .any(|it| it.tag() == "rule" && has_id(it))
        };
        if !store.elements(section).any(|it| has_id(it) || has_rule(it)) {
            return missing(kind, id);
        }
    }
    Ok(())
}

/// Checks the group that resources join, and the member next to which they go.
fn check_group(
    store: &Store,
    group: Option<&SpannedText>,
    neighbor: Option<&SpannedText>,
    new: &[SpannedText],
) -> Outcome {
    match (group, neighbor) {
        (Some(group), Some(neighbor)) if new.iter().all(|it| it.text() != neighbor.text()) => {
            check_members(store, group, std::slice::from_ref(neighbor))
        }
        // The neighbor has no group, or is one of the resources that move.
        (_, Some(neighbor)) => unsupported(neighbor.span()),
        // pcs creates a missing group, but an existing resource must be one.
        (Some(group), None) if store.find(group).is_ok() => check_members(store, group, &[]),
        _ => Ok(()),
    }
}

fn check_members(store: &Store, group: &SpannedText, ids: &[SpannedText]) -> Outcome {
    let group = of_kind(store, group, "group")?;
    let stranger = ids
        .iter()
        .find(|id| tree::members(group).all(|it| it.effective_id() != id.text()));
    stranger.map_or(Ok(()), |id| missing("group member", id))
}

/// Refuses a role that the resource spells differently: pcs treats both names as equal, and the reader does not.
fn check_role_names(resource: &Element, words: &[SpannedText]) -> Outcome {
    for word in words {
        let other = match word.text() {
            "role=Promoted" => "Master",
            "role=Master" => "Promoted",
            "role=Unpromoted" => "Slave",
            "role=Slave" => "Unpromoted",
            _ => continue,
        };
        if tree::section(resource, "operations").any(|it| it.text("role") == Some(other)) {
            let problem = "the resource uses another name for this role";
            return refuse(word.span(), problem, &format!("write `role={other}`"));
        }
    }
    Ok(())
}

/// Checks the words after `defaults`. Without `set`, it must be clear which set they change.
fn check_defaults(
    store: &Store,
    section: &'static str,
    spanned: &[SpannedText],
    span: Span,
) -> Outcome {
    let words: Vec<_> = spanned.iter().map(SpannedText::text).collect();
    match words[..] {
        ["set", "update", _, ..] => exist(store, section, "set of defaults", &spanned[2..3])?,
        ["set", "delete" | "remove", ..] => {
            exist(store, section, "set of defaults", &spanned[2..])?;
        }
        ["set", ..] => {}
        _ if store.elements(section).count() > 1 => {
            return refuse(
                span,
                "there are several sets of defaults",
                "name the set: `defaults set update ID meta ...`",
            );
        }
        _ => {}
    }
    Ok(())
}
