//! A browser without scripts: it keeps cookies, follows redirects and fills in forms as the page has them.

use std::collections::BTreeMap;

use axum::Router;
use axum::body::Body;
use http::{HeaderMap, Request, StatusCode, header};
use http_body_util::BodyExt;
use sha2::{Digest, Sha256};
use tower::ServiceExt;

pub const HOST: &str = "shop.example";

pub struct Browser {
    router: Router,
    pub cookies: BTreeMap<String, String>,
    pub language: &'static str,
}

/// A loaded page.
#[derive(Clone, Debug)]
pub struct Page {
    pub path: String,
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub html: String,
}

/// An entry of a menu, or a tab.
pub struct Link {
    pub label: String,
    pub path: String,
    pub is_current: bool,
}

/// An element's name and attributes.
type Tag = (String, BTreeMap<String, String>);

impl Browser {
    pub fn new(router: Router) -> Self {
        Self {
            router,
            cookies: BTreeMap::new(),
            language: "en",
        }
    }

    /// Opens a page and follows redirects.
    pub async fn open(&mut self, path: &str) -> Page {
        let page = self.request("GET", path, None).await;
        self.follow(page).await
    }

    /// Presses the button with this text, after the changes to the fields of its form, and follows redirects.
    pub async fn press(&mut self, page: &Page, button: &str, changes: &[(&str, &str)]) -> Page {
        let answer = self.press_once(page, button, changes).await;
        self.follow(answer).await
    }

    /// Publishes a draft from its preview, without tax if the page asks for it.
    pub async fn publish(&mut self, preview: &Page) -> Page {
        if preview.html.contains("publish_without_tax") {
            self.press(preview, "Publish without tax", &[]).await
        } else {
            self.press(preview, "Publish", &[]).await
        }
    }

    /// Types into a form and presses Enter in the first of these fields, which presses the form's first button.
    pub async fn enter(&mut self, page: &Page, changes: &[(&str, &str)]) -> Page {
        let field = format!("name=\"{}\"", changes[0].0);
        let at = page.html.find(&field).expect("the field exists");
        let start = page.html[..at].rfind("<form").expect("it is in a form");
        let html = page.html[start..].to_owned();
        let (_, first) = html.split_once("<button").expect("a button");
        let (first, _) = first.split_once("</button>").expect("its end");
        let label = unescape(first.split_once('>').expect("a closed tag").1);
        let from_form = Page { html, ..page.clone() };
        self.press(&from_form, &label, changes).await
    }

    /// Like [`Self::press`], without following redirects to pages.
    pub async fn press_once(&mut self, page: &Page, button: &str, changes: &[(&str, &str)]) -> Page {
        let (action, mut fields) = page.form(button);
        for (name, _) in changes {
            fields.retain(|(known, _)| known != name);
        }
        let changed = changes
            .iter()
            .map(|(name, value)| (name.to_string(), value.to_string()));
        fields.extend(changed);
        let own = page.path.split('?').next().unwrap_or_default();
        let action = if action.is_empty() { own } else { &action };
        let mut answer = self.request("POST", action, Some(&fields)).await;
        if answer.status == StatusCode::TEMPORARY_REDIRECT {
            let target = answer.header("location").to_owned();
            answer = self.request("POST", &target, Some(&fields)).await;
        }
        answer
    }

    /// Lets the shop find seats, and keeps them. Returns the checkout.
    pub async fn find(&mut self, seats: &Page, changes: &[(&str, &str)]) -> Page {
        let found = self.press(seats, "Find best seats", changes).await;
        self.click(&found, "Keep these seats").await
    }

    /// Buys the two best seats of [`crate::theatre`], and returns the page with the tickets.
    pub async fn buy(&mut self, event: &str) -> Page {
        let seats = self.open(&format!("/e/{event}/seats")).await;
        let checkout = self.find(&seats, &[]).await;
        let tickets = self.press(&checkout, "Pay €136", &[]).await;
        tickets.has("Your tickets are confirmed");
        tickets
    }

