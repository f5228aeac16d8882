//! `cib-lint needs`: what resources need of each other.

use cib_model::Cluster;

use super::args::{Color, NeedsArgs, NeedsFormat};
use super::output::{self, Stream};
use super::{CLEAN, FINDINGS, TROUBLE, one_cib};
use crate::needs::{self, NeedsReport};

/// Why there is nothing to show.
#[derive(Debug, thiserror::Error)]
#[error("the file does not have all resources and constraints; use the complete CIB")]
struct Incomplete;

/// Shows what resources need of each other. A need that no constraint ensures is like a finding.
#[cold]
pub(super) fn show(args: &NeedsArgs, color: Color) -> u8 {
    let report = one_cib::with(&args.cluster, |parsed, _| {
        let report = NeedsReport::new(&Cluster::new(parsed, args.cluster.pacemaker));
        Ok(report.ok_or(Incomplete)?)
    });
    let report = match report {
        Ok(Some(report)) => report,
        Ok(None) => return TROUBLE,
        Err(error) => {
            output::complain(&error);
            return TROUBLE;
        }
    };
    let look = output::look(Stream::Stdout, color);
    let printed = output::print(Stream::Stdout, |out| match args.format {
        NeedsFormat::Table => needs::table(&report, look.color, out),
        NeedsFormat::Json => needs::json(&report, out),
    });
    if let Err(error) = printed {
        output::complain(&error);
        return TROUBLE;
    }
    if report.gaps().next().is_some() {
        FINDINGS
    } else {
        CLEAN
    }
}
