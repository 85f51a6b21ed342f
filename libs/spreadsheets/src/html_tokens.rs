//! The tags and texts of an HTML document, without its comments, declarations and scripts.
//!
//! `html5gum` parses the document. Its own emitters keep each token whole, whatever its size. The one here keeps a
//! bounded part, so a page with a large script or an embedded picture is read in little memory.

use std::collections::VecDeque;
use std::mem::take;

use html5gum::{Emitter, Error, State, Tokenizer};

use crate::limits::ITEM_BYTES_MAX;

/// Of a tag with more attributes, the first ones and the last are kept.
const ATTRIBUTES_MAX: usize = 64;
/// The rest of a longer name or value of an attribute is ignored.
const PART_BYTES_MAX: usize = 16 << 10;

/// Names are in lower case.
#[derive(Default)]
pub(crate) struct Tag {
    pub name: Vec<u8>,
    attributes: Vec<(Vec<u8>, Vec<u8>)>,
}

pub(crate) enum Token {
    Start(Tag),
    End(Tag),
    /// UTF-8 with its entities replaced. It is cut after the first byte beyond [`ITEM_BYTES_MAX`].
    Text(Vec<u8>),
    /// The content of a style element, up to [`ITEM_BYTES_MAX`].
    Style(Vec<u8>),
}

impl Tag {
    pub fn is(&self, name: &str) -> bool {
        self.name == name.as_bytes()
    }

    pub fn is_any(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.is(name))
    }

    pub fn attribute(&self, name: &str) -> Option<&str> {
        let (_, value) = self.attributes.iter().find(|it| it.0 == name.as_bytes())?;
        std::str::from_utf8(value).ok()
    }
}

pub(crate) fn tokens(text: &str) -> impl Iterator<Item = Token> {
    tokens_with_styles(text).filter(|it| !matches!(it, Token::Style(_)))
}

pub(crate) fn tokens_with_styles(text: &str) -> impl Iterator<Item = Token> {
    Tokenizer::new_with_emitter(text, Collector::default()).map(|Ok(token)| token)
}

#[derive(Default)]
struct Collector {
    ready: VecDeque<Token>,
    text: Vec<u8>,
    style: Vec<u8>,
    tag: Tag,
    is_end_tag: bool,
    /// The name of the script or style element that is being skipped.
    skipped: Option<&'static str>,
}

impl Collector {
    fn end_text(&mut self) {
        if !self.text.is_empty() {
            self.ready.push_back(Token::Text(take(&mut self.text)));
        }
    }
}

fn append(kept: &mut Vec<u8>, bytes: &[u8], bytes_max: usize) {
    kept.extend_from_slice(&bytes[..bytes.len().min(bytes_max - kept.len())]);
}

impl Emitter for Collector {
    type Token = Token;

    fn pop_token(&mut self) -> Option<Token> {
        self.ready.pop_front()
    }

    fn emit_string(&mut self, bytes: &[u8]) {
        if self.skipped.is_none() {
            append(&mut self.text, bytes, ITEM_BYTES_MAX + 1);
        } else if self.skipped == Some("style") {
            append(&mut self.style, bytes, ITEM_BYTES_MAX);
        }
    }

    fn emit_eof(&mut self) {
        self.end_text();
    }

    fn init_start_tag(&mut self) {
        (self.tag, self.is_end_tag) = (Tag::default(), false);
    }

    fn init_end_tag(&mut self) {
        (self.tag, self.is_end_tag) = (Tag::default(), true);
    }

    fn push_tag_name(&mut self, bytes: &[u8]) {
        append(&mut self.tag.name, bytes, PART_BYTES_MAX);
    }

    fn init_attribute(&mut self) {
        self.tag.attributes.truncate(ATTRIBUTES_MAX - 1);
        self.tag.attributes.push(Default::default());
    }

    fn push_attribute_name(&mut self, bytes: &[u8]) {
        if let Some((name, _)) = self.tag.attributes.last_mut() {
            append(name, bytes, PART_BYTES_MAX);
        }
    }

    fn push_attribute_value(&mut self, bytes: &[u8]) {
        if let Some((_, value)) = self.tag.attributes.last_mut() {
            append(value, bytes, PART_BYTES_MAX);
        }
    }

    fn emit_current_tag(&mut self) -> Option<State> {
        self.end_text();
        let tag = take(&mut self.tag);
        if self.skipped.take().is_some() {
            if !self.style.is_empty() {
                self.ready.push_back(Token::Style(take(&mut self.style)));
            }
            return None;
        }
        let (name, state) = match &tag.name[..] {
            b"script" if !self.is_end_tag => ("script", State::ScriptData),
            b"style" if !self.is_end_tag => ("style", State::RawText),
            _ => {
                let token = if self.is_end_tag { Token::End } else { Token::Start };
                self.ready.push_back(token(tag));
                return None;
            }
        };
        self.skipped = Some(name);
        Some(state)
    }

    fn current_is_appropriate_end_tag_token(&mut self) -> bool {
        self.is_end_tag && self.skipped.is_some_and(|name| self.tag.is(name))
    }

    fn should_emit_errors(&mut self) -> bool {
        false
    }

    // A table needs none of these.
    fn emit_error(&mut self, _: Error) {}
    fn set_last_start_tag(&mut self, _: Option<&[u8]>) {}
    fn set_self_closing(&mut self) {}
    fn init_comment(&mut self) {}
    fn push_comment(&mut self, _: &[u8]) {}
    fn emit_current_comment(&mut self) {}
    fn init_doctype(&mut self) {}
    fn push_doctype_name(&mut self, _: &[u8]) {}
    fn set_doctype_public_identifier(&mut self, _: &[u8]) {}
    fn set_doctype_system_identifier(&mut self, _: &[u8]) {}
    fn push_doctype_public_identifier(&mut self, _: &[u8]) {}
    fn push_doctype_system_identifier(&mut self, _: &[u8]) {}
    fn set_force_quirks(&mut self) {}
    fn emit_current_doctype(&mut self) {}
    fn init_processing_instruction(&mut self) {}
    fn push_processing_instruction_target(&mut self, _: &[u8]) {}
    fn push_processing_instruction_data(&mut self, _: &[u8]) {}
    fn emit_current_processing_instruction(&mut self) {}
}
