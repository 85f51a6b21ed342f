//! Goal: a plan goes through the editor and back without losing a seat, a label, a category or a position.
//!
//! Method: the editor's model runs in node. It reads and writes the plans of this project, once untouched and once with
//! every thing edited, and all chairs are compared. `HALL_PLANS` names a folder with further plans in any format.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use charts::formats::{Options, read};
use charts::halls::Example;
use charts::{Chart, Hall};
use test_programs::debian;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/halls");

/// The plans with their names.
fn plans() -> Vec<(String, Chart)> {
    let examples = Example::ALL.map(|hall| (hall.name().to_owned(), hall.chart()));
    let mut plans = examples.to_vec();
    let own = Path::new(FOLDER).join("../../../libs/charts/tests/plans");
    let others = std::env::var_os("HALL_PLANS").map(Into::into);
    for folder in [Some(own), others].into_iter().flatten() {
        for file in std::fs::read_dir(folder).expect("a folder") {
            let path = file.expect("a file").path();
            let bytes = std::fs::read(&path).expect("a file");
            let options = Options {
                name: "Hall",
                ..Options::default()
            };
            // Some of these files are examples of faults.
            if let Ok(imported) = read(&bytes, &options) {
                let name = path.file_name().expect("a name").to_string_lossy();
                plans.push((name.into_owned(), imported.chart));
            }
        }
    }
    plans
}

/// Every chair and every standing area as text.
fn places(chart: &Chart) -> BTreeSet<String> {
    let hall = Hall::new(chart).expect("a plan without faults");
    let mut places = BTreeSet::new();
    for section in &hall.sections {
        let block = hall.block_of(section);
        let category = &hall.categories[usize::from(section.category)];
        places.insert(format!("{block:?} {} {}", section.name, section.capacity()));
        for (row, chair) in section.chairs() {
            let (line, _) = section.chair(row, chair.column).expect("it is there");
            places.insert(format!("{} {} {chair:?}", category.name, line.label));
        }
    }
    places
}

#[test]
fn plans_go_through_the_editor_without_a_loss() {
    let Some(node) = debian("node", "nodejs") else {
        return;
    };
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("hall-plans");
    // It is there after an earlier run.
    drop(std::fs::remove_dir_all(&folder));
    std::fs::create_dir_all(&folder).expect("the build directory can be written");
    let mut plans = plans();
    for (name, chart) in &mut plans {
        let text = serde_json::to_string(chart).expect("texts and numbers are JSON");
        // The last digit of an angle can change when it is read.
        *chart = serde_json::from_str(&text).expect("it was just written");
        std::fs::write(folder.join(name), text).expect("the folder can be written");
    }
    let mut run = Command::new(node);
    run.arg(format!("{FOLDER}/through-editor.mjs")).arg(&folder);
    let told = run.output().expect("node runs");
    let errors = String::from_utf8_lossy(&told.stderr);
    assert!(told.status.success(), "{errors}");
    for (name, chart) in &plans {
        let again = |state: &str| -> Chart {
            let text = std::fs::read(folder.join(format!("{state} {name}")));
            serde_json::from_slice(&text.expect("it was written")).expect("a chart")
        };
        assert_eq!(again("opened"), *chart, "{name}");
        let edited = again("edited");
        let (before, after) = (places(chart), places(&edited));
        let lost: Vec<&String> = before.difference(&after).take(5).collect();
        let new: Vec<&String> = after.difference(&before).take(5).collect();
        assert!(lost.is_empty() && new.is_empty(), "{name}: {lost:#?} {new:#?}");
        assert_eq!(edited.marks, chart.marks, "{name}");
        assert_eq!(edited.categories, chart.categories, "{name}");
    }
}

#[test]
fn the_model_of_the_editor_passes_its_tests() {
    let Some(node) = debian("node", "nodejs") else {
        return;
    };
    let mut run = Command::new(node);
    let told = run.arg("--test").current_dir(FOLDER).output();
    let told = told.expect("node runs");
    let text = String::from_utf8_lossy(&told.stdout);
    assert!(told.status.success(), "{text}");
    assert!(text.contains("# fail 0") || text.contains("ℹ fail 0"), "{text}");
}
