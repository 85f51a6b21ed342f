//! Tolerant tokenizer of HTML, and recognition of documents that are markup. It allocates nothing.

use std::borrow::Cow;

/// Lines before the markup, such as a warning of the exporting program.
const PREAMBLE_LINES_MAX: usize = 5;
const ENTITY_BYTES_MAX: usize = 10;
/// The entities of U+00A0 to U+00FF, in order.
const LATIN_1: &str = "nbsp iexcl cent pound curren yen brvbar sect uml copy ordf laquo not shy reg macr deg plusmn sup2 sup3 acute micro \
    para middot cedil sup1 ordm raquo frac14 frac12 frac34 iquest Agrave Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc \
    Euml Igrave Iacute Icirc Iuml ETH Ntilde Ograve Oacute Ocirc Otilde Ouml times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN szlig \
    agrave aacute acirc atilde auml aring aelig ccedil egrave eacute ecirc euml igrave iacute icirc iuml eth ntilde ograve oacute ocirc \
    otilde ouml divide oslash ugrave uacute ucirc uuml yacute thorn yuml";
const OTHER_NAMES: &str = "amp lt gt quot apos euro ndash mdash lsquo rsquo ldquo rdquo bdquo hellip OElig oelig Scaron scaron check";
const OTHER_LETTERS: &str = "&<>\"'€–—‘’“”„…ŒœŠš✓";

#[derive(Clone, Copy)]
pub(crate) struct Tag<'a> {
    name: &'a str,
    attributes: &'a str,
}

#[derive(Clone, Copy)]
pub(crate) enum Token<'a> {
    Start(Tag<'a>),
    End(Tag<'a>),
    /// With its entities.
    Text(&'a str),
}

impl<'a> Tag<'a> {
    pub fn is(self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
    }

    pub fn is_any(self, names: &[&str]) -> bool {
        names.iter().any(|name| self.is(name))
    }

    /// Whether it is a checkbox with a tick. The attribute needs no value.
    pub fn is_checked(self) -> bool {
        let mut words = self.attributes.split(|it: char| !it.is_ascii_alphabetic());
        self.is("input") && words.any(|word| word.eq_ignore_ascii_case("checked"))
    }

    pub fn attribute(self, name: &str) -> Option<&'a str> {
        let mut rest = self.attributes;
        loop {
            let (before, after) = rest.split_once('=')?;
            let (value, next) = split_value(after);
            let key = before.split_ascii_whitespace().next_back();
            if key.is_some_and(|key| key.eq_ignore_ascii_case(name)) {
                return Some(value);
            }
            rest = next;
        }
    }
}

/// The value of an attribute at the start of `text`, and the rest.
fn split_value(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    match text.chars().next() {
        Some(quote @ ('"' | '\'')) => text[1..].split_once(quote).unwrap_or((&text[1..], "")),
        _ => text.split_at(
            text.find(|it: char| it.is_ascii_whitespace() || it == '>')
                .unwrap_or(text.len()),
        ),
    }
}

/// The tags and texts of a document, without its comments, declarations, scripts and styles.
pub(crate) struct Tokens<'a> {
    rest: &'a str,
}

impl<'a> Tokens<'a> {
    pub fn of(text: &'a str) -> Self {
        Self { rest: text }
    }

    fn skip_past(&mut self, end: &str) {
        let mut windows = self.rest.as_bytes().windows(end.len());
        let found = windows.position(|it| it.eq_ignore_ascii_case(end.as_bytes()));
        self.rest = found.map_or("", |at| &self.rest[at + end.len()..]);
    }

    /// Reads a tag from the first letter of its name.
    fn tag(&mut self, text: &'a str) -> Tag<'a> {
        let is_end = |it: char| it.is_ascii_whitespace() || it == '>' || it == '/';
        let (name, attributes) = text.split_at(text.find(is_end).unwrap_or(text.len()));
        let mut rest = attributes;
        loop {
            let at = rest.find(['=', '>']).unwrap_or(rest.len());
            rest = &rest[at..];
            match rest.strip_prefix('=') {
                Some(value) => rest = split_value(value).1,
                None => break,
            }
        }
        self.rest = rest.get(1..).unwrap_or_default();
        let attributes = &attributes[..attributes.len() - rest.len()];
        Tag { name, attributes }
    }
}

impl<'a> Iterator for Tokens<'a> {
    type Item = Token<'a>;

