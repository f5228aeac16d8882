//! `cib-lint needs`: what resources need of each other.

use cib_model::Cluster;

use crate::cli::args::{Color, NeedsArgs, NeedsFormat};
use crate::cli::input::one_cib;
use crate::cli::output::{self, Stream};
use crate::cli::{CLEAN, FINDINGS, TROUBLE};
use crate::needs::{self, NeedsReport};
use crate::report::not_checked::unjudged;

/// Why there is nothing to show.
#[derive(Debug, thiserror::Error)]
#[error("the file does not have all resources and constraints; use the complete CIB")]
struct Incomplete;

/// Shows what resources need of each other. A need that no constraint ensures is like a finding.
pub(in crate::cli) fn show(args: &NeedsArgs, color: Color) -> u8 {
    let answer = one_cib::with(&args.cluster, |parsed, _, not_checked| {
        let cluster = Cluster::new(parsed, args.cluster.pacemaker);
        let file = parsed.source.name();
        not_checked.extend(unjudged::status(file, &cluster, Some(crate::cli::clock())));
        not_checked.extend(unjudged::agents(file, &cluster, &["ocf"]));
        Ok(NeedsReport::new(&cluster).ok_or(Incomplete)?)
    });
    let answer = match answer {
        Ok(Some(answer)) => answer,
        Ok(None) => return TROUBLE,
        Err(error) => {
            output::complain(&error);
            return TROUBLE;
        }
    };
    let report = &answer.report;
    let look = output::look(Stream::Stdout, color);
    let printed = output::print(Stream::Stdout, |out| match args.format {
        NeedsFormat::Table => needs::table(report, look.color, out),
        NeedsFormat::Json => needs::json_with_record(report, &answer.not_checked, out),
    });
    if let Err(error) = printed {
        output::complain(&error);
        return TROUBLE;
    }
    if !matches!(args.format, NeedsFormat::Json) {
        answer.tell();
    }
    if report.gaps().next().is_some() {
        FINDINGS
    } else {
        CLEAN
    }
}
