//! Reads the version of a CIB, by which `cibadmin` detects concurrent changes: it rejects a document older than the cluster's.
//!
//! The cluster increments `epoch` on each configuration change and `num_updates` on each status change, and compares
//! `admin_epoch`, `epoch` and `num_updates` in this order. A result keeps the version of its base, so the cluster rejects it
//! (exit status 103) after any change. A higher epoch would silently overwrite a change of the configuration.
//!
//! A base without a status does not know the cluster's `num_updates`. So N.M.K becomes N.M.(K+10000), which is still rejected
//! after a configuration change, N.(M+1).0. (Tested with Pacemaker 2.1.5, offline and live.)

use cib_model::Cib;
use cib_model::cib::Attr;

use crate::diagnostic::error::{Error, Input, Problem};

/// The number of status updates that may occur before the cluster rejects the document as too old.
const STATUS_UPDATE_MARGIN: u32 = 10_000;

/// A safe upper limit for `num_updates`. At 2147483646 the counter overflows, and the controllers crash repeatedly
/// (tested with 2.1.5).
const MAX_NUM_UPDATES: u32 = 2_000_000_000;

/// The highest accepted epoch: a higher one would overflow `i32` at the next change.
const MAX_EPOCH: u32 = 2_147_483_646;

/// Returns `admin_epoch`, `epoch` and `num_updates`. As in Pacemaker, a missing or invalid number counts as 0.
#[cfg(feature = "cli")]
pub(crate) fn of(cib: &Cib<'_>) -> [i64; 3] {
    [&cib.admin_epoch, &cib.epoch, &cib.num_updates].map(|counter| {
        let number = counter.as_ref().and_then(|it| it.as_str().parse().ok());
        number.unwrap_or(0)
    })
}

/// Returns the `num_updates` value for a document without a status that replaces this CIB. Fails for an unusable version.
pub(crate) fn next_num_updates(cib: &Cib<'_>) -> Result<u32, Error> {
    parse_counter("admin_epoch", cib.admin_epoch.as_ref(), MAX_EPOCH)?;
    parse_counter("epoch", cib.epoch.as_ref(), MAX_EPOCH)?;
    let updates = parse_counter("num_updates", cib.num_updates.as_ref(), MAX_NUM_UPDATES)?;
    Ok(updates + STATUS_UPDATE_MARGIN)
}

/// Parses a version attribute of the CIB. A missing attribute counts as 0.
fn parse_counter<T>(
    name: &'static str,
    attr: Option<&Attr<'_, T>>,
    max: u32,
) -> Result<u32, Error> {
    let Some(attr) = attr else { return Ok(0) };
    let text = attr.as_str();
    let digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let reason = match text.parse::<u32>() {
        Ok(number) if digits && number <= max => return Ok(number),
        _ if digits => "is so high that Pacemaker's counter could overflow",
        _ => "is not a number: Pacemaker would read it as 0 and would not recognize newer changes",
    };
    let problem = Problem::Version {
        name,
        value: text.to_owned(),
        reason,
    };
    Err(problem.at(Input::Base, attr.span()))
}

#[cfg(test)]
mod tests {
    use cib_model::{SourceFile, parse};

    use super::*;

    fn next_for(triple: &str) -> Result<u32, String> {
        let source = SourceFile::new("t", format!("<cib {triple}/>"));
        let parsed = parse(&source).unwrap();
        next_num_updates(&parsed.cib).map_err(|error| {
            let place = error.place.unwrap();
            source.slice(place.span).to_owned()
        })
    }

    #[test]
    fn adds_margin_to_num_updates() {
        assert_eq!(
            next_for(r#"admin_epoch="1" epoch="7" num_updates="30""#),
            Ok(10_030)
        );
        assert_eq!(next_for(""), Ok(10_000));
    }

    #[test]
    fn rejects_counters_near_overflow() {
        assert_eq!(next_for(r#"num_updates="2000000000""#), Ok(2_000_010_000));
        let refused = |triple, value: &str| assert_eq!(next_for(triple), Err(value.to_owned()));
        refused(r#"num_updates="2000000001""#, "2000000001");
        refused(r#"epoch="2147483647""#, "2147483647");
        refused(r#"epoch="99999999999""#, "99999999999");
    }

    #[test]
    fn rejects_non_numeric_counters() {
        for (triple, value) in [
            (r#"num_updates="x""#, "x"),
            (r#"epoch="-1""#, "-1"),
            (r#"admin_epoch="""#, ""),
            (r#"epoch="+1""#, "+1"),
        ] {
            assert_eq!(next_for(triple), Err(value.to_owned()));
        }
    }
}