    fn next(&mut self) -> Option<Token<'a>> {
        loop {
            let text = self.rest;
            match text.as_bytes() {
                [] => return None,
                [b'<', b'!', b'-', b'-', ..] => self.skip_past("-->"),
                [b'<', b'!' | b'?', ..] => self.skip_past(">"),
                [b'<', b'/', first, ..] if first.is_ascii_alphabetic() => {
                    return Some(Token::End(self.tag(&text[2..])));
                }
                [b'<', first, ..] if first.is_ascii_alphabetic() => match self.tag(&text[1..]) {
                    tag if tag.is("script") => self.skip_past("</script>"),
                    tag if tag.is("style") => self.skip_past("</style>"),
                    tag => return Some(Token::Start(tag)),
                },
                [_, others @ ..] => {
                    let length = others.iter().position(|byte| *byte == b'<');
                    let (text, rest) = text.split_at(1 + length.unwrap_or(others.len()));
                    self.rest = rest;
                    return Some(Token::Text(text));
                }
            }
        }
    }
}

/// Whether a text is HTML, XML or a web archive. A list can start with `<ada@example.org>`, and have markup in its cells.
pub(crate) fn is_markup(text: &str) -> bool {
    let text = text.trim_start();
    let starts_document = |line: &str| {
        let first = line
            .trim_start()
            .starts_with('<')
            .then(|| Tokens::of(line).next());
        matches!(first, Some(Some(Token::Start(tag))) if tag.is_any(&["html", "table"]))
    };
    let starts_with_tag = || match Tokens::of(text).next() {
        Some(Token::Start(tag)) => !tag.name.contains('@') && text.contains("</"),
        _ => false,
    };
    ["<!", "<?", "MIME-Version:"]
        .iter()
        .any(|start| text.starts_with(start))
        || text.starts_with('<') && starts_with_tag()
        || text.lines().take(PREAMBLE_LINES_MAX).any(starts_document)
}

/// Whether markup is HTML with a table. Drawings can have one inside, and web archives encode theirs.
pub(crate) fn has_table(text: &str) -> bool {
    let mut tags = Tokens::of(text).filter_map(|token| match token {
        Token::Start(tag) => Some(tag),
        _ => None,
    });
    !text.trim_start().starts_with("MIME-Version:")
        && tags.next().is_some_and(|root| !root.is("svg"))
        && tags.any(|tag| tag.is_any(&["td", "th"]))
}

/// Replaces entities. Unknown ones stay as they are.
pub(crate) fn unescaped(text: &str) -> Cow<'_, str> {
    let mut parts = text.split('&');
    let mut result = Cow::Borrowed(parts.next().unwrap_or_default());
    for part in parts {
        let known = part
            .split_once(';')
            .and_then(|(name, rest)| Some((entity(name)?, rest)));
        let (letter, rest) = known.unwrap_or(('&', part));
        result.to_mut().push(letter);
        result.to_mut().push_str(rest);
    }
    result
}

fn entity(name: &str) -> Option<char> {
    let index = |list: &str| list.split(' ').position(|known| known == name);
    match name.strip_prefix('#') {
        _ if name.len() > ENTITY_BYTES_MAX => None,
        Some(number) => char::from_u32(match number.strip_prefix(['x', 'X']) {
            Some(digits) => u32::from_str_radix(digits, 16).ok()?,
            None => number.parse().ok()?,
        }),
        None => match index(OTHER_NAMES) {
            Some(at) => OTHER_LETTERS.chars().nth(at),
            None => char::from_u32(0xa0 + index(LATIN_1)? as u32),
        },
    }
}
