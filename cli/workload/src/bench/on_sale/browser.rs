//! A phone's browser with cookies and a cache. It sends forms, solves challenges, and loads the files that pages name.
//! It runs no scripts. Its visitor has followed a tracking link, so its addresses carry a source, as the shop's links
//! do.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read as _;
use std::time::{Duration, Instant};

use flate2::bufread::GzDecoder;
use http_client::{FORM, Reply, Request};

use super::proxy::Proxy;
use crate::bench::harness::Error;
use crate::client::challenge;

const HEADERS: &str = "Accept-Encoding: gzip\r\nAccept-Language: en\r\nSec-Fetch-Site: same-origin\r\n";
const REDIRECTS_MAX: usize = 10;
/// The query of the tracking link.
const SOURCE: &str = "src=newsletter";
/// Width of the screen in CSS pixels, and device pixels for each of them.
const SCREEN_WIDTH: u32 = 390;
const PIXEL_RATIO: u32 = 3;

pub type Form<'a> = [(&'a str, &'a str)];

pub struct Browser<'a> {
    proxy: &'a Proxy,
    person: u32,
    /// By name: the value, and when it expires.
    cookies: BTreeMap<String, (String, Option<Instant>)>,
    /// Paths of the files that were loaded.
    pub cache: BTreeSet<String>,
    /// Paths of the files that pages have named since the last ones were loaded.
    linked: BTreeSet<String>,
    /// The source with the mark that the shop has added.
    source: String,
    /// The address of the page, or the target of a redirect that was not followed, without the source.
    pub path: String,
    pub status: u16,
    /// HTML; empty after a redirect.
    pub page: String,
}

struct Response {
    status: u16,
    location: Option<String>,
    cookies: Vec<String>,
    page: String,
}

impl<'a> Browser<'a> {
    pub fn new(proxy: &'a Proxy, person: u32) -> Self {
        Self {
            proxy,
            person,
            cookies: BTreeMap::new(),
            cache: BTreeSet::new(),
            linked: BTreeSet::new(),
            source: SOURCE.to_owned(),
            path: String::new(),
            status: 0,
            page: String::new(),
        }
    }

    /// The rest of the name, and the value, of the cookie whose name begins with `start`.
    pub fn cookie(&self, start: &str) -> Result<(&str, &str), Error> {
        let mut cookies = self.cookies.iter();
        let found = cookies.find_map(|(name, it)| Some((name.strip_prefix(start)?, &*it.0)));
        found.ok_or_else(|| self.lacks(start))
    }

    /// Takes the value of a `Set-Cookie` header.
    pub fn set_cookie(&mut self, header: &str) {
        let mut parts = header.split("; ").filter_map(|part| part.split_once('='));
        if let Some((name, value)) = parts.next() {
            let age = parts.find(|(name, _)| *name == "Max-Age");
            let age = age.and_then(|(_, seconds)| seconds.parse().ok());
            let end = age.map(|seconds| Instant::now() + Duration::from_secs(seconds));
            self.cookies.insert(name.into(), (value.into(), end));
        }
    }

    /// Opens a page, and follows redirects. One to the seats is left to the caller, because that page belongs to the
    /// purchase.
    pub async fn open(&mut self, path: &str) -> Result<(), Error> {
        self.path = path.to_owned();
        for _ in 0..REDIRECTS_MAX {
            self.visit(&self.path.clone(), None).await?;
            match self.status {
                200 => return Ok(()),
                300..400 if self.path.ends_with("/seats") => return Ok(()),
                300..400 => {}
                _ => break,
            }
        }
        Err(self.lacks("status 200"))
    }

    /// Sends a form. Follows no redirect.
    pub async fn post(&mut self, path: &str, form: &Form<'_>) -> Result<(), Error> {
        self.visit(path, Some(form)).await
    }

    /// Sends a request, and then the solution if the answer is a challenge.
    async fn visit(&mut self, path: &str, form: Option<&Form<'_>>) -> Result<(), Error> {
        self.load(path, form).await?;
        if let Some(challenge) = quoted(&self.page, "data-challenge=") {
            let challenge = serde_json::from_str(&challenge).ok();
            let solution = challenge.and_then(challenge::solution);
            let solution = solution.ok_or_else(|| self.lacks("a valid challenge"))?;
            let form = [form.unwrap_or_default(), &[("altcha", &solution)]].concat();
            self.load(path, Some(&form)).await?;
        }
        Ok(())
    }

    /// Sends a form, and opens the page to which it leads.
    pub async fn submit(&mut self, path: &str, form: &Form<'_>) -> Result<(), Error> {
        self.post(path, form).await?;
        self.open(&self.redirect()?).await
    }

    /// The target of the last answer, which must be a redirect.
    pub fn redirect(&self) -> Result<String, Error> {
        let target = (300..400).contains(&self.status).then(|| self.path.clone());
        target.ok_or_else(|| self.lacks("a redirect"))
    }

    /// The value of the page's first field with this name.
    pub fn field(&self, name: &str) -> Result<String, Error> {
        let value = quoted(&self.page, &format!("name=\"{name}\" value="));
        value.ok_or_else(|| self.lacks(&format!("the field {name}")))
    }

    /// Loads the styles, scripts, fonts and pictures that are not in the cache.
    pub async fn load_files(&mut self) -> Result<(), Error> {
        for path in std::mem::take(&mut self.linked) {
            if !self.cache.contains(&path) {
                let headers = self.headers("", "*/*");
                let request = Request::get(&path).with_headers(&headers);
                let read = |reply: &Reply<'_>| (reply.status == 200).then_some(());
                self.proxy.send(self.person, &request, read).await?;
                self.cache.insert(path);
            }
        }
        Ok(())
    }

