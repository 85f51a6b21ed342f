//! libpq's two forms of a connection string: the URL, and `keyword=value` pairs.
//!
//! `tokio_postgres` reads both, but refuses parameters that it does not know, cannot tell which were given, and takes
//! an `@` anywhere for the end of the password. Errors contain no value, because any of them can be a part of the
//! password.

use percent_encoding::percent_decode_str;

/// Keyword and value, in the order of the text.
pub type Pairs = Vec<(String, String)>;

const EXPECTED: &str = "expected postgres://USER:PASSWORD@HOST/DATABASE, or keyword=value pairs";

/// `is_keyword` tells a parameter with an `@` from a password with a `?`.
pub fn parse(text: &str, is_keyword: impl Fn(&str) -> bool) -> Result<Pairs, &'static str> {
    let url = text.strip_prefix("postgres://").or(text.strip_prefix("postgresql://"));
    let pairs = match url {
        Some(rest) => parse_url(rest, is_keyword)?,
        None => parse_pairs(text).ok_or(EXPECTED)?,
    };
    let is_word = |name: &str| name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
    if pairs.iter().all(|(name, _)| is_word(name)) {
        Ok(pairs)
    } else {
        Err(EXPECTED)
    }
}

fn parse_url(url: &str, is_keyword: impl Fn(&str) -> bool) -> Result<Pairs, &'static str> {
    let split = url.split_once('@');
    let split = split.filter(|(before, _)| is_credentials(before, is_keyword));
    let (credentials, rest) = split.unwrap_or(("", url));
    let (user, password) = split_or_end(credentials, ':');
    let (rest, query) = split_or_end(rest, '?');
    let (servers, database) = split_or_end(rest, '/');
    if servers.contains('@') {
        return Err("write @ in a user or password as %40");
    }
    let servers = servers.split(',').map(host_and_port);
    let servers: Option<(Vec<_>, Vec<_>)> = servers.collect();
    let (hosts, ports) = servers.ok_or("expected [ADDRESS] or [ADDRESS]:PORT for IPv6")?;
    let (hosts, ports) = (hosts.join(","), ports.join(","));
    let mut pairs = vec![
        ("user", user),
        ("password", password),
        ("host", &hosts),
        ("port", &ports),
        ("dbname", database),
    ];
    pairs.retain(|(_, value)| !value.is_empty());
    for parameter in query.split_terminator('&') {
        pairs.push(parameter.split_once('=').ok_or("a parameter has no =")?);
    }
    let decode = |text| match percent_decode_str(text).decode_utf8() {
        Ok(text) => Ok(text.into_owned()),
        Err(_) => Err("it is not UTF-8 after percent-decoding"),
    };
    pairs
        .into_iter()
        .map(|(name, value)| Ok((decode(name)?, decode(value)?)))
        .collect()
}

/// Whether the text before a URL's first `@` is user and password, and does not reach into the database's name or the
/// parameters.
///
/// libpq ends the search at the first `/`. Released URLs with a `/` in the password have to keep working.
fn is_credentials(text: &str, is_keyword: impl Fn(&str) -> bool) -> bool {
    let (path, query) = split_or_end(text, '?');
    let parameter = query.split_once('=');
    let is_in_query = parameter.is_some_and(|(name, _)| path.contains('/') || is_keyword(name));
    let is_in_path = text.split_once('/').is_some_and(|(head, _)| !head.contains(':'));
    !is_in_query && !is_in_path
}

fn host_and_port(server: &str) -> Option<(&str, &str)> {
    let Some(bracketed) = server.strip_prefix('[') else {
        return Some(split_or_end(server, ':'));
    };
    match bracketed.split_once(']')? {
        (host, "") => Some((host, "")),
        (host, rest) => Some((host, rest.strip_prefix(':')?)),
    }
}

fn split_or_end(text: &str, separator: char) -> (&str, &str) {
    text.split_once(separator).unwrap_or((text, ""))
}

fn parse_pairs(text: &str) -> Option<Pairs> {
    let (mut pairs, mut rest) = (Pairs::new(), text.trim_start());
    // An empty text is more likely a variable that was not set than a request for all defaults.
    while !rest.is_empty() || pairs.is_empty() {
        let (name, after) = rest.split_once('=')?;
        let after = after.trim_start();
        let quoted = after.strip_prefix('\'');
        let (mut characters, mut value) = (quoted.unwrap_or(after).chars(), String::new());
        loop {
            match (characters.next(), quoted.is_some()) {
                (None, true) => return None,
                (None, false) | (Some('\''), true) => break,
                (Some(space), false) if space.is_whitespace() => break,
                (Some('\\'), _) => value.extend(characters.next()),
                (Some(other), _) => value.push(other),
            }
        }
        pairs.push((name.trim_end().to_owned(), value));
        rest = characters.as_str().trim_start();
    }
    Some(pairs)
}
