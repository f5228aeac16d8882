//! Checks the relative links of all Markdown files, the index of the manual, and the paths that other files name.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

fn workspace() -> PathBuf {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    folder.join("..").canonicalize().unwrap()
}

/// Returns the files below a folder that have one of these extensions, except those that git ignores.
fn files(folder: &Path, extensions: &[&str]) -> Vec<PathBuf> {
    let entries = ignore::WalkBuilder::new(folder).require_git(false).build();
    let paths = entries.map(|entry| entry.unwrap().into_path());
    let is_wanted = |path: &PathBuf| {
        let extension = path.extension().unwrap_or_default();
        extensions.iter().any(|wanted| extension == *wanted)
    };
    paths.filter(is_wanted).collect()
}

/// Returns the lines of a page that are outside fenced code blocks.
fn prose(page: &str) -> impl Iterator<Item = &str> {
    let mut is_code = false;
    page.lines().filter(move |line| {
        let is_fence = line.trim_start().starts_with("```");
        is_code ^= is_fence;
        !is_code && !is_fence
    })
}

/// Returns the targets of the relative links and images of a page.
fn links(page: &str) -> Vec<&str> {
    let outside_code = prose(page).flat_map(|line| line.split('`').step_by(2));
    let starts = outside_code.flat_map(|text| text.split("](").skip(1));
    let targets = starts.filter_map(|rest| Some(rest.split_once(')')?.0));
    targets.filter(|target| !target.contains("://")).collect()
}

/// Returns the anchors that GitHub and GitLab give to the headings of a page.
fn anchors(page: &str) -> Vec<String> {
    let headings = prose(page).filter(|line| line.starts_with('#'));
    let anchor = |heading: &str| {
        let title = heading.trim_start_matches('#').trim().to_lowercase();
        let mut anchor = title.replace(' ', "-");
        anchor.retain(|it| it.is_alphanumeric() || matches!(it, '-' | '_'));
        anchor
    };
    headings.map(anchor).collect()
}

/// Returns the file that a link leads to, or `None` if the file or the anchor does not exist.
fn resolve(page: &Path, link: &str) -> Option<PathBuf> {
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let target = match file {
        "" => page.to_owned(),
        _ => page.parent()?.join(file).canonicalize().ok()?,
    };
    let has_anchor = |text: String| anchors(&text).iter().any(|it| it == anchor);
    (anchor.is_empty() || fs::read_to_string(&target).is_ok_and(has_anchor)).then_some(target)
}

fn linked_files(page: &Path) -> BTreeSet<PathBuf> {
    let text = fs::read_to_string(page).unwrap();
    let links = links(&text).into_iter();
    links.filter_map(|link| resolve(page, link)).collect()
}

#[test]
fn finds_links_outside_code() {
    let page = "[`a`](a.md#b) `[c](d)` [e](https://f)\n```\n[g](h)\n```\n![i](j.svg)\n";
    assert_eq!(links(page), ["a.md#b", "j.svg"]);
}

#[test]
fn missing_file_or_anchor_does_not_resolve() {
    let page = workspace().join("README.md");
    assert!(resolve(&page, "ARCHITECTURE.md#data-flow").is_some());
    assert!(resolve(&page, "ARCHITECTURE.md#missing").is_none());
    assert!(resolve(&page, "missing.md").is_none());
}

#[test]
fn no_relative_link_is_broken() {
    let mut broken = Vec::new();
    for page in files(&workspace(), &["md"]) {
        let text = fs::read_to_string(&page).unwrap();
        for link in links(&text) {
            if resolve(&page, link).is_none() {
                broken.push(format!("{}: {link}", page.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn index_lists_every_page() {
    let docs = workspace().join("docs");
    let index = docs.join("README.md");
    let mut listed = linked_files(&index);
    listed.extend(linked_files(&docs.join("reference/rules.md")));
    let mut missing = files(&docs, &["md"]);
    missing.retain(|page| *page != index && !listed.contains(page));
    assert!(missing.is_empty(), "not in docs/README.md: {missing:#?}");
}

/// Messages, comments and scripts name pages and examples by their path in the repository.
#[test]
fn paths_in_source_files_exist() {
    let root = workspace();
    let mut missing = Vec::new();
    for file in files(&root, &["rs", "sh", "mjs", "yml", "md"]) {
        let text = fs::read_to_string(&file).unwrap();
        let words = text.split(|it: char| !it.is_alphanumeric() && !"/._-".contains(it));
        for path in words.map(|word| word.trim_end_matches('.')) {
            let extension = Path::new(path).extension().unwrap_or_default();
            let is_ours = ["md", "json", "xml"].iter().any(|it| extension == *it);
            if path.starts_with("docs/") && is_ours && !root.join(path).exists() {
                missing.push(format!("{}: {path}", file.display()));
            }
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}
