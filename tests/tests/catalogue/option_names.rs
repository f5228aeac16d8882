//! No help sets a cluster option under a name that Pacemaker 3.0.2 ignores, because the cluster has the new one.

use cib_lint::Linter;
use cib_model::text::Language;
use cib_model::{SourceFile, Version, facts};
use cib_rules::ALL;
use cib_tests::cases::{self, unmark, whole_document};
use cib_tests::lint::ReportOnly as _;

use crate::examples::config;

const RELEASE: Version = Version::new(3, 0, 2);

/// Returns the old name, the new name and the default of each renamed option.
fn renamed_options() -> Vec<(&'static str, &'static str, &'static str)> {
    let options = facts::cluster_options().iter();
    options
        .filter_map(|option| Some((option.name, option.renamed_to?, option.default_in(RELEASE)?)))
        .collect()
}

/// Renames the options of a CIB, and adds the other new names with their defaults.
fn with_new_names(xml: &str) -> String {
    let mut text = whole_document(xml).0;
    let mut added = Vec::new();
    for (old, new, default) in renamed_options() {
        text = text.replace(&format!(r#"name="{old}""#), &format!(r#"name="{new}""#));
        if !text.contains(&format!(r#"name="{new}""#)) {
            added.push(format!(
                r#"<nvpair id="new-{new}" name="{new}" value="{default}"/>"#
            ));
        }
    }
    let set = format!(
        r#"<cluster_property_set id="new">{}</cluster_property_set>"#,
        added.concat()
    );
    text.replace("<crm_config/>", "<crm_config></crm_config>")
        .replace("</crm_config>", &format!("{set}</crm_config>"))
}

#[test]
#[ignore = "slow: many combinations"]
fn no_help_sets_an_ignored_option() {
    let (mut checked, mut wrong) = (0, Vec::new());
    for rule in ALL {
        for example in cases::bad(rule) {
            let sources: Vec<_> = example
                .texts()
                .map(|(name, marked)| {
                    let text = unmark(marked).0;
                    let is_cib = marked == example.xml
                        && cib_model::parse(&SourceFile::new(name, &*text)).is_ok();
                    SourceFile::new(name, if is_cib { with_new_names(&text) } else { text })
                })
                .collect();
            if !sources.iter().any(|it| it.text().contains(r#"id="new""#)) {
                continue;
            }

            let mut config = config(&[rule], example);
            config.pacemaker = Some(RELEASE);
            config.commands = Some(Language::Pcs);
            let report = Linter::new(config).report_only(&sources);
            for help in report.findings().filter_map(|it| it.help.as_deref()) {
                checked += 1;
                if renamed_options().iter().any(|(old, ..)| help.contains(old)) {
                    wrong.push(format!("{}: {help}", rule.id));
                }
            }
        }
    }
    assert!(checked > 1000 && wrong.is_empty(), "{checked}: {wrong:#?}");
}
