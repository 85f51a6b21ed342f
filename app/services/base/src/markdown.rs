//! Organizers' Markdown as HTML and as plain text.
//!
//! Only this module's own tags reach the HTML: raw HTML stays visible text, a picture becomes a link, and links have
//! one of [`SCHEMES`]. Texts that were written without Markdown in mind keep their meaning: line breaks, the numbers of
//! lists, and a `+` at the start of a line stay, and so does an asterisk within a word, as in the German
//! `Besucher*innen`.

use std::fmt::Write;
use std::ops::Range;

use pulldown_cmark::{Event, HeadingLevel, LinkType, Parser, Tag};

const SCHEMES: [&str; 4] = ["https://", "http://", "mailto:", "tel:"];
/// What follows these is no address that a reader could use.
const CODE_SCHEMES: [&str; 2] = ["javascript:", "data:"];
/// Elements below this depth are written without their tags.
const DEPTH_MAX: usize = 12;
/// Bytes of the addresses of all links, in multiples of the source. References can repeat one address many times.
const ADDRESSES_PER_SOURCE_MAX: usize = 2;

/// A text in its three forms. Blocks of the plain ones are separated by empty lines.
#[derive(Debug, Default)]
pub struct Rendered {
    /// Safe to put into a page. Lines end with `<br>`.
    pub html: String,
    /// For plain emails: the address of a link follows its label.
    pub plain: String,
    /// For link previews and structured data: without addresses.
    pub words: String,
}

/// `top_heading` is the level that the text's first heading has in the page. Lower ones follow without gaps.
pub fn render(source: &str, top_heading: usize) -> Rendered {
    let mut writer = Writer {
        source,
        top_heading,
        address_bytes_left: source.len() * ADDRESSES_PER_SOURCE_MAX,
        ..Writer::default()
    };
    for (event, range) in Parser::new(source).into_offset_iter() {
        writer.add(event, range);
    }
    writer.out
}

#[derive(Default)]
struct Writer<'a> {
    source: &'a str,
    top_heading: usize,
    out: Rendered,
    open: Vec<Element>,
    /// The source's levels of the headings above the present position.
    headings: Vec<HeadingLevel>,
    address_bytes_left: usize,
    is_in_link: bool,
    /// Line ends that the plain forms get before further text.
    pending_lines: usize,
    /// Whether the HTML gets a `<br>` before further text of this block.
    has_pending_break: bool,
}

