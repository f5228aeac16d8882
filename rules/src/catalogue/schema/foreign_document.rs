//! `foreign-document`: a file that is not a cluster configuration

use crate::prelude::*;

/// The linter reports this rule while it reads the file, because check functions see only configurations.
pub(crate) static RULE: Rule = Rule {
    id: "foreign-document",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The file is not a cluster configuration",
    why: "A cluster configuration is a `<cib>` element, or one section of it such as `<resources>`. \
          Pacemaker rejects anything else, such as the output of `crm_mon`. cib-lint also \
          reads the output of `crm configure show` and `pcs config`.",
    remedy: "Save the configuration with `cibadmin --query > cib.xml`.",
    references: &[references::CLUSTER_OPTIONS],
    bad: &[
        Example::new(
            "A libvirt network",
            "<«network»>
  <name>default</name>
</network>
",
        ),
        Example::new(
            "The output of `pcs status`",
            "«Cluster name: web»
Status of pacemakerd: 'Pacemaker is running'
Cluster Summary:
  * Current DC: node1
",
        ),
    ],
    good: &[Example::new("One section of a CIB", "<nodes/>")],
    check: |_| {},
};
