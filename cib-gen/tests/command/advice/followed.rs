//! Tests that applying the help text of an error fixes the input.

use cib_gen::{Agent, Input, Problem};
use cib_model::facts;
use cib_model::libvirt::LibvirtUri;
use cib_model::secrets::password_in_uri;
use cib_tests::sample_size::sweep;

use crate::advice::code_spans;
use crate::advice::errors::{Attempt, run_with_uri, uris};

/// The maximum number of corrections before the test gives up.
const MAX_CORRECTIONS: usize = 6;

#[test]
#[ignore = "slow: many combinations"]
fn following_uri_help_leads_to_valid_uri() {
    for (first, agent) in sweep(uris(), |(uri, agent)| format!("{uri} {agent:?}")) {
        let mut uri = first.clone();
        let mut way = Vec::new();
        while let Some(help) = uri_help(&uri, agent) {
            way.push(format!("{uri}: {help}"));
            assert!(way.len() < MAX_CORRECTIONS, "{way:#?}");
            uri = apply_help(&uri, &help);
        }
    }
}

/// Returns the help text if the URI is rejected or lacks a login.
fn uri_help(uri: &str, agent: Agent) -> Option<String> {
    let problem = run_with_uri(uri, agent).outcome.err()?.problem;
    let is_of_uri = matches!(problem, Problem::Uri { .. } | Problem::NoLogin { .. });
    is_of_uri.then(|| problem.help().unwrap())
}

/// Applies the help text's first suggestion to the URI.
fn apply_help(uri: &str, help: &str) -> String {
    let said = code_spans(help).next();
    let said = said.ok_or((uri, help)).unwrap();
    if said.contains("://") {
        return said.replace("HOST", "h1");
    }
    if said == "/etc/libvirt/auth.conf" {
        let password = password_in_uri(uri).unwrap();
        return format!("{}{}", &uri[..password.start - 1], &uri[password.end..]);
    }
    if said.starts_with('?') {
        return format!("{uri}{said}");
    }
    let parsed = LibvirtUri::parse(uri).unwrap();
    let is_transport = facts::libvirt_transports().iter().any(|it| it.name == said);
    let (place, text) = match said {
        path if path.starts_with('/') => (parsed.path.range.clone(), path.to_owned()),
        transport if transport.starts_with('+') || is_transport => {
            let driver = parsed.driver.text;
            let transport = transport.trim_start_matches('+');
            (parsed.scheme(), format!("{driver}+{transport}"))
        }
        scheme if scheme.contains('+') => (parsed.scheme(), scheme.to_owned()),
        driver => (parsed.driver.range.clone(), driver.to_owned()),
    };
    let mut corrected = uri.to_owned();
    corrected.replace_range(place, &text);
    corrected
}

#[test]
fn suggested_values_are_accepted() {
    let mut followed = 0;
    for tried in crate::advice::errors::all() {
        let Err(error) = &tried.outcome else { continue };
        let (Some(place), Some(help)) = (error.place, error.problem.help()) else {
            continue;
        };
        let lists_values = matches!(
            error.problem,
            Problem::Policy { .. } | Problem::PolicyTooNew { .. }
        );
        if !help.starts_with("did you mean") && !lists_values {
            continue;
        }
        for said in code_spans(&help) {
            let (mut spec, mut base) = (tried.spec.clone(), tried.base.clone());
            let text = match place.input {
                Input::Spec => &mut spec,
                Input::Base => base.as_mut().unwrap(),
                _ => continue,
            };
            let range = place.span.range();
            let quote = if text[range.clone()].starts_with('"') {
                "\""
            } else {
                ""
            };
            text.replace_range(range, &format!("{quote}{said}{quote}"));
            let again = Attempt::new(&spec, base.as_deref(), tried.pacemaker);
            let problem = again.outcome.err().map(|error| error.problem);
            let is_same = problem.is_some_and(|problem| {
                crate::advice::name(&problem) == crate::advice::name(&error.problem)
            });
            assert!(!is_same, "{error}: {help}: `{said}` is refused, too");
            followed += 1;
        }
    }
    assert!(followed > 5, "{followed}");
}
