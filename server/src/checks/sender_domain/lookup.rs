//! TXT records from the system's name servers.

use std::time::Duration;

use hickory_resolver::TokioResolver;
use hickory_resolver::proto::rr::{RData, Record};

const ATTEMPT_MAX: Duration = Duration::from_millis(1_500);
const LOOKUP_MAX: Duration = Duration::from_secs(3);

pub fn system_resolver() -> Result<TokioResolver, String> {
    // The C library then sends no query. hickory reads only the options in resolv.conf.
    let options = std::env::var("RES_OPTIONS").unwrap_or_default();
    if options.split_whitespace().any(|it| it == "attempts:0") {
        return Err("RES_OPTIONS turns DNS off".to_owned());
    }
    let resolver = TokioResolver::builder_tokio().and_then(|mut builder| {
        builder.options_mut().timeout = ATTEMPT_MAX;
        builder.build()
    });
    resolver.map_err(|error| format!("this machine has no usable name server ({error})"))
}

/// The TXT records of a name. `None` if the name does not exist.
///
/// # Errors
/// Why there is no answer. The records are unknown then.
pub async fn texts(resolver: &TokioResolver, name: &str) -> Result<Option<Vec<String>>, String> {
    // With the final dot, no search domain is appended.
    let lookup = resolver.txt_lookup(format!("{name}."));
    match tokio::time::timeout(LOOKUP_MAX, lookup).await {
        Ok(Ok(found)) => Ok(Some(found.answers().iter().filter_map(text).collect())),
        Ok(Err(error)) if error.is_nx_domain() => Ok(None),
        Ok(Err(error)) if error.is_no_records_found() => Ok(Some(Vec::new())),
        Ok(Err(error)) => Err(format!("the name server gave no answer ({error})")),
        Err(_) => Err("the name server gave no answer in time".to_owned()),
    }
}

/// A record's strings, joined without spaces (RFC 7208 §3.3, RFC 7489 §6.1). Findings quote it, so it has no control
/// characters.
fn text(record: &Record) -> Option<String> {
    let RData::TXT(txt) = &record.data else {
        return None;
    };
    let bytes: Vec<u8> = txt.txt_data.concat();
    Some(String::from_utf8_lossy(&bytes).replace(char::is_control, " "))
}
