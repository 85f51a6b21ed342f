//! Checks the structure that ARCHITECTURE.md describes against the code: crates import only crates that stand before
//! them, and the folders of a crate depend on each other in one direction.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The workspace's members, in the order of the root Cargo.toml.
fn members() -> Vec<String> {
    let manifest = read(&root().join("Cargo.toml"));
    let list = manifest.split("members = [").nth(1).expect("the workspace has members");
    let list = list.split(']').next().expect("the list ends");
    list.split('"').skip(1).step_by(2).map(str::to_owned).collect()
}

/// The name by which other crates import a member; `None` if none can.
fn import_name(member: &str) -> Option<String> {
    let (manifest, path) = (read(&root().join("Cargo.toml")), format!("path = \"{member}\""));
    let line = manifest.lines().find(|line| line.contains(&path))?;
    line.split(' ').next().map(str::to_owned)
}

#[test]
fn crates_import_only_crates_before_them() {
    let members = members();
    let names: Vec<_> = members.iter().map(|it| import_name(it)).collect();
    for (at, member) in members.iter().enumerate() {
        let manifest = read(&root().join(member).join("Cargo.toml"));
        let sections = manifest.split("\n[").filter(|section| {
            let name = section.split(']').next().unwrap_or_default();
            name.ends_with("dependencies") && !name.ends_with("dev-dependencies")
        });
        let lines = sections.flat_map(str::lines);
        for name in lines.filter_map(|line| line.split(['.', ' ', '=']).next()) {
            let imported = names.iter().position(|it| it.as_deref() == Some(name));
            assert!(
                imported.is_none_or(|imported| imported < at),
                "{member} imports {name}, which does not stand before it in Cargo.toml"
            );
        }
    }
}

#[test]
fn architecture_lists_the_crates_in_the_same_order() {
    let text = read(&root().join("ARCHITECTURE.md"));
    let rows = text.lines().filter_map(|line| line.strip_prefix("| `"));
    let names = rows.filter_map(|row| row.split_once("/` |").map(|(name, _)| name.to_owned()));
    let listed = names.filter(|name| !name.contains('`') && root().join(name).join("Cargo.toml").exists());
    assert_eq!(listed.collect::<Vec<_>>(), members());
}

