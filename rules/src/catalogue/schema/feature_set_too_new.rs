//! `feature-set-too-new`: a document from a later release of Pacemaker

use cib_model::{Version, facts};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "feature-set-too-new",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A newer Pacemaker release wrote the configuration",
    why: "A configuration contains the feature set of the Pacemaker release that wrote it. Nodes with an older \
          feature set cannot join the cluster, and interpret parts of the configuration differently.",
    remedy: "Upgrade every node to the release that wrote the configuration, or write the configuration with \
          the older release.",
    references: &[references::SCHEMA],
    bad: &[
        Example::new(
            "Pacemaker 3.0 wrote it, but the cluster runs 2.1.5",
            r#"<cib validate-with="pacemaker-3.9" crm_feature_set="«3.20.0»" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
        ).for_pacemaker(Version::new(2, 1, 5)),
    ],
    good: &[
        Example::new(
            "The same release wrote it",
            r#"<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources></resources>
    <constraints/>
  </configuration>
</cib>
"#,
        ).for_pacemaker(Version::new(2, 1, 5)),
    ],
    check,
};

fn check(cx: &mut Context<'_>) {
    let (Some(written), Some(release)) = (&cx.cluster.cib.crm_feature_set, cx.judgement.pacemaker)
    else {
        return;
    };
    let (Ok(value), Some(known)) = (written.get(), facts::feature_set(release)) else {
        return;
    };
    if value <= known {
        return;
    }
    let message = format!(
        "a newer release than Pacemaker {release} wrote the configuration: its feature set is {}, not {known}",
        quote_value(written.as_str())
    );
    let help = "use this configuration only if all nodes run a release with its feature set";
    cx.report(Finding::new(Subject::new("document", ""), written.span(), message).help(help));
}
