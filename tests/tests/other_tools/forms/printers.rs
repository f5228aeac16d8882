//! Prints a cluster in each form that the installed crmsh and pcs offer.

use std::path::Path;

use cib_model::SourceFile;
use cib_model::text::shell_word;
use cib_tests::run::Invocation;
use cib_tests::tools::Tool;
use roxmltree::Document;

use super::clusters::TestCluster;
use crate::shown::CachedPrinter;
use crate::{crm_text, pcs_text};

/// Prints the commands for each section that the CIB in `$0` has. Only pcs 0.12 can do that for all of them.
const PRINT_COMMANDS: &str = r#"
show() {
    grep -Eq "$1" "$0" || return 0
    shift
    pcs -f "$0" "$@" --output-format=cmd && echo
}
show '<nvpair' property config &&
    show '<rsc_defaults>' resource defaults config &&
    show '<op_defaults>' resource op defaults config &&
    show 'class="stonith"|<fencing-level' stonith config &&
    show 'class="(ocf|lsb|systemd|service)"|<bundle' resource config &&
    show '<tag ' tag config &&
    show '<rsc_(location|order|colocation|ticket)' constraint config
"#;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Form {
    CrmOutput,
    PcsOutput,
    /// A script that sets up the nodes, and then runs the commands that pcs prints.
    PcsCommands,
    PcsCommandsWithoutNodes,
    /// A script that passes the output of crm to `crm configure`, except for the nodes.
    CrmCommandsWithoutNodes,
    XmlWithoutNodes,
}

impl Form {
    pub(super) fn is_pcs_script(self) -> bool {
        matches!(self, Self::PcsCommands | Self::PcsCommandsWithoutNodes)
    }

    pub(super) fn is_pcs(self) -> bool {
        self.is_pcs_script() || self == Self::PcsOutput
    }

    pub(super) fn has_nodes(self) -> bool {
        matches!(self, Self::CrmOutput | Self::PcsOutput | Self::PcsCommands)
    }
}

/// What the tools have printed for a cluster. A text is `None` if the tool cannot print it.
pub(super) struct Printed {
    pub(super) crm: Option<String>,
    pub(super) pcs: Option<String>,
    pub(super) pcs_commands: Option<String>,
}

impl Printed {
    pub(super) fn forms(&self, cluster: &TestCluster) -> Vec<(Form, SourceFile)> {
        let script = |commands: &str| SourceFile::new("setup.sh", format!("#!/bin/sh\n{commands}"));
        let xml = SourceFile::new("cib.xml", without_nodes(&cluster.xml));
        let mut forms = vec![(Form::XmlWithoutNodes, xml)];
        if let Some(text) = &self.crm {
            forms.push((Form::CrmOutput, SourceFile::new("crm.txt", text.as_str())));
            let commands = format!(
                "crm configure <<'END'\n{}END\n",
                without_node_commands(text)
            );
            forms.push((Form::CrmCommandsWithoutNodes, script(&commands)));
        }
        if let Some(text) = &self.pcs {
            forms.push((Form::PcsOutput, SourceFile::new("pcs.txt", text.as_str())));
        }
        if let Some(commands) = &self.pcs_commands {
            let setup = setup_commands(cluster);
            forms.push((Form::PcsCommands, script(&format!("{setup}\n{commands}"))));
            forms.push((Form::PcsCommandsWithoutNodes, script(commands)));
        }
        forms
    }
}

/// Returns the commands that create the members and their attributes, which pcs does not print.
fn setup_commands(cluster: &TestCluster) -> String {
    let mut commands = vec![format!(
        "pcs cluster setup test {} --start",
        cluster.members.join(" ")
    )];
    let document = Document::parse(&cluster.xml).unwrap();
    for set in document.descendants() {
        if set.has_tag_name("instance_attributes")
            && let Some(node) = set.parent().unwrap().attribute("uname")
            && cluster.members.iter().any(|member| member == node)
        {
            for pair in set.children() {
                if let (Some(name), Some(value)) = (pair.attribute("name"), pair.attribute("value"))
                {
                    commands.push(format!(
                        "pcs node attribute {node} {}={}",
                        shell_word(name),
                        shell_word(value)
                    ));
                }
            }
        }
    }
    commands.join("\n")
}

fn without_nodes(xml: &str) -> String {
    let (before, rest) = xml.split_once("<nodes").unwrap();
    let (_, after) = rest.split_once("</nodes>").unwrap();
    format!("{before}<nodes/>{after}")
}

fn without_node_commands(text: &str) -> String {
    let mut is_node = false;
    let lines = text.split_inclusive('\n').filter(|line| {
        if !line.starts_with(char::is_whitespace) {
            is_node = line.starts_with("node ") || line.starts_with("xml <node ");
        }
        !is_node
    });
    lines.collect()
}

pub(super) struct Printers {
    crm: CachedPrinter,
    pcs: CachedPrinter,
    pcs_commands: Option<CachedPrinter>,
    /// The release of pcs, such as `0.11.5`.
    pub(super) pcs_release: String,
}

impl Printers {
    pub(super) fn new() -> Self {
        let version = Invocation::new("pcs").arg("--version").run().unwrap();
        let pcs_release = version.stdout.trim().to_owned();
        let is_old = pcs_release.starts_with("0.10.") || pcs_release.starts_with("0.11.");
        let commands = || CachedPrinter::new(Tool::Pcs, pcs_commands, |ran| ran.code == 0);
        Self {
            crm: CachedPrinter::new(
                Tool::Crm,
                crm_text::crm_configure_show,
                crm_text::showed_whole_configuration,
            ),
            pcs: CachedPrinter::new(
                Tool::Pcs,
                pcs_text::pcs_config,
                pcs_text::showed_whole_configuration,
            ),
            pcs_commands: (!is_old).then(|| commands().cached_as("cmd")),
            pcs_release,
        }
    }

    pub(super) fn can_print(&self, form: Form) -> bool {
        !form.is_pcs_script() || self.pcs_commands.is_some()
    }

    pub(super) fn print(&self, cluster: &TestCluster) -> Printed {
        let file = cluster.as_file();
        Printed {
            crm: self.crm.show(&file),
            pcs: self.pcs.show(&file),
            pcs_commands: self.pcs_commands.as_ref().and_then(|it| it.show(&file)),
        }
    }
}

fn pcs_commands(cib: &Path) -> Invocation {
    Invocation::new("sh").args(["-c", PRINT_COMMANDS]).arg(cib)
}
