//! `node-id-differs-from-corosync`: a node has different ids in the CIB and in `corosync.conf`

use crate::prelude::*;
use crate::shared::corosync::corosync_confs;

pub(crate) const RULE: Rule = Rule {
    id: "node-id-differs-from-corosync",
    area: Area::Corosync,
    category: Category::Correctness,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "A node has different ids in the CIB and in corosync.conf",
    why: "Pacemaker identifies a node by its id in corosync.conf. If the CIB has another id for \
          the name, a second entry appears when the node joins, and the settings of the first one \
          (standby, attributes, utilization) are lost. The usual cause is a node that was \
          installed again, or a CIB from another cluster.",
    remedy: "Write the id from corosync.conf into the CIB. Or write the id from the CIB into \
          corosync.conf on all nodes while the cluster is stopped.",
    references: &[references::COROSYNC_CONF, references::CLUSTER_OPTIONS],
    bad: &[Example::with_files(
        "Two ids for `node1`",
        r#"<nodes>
  <node id="«3»" uname="node1"/>
</nodes>
"#,
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )],
    good: &[Example::with_files(
        "The same id in both files",
        r#"<nodes>
  <node id="1" uname="node1"/>
</nodes>
"#,
        &[(
            "corosync.conf",
            "nodelist {
  node {
    name: node1
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
}
",
        )],
    )],
    check,
};

fn check(cx: &mut Context<'_>) {
    let cluster = cx.cluster;
    let Some(conf) = corosync_confs(cx).first().copied() else {
        return;
    };

    let members = conf.members();
    for node in cluster.cib.nodes() {
        let (Some(name), Some(id)) = (&node.uname, &node.id) else {
            continue;
        };

        let is_named = |other: &str| other.eq_ignore_ascii_case(name.as_str());
        let mut same = members
            .iter()
            .filter(|it| it.name().is_some_and(|it| is_named(it.value)));
        let known = same.next().and_then(|member| member.value("nodeid"));
        let (Some(entry), Ok(written)) = (known, id.as_str().parse::<u64>()) else {
            continue;
        };
        if entry.number().is_none_or(|number| number == written) {
            continue;
        }

        // Another rule reports an id that two nodes have.
        let owners = members.iter().filter(|it| it.id() == entry.number());
        if owners.count() > 1 {
            continue;
        }

        let message = format!(
            "the node {} has the id {} in the CIB, but {} in corosync.conf: when it joins, its settings are lost",
            quote_value(name.as_str()),
            quote_value(id.as_str()),
            quote_value(entry.value)
        );
        cx.report(
            Finding::new(Subject::new("node", name.as_str()), id.span(), message)
                .related_in(conf.file, entry.value_span, "the id that Pacemaker uses")
                .help(format!("set the id to {}", quote_value(entry.value))),
        );
    }
}
