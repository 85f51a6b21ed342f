//! Negotiation of gzip for answers.

use http::{HeaderMap, header};

/// Whether the client has said that it understands gzip (RFC 9110 §12.5.3).
pub fn is_accepted(headers: &HeaderMap) -> bool {
    let lines = headers.get_all(header::ACCEPT_ENCODING).into_iter();
    let lines: Vec<&str> = lines.filter_map(|line| line.to_str().ok()).collect();
    let weight = |wanted: &str| {
        let mut codings = lines.iter().flat_map(|line| line.split(','));
        codings.find_map(|coding| {
            let mut parts = coding.split(';').map(str::trim);
            let is_wanted = parts.next()?.eq_ignore_ascii_case(wanted);
            let weight = parts.find_map(|part| part.strip_prefix("q=")?.parse::<f32>().ok());
            is_wanted.then_some(weight.unwrap_or(1.0))
        })
    };
    weight("gzip").or_else(|| weight("*")).unwrap_or(0.0) > 0.0
}

#[cfg(test)]
mod tests {
    use http::HeaderValue;

    use super::*;

    #[test]
    fn a_client_states_its_codings_with_weights() {
        for (line, expected) in [
            ("gzip", true),
            ("gzip, deflate, br", true),
            ("br;q=1.0, GZIP;q=0.8", true),
            ("*", true),
            ("", false),
            ("br", false),
            ("identity", false),
            ("gzip;q=0", false),
            ("gzip; q=0.000, *", false),
            ("*;q=0", false),
        ] {
            let line = (header::ACCEPT_ENCODING, HeaderValue::from_static(line));
            let headers = HeaderMap::from_iter([line.clone()]);
            assert_eq!(is_accepted(&headers), expected, "{line:?}");
        }
        assert!(!is_accepted(&HeaderMap::new()));
    }
}