    /// The error for a page that is not the expected one.
    pub fn lacks(&self, what: &str) -> Error {
        let main = self.page.split_once("<main").map_or(&*self.page, |it| it.1);
        let what = format!("{}, expected with {what},", self.path);
        Error::unexpected(&what, self.status, main.as_bytes())
    }

    async fn load(&mut self, path: &str, form: Option<&Form<'_>>) -> Result<(), Error> {
        let mut body = form_urlencoded::Serializer::new(String::new());
        let body = body.extend_pairs(form.unwrap_or_default()).finish();
        let target = match (path.ends_with("?kept=true"), path.contains('?')) {
            // A script asks for offline copies.
            (true, _) => path.to_owned(),
            (false, true) => format!("{path}&{}", self.source),
            (false, false) => format!("{path}?{}", self.source),
        };
        let (request, first) = match form {
            Some(_) => (Request::post(&target, body.as_bytes()), FORM),
            None => (Request::get(&target), ""),
        };
        let headers = self.headers(first, "text/html");
        let request = request.with_headers(&headers);
        let response = self.proxy.send(self.person, &request, read).await?;
        response.cookies.iter().for_each(|it| self.set_cookie(it));
        self.linked.extend(files(&response.page));
        let location = response.location.as_deref();
        if let Some(source) = marked_source(location.unwrap_or(&response.page)) {
            self.source = source;
        }
        self.path = without_source(location.unwrap_or(path));
        (self.status, self.page) = (response.status, response.page);
        Ok(())
    }

    fn headers(&mut self, first: &str, accepted: &str) -> String {
        let now = Instant::now();
        self.cookies.retain(|_, (_, end)| end.is_none_or(|end| end > now));
        let pairs = self.cookies.iter();
        let pairs: Vec<_> = pairs.map(|(name, it)| format!("{name}={}", it.0)).collect();
        let cookies = pairs.join("; ");
        format!("{first}{HEADERS}Accept: {accepted}\r\nCookie: {cookies}\r\n")
    }
}

fn read(reply: &Reply<'_>) -> Option<Response> {
    let mut page = String::new();
    match reply.header("content-encoding") {
        Some(_) => GzDecoder::new(reply.body).read_to_string(&mut page).ok()?,
        None => { reply.body }.read_to_string(&mut page).ok()?,
    };
    let head = std::str::from_utf8(reply.head).ok()?.lines();
    let cookies = head.filter_map(|line| line.strip_prefix("set-cookie: "));
    Some(Response {
        status: reply.status,
        location: reply.header("location").map(str::to_owned),
        cookies: cookies.map(str::to_owned).collect(),
        page,
    })
}

/// The first source with a mark in an address or a page.
fn marked_source(text: &str) -> Option<String> {
    let (_, rest) = text.split_once(&format!("{SOURCE}~"))?;
    let mark = rest.split(|it: char| !it.is_ascii_hexdigit()).next()?;
    Some(format!("{SOURCE}~{mark}"))
}

pub fn without_source(address: &str) -> String {
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let others = query.split('&').filter(|it| !it.starts_with(SOURCE));
    match others.collect::<Vec<_>>().join("&").as_str() {
        "" => path.to_owned(),
        query => format!("{path}?{query}"),
    }
}

/// The paths in a page's `link`, `script` and `img` elements.
fn files(page: &str) -> impl Iterator<Item = String> {
    let elements = [("<link ", "href="), ("<script ", "src="), ("<img ", "src=")];
    let addresses = elements.into_iter().flat_map(|(start, attribute)| {
        page.split(start).skip(1).filter_map(|rest| {
            let (tag, _) = rest.split_once('>')?;
            chosen_picture(tag).or_else(|| quoted(tag, attribute))
        })
    });
    addresses.filter(|address| address.starts_with('/'))
}

/// The first candidate of an element's `srcset` that is wide enough, or else the last one. The last of its `sizes` is
/// for phones.
fn chosen_picture(tag: &str) -> Option<String> {
    let (candidates, sizes) = (quoted(tag, "srcset=")?, quoted(tag, "sizes=")?);
    let width = sizes.rsplit(", ").next()?.strip_suffix("px");
    let needed = width.and_then(|it| it.parse().ok()).unwrap_or(SCREEN_WIDTH) * PIXEL_RATIO;
    let candidates = candidates.split(", ").filter_map(|candidate| {
        let (path, width) = candidate.strip_suffix('w')?.split_once(' ')?;
        Some((path, width.parse::<u32>().ok()?))
    });
    let wide_enough = candidates.clone().find(|(_, width)| *width >= needed);
    let (path, _) = wide_enough.or_else(|| candidates.last())?;
    Some(path.to_owned())
}

/// The unescaped text in the quotation marks that follow `before`.
pub fn quoted(html: &str, before: &str) -> Option<String> {
    let value = html.split_once(before)?.1.split('"').nth(1)?;
    let entities = [
        ("&#34;", "\""),
        ("&#39;", "'"),
        ("&#60;", "<"),
        ("&#62;", ">"),
        ("&#38;", "&"),
        ("&amp;", "&"),
    ];
    let unescape = |text: String, (entity, sign): (&str, &str)| text.replace(entity, sign);
    Some(entities.into_iter().fold(value.to_owned(), unescape))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_browser_loads_the_copies_that_a_phone_would() {
        let image =
            |sizes: &str| format!(r#"<img src="/l" srcset="/s 320w, /m 640w, /l 1080w" sizes="{sizes}" alt="">"#);
        let sizes = ["96px", "(min-width: 56em) 96px, 120px", "(min-width: 56em) 96px, 100vw"];
        let page = sizes.map(image).concat() + r#"<img src="/logo">"#;
        assert_eq!(files(&page).collect::<Vec<_>>(), ["/s", "/m", "/l", "/logo"]);
    }
}
