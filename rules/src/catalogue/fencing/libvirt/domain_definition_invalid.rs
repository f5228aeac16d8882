//! `domain-definition-invalid`: a libvirt domain definition is invalid

use cib_model::internal::is_unknown;
use cib_model::libvirt::{Domain, is_readable_uuid};
use cib_model::text::{quote_value, suggest};
use cib_model::{Span, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "domain-definition-invalid",
    area: Area::Fencing,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A libvirt domain definition is invalid",
    why: "`virsh define` refuses a domain without a name or a type, with a type that no driver supports, with \
          a `/` in its name, or with an invalid UUID. The domain then does not exist. Its fence device starts \
          and its monitor succeeds, but fencing fails.",
    remedy: "Correct the file, and run `virsh define` again.",
    references: &[references::LIBVIRT_DOMAIN],
    bad: &[
        Example::with_files(
            "No type",
            "",
            &[("node1.xml", "<«domain»>\n  <name>node1</name>\n</domain>\n")],
        ),
        Example::with_files(
            "No name",
            "",
            &[(
                "node1.xml",
                "<«domain» type=\"lxc\">\n  <memory>262144</memory>\n</domain>\n",
            )],
        ),
    ],
    good: &[Example::with_files(
        "A valid domain",
        "",
        &[(
            "node1.xml",
            "<domain type=\"lxc\">\n  <name>node1</name>\n  \
                 <uuid>4dea22b3-1d52-d8f3-2516-782e98ab3fa0</uuid>\n</domain>\n",
        )],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits::NOT_CORE;

fn check(cx: &mut Context<'_>) {
    for domain in &cx.companions.domains {
        for (place, wrong, help) in problems(domain) {
            // A template has `<uuid>{{ uuid }}</uuid>`.
            let mut values = [&domain.kind, &domain.name, &domain.uuid]
                .into_iter()
                .flatten();
            if values.any(|value| value.span == place && is_unknown(&value.text)) {
                continue;
            }

            let name = domain.name().unwrap_or_default();
            let finding = Finding::new(Subject::new("domain", name), place, wrong)
                .in_file(domain.file)
                .help(help);
            cx.report(finding);
        }
    }
}

fn problems(domain: &Domain<'_>) -> Vec<(Span, String, String)> {
    let mut problems = Vec::new();
    let subject = domain.name().map_or_else(
        || "the domain".to_owned(),
        |name| format!("domain {}", quote_value(name)),
    );
    match domain.kind.as_ref().filter(|kind| !kind.text.is_empty()) {
        None => {
            let wrong = format!("{subject} has no `type`, so libvirt rejects it");
            problems.push((
                domain.tag,
                wrong,
                "add a type to `<domain>`, for example `type=\"lxc\"` or `type=\"kvm\"`".to_owned(),
            ));
        }
        Some(kind) if facts::domain_type(&kind.text).is_none() => {
            let wrong = format!(
                "{subject} has unknown type {}, so libvirt rejects it",
                quote_value(&kind.text)
            );
            let types = || facts::domain_types().iter().map(|kind| kind.name);
            let help = match suggest(&kind.text, types()) {
                Some(near) => format!("did you mean `{near}`?"),
                None => "use a domain type that libvirt supports, such as `lxc`, `kvm` or `xen`"
                    .to_owned(),
            };
            problems.push((kind.span, wrong, help));
        }
        Some(_) => {}
    }
    match &domain.name {
        None => {
            let wrong = "the domain has no `<name>`, so libvirt rejects it".to_owned();
            problems.push((
                domain.tag,
                wrong,
                "add the `<name>` that the fence device uses".to_owned(),
            ));
        }
        Some(name) if name.text.contains('/') => {
            let name_shown = quote_value(&name.text);
            let wrong = format!("domain {name_shown} has a `/` in its name, so libvirt rejects it");
            problems.push((
                name.span,
                wrong,
                "remove the `/` from the domain name".to_owned(),
            ));
        }
        Some(_) => {}
    }
    if let Some(uuid) = domain
        .uuid
        .as_ref()
        .filter(|uuid| !is_readable_uuid(&uuid.text))
    {
        let wrong = format!(
            "{subject} has an invalid UUID ({}), so libvirt rejects it",
            quote_value(&uuid.text)
        );
        let help = "use a UUID in the format that `uuidgen` prints, or remove `<uuid>`".to_owned();
        problems.push((uuid.span, wrong, help));
    }
    problems
}
