//! Goal: every relative link in the repository's Markdown files leads to an existing file and heading, the book
//! lists every page of the manual, and every picture of the manual is shown.
//!
//! Method: links and headings are read from the text outside code. Anchors are derived as by GitHub and mdBook.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Component, Path, PathBuf};

const PICTURE_EXTENSIONS: [&str; 6] = ["webp", "png", "jpg", "jpeg", "gif", "svg"];

pub fn root() -> &'static Path {
    let parent = Path::new(env!("CARGO_MANIFEST_DIR")).parent();
    parent.expect("the workspace")
}

pub fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The files below `folder` with one of these extensions, without hidden and generated ones.
pub fn files(folder: &Path, extensions: &[&str]) -> BTreeSet<PathBuf> {
    let mut found = BTreeSet::new();
    for entry in fs::read_dir(folder).expect("a readable folder") {
        let entry = entry.expect("a readable entry");
        let (path, name) = (entry.path(), entry.file_name());
        let name = name.to_string_lossy();
        let is_output = folder == root() && (name.starts_with("target") || name == "out");
        if is_output || name.starts_with('.') || name == "node_modules" {
            continue;
        }
        if path.is_dir() {
            found.extend(files(&path, extensions));
        } else if extensions.iter().any(|it| has_extension(&path, it)) {
            found.insert(path);
        }
    }
    found
}

fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension().is_some_and(|own| own == extension)
}

/// The lines outside fenced code blocks.
fn prose(text: &str) -> impl Iterator<Item = &str> {
    let mut in_code = false;
    text.lines().filter(move |line| {
        let is_fence = line.trim_start().starts_with("```");
        in_code ^= is_fence;
        !is_fence && !in_code
    })
}

/// The targets of inline links, link definitions, and the attributes `src` and `href`, without absolute URLs.
fn relative_targets(text: &str) -> Vec<String> {
    let mut targets = Vec::new();
    for line in prose(text) {
        let line: String = line.split('`').step_by(2).collect();
        for (start, end) in [("](", ')'), ("src=\"", '"'), ("href=\"", '"')] {
            let found = line.split(start).skip(1);
            targets.extend(found.filter_map(|rest| first_word(rest.split_once(end)?.0)));
        }
        if line.starts_with('[') && !line.starts_with("[^") {
            let definition = line.split_once(']').and_then(|it| it.1.strip_prefix(':'));
            targets.extend(definition.and_then(first_word));
        }
    }
    targets.retain(|target| !target.contains("://") && !target.starts_with("mailto:"));
    targets
}

/// A link's target without its title.
fn first_word(text: &str) -> Option<String> {
    text.split_whitespace().next().map(str::to_owned)
}

/// The anchors of all headings. Repeated headings are numbered from 1.
fn anchors(text: &str) -> BTreeSet<String> {
    let mut anchors = BTreeSet::new();
    for line in prose(text).filter(|line| line.starts_with('#')) {
        let heading = line.trim_start_matches('#').trim().to_lowercase();
        let mut plain = heading.replace(' ', "-");
        plain.retain(|letter| letter.is_alphanumeric() || matches!(letter, '-' | '_'));
        let (mut anchor, mut number) = (plain.clone(), 0);
        while !anchors.insert(anchor) {
            number += 1;
            anchor = format!("{plain}-{number}");
        }
    }
    anchors
}

struct Link {
    /// The target as it is written.
    target: String,
    file: PathBuf,
    anchor: Option<String>,
}

fn links(page: &Path) -> Vec<Link> {
    let targets = relative_targets(&read(page)).into_iter();
    targets.map(|target| resolve(page, target)).collect()
}

fn resolve(page: &Path, target: String) -> Link {
    let (path, anchor) = match target.split_once('#') {
        Some((path, anchor)) => (path, Some(anchor.to_owned())),
        None => (target.as_str(), None),
    };
    let mut file = page.to_owned();
    if !path.is_empty() {
        file.pop();
    }
    for component in Path::new(path).components() {
        match component {
            Component::ParentDir => {
                file.pop();
            }
            other => file.push(other),
        }
    }
    Link { target, file, anchor }
}

fn linked_files<'a>(pages: impl IntoIterator<Item = &'a PathBuf>) -> BTreeSet<PathBuf> {
    let all = pages.into_iter().flat_map(|page| links(page));
    all.map(|link| link.file).collect()
}

#[test]
fn relative_links_lead_to_existing_files_and_headings() {
    let manual = root().join("docs");
    let (mut broken, mut checked) = (Vec::new(), 0);
    for page in files(root(), &["md"]) {
        for link in links(&page) {
            checked += 1;
            let lacks_heading =
                |anchor: &String| has_extension(&link.file, "md") && !anchors(&read(&link.file)).contains(anchor);
            let is_in_book = link.file.starts_with(&manual) && link.file.is_file();
            let problem = if !link.file.exists() {
                "no such file"
            } else if link.anchor.as_ref().is_some_and(lacks_heading) {
                "no such heading"
            } else if page.starts_with(&manual) && !is_in_book {
                "the book contains only the files in docs/"
            } else {
                continue;
            };
            broken.push(format!("{}: {}: {problem}", page.display(), link.target));
        }
    }
    assert!(checked > 100, "only {checked} links were found");
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn the_summary_lists_every_page() {
    let summary = root().join("docs/SUMMARY.md");
    let mut pages = files(&root().join("docs"), &["md"]);
    pages.remove(&summary);
    let listed = linked_files([&summary]);
    let missing: Vec<_> = pages.difference(&listed).collect();
    assert!(missing.is_empty(), "not in SUMMARY.md: {missing:#?}");
}

#[test]
fn every_picture_is_shown_by_a_page() {
    let pictures = files(&root().join("docs"), &PICTURE_EXTENSIONS);
    let shown = linked_files(&files(root(), &["md"]));
    let unused: Vec<_> = pictures.difference(&shown).collect();
    assert!(!pictures.is_empty(), "no pictures were found");
    assert!(unused.is_empty(), "no page shows {unused:#?}");
}

#[test]
fn links_and_headings_are_found_outside_code() {
    let text = "# The `usher` program's flags\n\
                [a](a.md#b) ![c](../c.webp \"Title\") `[d](d.md)` [`e`](e.md) <img src=\"f.png\">\n\
                [g]: g.md\n\
                [h](https://example.org)\n\
                ```sh\n# [i](i.md)\n```\n\
                ## Limits\n\
                ## Limits\n";
    let targets = ["a.md#b", "../c.webp", "e.md", "f.png", "g.md"];
    assert_eq!(relative_targets(text), targets);
    let headings = ["limits", "limits-1", "the-usher-programs-flags"];
    assert_eq!(Vec::from_iter(anchors(text)), headings);
    let link = resolve(Path::new("/docs/a/b.md"), "../c/d.md#e".to_owned());
    assert_eq!(link.file, Path::new("/docs/c/d.md"));
    assert_eq!(link.anchor.as_deref(), Some("e"));
}
