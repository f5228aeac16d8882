//! Generates the manual page and the shell completions of cib-lint and cib-gen from their clap definitions.
//!
//! A command and its subcommands share one page, so that a search finds every option.

pub mod short_help;
mod tips;

use std::io;

use clap::{Arg, Command};
use clap_complete::Shell;
use clap_mangen::Man;
use clap_mangen::roff::{Inline, Roff, bold, roman};

/// The roff macros for section and subsection headings.
const SECTION: &str = "SH";
const SUBSECTION: &str = "SS";

/// Returns the completion script of a command for a shell.
pub fn completions(shell: Shell, mut command: Command) -> String {
    let name = command.get_name().to_owned();
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, &name, &mut script);
    // For a name with a hyphen, bash would not find the subcommands: <https://github.com/clap-rs/clap/issues/6421>.
    let wrong = name.replace('-', "__subcmd__");
    let right = name.replace('-', "__");
    String::from_utf8_lossy(&script).replace(&wrong, &right)
}

/// Returns the manual page of a command in roff. `see_also` names other pages, such as `cib-gen(1)`.
pub fn page(command: &Command, see_also: &str) -> io::Result<Vec<u8>> {
    let mut command = command.clone().disable_help_subcommand(true);
    command.build();
    let mut page = Vec::new();
    let title = command.get_name().to_uppercase();
    // A blank instead of a date, so that the same version gives the same page.
    let man = Man::new(command.clone()).title(title).date(" ");
    man.render_title(&mut page)?;
    man.render_name_section(&mut page)?;
    section("SYNOPSIS", |roff| usage(&mut command, roff)).to_writer(&mut page)?;
    man.render_description_section(&mut page)?;
    options(&command, SECTION, &mut page)?;

    for one in command.get_subcommands().filter(|it| !it.is_hide_set()) {
        subcommand(one, &command, &mut page)?;
    }

    notes(&command, SECTION).to_writer(&mut page)?;
    let see_also = section("SEE ALSO", |roff| {
        roff.text([roman(see_also)]);
    });
    see_also.to_writer(&mut page)?;
    Ok(page)
}

fn section(heading: &str, write: impl FnOnce(&mut Roff)) -> Roff {
    let mut roff = Roff::new();
    roff.control(SECTION, [heading]);
    write(&mut roff);
    roff
}

/// Writes the section of a subcommand. Options that the main command describes identically are only listed by name.
fn subcommand(command: &Command, whole: &Command, page: &mut Vec<u8>) -> io::Result<()> {
    let described = |arg: &Arg| {
        let mut others = whole.get_arguments();
        others.any(|it| it.get_id() == arg.get_id() && it.get_help() == arg.get_help())
    };
    let is_known = |arg: &Arg| arg.get_id() == "help" || described(arg);
    let known: Vec<_> = command
        .get_opts()
        .filter(|arg| !arg.is_global_set())
        .filter(|arg| described(arg))
        .filter_map(Arg::get_long)
        .collect();
    let mut command = command.clone().mut_args(|arg| {
        let is_hidden = is_known(&arg);
        arg.hide(is_hidden)
    });
    let name = command.get_bin_name().unwrap_or_default().to_uppercase();
    let head = section(&name, |roff| {
        usage(&mut command, roff);
        let about = command.get_long_about().or_else(|| command.get_about());
        let about = about.map_or_default(ToString::to_string);
        for paragraph in about.split("\n\n") {
            roff.control("PP", []);
            roff.text([roman(paragraph)]);
        }

        if !known.is_empty() {
            roff.control("PP", []);
            roff.text([roman(format!("As above: --{}.", known.join(", --")))]);
        }
    });
    head.to_writer(page)?;
    if command.get_arguments().any(|arg| !arg.is_hide_set()) {
        options(&command, SUBSECTION, page)?;
    }
    notes(&command, SUBSECTION).to_writer(page)
}

/// Writes the usage lines of a command.
fn usage(command: &mut Command, roff: &mut Roff) {
    let name = command.get_bin_name().unwrap_or(command.get_name());
    let name = name.to_owned();
    let usage = command.render_usage().to_string();
    roff.control("nf", []);
    for line in usage.trim_start_matches("Usage:").lines() {
        roff.text(bold_command_name(line.trim(), &name));
    }
    roff.control("fi", []);
}

/// Formats a usage line with the command name in bold.
fn bold_command_name(line: &str, name: &str) -> Vec<Inline> {
    match line.strip_prefix(name) {
        Some(arguments) => vec![bold(name), roman(arguments)],
        None => vec![roman(line)],
    }
}

/// Writes the options. clap makes a section for each heading: the first gets the macro `first`, and the others become
/// subsections.
fn options(command: &Command, first: &str, page: &mut Vec<u8>) -> io::Result<()> {
    let mut options = Vec::new();
    Man::new(command.clone()).render_options_section(&mut options)?;
    let options = String::from_utf8_lossy(&options);
    let options = options.replace("\n.SH ", "\n.SS ");
    let options = options.replacen("\n.SS ", &format!("\n.{first} "), 1);
    page.extend_from_slice(options.as_bytes());
    Ok(())
}

/// Converts the help text after the options. A paragraph may start with its heading, as in `Exit status: 0`.
fn notes(command: &Command, heading: &str) -> Roff {
    let mut roff = Roff::new();
    let notes = command.get_after_long_help().or(command.get_after_help());
    let notes = notes.map_or_default(ToString::to_string);
    let mut last = "";
    for paragraph in notes.split("\n\n").filter(|it| !it.is_empty()) {
        let (title, text) = match paragraph.split_once(':') {
            Some((title, text)) if title.split(' ').count() <= 2 => (title, text),
            _ => ("Notes", paragraph),
        };
        if title == last {
            roff.control("PP", []);
        } else {
            roff.control(heading, [&*title.to_uppercase()]);
            last = title;
        }
        lines(
            text.strip_prefix('\n').unwrap_or(text.trim_start()),
            &mut roff,
        );
    }
    roff
}

/// Writes text, keeping indented lines verbatim.
fn lines(text: &str, roff: &mut Roff) {
    let mut is_verbatim = false;
    for line in text.lines() {
        if line.starts_with(' ') != is_verbatim {
            is_verbatim = !is_verbatim;
            roff.control(if is_verbatim { "nf" } else { "fi" }, []);
        }
        roff.text([roman(line)]);
    }
    if is_verbatim {
        roff.control("fi", []);
    }
}