    /// Follows a link with this text.
    pub async fn click(&mut self, page: &Page, text: &str) -> Page {
        // The page's own links come before those of menu and tabs.
        let main = page.html.find("<main").unwrap_or_default();
        let own = page.html[main..].find(text).map(|at| main + at);
        let end = own.or_else(|| page.html.find(text)).expect("the text exists");
        let [link, button] = ["<a ", "<button "].map(|tag| page.html[..end].rfind(tag));
        // The links of the checkout are buttons of its form, which can stand outside of it.
        if let Some(start) = button.filter(|_| button > link) {
            let form = "id=\"pay\" autocomplete=\"off\">";
            let inside = format!("{form}{}{text}</button>", &page.html[start..end]);
            let html = page.html.replacen(form, &inside, 1);
            return self.press(&Page { html, ..page.clone() }, text, &[]).await;
        }
        let start = link.expect("the text is in a link");
        let (_, attributes) = &tags(&page.html[start..])[0];
        let target = attributes["href"].clone();
        if target.starts_with('#') {
            return page.clone();
        }
        self.open(&target).await
    }

    /// Follows links of the back office's menu and tabs, one after the other.
    pub async fn tab(&mut self, page: &Page, names: &[&str]) -> Page {
        let mut page = page.clone();
        for name in names {
            let bars = ["page-tabs", "event-tabs", "house-menu"];
            let mut links = bars.iter().flat_map(|bar| page.links(bar));
            let link = links.find(|link| link.label == *name);
            let link = link.unwrap_or_else(|| panic!("no tab {name:?} in {}", page.path));
            page = self.open(&link.path).await;
        }
        page
    }

    async fn follow(&mut self, mut page: Page) -> Page {
        for _ in 0..5 {
            let Some(target) = page.headers.get(header::LOCATION) else {
                return page;
            };
            let target = target.to_str().expect("text").to_owned();
            let status = page.status;
            assert!(status.is_redirection(), "browsers ignore {target} with {status}");
            page = self.request("GET", &target, None).await;
        }
        panic!("too many redirects: {}", page.path);
    }

    async fn request(&mut self, method: &str, path: &str, form: Option<&[(String, String)]>) -> Page {
        let mut request = Request::builder()
            .method(method)
            .uri(path)
            .header("host", HOST)
            .header("accept-language", self.language);
        let cookies = self.cookies.iter().map(|(name, value)| format!("{name}={value}"));
        let cookies = cookies.collect::<Vec<_>>().join("; ");
        if !cookies.is_empty() {
            request = request.header("cookie", cookies);
        }
        let mut body = Body::empty();
        if let Some(fields) = form {
            let encoded = form_urlencoded::Serializer::new(String::new())
                .extend_pairs(fields)
                .finish();
            body = Body::from(encoded);
            request = request
                .header("content-type", "application/x-www-form-urlencoded")
                .header("origin", format!("http://{HOST}"));
        }
        self.send(path, request.body(body).expect("a request")).await
    }

    /// Chooses a file in the page's form and sends it with these fields.
    pub async fn upload(&mut self, page: &Page, fields: &[(&str, &str)], file: (&str, &[u8])) -> Page {
        let part = |rest: &str, content: &[u8]| {
            let start = format!("--limit\r\nContent-Disposition: form-data; {rest}\r\n\r\n");
            [start.as_bytes(), content, b"\r\n"].concat()
        };
        let fields = fields.iter();
        let fields = fields.map(|(name, value)| part(&format!("name=\"{name}\""), value.as_bytes()));
        let mut body: Vec<u8> = fields.flatten().collect();
        body.extend(part(&format!("name=\"plan\"; filename=\"{}\"", file.0), file.1));
        body.extend(b"--limit--\r\n");
        let cookies = self.cookies.iter().map(|(name, value)| format!("{name}={value}"));
        let request = Request::builder()
            .method("POST")
            .uri(&page.path)
            .header("host", HOST)
            .header("origin", format!("http://{HOST}"))
            .header("accept-language", self.language)
            .header("cookie", cookies.collect::<Vec<_>>().join("; "))
            .header("content-type", "multipart/form-data; boundary=limit");
        let request = request.body(Body::from(body)).expect("a request");
        let answer = self.send(&page.path, request).await;
        self.follow(answer).await
    }