/// Documents name files, and files move.
#[test]
fn documents_name_only_files_that_exist() {
    let (mut folders, mut docs) = (vec![root().join("docs")], Vec::new());
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).expect("a folder of documents") {
            let path = entry.expect("a readable folder").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|kind| kind == "md") {
                docs.push(path);
            }
        }
    }
    let top = ["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "SECURITY.md"];
    let top = top.map(|name| root().join(name));
    let members = members();
    let mut missing = Vec::new();
    for document in docs.into_iter().chain(top) {
        let text = read(&document);
        for name in text.split('`').skip(1).step_by(2) {
            let first = name.split('/').next().unwrap_or_default();
            let is_path = name.contains('/') && !name.contains([' ', '*', '<']);
            let has_crate = |member: &String| member.split('/').next() == Some(first);
            let is_ours = members.iter().any(has_crate) || first == "docs" || first == "deploy";
            if is_path && is_ours && !root().join(name).exists() {
                missing.push(format!("{}: {name}", document.display()));
            }
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

/// The cycles that are accepted between the folders of a crate. They may only shrink.
const ACCEPTED_CYCLES: &[(&str, &str)] = &[
    // The transport calls the handlers of a group, and these send requests through it.
    (
        "raft-node",
        "applier backup blobs check feed front health membership storage transport",
    ),
    // `Ledger` contains the table of each folder, whose rules are its methods. `ledger_hooks` holds the wall inside.
    (
        "ledger",
        "after_sale archive buyers credit events exchanges gate hooks invoices journal mail \
         messages office orders payments queue quotas reports seats state transactions vouchers",
    ),
    // Only their tests use each other.
    ("app/payments", "stripe tests"),
    // `AppState` contains their state, and their extractors take it.
    ("api", "auth clients sale"),
    // The metrics read the status that the blobs' tasks register.
    ("server", "blobs metrics"),
    // The world crashes nodes between steps, and the buyers of those runs need the world.
    ("sim-tests", "steps world"),
];

#[test]
fn the_folders_of_a_crate_depend_in_one_direction() {
    let mut wrong = Vec::new();
    for member in members() {
        let src = root().join(&member).join("src");
        let modules = Modules::of(&src);
        wrong.extend(modules.circles());
        let graph = modules.folders();
        let accepted = ACCEPTED_CYCLES.iter().filter(|(name, _)| *name == member);
        let accepted = accepted.map(|(_, cycle)| cycle.split_whitespace().map(str::to_owned));
        let accepted: BTreeSet<BTreeSet<_>> = accepted.map(Iterator::collect).collect();
        // In the services and the API's types, a top-level file counts as a folder.
        let counts_files = member.starts_with("app/services") || member == "app/api-types";
        let is_folder = |it: &String| counts_files || src.join(it).is_dir();
        let found = cycles(&graph).into_iter();
        let found = found.map(|it| BTreeSet::from_iter(it.into_iter().filter(is_folder)));
        let found: BTreeSet<_> = found.filter(|it| it.len() > 1).collect();
        for cycle in found.difference(&accepted) {
            let imports = cycle.iter().map(|it| (it, &graph[it]));
            wrong.push(format!("{member}: {:?}", BTreeMap::from_iter(imports)));
        }
        let gone = accepted.difference(&found);
        wrong.extend(gone.map(|cycle| format!("{member}: this cycle has changed: {cycle:?}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_cycle_between_folders_is_found_although_their_files_have_none() {
    let cycles_of = |files: &[(&str, &str)]| {
        let module = |(path, text): &(&str, &str)| {
            let path: Vec<String> = path.split('/').map(str::to_owned).collect();
            (path.clone(), Module::parse(text, &path, path[..1].to_vec()))
        };
        let files = files.iter().map(module).collect();
        let modules = Modules { files };
        assert_eq!(modules.circles(), [""; 0]);
        cycles(&modules.folders()).len()
    };
    let ticket = "impl Context { pub fn ticket(&self) {} }";
    let with = |text| {
        let pay = ("orders/pay", "use crate::events::find::event;");
        cycles_of(&[pay, ("orders/show", ticket), ("events/find", ""), ("events/sale", text)])
    };
    assert_eq!(with("use super::find;"), 0);
    assert_eq!(with("use crate::orders::show::order;"), 1);
    assert_eq!(with("fn f(context: &Context) { context\n.ticket() }"), 1);
}

type Graph<T> = BTreeMap<T, BTreeSet<T>>;

/// The nodes to which one or more edges lead from `from`.
fn reached<'a, T: Ord>(graph: &'a Graph<T>, from: &T) -> BTreeSet<&'a T> {
    let (mut seen, mut open) = (BTreeSet::new(), Vec::from_iter(&graph[from]));
    while let Some(next) = open.pop() {
        if seen.insert(next) {
            open.extend(&graph[next]);
        }
    }
    seen
}

/// The largest sets of nodes that all reach each other.
fn cycles(graph: &Graph<String>) -> BTreeSet<BTreeSet<String>> {
    let cycle = |node| {
        let others = reached(graph, node).into_iter();
        let others = others.filter(|other| reached(graph, other).contains(node));
        others.cloned().collect::<BTreeSet<_>>()
    };
    graph.keys().map(cycle).filter(|it| it.len() > 1).collect()
}

/// A crate's modules by their path (`["seats", "holds"]`), without inline test modules.
struct Modules {
    files: BTreeMap<Vec<String>, Module>,
}

struct Module {
    /// The folder, relative to `src`; a `mod.rs` belongs to its own folder.
    folder: Vec<String>,
    /// Names of other modules' items that this module makes available as its own.
    exports: BTreeMap<String, Vec<String>>,
    /// Absolute paths that the module uses.
    uses: BTreeSet<Vec<String>>,
    /// The methods that the module gives a context of the services, and those that it calls on one. They need no
    /// import.
    methods: BTreeSet<String>,
    calls: BTreeSet<String>,
}

impl Modules {
    fn of(src: &Path) -> Self {
        let mut files = BTreeMap::new();
        let mut folders = vec![(src.to_owned(), Vec::<String>::new())];
        while let Some((folder, at)) = folders.pop() {
            let Ok(entries) = fs::read_dir(&folder) else {
                continue;
            };
            for entry in entries {
                let path = entry.expect("a readable folder").path();
                let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
                let mut module = at.clone();
                if path.is_dir() {
                    module.push(name);
                    folders.push((path, module));
                } else if path.extension().is_some_and(|extension| extension == "rs") {
                    let is_folder = matches!(name.as_str(), "mod" | "lib" | "main");
                    if !is_folder {
                        module.push(name);
                    }
                    let has_folder = is_folder || path.with_extension("").is_dir();
                    let folder = if has_folder { module.clone() } else { at.clone() };
                    files.insert(module.clone(), Module::parse(&read(&path), &module, folder));
                }
            }
        }
        Self { files }
    }

    /// The module that defines what `path` names, through re-exports.
    fn resolve(&self, path: &[String], depth: usize) -> Option<Vec<String>> {
        let length = (0..=path.len())
            .rev()
            .find(|end| self.files.contains_key(&path[..*end]))?;
        let (module, rest) = path.split_at(length);
        let exported = rest.first().and_then(|name| self.files[module].exports.get(name));
        match exported {
            Some(target) if depth < 8 => self.resolve(target, depth + 1),
            _ => Some(module.to_vec()),
        }
    }

    /// The dependencies between the crate's folders and top-level files.
    fn folders(&self) -> Graph<String> {
        let mut graph = Graph::new();
        for (name, module) in &self.files {
            let Some(folder) = name.first() else { continue };
            let imported = module.uses.iter().filter_map(|path| self.resolve(path, 0));
            let called = self.files.iter();
            let called = called.filter(|(_, other)| !other.methods.is_disjoint(&module.calls));
            let targets = imported.chain(called.map(|(other, _)| other.clone()));
            let targets = targets.filter_map(|target| target.into_iter().next());
            let known: &mut BTreeSet<_> = graph.entry(folder.clone()).or_default();
            known.extend(targets.filter(|target| target != folder));
        }
        graph
    }

    /// One line for each import that closes a circle between two folders.
    fn circles(&self) -> Vec<String> {
        let mut edges = Graph::new();
        for (name, module) in &self.files {
            let targets = module.uses.iter().filter_map(|path| self.resolve(path, 0));
            // A module may use what its parents define, although they declare and re-export it.
            edges.insert(
                name.clone(),
                targets.filter(|target| !name.starts_with(target)).collect(),
            );
        }
        let pairs = edges.iter().flat_map(|(from, to)| to.iter().map(move |to| (from, to)));
        let closing = pairs.filter(|(from, to)| {
            self.files[*from].folder != self.files[*to].folder && reached(&edges, to).contains(from)
        });
        closing
            .map(|(from, to)| format!("{} <-> {}", from.join("::"), to.join("::")))
            .collect()
    }
}

impl Module {
    fn parse(text: &str, module: &[String], folder: Vec<String>) -> Self {
        let code = text.split("#[cfg(test)]").next().unwrap_or_default();
        let code: String = code
            .lines()
            .map(|line| line.split("//").next().unwrap_or_default())
            .collect::<Vec<_>>()
            .join(" ");
        let words: Vec<_> = code
            .split(|c: char| !c.is_alphanumeric() && c != '_')
            .filter(|word| !word.is_empty())
            .collect();
        let children = words.windows(2).filter(|pair| pair[0] == "mod");
        let children: BTreeSet<_> = children.map(|pair| pair[1]).collect();
        let mut exports = BTreeMap::new();
        let mut uses = BTreeSet::new();
        for statement in code.split(';') {
            let Some((before, tree)) = statement.rsplit_once("use ") else {
                continue;
            };
            let is_export = before.trim_end().ends_with("pub") || before.trim_end().ends_with(')');
            for path in leaves(tree.trim()) {
                let is_child = path
                    .split("::")
                    .next()
                    .is_some_and(|name| children.contains(name.trim()));
                let path = if is_child { format!("self::{path}") } else { path };
                let Some(path) = absolute(&path, module) else {
                    continue;
                };
                let name = path.last().cloned().unwrap_or_default();
                // A module that only re-exports a name does not depend on it.
                if !is_export || words.iter().filter(|word| **word == name).count() > 1 {
                    uses.insert(path.clone());
                }
                if is_export {
                    exports.insert(name, path);
                }
            }
        }
        for start in ["crate::", "super::"] {
            for (at, _) in code.match_indices(start) {
                let path = code[at..].split(|c: char| !c.is_alphanumeric() && c != '_' && c != ':');
                uses.extend(absolute(
                    path.clone().next().unwrap_or_default().trim_end_matches(':'),
                    module,
                ));
            }
        }
        let is_context = |it: &[&str]| it[0] == "impl" && ["Context", "SaleContext"].contains(&it[1]);
        let extends_context = words.windows(2).any(is_context);
        let methods = words.windows(2).filter(|it| extends_context && it[0] == "fn");
        let compact = code.replace(' ', "");
        let receivers = ["context.", "self."].into_iter().take(1 + usize::from(extends_context));
        let calls = receivers.flat_map(|receiver| compact.split(receiver).skip(1));
        Self {
            folder,
            exports,
            uses,
            methods: methods.map(|it| it[1].to_owned()).collect(),
            calls: calls.filter_map(|it| Some(it.split_once('(')?.0.to_owned())).collect(),
        }
    }
}

/// The paths of a use tree: `a::{b, c::d}` has `a::b` and `a::c::d`.
fn leaves(tree: &str) -> Vec<String> {
    let Some((start, group)) = tree.split_once('{') else {
        return vec![tree.split(" as ").next().unwrap_or_default().trim().to_owned()];
    };
    let group = group.rsplit_once('}').map_or(group, |(group, _)| group);
    let (mut depth, mut parts) = (0, vec![String::new()]);
    for letter in group.chars() {
        match letter {
            ',' if depth == 0 => parts.push(String::new()),
            _ => {
                depth += i32::from(letter == '{') - i32::from(letter == '}');
                parts.last_mut().expect("never empty").push(letter);
            }
        }
    }
    let parts = parts.iter().filter(|part| !part.trim().is_empty());
    parts
        .flat_map(|part| leaves(&format!("{}{}", start.trim(), part.trim())))
        .collect()
}

/// A path from the crate's root; `None` for other crates.
fn absolute(path: &str, module: &[String]) -> Option<Vec<String>> {
    let mut names = path.split("::").map(str::trim).peekable();
    let mut base = match *names.peek()? {
        "crate" => Vec::new(),
        "self" | "super" => module.to_vec(),
        _ => return None,
    };
    while let Some(name) = names.next_if(|name| ["crate", "self", "super"].contains(name)) {
        if name == "super" {
            base.pop();
        }
    }
    base.extend(names.filter(|name| *name != "self" && *name != "*").map(str::to_owned));
    Some(base)
}
