//! `cluster-name-differs`: the CIB and corosync.conf name the cluster differently

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "cluster-name-differs",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "The cluster name differs between the CIB and corosync.conf",
    why: "Pacemaker takes the name from corosync.conf only if `cluster-name` is not set in the \
          CIB. With two names, alerts, rules and agents use one, while the quorum device and file \
          systems such as GFS2 use the other. Or the two files belong to different clusters.",
    remedy: "Set `cluster-name` in the CIB to the name in corosync.conf. That affects only rules with `#cluster-name` or \
          `#site-name`, while a new name in corosync.conf needs a stop of the whole cluster.",
    references: &[references::COROSYNC_CONF, references::CLUSTER_OPTIONS],
    bad: &[Example::with_files(
        "Different names",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-cluster-name" name="cluster-name" value="«db»"/>
  </cluster_property_set>
</crm_config>
"#,
        &[(
            "corosync.conf",
            "totem {
  version: 2
  cluster_name: web
}
",
        )],
    )],
    good: &[Example::with_files(
        "The same name",
        r#"<crm_config>
  <cluster_property_set id="cib-bootstrap-options">
    <nvpair id="opt-cluster-name" name="cluster-name" value="web"/>
  </cluster_property_set>
</crm_config>
"#,
        &[(
            "corosync.conf",
            "totem {
  version: 2
  cluster_name: web
}
",
        )],
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let Some(conf) = corosync_confs(cx).first().copied() else {
        return;
    };

    let named = conf.value("totem.cluster_name");
    let (Some(setting), Some(entry)) = (cx.cluster.option("cluster-name"), named) else {
        return;
    };

    let is_unknown =
        setting.conditional || setting.is_hidden() || entry.value.is_empty() || entry.is_hidden();
    if is_unknown || setting.value.as_str() == entry.value {
        return;
    }

    let message = format!(
        "the cluster name is {} in the CIB, but {} in corosync.conf",
        quote_value(setting.value.as_str()),
        quote_value(entry.value)
    );
    cx.report(
        Finding::for_option(&setting, message)
            .related_in(conf.file, entry.value_span, "the name in corosync.conf")
            .help(format!(
                "if both files are from one cluster, set `cluster-name` in the CIB to {} with `crm_attribute`, which needs no restart of the cluster",
                quote_value(entry.value)
            )),
    );
}
