//! `valid-by-other-schema`: a document that another version of the schema accepts

use cib_model::cib::Attr;

use crate::prelude::*;

pub(crate) const RULE: Rule = Rule {
    id: "valid-by-other-schema",
    area: Area::Schema,
    category: Category::Upgrade,
    severity: Severity::Info,
    since: "0.1.0",
    summary: "Another schema version accepts the configuration",
    why: "Pacemaker checks a configuration with the schema version that the configuration names. If the \
          configuration uses settings of a newer version, naming that version is enough. If it uses settings \
          that were removed, name the older version and convert the configuration with `cibadmin --upgrade`.",
    remedy: "Set `validate-with` to the version that accepts the configuration, if every node knows it. \
          `cib-lint --fix --unsafe-fixes` does that; older nodes may not know the version.",
    references: &[references::SCHEMA],
    bad: &[Example::new(
        "A bundle in a schema without bundles",
        r#"<cib validate-with="«pacemaker-2.5»" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <bundle id="web"><docker image="nginx"/></bundle>
    </resources>
    <constraints/>
  </configuration>
</cib>
"#,
    )],
    good: &[Example::new(
        "A schema that accepts the configuration",
        r#"<cib validate-with="pacemaker-2.8" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <bundle id="web"><docker image="nginx"/></bundle>
    </resources>
    <constraints/>
  </configuration>
</cib>
"#,
    )],
    check,
};

pub(crate) const TRAITS: Traits = Traits {
    has_fix: true,
    ..Traits::NOT_CORE
};

fn check(cx: &mut Context<'_>) {
    let judgement = cx.judgement;
    let Some(schema) = judgement
        .schema
        .filter(|_| !judgement.violations.is_empty())
    else {
        return;
    };

    let accepting: Vec<_> = judgement.accepting().collect();
    let newer = accepting
        .iter()
        .find(|other| other.version > schema.version);
    let Some(other) = newer.or(accepting.last()).map(|other| other.validate_with) else {
        return;
    };

    let named = cx.cluster.cib.validate_with.as_ref();
    let place = named.map_or(cx.cluster.root_tag, Attr::span);
    let message = format!(
        "the schema `{}` rejects the configuration, but `{other}` accepts it",
        schema.validate_with
    );
    let finding = Finding::new(Subject::new("document", ""), place, message);
    let Some(named) = named.filter(|_| !judgement.is_asked) else {
        cx.report(finding.help(format!(
            "check the configuration with `cib-lint --schema {other}`"
        )));
        return;
    };

    let mut edits = cx.cluster.edits();
    edits.set(named, other);
    let fix = Fix::new(
        Safety::Unsafe,
        format!("set `validate-with` to `{other}`"),
        edits,
    );
    cx.report(
        finding
            .help(format!(
                "set `validate-with` to `{other}`, if every node knows it"
            ))
            .fix(fix),
    );
}
