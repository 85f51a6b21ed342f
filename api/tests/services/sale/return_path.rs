//! Validation of the path to which a sign-in returns.

use sale::accounts::codes::is_own_path;

const RETURN_TO_BYTES_MAX: usize = 1_000;

#[test]
fn only_paths_of_the_shop_are_followed() {
    for own in ["/", "/e/1", "/o/1?x=2"] {
        assert!(is_own_path(own), "{own}");
    }
    let long = format!("/{}", "a".repeat(RETURN_TO_BYTES_MAX));
    for foreign in [
        "",
        "e/1",
        "//evil.example",
        "https://evil.example",
        "/\\evil.example",
        "/a b",
        "/\n",
        &long,
    ] {
        assert!(!is_own_path(foreign), "{foreign:?}");
    }
}
