//! Writes constraints and rules in the syntax of crm.

use crate::simulation::change::Element;
use crate::simulation::change::definition::words::Tool::Crm;
use crate::simulation::change::definition::words::{Result, bare_crm_word, is_crm_id};
use crate::simulation::change::definition::{Statement, clause};
use crate::value::{Boolean, Scalar as _};

pub(super) fn location(location: Element<'_>) -> Result<Statement> {
    const WRITTEN: [&str; 4] = ["rsc", "rsc-pattern", "node", "score"];
    let attributes = [&WRITTEN[..], &["role", "resource-discovery"]].concat();
    location.allow_only(&attributes, &["rule", "resource_set"])?;
    let subject = match (location.attribute("rsc"), location.attribute("rsc-pattern")) {
        (Some(_), None) => Crm.word(location, "rsc")?,
        (None, Some(pattern)) => bare_crm_word(location, &format!("/{pattern}/"))?,
        _ => format!("{{ {} }}", sets(location, "role")?),
    };
    let mut words = Crm.options(location, &WRITTEN)?;
    if location.children_named("rule").next().is_none() {
        words.push(format!(
            "{} {}",
            score(location)?,
            Crm.word(location, "node")?
        ));
    }
    let head = format!("location {} {subject}", Crm.word(location, "id")?);

    let mut statement = vec![clause(&head, words)];
    for rule in location.children_named("rule") {
        statement.push(vec![location_rule(rule)?]);
    }
    Ok(statement)
}

fn location_rule(rule: Element<'_>) -> Result<String> {
    let attributes = ["score", "score-attribute", "role", "boolean-op"];
    rule.allow_only(&attributes, &["expression", "date_expression"])?;
    let option = match rule.attribute("role") {
        Some(name) => format!("$role={} ", Crm.quote(rule, name)?),
        None => String::new(),
    };
    let score = match rule.attribute("score-attribute") {
        Some(name) if is_crm_id(name) && rule.attribute("score").is_none() => format!("{name}:"),
        Some(_) => return Err(rule.inexpressible("`score-attribute`")),
        None => score(rule)?,
    };
    Ok(format!("rule {option}{score} {}", Crm.condition(rule)?))
}

pub(super) fn colocation(colocation: Element<'_>) -> Result<Statement> {
    const WRITTEN: [&str; 5] = ["score", "rsc", "rsc-role", "with-rsc", "with-rsc-role"];
    colocation.allow_only(
        &[&WRITTEN[..], &["node-attribute"]].concat(),
        &["resource_set"],
    )?;
    // crmsh converts the name to lower case.
    if colocation
        .attribute("node-attribute")
        .is_some_and(|it| it.contains(char::is_uppercase))
    {
        return Err(colocation.inexpressible("`node-attribute`"));
    }

    let head = format!(
        "colocation {} {} {}",
        Crm.word(colocation, "id")?,
        score(colocation)?,
        resources(colocation, &["rsc", "with-rsc"], "role")?
    );
    Ok(vec![vec![head], Crm.options(colocation, &WRITTEN)?])
}

pub(super) fn order(order: Element<'_>) -> Result<Statement> {
    const WRITTEN: [&str; 6] = [
        "kind",
        "score",
        "first",
        "first-action",
        "then",
        "then-action",
    ];
    order.allow_only(
        &[&WRITTEN[..], &["symmetrical"]].concat(),
        &["resource_set"],
    )?;
    let strength = match (order.attribute("kind"), order.attribute("score")) {
        (Some(_), Some(_)) => return Err(order.inexpressible("both `kind` and `score`")),
        (None, Some(_)) => score(order)?,
        (kind, None) => Crm.quote(order, kind.unwrap_or("Mandatory"))? + ":",
    };
    let resources = resources(order, &["first", "then"], "action")?;
    let head = format!("order {} {strength} {resources}", Crm.word(order, "id")?);
    Ok(vec![vec![head], Crm.options(order, &WRITTEN)?])
}

pub(super) fn ticket(ticket: Element<'_>) -> Result<Statement> {
    const WRITTEN: [&str; 3] = ["ticket", "rsc", "rsc-role"];
    ticket.allow_only(
        &[&WRITTEN[..], &["loss-policy"]].concat(),
        &["resource_set"],
    )?;
    let name = ticket.required("ticket")?;
    if !is_crm_id(name) {
        return Err(ticket.inexpressible("the name of the ticket"));
    }
    let resources = resources(ticket, &["rsc"], "role")?;
    let head = format!("rsc_ticket {} {name}: {resources}", Crm.word(ticket, "id")?);
    Ok(vec![vec![head], Crm.options(ticket, &WRITTEN)?])
}

/// Returns the sets of a constraint, or else the resources in the attributes `names`, each with its role or action.
fn resources(constraint: Element<'_>, names: &[&str], suffix: &str) -> Result<String> {
    if constraint.children().next().is_some() {
        return sets(constraint, suffix);
    }
    let words = names
        .iter()
        .map(|name| Crm.qualified(constraint, name, suffix));
    Ok(words.collect::<Result<Vec<_>>>()?.join(" "))
}

/// Returns sets such as `a b ( c d ) [ e f ]`.
fn sets(constraint: Element<'_>, suffix: &str) -> Result<String> {
    let sets: Vec<_> = constraint.children_named("resource_set").collect();
    // One or two names without brackets are a constraint without sets.
    let is_short = sets.iter().flat_map(|set| set.children()).count() <= 2;

    let mut written = Vec::new();
    let mut needs_brackets = is_short;
    for set in sets {
        set.allow_only(&["sequential", "require-all", suffix], &["resource_ref"])?;
        let qualifier = set.attribute(suffix).map_or_default(|it| format!(":{it}"));
        let members = set
            .children()
            .map(|member| Crm.quote(set, &format!("{}{qualifier}", member.required("id")?)))
            .collect::<Result<Vec<_>>>()?
            .join(" ");
        let is_on = |name| {
            set.attribute(name)
                .is_none_or(|it| Boolean::read(it) != Ok(false))
        };
        let text = match (is_on("sequential"), is_on("require-all")) {
            (true, true) if !needs_brackets => members,
            (true, true) => format!("( {members} sequential=true )"),
            (true, false) => format!("[ {members} sequential=true ]"),
            (false, true) => format!("( {members} )"),
            (false, false) => format!("[ {members} ]"),
        };
        // Two sets without brackets would be read as one.
        needs_brackets = is_short || !text.starts_with(['(', '[']);
        written.push(text);
    }

    if written.is_empty() {
        return Err(constraint.inexpressible("a missing resource"));
    }
    Ok(written.join(" "))
}

pub(super) fn score(element: Element<'_>) -> Result<String> {
    let score = element.required("score")?;
    match &*score.to_ascii_uppercase() {
        "INFINITY" | "+INFINITY" => Ok("inf:".to_owned()),
        "-INFINITY" => Ok("-inf:".to_owned()),
        _ if score.parse::<i32>().is_ok() => Ok(format!("{score}:")),
        _ => Err(element.inexpressible("the score")),
    }
}