    /// Sends any request and keeps the cookies of its response.
    pub async fn send(&mut self, path: &str, request: Request<Body>) -> Page {
        let response = self.router.clone().oneshot(request).await.expect("an answer");
        let (parts, body) = response.into_parts();
        test_server::server::assert_headers_fit(&parts.headers);
        let bytes = body.collect().await.expect("a body").to_bytes();
        for cookie in parts.headers.get_all(header::SET_COOKIE) {
            let cookie = cookie.to_str().expect("text");
            let (name, rest) = cookie.split_once('=').expect("a cookie");
            let (value, attributes) = rest.split_once(';').expect("attributes");
            if attributes.contains("Max-Age=0;") {
                drop(self.cookies.remove(name));
            } else {
                drop(self.cookies.insert(name.to_owned(), value.to_owned()));
            }
        }
        Page {
            path: path.to_owned(),
            status: parts.status,
            headers: parts.headers,
            html: String::from_utf8_lossy(&bytes).into_owned(),
        }
    }
}

impl Page {
    #[track_caller]
    pub fn has(&self, text: &str) {
        assert!(
            self.text().contains(text),
            "{text:?} is not in {}: {}",
            self.path,
            self.text()
        );
    }

    #[track_caller]
    pub fn has_not(&self, text: &str) {
        assert!(
            !self.text().contains(text),
            "{text:?} is in {}: {}",
            self.path,
            self.text()
        );
    }

