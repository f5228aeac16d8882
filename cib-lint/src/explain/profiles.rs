//! The manual page that lists the profiles and their recommendations.

use std::fmt::Write as _;

use cib_model::facts::{self, Advice, AdvisedConstraint, ConstraintKind, Given, Topic};

const INTRODUCTION: &str = "# Profiles

A profile contains the recommendations of a vendor for one kind of cluster. `cib-lint` checks them only with `--profile`:

    cib-lint --profile sap-hana,azure cib.xml corosync.conf

Each profile belongs to a *layer*: `fencing`, `workload` or `platform`. A cluster has at most one profile of each layer. \
For two profiles of the same layer, run `cib-lint` twice: together they \
are an error (exit status 2).

If several recommendations apply to the same setting, the layer `platform` has priority over `workload`, and `workload` \
over `fencing`. Within a profile, the recommendation with more conditions has priority.

The values come from the checks of [Trento](https://github.com/trento-project/checks) and from the tables of \
[SAP on Azure](https://github.com/Azure/sap-automation-qa). Each finding names its source.

A setting that is missing is reported only if the column \"required\" says \"yes\", and its default differs from the \
recommended value.

A recommendation can have conditions:

- \"`azure` with `sap-hana`\": both profiles are selected.
- \"if\": the cluster uses all of these agents. `two-nodes` means that it has two nodes.
- \"unless\": the cluster uses none of these agents.
";

/// The topics in page order, each with its heading.
const TOPICS: [(Topic, &str); 9] = [
    (Topic::Option, "Cluster options"),
    (Topic::ResourceDefault, "Defaults for resources"),
    (Topic::OperationDefault, "Defaults for operations"),
    (Topic::Parameter, "Parameters of agents"),
    (Topic::MetaAttribute, "Meta-attributes"),
    (Topic::Operation, "Operations"),
    (Topic::Agent, "Number of resources"),
    (Topic::GroupOrder, "Order in groups"),
    (Topic::Corosync, "corosync.conf"),
];

/// Returns the page of all profiles as Markdown.
///
/// ```
/// assert!(cib_lint::explain::profiles().contains("| `azure` | platform |"));
/// ```
pub fn profiles() -> String {
    let mut page = String::from(INTRODUCTION);
    page.push_str("\n| profile | layer | kind of cluster |\n| --- | --- | --- |\n");
    for profile in facts::profiles() {
        let layer = profile.layer.name();
        let _ = writeln!(
            page,
            "| `{}` | {layer} | {} |",
            profile.name, profile.summary
        );
    }

    for (topic, heading) in TOPICS {
        let _ = write!(
            page,
            "\n## {heading}\n\n| profile | agent or resource | setting | recommended | required | source |\n| --- | --- | --- | --- | --- | --- |\n"
        );

        for advice in facts::advice().iter().filter(|it| it.topic == topic) {
            let _ = writeln!(
                page,
                "| {} | {} | {} | {} | {} | {} |",
                format_conditions(&advice.given),
                join_as_code(advice.of, ", "),
                format_setting(advice),
                format_recommended_value(advice),
                if advice.required { "yes" } else { "" },
                source_links(&advice.given)
            );
        }
    }

    page.push_str(
        "\n## Constraints\n\n| profile | constraint | resource | with | recommended | source |\n| --- | --- | --- | --- | --- | --- |\n",
    );

    for constraint in facts::advised_constraints() {
        let _ = writeln!(
            page,
            "| {} | {} | {} | {} | {} | {} |",
            format_conditions(&constraint.given),
            kind(constraint.kind),
            join_as_code(constraint.rsc, ", "),
            join_as_code(constraint.with, ", "),
            format_recommended_constraint(constraint),
            source_links(&constraint.given)
        );
    }

    page.push_str(
        "\n`ascs` and `ers` are the `SAPInstance` resources of the central services and of their replication. `cib-lint` \
         recognizes them by `InstanceName`.\n\n\
         The recommendation is the score of the constraint, or the `kind` of an order. `Promoted` is the role of the resource \
         under \"with\". For a location, that column has the beginning of the node attribute that the rule tests.\n",
    );
    page
}

/// Describes the profiles and conditions under which a recommendation applies.
fn format_conditions(given: &Given) -> String {
    let mut words = join_as_code(given.profiles, ", ");
    if let Some(other) = given.with {
        let _ = write!(words, " with `{other}`");
    }
    for (conditions, word, between) in [
        (given.when, "if", " and "),
        (given.unless, "unless", " or "),
    ] {
        if !conditions.is_empty() {
            let _ = write!(words, ", {word} {}", join_as_code(conditions, between));
        }
    }
    words
}

fn format_setting(advice: &Advice) -> String {
    if advice.name.is_empty() {
        return String::new();
    }
    match advice.field {
        Some(field) => format!("`{}` of `{}`", field.name(), advice.name),
        None => format!("`{}`", advice.name),
    }
}

fn format_recommended_value(advice: &Advice) -> String {
    if advice.unset {
        return "not set".to_owned();
    }
    match (advice.least, advice.most) {
        (Some(least), _) => format!("at least `{least}`"),
        (None, Some(most)) => format!("at most `{most}`"),
        (None, None) if advice.is.is_empty() => join_as_code(advice.order, ", "),
        (None, None) => join_as_code(advice.is, " or "),
    }
}

fn format_recommended_constraint(constraint: &AdvisedConstraint) -> String {
    if constraint.unset {
        return "must not exist".to_owned();
    }
    let role = constraint.with_role.map(|role| format!("`{role}`"));
    let score = (!constraint.score.is_empty()).then(|| join_as_code(constraint.score, " or "));
    let words: Vec<_> = score.into_iter().chain(role).collect();
    match words.join(", ") {
        words if words.is_empty() => "must exist".to_owned(),
        words => words,
    }
}

fn kind(kind: ConstraintKind) -> &'static str {
    match kind {
        ConstraintKind::Colocation => "colocation",
        ConstraintKind::Order => "start before stop",
        ConstraintKind::Location => "location",
    }
}

fn source_links(given: &Given) -> String {
    let links = given
        .by
        .iter()
        .map(|it| format!("[{}]({})", it.name, it.page));
    links.collect::<Vec<_>>().join(", ")
}

fn join_as_code(words: &[&str], between: &str) -> String {
    let words: Vec<_> = words.iter().map(|word| format!("`{word}`")).collect();
    words.join(between)
}
