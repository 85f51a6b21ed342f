//! Goal: no area loses its test with real nodes in the first tier because that test was renamed. nextest accepts a
//! filter that matches nothing.

use std::path::Path;

#[test]
fn the_first_tier_names_only_tests_that_exist() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let settings = std::fs::read_to_string(root.join(".config/nextest.toml")).expect("it exists");
    let names = settings.split("test(=").skip(1);
    let names: Vec<_> = names.filter_map(|it| it.split(')').next()?.split_once("::")).collect();
    assert!(!names.is_empty());
    for (module, test) in names {
        let files = [format!("{module}.rs"), format!("{module}/mod.rs")];
        let mut texts = files
            .iter()
            .flat_map(|it| std::fs::read_to_string(root.join("cli/tests").join(it)));
        let exists = texts.any(|text| text.contains(&format!("fn {test}(")));
        assert!(exists, ".config/nextest.toml names {module}::{test}");
    }
}
