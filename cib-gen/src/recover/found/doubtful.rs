//! Puts placeholders into a draft where a device may pair a node with the domain of another one.

use cib_model::Cluster;
use cib_rules::internal::{Doubt, DoubtKind};
use foldhash::HashMap;

use crate::diagnostic::message::{Kind, Message};
use crate::plan::Target;
use crate::plan::existing::doubts::doubtful_targets;
use crate::spec::{Hypervisor, Spec, same_hypervisor};

/// Replaces the doubtful half of each `node:domain` with a placeholder, and returns what the user must decide.
pub(crate) fn withhold_doubtful_targets(spec: &mut Spec, cluster: &Cluster<'_>) -> Vec<Message> {
    let mut edits = Vec::new();
    for doubtful in doubtful_targets(cluster) {
        let Target { node, domain } = &doubtful.target;
        let Doubt { kind, other, .. } = &doubtful.doubt;
        let mut is_replaced = false;
        for guest in &mut spec.guests {
            if !doubtful.is(&guest.node, &guest.domain) {
                continue;
            }
            match kind {
                DoubtKind::Node => "NODE".clone_into(&mut guest.node),
                DoubtKind::Domain => "DOMAIN".clone_into(&mut guest.domain),
            }
            guest.domain_is_default = false;
            is_replaced = true;
        }
        if !is_replaced {
            continue;
        }

        let help = match kind {
            DoubtKind::Node => format!(
                "check which node runs in `{domain}`, and replace its `NODE` in the specification: \
                 `{other}:{domain}` if the host list is wrong, or `{node}:{domain}` if it is right"
            ),
            DoubtKind::Domain => format!(
                "check which domain `{node}` runs in, and replace its `DOMAIN` in the specification: \
                 `{node}:{domain}` if only the name misleads, or another domain if this one runs `{other}`"
            ),
        };
        edits.push(Message::new(Kind::Warning, doubtful.reason(), Some(&help)));
    }
    edits
}

/// Replaces each domain that an earlier guest of the same hypervisor has with a placeholder, and returns a warning for it.
pub(super) fn withhold_copied_domains(
    guests: &mut [(String, String)],
    hypervisor: &Hypervisor,
    spec: &Spec,
) -> Vec<Message> {
    let mut owners = HashMap::default();
    for guest in &spec.guests {
        if same_hypervisor(&spec.hypervisor_of(guest).uri, &hypervisor.uri) {
            owners.insert(guest.domain.clone(), guest.node.clone());
        }
    }

    let mut edits = Vec::new();
    for (node, domain) in guests {
        let owner = owners.entry(domain.clone()).or_insert_with(|| node.clone());
        if owner == node || node == "NODE" || domain == "DOMAIN" {
            continue;
        }
        let text = format!("`{owner}` and `{node}` are both fenced as domain `{domain}`");
        let help = format!(
            "check which domain `{node}` runs in, and replace its `DOMAIN` in the specification; \
             if that is `{domain}`, also correct the domain of `{owner}`"
        );
        edits.push(Message::new(Kind::Warning, text, Some(&help)));
        "DOMAIN".clone_into(domain);
    }
    edits
}
