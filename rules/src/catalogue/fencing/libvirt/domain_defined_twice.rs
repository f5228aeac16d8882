//! `domain-defined-twice`: two libvirt domains have the same name or UUID

use cib_model::input::InFile;
use cib_model::libvirt::{Domain, DomainText};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "domain-defined-twice",
    area: Area::Fencing,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "Two libvirt domains have the same name or UUID",
    why: "On one hypervisor, libvirt refuses a second domain with the same name or UUID. A copied domain keeps \
          both until you change them. A fence device that names the domain then stops whichever of the two \
          exists. Two hypervisors can have domains of the same name, but then only the UUID tells them apart.",
    remedy: "Give the copy its own name, and remove its `<uuid>`: libvirt generates a new one.",
    references: &[references::LIBVIRT_DOMAIN],
    bad: &[Example::with_files(
        "A copy with the UUID of the original",
        "",
        &[
            (
                "node1.xml",
                "<domain type=\"lxc\">\n  <name>node1</name>\n  \
                     <uuid>4dea22b3-1d52-d8f3-2516-782e98ab3fa0</uuid>\n</domain>\n",
            ),
            (
                "node2.xml",
                "<domain type=\"lxc\">\n  <name>node2</name>\n  \
                     <uuid>«4dea22b3-1d52-d8f3-2516-782e98ab3fa0»</uuid>\n</domain>\n",
            ),
        ],
    )],
    good: &[Example::with_files(
        "The same domain in two files",
        "",
        &[
            (
                "before.xml",
                "<domain type=\"kvm\"><name>node1</name><uuid>4dea22b3-1d52-d8f3-2516-782e98ab3fa0</uuid></domain>\n",
            ),
            (
                "after.xml",
                "<domain type=\"kvm\" id=\"7\"><name>node1</name><uuid>4dea22b3-1d52-d8f3-2516-782e98ab3fa0</uuid></domain>\n",
            ),
        ],
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let one_host = cx.cluster.has_one_hypervisor();
    let domains = &cx.companions.domains;
    for (at, domain) in domains.iter().enumerate() {
        let mut before = domains.iter().take(at);
        let found = before.find_map(|first| find_conflict(first, domain));
        let Some((shared, first, place)) = found else {
            continue;
        };

        // Two hypervisors can have domains of the same name.
        let severity = if shared == Shared::Uuid || one_host {
            Severity::Warning
        } else {
            Severity::Info
        };
        let what = match shared {
            Shared::Name => "name",
            Shared::Uuid => "UUID",
        };
        let message = format!(
            "two domains have the same {what} ({}), but a hypervisor accepts only one of them",
            quote_value(&place.text)
        );
        let name = domain.name().unwrap_or_default();
        let finding = Finding::new(Subject::new("domain", name), place.span, message)
            .in_file(domain.file)
            .severity(severity)
            .related_in(first.file, first.span, "the other domain")
            .help(format!("give one of the domains a different {what}"));
        cx.report(finding);
    }
}

/// What two domains have in common.
#[derive(Clone, Copy, PartialEq)]
enum Shared {
    Name,
    Uuid,
}

/// Finds a name or UUID that `domain` shares with `first`, and returns its element in each domain.
fn find_conflict<'d>(
    first: &'d InFile<Domain<'_>>,
    domain: &'d InFile<Domain<'_>>,
) -> Option<(Shared, InFile<&'d DomainText<'d>>, &'d DomainText<'d>)> {
    let in_first = |text| InFile::new(first.file, text);
    let same_uuid = first.same_uuid(domain) == Some(true);
    let name = domain.name.as_ref()?;
    let earlier = first.name.as_ref()?;
    if name.text == earlier.text {
        let apart = match (first.drivers(), domain.drivers()) {
            (Some(one), Some(other)) => !one.iter().any(|driver| other.contains(driver)),
            _ => false,
        };
        return (!same_uuid && !apart).then(|| (Shared::Name, in_first(earlier), name));
    }
    let uuid = domain.uuid.as_ref()?;
    let earlier = first.uuid.as_ref()?;
    same_uuid.then(|| (Shared::Uuid, in_first(earlier), uuid))
}