    /// What a visitor reads, with single spaces.
    pub fn text(&self) -> String {
        let body = self.html.split("<main").nth(1).unwrap_or(&self.html);
        let pieces = body.split('<').filter_map(|piece| piece.split_once('>'));
        let text: String = pieces.map(|(_, text)| format!("{text} ")).collect();
        unescape(&text).split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// The links of the `<nav>` with this id.
    pub fn links(&self, id: &str) -> Vec<Link> {
        let start = format!("<nav id=\"{id}\"");
        let rest = self.html.split(&start).nth(1).unwrap_or_default();
        let bar = rest.split("</nav>").next().unwrap_or_default();
        let link = |html: &str| Link {
            label: unescape(html.split(['>', '<']).nth(1).expect("a label")),
            path: html.split('"').next().expect("a path").to_owned(),
            is_current: html.contains("aria-current"),
        };
        bar.split("<a href=\"").skip(1).map(link).collect()
    }

    pub fn header(&self, name: &str) -> &str {
        let value = self.headers.get(name).and_then(|value| value.to_str().ok());
        value.unwrap_or_default()
    }

    /// The values that the field `name` can have.
    pub fn values(&self, name: &str) -> Vec<String> {
        let tags = tags(&self.html).into_iter();
        let fields = tags.filter(|(_, attributes)| attributes.get("name").is_some_and(|known| known == name));
        fields
            .filter_map(|(_, attributes)| attributes.get("value").cloned())
            .collect()
    }

    /// Action and fields of the form that has this button.
    #[track_caller]
    pub fn form(&self, button: &str) -> (String, Vec<(String, String)>) {
        let forms = self.html.split("<form").skip(1);
        let forms = forms.filter_map(|rest| rest.split("</form>").next());
        let mut all = forms.map(|form| format!("<form{form}"));
        let label = format!(">{}</button>", button);
        let form = all.clone().find(|form| unescape(form).contains(&label));
        // A button of the checkout can stand outside of its form.
        let form = form.or_else(|| {
            let before = &self.html[..self.html.find(&label)?];
            let tag = &before[before.rfind("<button")?..];
            let pay = all.find(|it| it.contains("id=\"pay\"") && tag.contains("form=\"pay\""))?;
            Some(format!("{pay}{tag}{label}"))
        });
        let form = form.unwrap_or_else(|| panic!("no button {button:?}: {}", self.text()));
        let (mut action, mut fields, mut select) = (String::new(), Vec::new(), String::new());
        let text = unescape(&form);
        let pressed = text.match_indices(&label).map(|(end, _)| &text[..end]);
        let mut pressed = pressed.map(|it| &it[it.rfind("<button").expect("a button")..]);
        // A destructive button only opens a question, whose answer has the same label.
        let pressed = pressed.find(|tag| !tag.contains("popovertarget"));
        let pressed = pressed.expect("a button that sends the form");
        // A label for screen readers can contain what people have typed.
        let pressed = pressed.split(" aria-label=").next().unwrap_or_default();
        let pressed = tags(&pressed.replace('\n', " "));
        let own = tags(&form);
        // Fields outside a form can name it by its id.
        let id = own[0].1.get("id").cloned();
        let mut outside = tags(&self.html);
        outside.retain(|(_, attributes)| id.is_some() && attributes.get("form") == id.as_ref());
        for (tag, attributes) in own.into_iter().chain(outside) {
            let attribute = |name: &str| attributes.get(name).cloned().unwrap_or_default();
            let (name, value) = (attribute("name"), attribute("value"));
            let is_choice = matches!(&*attribute("type"), "radio" | "checkbox");
            match tag.as_str() {
                "form" => action = attribute("action"),
                "input" if !is_choice || attributes.contains_key("checked") => fields.push((name, value)),
                "select" => select = name,
                "option" if attributes.contains_key("selected") => fields.push((select.clone(), value)),
                _ => {}
            }
        }
        for area in form.split("<textarea ").skip(1) {
            let (tag, rest) = area.split_once('>').expect("a closed tag");
            let name = tag.split("name=\"").nth(1).and_then(|name| name.split('"').next());
            let text = rest.split("</textarea>").next().unwrap_or_default();
            // Browsers leave out the first line if it is empty.
            let text = unescape(text.strip_prefix('\n').unwrap_or(text));
            fields.push((name.expect("a name").to_owned(), text));
        }
        fields.extend(
            pressed.into_iter().filter_map(|(_, attributes)| {
                Some((attributes.get("name")?.clone(), attributes.get("value")?.clone()))
            }),
        );
        (action, fields)
    }
}

/// All start tags of a piece of HTML as the shop writes it: attributes in double quotes.
fn tags(html: &str) -> Vec<Tag> {
    let starts = html.split('<').skip(1);
    let starts = starts.filter(|tag| tag.starts_with(|letter: char| letter.is_ascii_alphabetic()));
    starts
        .map(|tag| {
            let (name, mut rest) = tag.split_once([' ', '>']).unwrap_or((tag, ""));
            let mut attributes = BTreeMap::new();
            while let Some(start) = rest.find(|letter: char| letter.is_ascii_alphabetic()) {
                if rest[..start].contains('>') {
                    break;
                }
                rest = &rest[start..];
                let end = rest.find(['=', ' ', '>']).unwrap_or(rest.len());
                let key = rest[..end].to_owned();
                rest = &rest[end..];
                let mut value = "";
                if let Some(quoted) = rest.strip_prefix("=\"") {
                    (value, rest) = quoted.split_once('"').expect("a closed attribute");
                }
                attributes.insert(key, unescape(value));
            }
            (name.to_owned(), attributes)
        })
        .collect()
}

fn unescape(text: &str) -> String {
    let escapes = [
        ("&#60;", "<"),
        ("&#62;", ">"),
        ("&#34;", "\""),
        ("&#39;", "'"),
        ("&#38;", "&"),
    ];
    escapes
        .iter()
        .fold(text.to_owned(), |text, (escaped, letter)| text.replace(escaped, letter))
}

/// Letters and digits that compression shortens by only a quarter.
pub fn noise(length: usize) -> String {
    let bytes = (0u32..).flat_map(|it| Sha256::digest(it.to_le_bytes()));
    let letters = bytes.filter(u8::is_ascii_alphanumeric).take(length);
    letters.map(char::from).collect()
}
