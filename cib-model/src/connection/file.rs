//! Checks of file paths. No shell expands them, and Pacemaker chooses the agent's working directory.

use super::{Defect, DefectKind};
use crate::text::quote_value;

/// Finds a path that is not absolute.
pub(super) fn check_path(path: &str) -> Option<Defect> {
    if path.starts_with('/') {
        return None;
    }
    let defect = |problem: &str, help: String| {
        let problem = format!("{problem}, so the file will not be found");
        Defect::fatal(DefectKind::File, 0..path.len(), problem, help)
    };
    let mut homes = ["~/", "~root/", "$HOME/"].into_iter();
    Some(match homes.find_map(|home| path.strip_prefix(home)) {
        // Pacemaker runs fence agents as root.
        Some(rest) => {
            let absolute = format!("/root/{rest}");
            let help = format!("use {} in <parameter>", quote_value(&absolute));
            defect("uses a home directory shortcut that is not expanded", help)
                .with_replacement(absolute)
        }
        None => defect(
            "uses a relative path",
            "use the file's absolute path in <parameter>".to_owned(),
        ),
    })
}

/// Finds the path of a public key where ssh needs the private one.
pub(super) fn check_key(path: &str) -> Option<Defect> {
    let private = path.strip_suffix(".pub")?;
    let defect = Defect::fatal(
        DefectKind::File,
        0..path.len(),
        "is a public key, so ssh cannot log in",
        format!("use the private key, {}", quote_value(private)),
    );
    Some(defect.with_replacement(private))
}

/// Finds a path that does not form a URL when it is appended to `https://host:port`.
pub(super) fn check_url_path(path: &str) -> Option<Defect> {
    (!path.starts_with('/')).then(|| {
        let problem = "does not start with `/`: the agent builds an invalid URL";
        let help = "set <parameter> to just the URL's path, including the leading `/`";
        Defect::fatal(DefectKind::Value, 0..path.len(), problem, help)
    })
}

/// Finds a list of paths with a separator that is not one of `separators`.
pub(super) fn check_list(list: &str, separators: &str) -> Option<Defect> {
    const USUAL: [char; 3] = [',', ';', ' '];
    let paths = list.split(USUAL).filter(|it| !it.is_empty());
    let mut read = list.split(|c| separators.contains(c));
    if !read.any(|it| it.trim().contains(USUAL)) || !paths.clone().all(|it| it.starts_with('/')) {
        return None;
    }
    let separator = separators.get(..1)?;
    let problem =
        format!("uses a separator other than `{separator}`, so the agent will not find the disks");
    let help = format!("separate the disks in <parameter> with `{separator}`");
    let defect = Defect::fatal(DefectKind::Value, 0..list.len(), problem, help);
    Some(defect.with_replacement(paths.collect::<Vec<_>>().join(separator)))
}
