//! Cache of organizers' rendered Markdown, so that a busy page does not parse its description for each visitor.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use base::markdown::render;

const CACHE_BYTES_MAX: usize = 32 << 20;
/// What an entry counts besides its texts.
const ENTRY_BYTES: usize = 256;
/// A longer first paragraph of a description is not shown below the name.
const LEAD_CHARS_MAX: usize = 100;

/// By source, so that an entry is never out of date.
type Texts = BTreeMap<String, Arc<Text>>;

/// The texts for each level of the first heading, and their bytes.
static CACHE: Mutex<(BTreeMap<usize, Texts>, usize)> = Mutex::new((BTreeMap::new(), 0));

pub struct Text {
    pub html: String,
    /// Without markup and addresses.
    pub words: String,
    /// The content of a short first paragraph in one line, as HTML; otherwise empty.
    pub lead: String,
    rest_at: usize,
}

impl Text {
    /// `top_heading` is the level of the text's first heading in the page.
    pub fn of(source: &str, top_heading: usize) -> Arc<Self> {
        let lock = || CACHE.lock().unwrap_or_else(PoisonError::into_inner);
        let known = lock().0.get(&top_heading).and_then(|it| it.get(source).cloned());
        if let Some(text) = known {
            return text;
        }
        let text = Arc::new(Self::new(source, top_heading));
        let size = ENTRY_BYTES + source.len() + text.html.len() + text.words.len() + text.lead.len();
        let mut cache = lock();
        if cache.1 + size > CACHE_BYTES_MAX {
            *cache = (BTreeMap::new(), 0);
        }
        let texts = cache.0.entry(top_heading).or_default();
        texts.insert(source.to_owned(), text.clone());
        cache.1 += size;
        text
    }

    fn new(source: &str, top_heading: usize) -> Self {
        let rendered = render(source, top_heading);
        let (html, words) = (rendered.html, rendered.words);
        let is_short = first_block(&words).chars().count() <= LEAD_CHARS_MAX;
        let first = html.strip_prefix("<p>").and_then(|it| it.split_once("</p>"));
        let (lead, rest) = first.filter(|_| is_short).unwrap_or(("", html.as_str()));
        Self {
            lead: lead.replace("<br>", " "),
            rest_at: html.len() - rest.len(),
            html,
            words,
        }
    }

    /// The HTML after [`Self::lead`].
    pub fn rest(&self) -> &str {
        &self.html[self.rest_at..]
    }

    /// The words of the first paragraph, heading or list.
    pub fn first_words(&self) -> &str {
        first_block(&self.words)
    }
}

fn first_block(words: &str) -> &str {
    words.split("\n\n").next().unwrap_or_default()
}
