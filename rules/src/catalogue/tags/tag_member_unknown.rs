//! `tag-member-unknown`: a tag lists an id that does not exist

use std::cell::LazyCell;

use cib_model::Cluster;
use cib_model::cib::Attr;
use cib_model::internal::suggest_name;
use cib_model::schema::Problem;
use foldhash::{HashMap, HashSet};

use crate::prelude::*;
use crate::shared::suggestions::SuggestionBudget;

pub(crate) const RULE: Rule = Rule {
    id: "tag-member-unknown",
    area: Area::Tags,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A tag lists an id that does not exist",
    why: "Schema 3.3 and later accept any text in a tag, so a wrong name causes no error until a constraint \
          uses the tag. The constraint then may not apply as intended. A tag lists a node by its id, not by \
          its name.",
    remedy: "Correct the name, or remove it from the tag.",
    references: &[references::TEMPLATES],
    bad: &[Example::new(
        "A misspelt name",
        r#"<configuration>
  <resources>
    <primitive id="database" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints/>
  <tags>
    <tag id="mine">
      <obj_ref id="«databse»"/>
    </tag>
  </tags>
</configuration>
"#,
    )],
    good: &[Example::new(
        "Resources, nodes and constraints",
        r#"<configuration>
  <nodes>
    <node id="2" uname="node2"/>
  </nodes>
  <resources>
    <primitive id="db" class="ocf" provider="example" type="database"/>
  </resources>
  <constraints>
    <rsc_location id="where" rsc="db" node="node1" score="10"/>
  </constraints>
  <tags>
    <tag id="mine">
      <obj_ref id="db"/>
      <obj_ref id="2"/>
      <obj_ref id="where"/>
    </tag>
  </tags>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Error],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let mut members = all_tag_members(cluster).peekable();
    if !cluster.knows_resources() || !cluster.knows_constraints() || members.peek().is_none() {
        return;
    }

    let named_in_constraints = LazyCell::new(|| cluster.named_in_constraints());
    let said: HashSet<&str> = cx
        .judgement
        .violations
        .iter()
        .filter_map(|violation| match &violation.problem {
            Problem::DanglingReference { id, .. } => Some(id.as_ref()),
            _ => None,
        })
        .collect();
    let ids_by_name: HashMap<&str, &Attr<'_>> = cluster
        .cib
        .nodes()
        .filter_map(|node| Some((node.uname.as_ref()?.as_str(), node.id.as_ref()?)))
        .collect();

    let mut suggestions = SuggestionBudget::new();
    let mut findings = Vec::new();
    for (tag, member) in members {
        let name = member.as_str();
        if said.contains(name) || cluster.is_configured_id(name) {
            continue;
        }

        let mut message = format!(
            "the tag {} lists {}, which does not exist",
            quote_value(tag),
            quote_value(name)
        );
        let mut help = format!("correct {}, or remove it from the tag", quote_value(name));
        if let Some(id) = ids_by_name.get(name) {
            message = format!(
                "the tag {} lists the node {} by its name instead of its id",
                quote_value(tag),
                quote_value(name)
            );
            help = format!("write {}", quote_value(id.as_str()));
        } else if let Some(meant) = suggestions.find(|| suggest_resource(cluster, name)) {
            help = format!("did you mean {}?", quote_value(meant));
        }
        let finding = Finding::new(Subject::new("tag", tag), member.span(), message).help(help);
        findings.push(if named_in_constraints.contains(tag) {
            finding.severity(Severity::Error)
        } else {
            finding
        });
    }

    for finding in findings {
        cx.report(finding);
    }
}

/// Returns the members of all tags, each with the id of its tag.
fn all_tag_members<'c>(cluster: &Cluster<'c>) -> impl Iterator<Item = (&'c str, &'c Attr<'c>)> {
    cluster.cib.tags().flat_map(|tag| {
        let id = tag.id();
        let members = tag.references.iter();
        members.filter_map(move |member| Some((id, member.id.as_ref()?)))
    })
}

fn suggest_resource<'c>(cluster: &Cluster<'c>, name: &str) -> Option<&'c str> {
    let resources = cluster
        .resources()
        .iter()
        .map(cib_model::cluster::ClusterResource::id);
    suggest_name(name, resources)
}
