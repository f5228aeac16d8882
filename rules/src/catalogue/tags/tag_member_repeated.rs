//! `tag-member-repeated`: a tag lists the same id twice, or its own id

use foldhash::{HashMap, HashMapExt as _};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "tag-member-repeated",
    area: Area::Tags,
    category: Category::Style,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "A tag lists the same id twice, or its own id",
    why: "The second entry has no effect, and neither has a tag inside itself. Most often, another name was \
          meant.",
    remedy: "Correct the name, or remove the entry.",
    references: &[references::TEMPLATES],
    bad: &[Example::new(
        "The same id twice",
        r#"<tags>
  <tag id="mine">
    <obj_ref id="db"/>
    <obj_ref id="«db»"/>
  </tag>
</tags>
"#,
    )],
    good: &[Example::new(
        "Different ids",
        r#"<tags>
  <tag id="mine">
    <obj_ref id="db"/>
    <obj_ref id="web"/>
  </tag>
</tags>
"#,
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    for tag in cx.cluster.cib.tags() {
        let id = tag.id();
        let mut first = HashMap::new();
        for member in tag
            .references
            .iter()
            .filter_map(|member| member.id.as_ref())
        {
            let name = member.as_str();
            let subject = Subject::new("tag", id);
            // If a resource has the same id as the tag, the name refers to that resource.
            if name == id && cx.cluster.resource(id).is_none() {
                let message = format!("the tag {} lists itself", quote_value(id));
                cx.report(Finding::new(subject, member.span(), message).help(format!(
                    "correct or remove this entry for {}",
                    quote_value(name)
                )));
            } else if let Some(earlier) = first.insert(name, member.span()) {
                let message = format!(
                    "the tag {} lists {} twice",
                    quote_value(id),
                    quote_value(name)
                );
                cx.report(
                    Finding::new(subject, member.span(), message)
                        .related(earlier, "first listed here")
                        .help(format!(
                            "correct or remove this entry for {}",
                            quote_value(name)
                        )),
                );
            }
        }
    }
}
