//! Checks that cib-lint reports everything that crmsh reports about agents, and that its further findings are correct.
//!
//! The primitives are generated from the metadata of the installed agents, each with at most one mistake. Every crmsh
//! complaint requires a finding of a specific rule, on the same primitive and naming the same parameter or operation.
//! Every further finding must concern the injected mistake, and be of a kind that `reasons.rs` justifies. Written for
//! crmsh 4.4.1 from Debian 12.
//!
//! Each run uses a sample of agents and mistakes. `CIB_FULL=1` applies every mistake to every agent, and then also
//! requires every reason to be used.

mod cases;
mod complaints;
mod issue;
mod metadata;
mod mistakes;
mod primitive;
mod reasons;
mod verdict;

use std::collections::BTreeSet;
use std::fs;
use std::time::Duration;

use cases::Cases;
use cib_rules::find;
use cib_tests::run::Invocation;
use cib_tests::sample_size::{is_full, sample_or_full};
use cib_tests::skip::{announce, require};
use cib_tests::tools::Tool;
use complaints::Complaint;
use verdict::Verdict;

/// The version that Debian's crmsh 4.4.1 prints.
const CRMSH: &str = "crm 4.4.0";
/// The timeout for crmsh, which runs every agent through `crm_resource`.
const LIMIT: Duration = Duration::from_mins(100);

#[test]
fn every_rule_in_the_tables_exists() {
    for (kind, rules) in reasons::RULES {
        for rule in rules {
            assert!(find(rule).is_some(), "{kind:?}: {rule}");
        }
    }
}

#[test]
#[ignore = "crm-pcs: needs crm"]
fn agent_findings_agree_with_crmsh() {
    let what = "what crmsh says of agents";
    let tools = [
        Tool::Crm,
        Tool::CrmResource,
        Tool::FenceVirsh,
        Tool::Stonith,
    ];
    if !require(what, &tools) {
        return;
    }
    let version = Invocation::new("crm").arg("--version").run().unwrap();
    if !version.stdout.contains(CRMSH) {
        return announce(what, CRMSH);
    }
    let per_agent = sample_or_full(6, usize::MAX);
    let agents = metadata::sample_installed_agents();
    assert!(agents.len() >= 60, "{} agents", agents.len());
    let documents = [
        Cases::with_mistakes(&agents, per_agent),
        Cases::with_short_default(&agents),
    ];
    assert!(documents[0].cases.len() >= 300);
    let mut verdict = Verdict::default();
    for cases in &documents {
        verdict.add_document(cases, &crmsh_complaints(cases));
    }
    verdict.assert_all_explained();
    if is_full() {
        verdict.assert_all_reasons_used();
    } else {
        announce(
            "what crmsh says of most agents",
            "CIB_FULL=1, which takes minutes",
        );
    }
}

/// Runs `crm configure verify` on the document, and returns its complaints.
fn crmsh_complaints(cases: &Cases) -> BTreeSet<Complaint> {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("cib.xml");
    fs::write(&file, &cases.text).unwrap();
    let verify = Invocation::new("crm")
        .env("HOME", dir.path())
        .env("CIB_file", &file)
        .args(["-F", "configure", "verify"])
        .limit(LIMIT);
    let ran = verify.run().unwrap();
    complaints::parse_complaints(&format!("{}\n{}", ran.stdout, ran.stderr))
}
