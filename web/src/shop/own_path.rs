//! Paths of this site to which a page may send its visitor after an action.

use sale::accounts::codes::is_own_path;

/// Returns `path` if it is a path of this site, and `/` for anything else.
pub fn own_path(path: &str) -> &str {
    if is_own_path(path) { path } else { "/" }
}

/// Encodes text for one segment of a path or one value of a query.
pub fn encode(text: &str) -> String {
    // In a path a plus sign would be read literally.
    let encoded: String = form_urlencoded::byte_serialize(text.as_bytes()).collect();
    encoded.replace('+', "%20")
}
