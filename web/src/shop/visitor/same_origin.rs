//! Protection against forms of other sites (CSRF).
//!
//! Browsers say where a request comes from, in `Sec-Fetch-Site` or, on plain http, in `Origin`. A request that changes
//! something is accepted only from this shop's own pages. `SameSite=Lax` of the session's cookies is a second
//! protection.

use base::origin::Origin;
use http::{HeaderMap, header};

/// Whether a page of this site has sent the request. `public_url` is the shop's address if a proxy changes `Host`.
pub fn is_same_origin(headers: &HeaderMap, public_url: Option<&str>) -> bool {
    let text = |name: &str| headers.get(name).map(|value| value.to_str().unwrap_or(""));
    if let Some(site) = text("sec-fetch-site") {
        return matches!(site, "same-origin" | "none");
    }
    let Some(origin) = text(header::ORIGIN.as_str()).and_then(Origin::parse) else {
        return false;
    };
    text(header::HOST.as_str()).is_some_and(|host| origin.matches_host_header(host))
        || public_url.and_then(Origin::parse) == Some(origin)
}
