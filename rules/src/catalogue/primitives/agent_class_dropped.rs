//! `agent-class-dropped`: an agent class that is no longer supported

use cib_model::Version;
use cib_model::analysis::{Upgrade, UpgradeEffect};
use cib_model::cib::Attr;
use cib_model::facts::{self, Platform};

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "agent-class-dropped",
    area: Area::Primitives,
    category: Category::Upgrade,
    severity: Severity::Error,
    since: "0.1.0",
    summary: "A resource uses an agent class that is no longer supported",
    why: "Pacemaker 3.0 cannot run agents of the classes `upstart` and `nagios`. The upgrade to \
          schema 4.0 removes their primitives and templates, and also the groups, clones and \
          constraints that would be empty without them: the services are no longer started, \
          monitored or stopped. Primitives of the class `heartbeat` stay in the configuration, but \
          Pacemaker 2.0 and later cannot run them. SLES 16 does not support the classes `lsb` and \
          `service`.",
    remedy: "Before the upgrade, replace the resource with one of the class `systemd` or `ocf`.",
    references: &[
        references::UPGRADE_TO_4_RESOURCES,
        references::CHANGE_LOG,
        references::SLES_16,
    ],
    bad: &[
        Example::new(
            "The upgrade removes the resource",
            r#"<resources>
  <primitive id="web" class="«upstart»" type="nginx"/>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
        Example::new(
            "The upgrade removes the template",
            r#"<resources>
  <template id="check" class="«nagios»" type="check_tcp"/>
</resources>
"#,
        )
        .for_target(Version::new(3, 0, 0)),
    ],
    good: &[Example::new(
        "A platform that supports init scripts",
        r#"<resources>
  <primitive id="web" class="lsb" type="nginx"/>
</resources>
"#,
    )
    .for_platform("debian-13")],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    other_severities: &[Severity::Info],
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let Some(upgrade) = cx.upgrade else { return };
    let cib = cx.cluster.cib;
    let templates = cib.templates();
    let templates = templates.map(|it| ("template", it.id.as_ref(), it.class.as_ref()));
    let primitives = cib.primitives();
    let primitives = primitives.map(|it| ("primitive", it.id.as_ref(), it.class.as_ref()));
    for (tag, id, class) in templates.chain(primitives) {
        let subject = Subject::new(tag, id.map_or("", Attr::as_str));
        if let Some(finding) = class.and_then(|class| finding(upgrade, subject, class)) {
            cx.report(finding);
        }
    }
}

fn finding(upgrade: Upgrade, subject: Subject, class: &Attr<'_>) -> Option<Finding> {
    let id = quote_value(&subject.id);
    let name = quote_value(class.as_str());
    if let Some(platform) = upgrade.platform.filter(|it| lacks_class(it, class)) {
        let title = platform.title;
        let message = format!("the agent class {name} of {id} is not supported on {title}");
        let help = "switch to a systemd unit or an OCF agent before the upgrade";
        return Some(Finding::new(subject, class.span(), message).help(help));
    }

    let retired = facts::retired_agent_class(class.as_str())?;
    let (severity, message) = match upgrade.fate(retired)? {
        UpgradeEffect::Rewritten(_) => (
            Severity::Error,
            format!("the upgrade removes {id}: its agent class {name} is no longer supported"),
        ),
        UpgradeEffect::Unread(release) => (
            Severity::Error,
            format!(
                "{id} cannot run: Pacemaker {release} and later do not support its agent class {name}"
            ),
        ),
        UpgradeEffect::Deprecated(release) => (
            Severity::Info,
            format!("the agent class {name} of {id} is deprecated since Pacemaker {release}"),
        ),
    };
    let help = retired
        .instead
        .map_or("use another agent", facts::Instead::advice);
    let finding = Finding::new(subject, class.span(), message);
    Some(finding.severity(severity).help(help))
}

fn lacks_class(platform: &Platform, class: &Attr<'_>) -> bool {
    let classes = platform.without_classes;
    classes
        .iter()
        .any(|it| it.eq_ignore_ascii_case(class.as_str()))
}
