//! `profile-corosync-differs`: a corosync setting differs from the recommendation of the vendor

use cib_model::facts::Topic;

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;
use crate::shared::profiles::Recommendations;
use crate::shared::timeouts::{TimeoutAdvice, chain_name};

pub(crate) const RULE: Rule = Rule {
    id: "profile-corosync-differs",
    area: Area::Corosync,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A corosync setting differs from the recommendation of the profile",
    why: "In a cloud, a node can pause for many seconds during maintenance of its host. With the \
          timeouts for physical servers, the cluster then loses the node and fences it, although \
          the node works.",
    remedy: "Set the recommended values in `totem` on all nodes.",
    references: &[
        references::TRENTO,
        references::AZURE,
        references::COROSYNC_CONF,
    ],
    bad: &[
        Example::with_files(
            "A token timeout of five seconds",
            "",
            &[(
                "corosync.conf",
                "totem {
  version: 2
  token: «5000»
  consensus: 36000
  join: 60
  max_messages: 20
  token_retransmits_before_loss_const: 10
}
",
            )],
        )
        .for_profiles(&["azure"]),
        Example::with_files(
            "A missing setting",
            "",
            &[(
                "corosync.conf",
                "«totem» {
  version: 2
  token: 20000
  consensus: 24000
  join: 60
  token_retransmits_before_loss_const: 10
}
",
            )],
        )
        .for_profiles(&["sap-hana", "gcp"]),
    ],
    good: &[Example::with_files(
        "The recommended values",
        "",
        &[(
            "corosync.conf",
            "totem {
  version: 2
  token: 30000
  consensus: 36000
  join: 60
  max_messages: 20
  token_retransmits_before_loss_const: 6
}
",
        )],
    )
    .for_profiles(&["sap-hana", "aws"])],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(recommendations) = Recommendations::new(cx) else {
        return;
    };

    let cluster = cx.cluster;
    let timeouts = TimeoutAdvice::new(cx);
    let with_dependents = |mut finding: Finding, name| {
        if let Some(timeout) = chain_name(cluster, name) {
            finding.help = finding.help.map(|own| timeouts.help(&timeout, own));
        }
        finding
    };

    for conf in corosync_confs(cx) {
        for advice in recommendations.for_topic(Topic::Corosync) {
            let name = advice.row.name;
            let description = quote_value(name);
            let subject = Subject::new("setting", name);
            if let Some(entry) = conf.value(name) {
                if entry.is_hidden() || advice.is_met_by(entry.value) {
                    continue;
                }
                let span = match entry.value {
                    "" => entry.key_span,
                    _ => entry.value_span,
                };
                let finding = advice.violation_finding(subject, &description, entry.value, span);
                cx.report(with_dependents(finding, name).in_file(conf.file));
            } else if advice.must_be_set() {
                let section = name.split('.').next().unwrap_or_default();
                let Some(section) = conf.section(section) else {
                    continue;
                };
                let finding = advice.unset_finding(subject, &description, section.span);
                cx.report(with_dependents(finding, name).in_file(conf.file));
            }
        }
    }
}
