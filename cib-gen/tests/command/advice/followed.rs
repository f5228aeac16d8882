//! What becomes of an input when its author does what the help says.

use cib_gen::{Agent, Input, Problem};
use cib_model::facts;
use cib_model::libvirt::LibvirtUri;
use cib_model::secrets::password_in_uri;

use crate::advice::errors::{Tried, of_uri, uris};
use crate::advice::pieces;

/// How often somebody follows before giving up.
const PATIENCE: usize = 6;

#[test]
fn whoever_follows_what_is_said_of_a_uri_arrives() {
    for (first, agent) in uris() {
        let mut uri = first.clone();
        let mut way = Vec::new();
        while let Some(help) = refused(&uri, agent) {
            way.push(format!("{uri}: {help}"));
            assert!(way.len() < PATIENCE, "{way:#?}");
            uri = corrected(&uri, &help);
        }
    }
}

/// What to do about a URI, or about the login that it should have.
fn refused(uri: &str, agent: Agent) -> Option<String> {
    let problem = of_uri(uri, agent).outcome.err()?.problem;
    let is_of_uri = matches!(problem, Problem::Uri { .. } | Problem::NoLogin { .. });
    is_of_uri.then(|| problem.help().unwrap())
}

/// The URI with the first thing that the help names in its place.
fn corrected(uri: &str, help: &str) -> String {
    let said = pieces(help).next();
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
fn a_value_that_is_named_instead_of_a_wrong_one_is_right() {
    let mut followed = 0;
    for tried in crate::advice::errors::all() {
        let Err(error) = &tried.outcome else { continue };
        let (Some(place), Some(help)) = (error.place, error.problem.help()) else {
            continue;
        };
        if !help.starts_with("did you mean") && !help.starts_with("write one of") {
            continue;
        }
        for said in pieces(&help) {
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
            let again = Tried::new(&spec, base.as_deref(), tried.pacemaker);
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
