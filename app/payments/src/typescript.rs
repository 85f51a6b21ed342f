//! The TypeScript compiler, with which contract tests check calls against the types of a provider's own client.

use std::path::{Path, PathBuf};
use std::process::Command;

pub(crate) const COMPILER: &str = "typescript@7.1.2";

/// Runs a program in `folder`, and returns its output. If it fails, this panics with its errors and the source lines
/// that they name.
pub(crate) fn run(program: &mut Command, folder: &Path) -> String {
    let output = program.current_dir(folder).output().expect("node starts");
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    if output.status.success() {
        return text;
    }
    let mut explained = String::new();
    for line in text.lines() {
        explained.push_str(&format!("{line}\n"));
        // contract.mts(30,129): error TS2322: ...
        let place = line.split_once('(').and_then(|(file, rest)| {
            let number: usize = rest.split(',').next()?.parse().ok()?;
            let text = std::fs::read_to_string(folder.join(file)).ok()?;
            Some(text.lines().nth(number.checked_sub(1)?)?.trim().to_owned())
        });
        if let Some(place) = place {
            explained.push_str(&format!("    {place}\n"));
        }
    }
    let errors = String::from_utf8_lossy(&output.stderr);
    panic!("{program:?} failed:\n{explained}{errors}");
}

/// Type-checks and compiles `files` with TypeScript, and returns their folder. `strict` turns on `strictNullChecks`.
pub(crate) fn compile(packages: &Path, files: &[(&str, String)], strict: bool) -> PathBuf {
    let folder = packages.parent().expect("it is in the packages' folder");
    let folder = folder.join(files[0].0.replace('.', "-"));
    std::fs::create_dir_all(&folder).expect("the build directory can be written");
    let names: Vec<&str> = files.iter().map(|(name, _)| *name).collect();
    let options = serde_json::json!({
        "compilerOptions": {
            "allowJs": true, "checkJs": true, "strict": true, "strictNullChecks": strict, "noImplicitAny": false,
            "target": "es2022", "module": "nodenext", "skipLibCheck": true, "types": [],
            "lib": ["es2022", "dom", "dom.iterable"], "outDir": "out",
        },
        "files": names,
    });
    let config = ("tsconfig.json", options.to_string());
    for (name, text) in files.iter().chain([&config]) {
        std::fs::write(folder.join(name), text).expect("the build directory can be written");
    }
    let compiler = packages.join(".bin/tsc");
    run(Command::new(compiler).args(["-p", "."]), &folder);
    folder
}
