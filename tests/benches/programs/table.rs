//! Prints the results: one row for each job, with a column for each folder of binaries.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use crate::library;
use crate::measure::{Call, costs};

/// The only argument needed for a plain lint.
pub(crate) const LINT: &str = "--no-config";
/// The largest input for `crm_verify`, in bytes, because its time is quadratic in the size.
const MAX_SIZE_FOR_CRM_VERIFY: u64 = 2 << 20;

pub(crate) struct Table {
    builds: Vec<PathBuf>,
}

impl Table {
    /// Prints the heading.
    pub(crate) fn start(builds: Vec<PathBuf>) -> Self {
        println!(
            "In each column: wall-clock ms, CPU ms, MB. Last: the CPU time of Pacemaker's tool, divided by the first build's."
        );
        println!("{:69}{:>28}{:>28}", "", "parse alone", "Pacemaker's tool");
        Self { builds }
    }

    /// Returns the folder of the first build.
    pub(crate) fn first_build(&self) -> &Path {
        &self.builds[0]
    }

    /// Adds a row for a program whose last argument is `input`. A plain lint or drill is compared with Pacemaker.
    pub(crate) fn row(&self, name: &str, program: &str, arguments: &[&str], input: &Path) {
        let peer = |tool, flags: &str| Call::new(tool, &[flags.as_ref(), input.as_os_str()]);
        let peer = match arguments {
            [LINT] if size(input) < MAX_SIZE_FOR_CRM_VERIFY => Some(peer("crm_verify", "-x")),
            ["drill", LINT] => Some(peer("crm_simulate", "-Rx")),
            _ => None,
        };
        let arguments = arguments.iter().map(OsStr::new);
        let arguments: Vec<_> = arguments.chain([input.as_os_str()]).collect();
        self.compare(name, input, &Call::new(program, &arguments), peer);
    }

    /// Adds a row for calls that run in the folder of `input`. Our program is taken from each build, unless it has a path.
    pub(crate) fn compare(&self, name: &str, input: &Path, ours: &Call, peer: Option<Call>) {
        let is_xml = input
            .extension()
            .is_some_and(|extension| extension == "xml");
        let parse = library::program("parse", input).filter(|_| is_xml);
        let builds = self.builds.iter().map(|build| {
            let mut call = ours.clone();
            call.program = build.join(&ours.program);
            Some(call)
        });
        let calls: Vec<_> = [parse, peer].into_iter().chain(builds).collect();
        let costs = costs(&calls, input.parent().unwrap_or(input));

        print!("{name:60}{:6} KB", size(input) / 1000);
        for cost in &costs {
            let shown = cost.map_or_else(|| "-".to_owned(), |cost| cost.to_string());
            print!("{shown:>28}");
        }
        if let [_, Some(peer), Some(ours), ..] = costs[..] {
            print!("{:8.1}x", peer.processor.div_duration_f64(ours.processor));
        }
        println!();
    }
}

fn size(input: &Path) -> u64 {
    fs::metadata(input).map_or(0, |metadata| metadata.len())
}
