//! `role-variable-ignored`: a variable or key that the Ansible role `ha_cluster` does not read

use crate::prelude::*;

/// The linter reports this rule while it reads the variables, because check functions see only the resulting CIB.
pub(crate) static RULE: Rule = Rule {
    id: "role-variable-ignored",
    area: Area::Schema,
    category: Category::Schema,
    severity: Severity::Warning,
    since: "0.1.0",
    summary: "The Ansible role `ha_cluster` ignores a variable or key",
    why: "The role does not validate its variables. It skips a misspelt key, a second set of attributes, or the \
          `role` of a location constraint with `node`, and the play succeeds. The role also deletes everything \
          that its variables do not define: a misspelt `ha_cluster_resource_primitives` removes all resources.",
    remedy: "Correct the name, or move the setting to a key that the role reads.",
    references: &["https://github.com/linux-system-roles/ha_cluster#role-variables"],
    bad: &[Example::new(
        "A misspelt key",
        r"ha_cluster_resource_primitives:
  - id: web
    agent: systemd:nginx
    «meta_atrs»:
      - attrs:
          - name: migration-threshold
            value: 3
",
    )],
    good: &[Example::new(
        "The key that the role reads",
        r"ha_cluster_resource_primitives:
  - id: web
    agent: systemd:nginx
    meta_attrs:
      - attrs:
          - name: migration-threshold
            value: 3
",
    )],
    check: |_| {},
};