/// What the end of an element writes.
enum Element {
    /// Its tag, and the line ends after it in the plain forms.
    Block(&'static str, usize),
    Inline(&'static str),
    /// Its address, and the position of its label in the plain form.
    Link(String, usize),
    /// As `Link`, for an address that is shown as text.
    Unlinked(String, usize),
    Literal(&'static str),
}

impl Writer<'_> {
    fn add(&mut self, event: Event<'_>, range: Range<usize>) {
        match event {
            Event::Start(tag) => {
                let element = if self.open.len() < DEPTH_MAX {
                    self.start(tag, range.start)
                } else {
                    Element::Literal("")
                };
                self.open.push(element);
            }
            Event::End(_) => self.end(),
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => self.text(&text),
            Event::SoftBreak | Event::HardBreak => self.text("\n"),
            Event::Rule => {
                self.out.html.push_str("<hr>");
                self.separate(2);
            }
            // Code keeps its backticks, which people also type as apostrophes.
            _ => {
                let source = self.source;
                self.text(source.get(range).unwrap_or_default());
            }
        }
    }

    fn start(&mut self, tag: Tag<'_>, at: usize) -> Element {
        let (before, after) = self.source.split_at_checked(at).unwrap_or_default();
        match tag {
            Tag::Paragraph | Tag::HtmlBlock | Tag::CodeBlock(_) => self.block("p", "", 2),
            Tag::Heading { level, .. } => {
                self.headings.retain(|above| *above < level);
                let depth = (self.top_heading + self.headings.len()).clamp(2, 6);
                self.headings.push(level);
                self.block(["h2", "h3", "h4", "h5", "h6"][depth - 2], "", 2)
            }
            Tag::BlockQuote(_) => self.block("blockquote", "", 2),
            Tag::List(first) => {
                self.separate(1);
                let lines = if self.open.is_empty() { 2 } else { 1 };
                self.block(if first.is_some() { "ol" } else { "ul" }, "", lines)
            }
            Tag::Item => self.item(after.trim_start()),
            Tag::Emphasis if after.starts_with('*') && before.ends_with(char::is_alphanumeric) => {
                self.text("*");
                Element::Literal("*")
            }
            Tag::Emphasis => self.inline("em"),
            Tag::Strong => self.inline("strong"),
            Tag::Link {
                link_type: LinkType::Email,
                dest_url,
                ..
            } => self.link(&format!("mailto:{dest_url}")),
            Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. } => self.link(&dest_url),
            _ => Element::Literal(""),
        }
    }

    fn block(&mut self, tag: &'static str, attributes: &str, lines: usize) -> Element {
        self.has_pending_break = false;
        self.out.html.extend(["<", tag, attributes, ">"]);
        Element::Block(tag, lines)
    }

    fn inline(&mut self, tag: &'static str) -> Element {
        self.flush();
        self.out.html.extend(["<", tag, ">"]);
        Element::Inline(tag)
    }

    /// `source` begins with the item's marker. Browsers would count on from the first number, and so change a list of
    /// dates.
    fn item(&mut self, source: &str) -> Element {
        let digits = source.bytes().take_while(u8::is_ascii_digit).count();
        let (marker, attributes) = match &source[..digits] {
            "" if source.starts_with('+') => ("+ ".to_owned(), " class=\"plus\"".to_owned()),
            "" => ("- ".to_owned(), String::new()),
            number => (format!("{number}. "), format!(" value=\"{number}\"")),
        };
        let element = self.block("li", &attributes, 1);
        self.flush();
        self.out.plain.push_str(&marker);
        self.out.words.push_str(&marker);
        element
    }

    /// An address that cannot be linked stays visible after its label, unless it is code.
    fn link(&mut self, address: &str) -> Element {
        let begins_with = |start: &str| {
            let parts = address.split_at_checked(start.len());
            parts.is_some_and(|(first, rest)| first.eq_ignore_ascii_case(start) && !rest.is_empty())
        };
        if self.is_in_link || address.len() > self.address_bytes_left || CODE_SCHEMES.into_iter().any(begins_with) {
            return Element::Literal("");
        }
        self.flush();
        self.address_bytes_left -= address.len();
        let scheme = if begins_with("www.") { "https://" } else { "" };
        let has_scheme = !scheme.is_empty() || SCHEMES.into_iter().any(begins_with);
        if !has_scheme || address.contains(char::is_control) {
            return Element::Unlinked(address.to_owned(), self.out.plain.len());
        }
        self.is_in_link = true;
        self.out.html.extend(["<a href=\"", scheme]);
        escape(&mut self.out.html, address);
        self.out.html.push_str("\" rel=\"nofollow\">");
        Element::Link(address.to_owned(), self.out.plain.len())
    }

    fn end(&mut self) {
        match self.open.pop() {
            Some(Element::Block(tag, lines)) => {
                self.out.html.extend(["</", tag, ">"]);
                self.separate(lines);
            }
            Some(Element::Inline(tag)) => self.out.html.extend(["</", tag, ">"]),
            Some(Element::Link(address, label_at)) => {
                let shown = address.trim_start_matches("mailto:").trim_start_matches("tel:");
                match self.out.plain[label_at..].trim() {
                    "" => self.text(shown),
                    label if label == shown => {}
                    _ => self.out.plain.extend([" (", shown, ")"]),
                }
                self.out.html.push_str("</a>");
                self.is_in_link = false;
            }
            Some(Element::Unlinked(address, label_at)) => match self.out.plain[label_at..].trim() {
                "" => self.text(&address),
                label if label == address || address.is_empty() => {}
                _ => self.text(&format!(" ({address})")),
            },
            Some(Element::Literal(text)) => self.text(text),
            None => {}
        }
    }

    fn text(&mut self, text: &str) {
        for (number, line) in text.split('\n').enumerate() {
            if number > 0 {
                self.has_pending_break = true;
                self.pending_lines = self.pending_lines.max(1);
            }
            // An entity can stand for a control character.
            let line = line.replace(char::is_control, " ");
            if !line.is_empty() {
                self.flush();
                escape(&mut self.out.html, &line);
                self.out.plain.push_str(&line);
                self.out.words.push_str(&line);
            }
        }
    }

    fn separate(&mut self, lines: usize) {
        self.has_pending_break = false;
        self.pending_lines = self.pending_lines.max(lines);
    }

    fn flush(&mut self) {
        if std::mem::take(&mut self.has_pending_break) {
            self.out.html.push_str("<br>");
        }
        let lines = std::mem::take(&mut self.pending_lines);
        if !self.out.plain.is_empty() {
            self.out.plain.extend(std::iter::repeat_n('\n', lines));
            self.out.words.extend(std::iter::repeat_n('\n', lines));
        }
    }
}

fn escape(html: &mut String, text: &str) {
    for letter in text.chars() {
        match letter {
            '&' | '<' | '>' | '"' | '\'' => {
                write!(html, "&#{};", u32::from(letter)).expect("a string takes any text");
            }
            _ => html.push(letter),
        }
    }
}
