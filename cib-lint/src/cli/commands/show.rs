//! `cib-lint show`: what a cluster consists of.

use super::report;
use super::status::take_resource;
use crate::cli::CommandResult;
use crate::cli::args::{Color, ShowArgs, ShowFormat};
use crate::cli::output::Access;
use crate::show::{self, Overview};
use crate::status::find_resource;

pub(in crate::cli) fn run(mut args: ShowArgs, color: Color) -> CommandResult {
    let resource = take_resource(&mut args.cluster, false);
    report::run(&args.cluster, |project, _| {
        let overview = match &resource {
            Some(id) => Overview::of_resource(project, find_resource(project.cluster, id)?.id())
                .ok_or("for fence devices, run `cib-lint fencing`")?,
            None => Overview::of(project),
        };
        report::write(
            (&args.report, args.format),
            args.cluster.inputs(),
            Access::LikeInputs,
            color,
            |format, look, out| match format {
                ShowFormat::Text => {
                    report::write_other_cib(args.cluster.live, "", out)?;
                    show::text(&overview, look.color, look.width, out)
                }
                ShowFormat::Svg => out.write_all(show::svg(&overview).as_bytes()),
                ShowFormat::Dot => out.write_all(show::dot(&overview).as_bytes()),
                ShowFormat::Mermaid => out.write_all(show::mermaid(&overview).as_bytes()),
            },
        )?;
        Ok(false)
    })
}
