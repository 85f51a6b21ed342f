//! Paths of this site to which a page may send its visitor after an action.

use services::accounts::codes::is_own_path;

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_paths_of_this_site_are_followed() {
        for own in ["/", "/e/1/seats?section=A%20B#list"] {
            assert_eq!(own_path(own), own);
        }
        for foreign in [
            "",
            "//evil.example",
            "/\\evil.example",
            "https://evil.example",
            "evil",
            "/\t/evil.example",
            "/a\r\nset-cookie: x",
            "javascript:alert(1)",
        ] {
            assert_eq!(own_path(foreign), "/", "{foreign:?}");
        }
    }

    #[test]
    fn encoded_text_stays_one_segment() {
        assert_eq!(encode("Loge 1/2 & ü"), "Loge%201%2F2%20%26%20%C3%BC");
    }
}
