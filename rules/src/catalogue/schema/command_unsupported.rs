//! `command-unsupported`: the release of pcs or crmsh does not accept a command

use cib_model::Version;

use crate::prelude::*;

/// The linter reports this rule while it parses the text, because check functions see only the result of the commands.
pub(crate) static RULE: Rule = Rule {
    id: "command-unsupported",
    area: Area::Schema,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "The release of `pcs` or `crm` does not accept a command",
    why: "Each major release of pcs and crmsh removes some forms of commands. A script or playbook that uses one \
          stops there, or goes on without that part of the configuration. The release follows from `--target`, \
          `--platform` or `--pacemaker`. Without them, the form of `pcs cluster setup` tells pcs 0.9 from later \
          releases, unless that command may not run.",
    remedy: "Write the form that the help names. If the script must also run on older nodes, keep both forms, each \
             under a condition, and allow this finding for the old one.",
    references: &["https://github.com/ClusterLabs/pcs/blob/main/CHANGELOG.md"],
    bad: &[Example::new(
        "Defaults without `update`",
        "pcs resource «defaults» resource-stickiness=100\n",
    )
    .for_target(Version::new(3, 0, 0))],
    good: &[Example::new(
        "The form of pcs 0.10 and later",
        "pcs resource defaults update resource-stickiness=100\n",
    )
    .for_target(Version::new(3, 0, 0))],
    check: |_| {},
};
