//! Detects definitions that have changed since a resource started, from the digests in its history.
//!
//! Pacemaker records the MD5 digest of `<parameters name="value" .../>` with each result (`lib/pengine/pe_digest.c`). If
//! that text cannot be reproduced with certainty, the definition counts as unchanged.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use md5::{Digest as _, Md5};

use crate::cib::{Attr, LrmOperation};
use crate::cluster::{Cluster, History, ResolvedPrimitive};
use crate::simulation::drill::definitions::{
    Difference, RESTARTS_FOR_START_PARAMETERS, is_masked, start_parameters, value_on,
};

type Parameters<'c> = BTreeMap<&'c str, &'c str>;

/// Returns what an active resource must do to adopt its current definition.
pub(super) fn difference<'c>(cluster: &Cluster<'c>, history: &History<'_, 'c>) -> Difference {
    let Some(primitive) = history.of else {
        return Difference::None;
    };

    let recorded = |attr: &Option<Attr<'c>>, value: Option<&str>| {
        attr.as_ref().is_none_or(|it| Some(it.as_str()) == value)
    };
    let entry = history.resource;
    if !recorded(&entry.class, Some(primitive.class()))
        || !recorded(&entry.kind, primitive.agent().map(Attr::as_str))
    {
        return Difference::Restart;
    }

    let records = history.results();
    let began = records
        .iter()
        .rposition(|it| matches!(it.task(), "start" | "migrate_from"));
    let current = records.iter().skip(began.unwrap_or(0)).filter(|record| {
        record.interval_ms() == 0
            && record.has_succeeded()
            && matches!(
                record.task(),
                "start" | "monitor" | "promote" | "migrate_from"
            )
    });
    let differences = current.map(|record| compare(cluster, primitive, history.node.name, record));
    differences.max().unwrap_or(Difference::None)
}

/// Returns whether the parameters have changed since the last failure of a start or probe, which Pacemaker then clears.
pub(super) fn changed_since_failure<'c>(cluster: &Cluster<'c>, history: &History<'_, 'c>) -> bool {
    let Some(primitive) = history.of else {
        return false;
    };
    history.results().iter().any(|record| {
        let id = record.id.as_ref();
        id.is_some_and(|it| it.as_str().ends_with("_last_failure_0"))
            && record.interval_ms() == 0
            && matches!(record.task(), "start" | "monitor")
            && compare(cluster, primitive, history.node.name, record) != Difference::None
    })
}

fn compare<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    node: &str,
    operation: &LrmOperation<'c>,
) -> Difference {
    let (Some(recorded), Some(parameters)) = (
        &operation.op_digest,
        parameters(cluster, primitive, node, operation.task()),
    ) else {
        return Difference::None;
    };

    let is_listed = |list: &Option<Attr<'c>>, name: &str| {
        list.as_ref()
            .map(|list| list.as_str().split_whitespace().any(|it| it == name))
    };
    // A report may have replaced the private parameters.
    let public = || {
        digest(&parameters, |name| {
            is_listed(&operation.op_secure_params, name) != Some(true)
        })
    };
    if recorded.as_str() == digest(&parameters, |_| true)
        || operation
            .op_secure_digest
            .as_ref()
            .is_some_and(|it| it.as_str() == public())
    {
        return Difference::None;
    }

    let fixed = digest(&parameters, |name| {
        is_listed(&operation.op_force_restart, name) != Some(false)
    });
    match &operation.op_restart_digest {
        _ if operation.task() == "start"
            && cluster.version >= RESTARTS_FOR_START_PARAMETERS
            && !start_parameters(cluster, primitive).is_empty() =>
        {
            Difference::Restart
        }
        Some(recorded) if recorded.as_str() == fixed => Difference::Reload,
        _ => Difference::Restart,
    }
}

/// Returns the parameters of an operation on a node, or `None` if one is unknown or if releases escape it differently.
fn parameters<'c>(
    cluster: &Cluster<'c>,
    primitive: &ResolvedPrimitive<'c>,
    node: &str,
    task: &str,
) -> Option<Parameters<'c>> {
    let mut others = cluster
        .operations(primitive)
        .into_iter()
        .filter(|it| it.action() == task && task != "start");
    if others.any(|it| it.period().milliseconds() == 0 && !it.instance_attributes.is_empty()) {
        return None;
    }

    let mut values = cluster.effective_parameters(primitive);
    if task == "start" {
        for (name, alternatives) in start_parameters(cluster, primitive) {
            values.entry(name).or_insert(alternatives);
        }
    }

    let mut parameters = Parameters::new();
    for (name, alternatives) in &values {
        let Some(value) = value_on(cluster, alternatives, node)? else {
            continue;
        };

        let is_plain = |it: char| it == ' ' || (it.is_ascii_graphic() && !matches!(it, '\'' | '>'));
        if is_masked(value) || value == "#default" || !value.chars().all(is_plain) {
            return None;
        }

        if !matches!(*name, "id" | "on_node") && !name.starts_with("CRM_meta") {
            parameters.insert(name, value);
        }
    }
    Some(parameters)
}

fn digest(parameters: &Parameters<'_>, includes: impl Fn(&str) -> bool) -> String {
    let mut hash = Md5::new_with_prefix(" <parameters");
    for (name, value) in parameters.iter().filter(|(name, _)| includes(name)) {
        let value = value
            .replace('&', "&amp;")
            .replace('<', "&lt;")
            .replace('"', "&quot;");
        hash.update(format!(" {name}=\"{value}\""));
    }
    hash.update("/>\n");
    hash.finalize()
        .iter()
        .fold(String::new(), |mut text, byte| {
            let _ = write!(text, "{byte:02x}");
            text
        })
}
