//! `no-quorum-not-frozen-with-dlm`: DLM is in use, but `no-quorum-policy` is not `freeze`

use cib_model::change::{Change, ChangeTarget};
use cib_model::cluster::NoQuorumPolicy;
use cib_model::internal::dlm;

use crate::prelude::*;
use crate::shared::single_node::has_one_vote;

pub(crate) const RULE: Rule = Rule {
    id: "no-quorum-not-frozen-with-dlm",
    area: Area::Quorum,
    category: Category::Availability,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "DLM is in use, but `no-quorum-policy` is not `freeze`",
    why: "DLM cannot stop without quorum, and neither can GFS2, OCFS2 or shared LVM, which depend on it. With \
          the policy `stop`, the stop operations hang until they time out, and the nodes without quorum are \
          fenced.",
    remedy: "Set `no-quorum-policy` to `freeze`.",
    references: &[
        references::CLUSTER_OPTIONS,
        "https://manpages.debian.org/dlm_controld.8",
    ],
    bad: &[Example::new(
        "DLM with the policy `stop`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="«stop»"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <clone id="dlm-clone">
      <primitive id="dlm" class="ocf" provider="pacemaker" type="controld"/>
    </clone>
  </resources>
</configuration>
"#,
    )],
    good: &[Example::new(
        "DLM with the policy `freeze`",
        r#"<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="opt-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <clone id="dlm-clone">
      <primitive id="dlm" class="ocf" provider="pacemaker" type="controld"/>
    </clone>
  </resources>
</configuration>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::core(CoreCheck::Quorum, FencingEffect::None)
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(dlm) = dlm(cluster).filter(|_| cluster.knows_options() && !has_one_vote(cx)) else {
        return;
    };

    let own = dlm
        .primitive
        .id
        .as_ref()
        .map_or(dlm.primitive.place.tag, cib_model::cib::Attr::span);
    let id = quote_value(dlm.id());
    let policy = cluster.option("no-quorum-policy");
    let stops = cluster
        .no_quorum_policy_at(cx.now)
        .is_some_and(|(policy, _)| policy == NoQuorumPolicy::Stop);
    // Other policies are reported by another rule, or may be right.
    if (policy.is_some() && !stops) || cluster.has_invalid_or_misspelled_option("no-quorum-policy")
    {
        return;
    }
    // Without fencing, no node is fenced and DLM does not start. Another rule reports that.
    if cluster.fencing_enabled() == Some(false) {
        return;
    }

    let place = policy.map_or(own, |setting| setting.value.span());
    let message = format!(
        "`no-quorum-policy` is `stop`, but DLM ({id}) cannot stop without quorum: nodes that lose quorum will be fenced"
    );
    let mut finding = Finding::new(Subject::new("option", "no-quorum-policy"), place, message)
        .affects_all("option", ["no-quorum-policy"])
        .help("set `no-quorum-policy=freeze`")
        .fix_by(Change::set(
            ChangeTarget::ClusterOptions,
            "no-quorum-policy",
            "freeze",
        ));
    if policy.is_some() {
        finding = finding.related(own, "DLM");
    }
    cx.report(finding);
}
