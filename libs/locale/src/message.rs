//! Formatting of Fluent messages.
//!
//! Values are passed as text and appear unchanged. A value that is a whole number, with or without separators, also
//! selects by plural rules.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::OnceLock;

use fluent_syntax::ast::{Expression, InlineExpression, Pattern, PatternElement, VariantKey};
use fluent_syntax::unicode::unescape_unicode_to_string;

use crate::language::Language;

/// Between them, these numbers have every plural category that a language has for numbers below a million.
const PLURAL_SAMPLES: [u32; 9] = [0, 1, 2, 3, 5, 6, 11, 20, 100];

/// A message in one language.
pub struct Translation {
    /// The language of the pattern, whose plural rules apply.
    pub(crate) language: Language,
    pub(crate) pattern: Pattern<&'static str>,
    pub(crate) variables: &'static [&'static str],
    pub(crate) template: OnceLock<String>,
}

impl Translation {
    /// The text of a message without variables.
    pub fn text(&'static self) -> &'static str {
        self.template.get_or_init(|| self.build_template())
    }

    pub fn message<const N: usize>(&'static self) -> Message<N> {
        Message(self)
    }

    /// `number` reads a value for a selector.
    fn format(&self, values: &[&str], number: &dyn Fn(&str) -> Option<u32>) -> String {
        let mut text = String::with_capacity(32);
        self.write(&self.pattern, values, number, &mut text);
        text
    }

    fn write(
        &self,
        pattern: &Pattern<&'static str>,
        values: &[&str],
        number: &dyn Fn(&str) -> Option<u32>,
        text: &mut String,
    ) {
        for element in &pattern.elements {
            match element {
                PatternElement::TextElement { value } => text.push_str(value),
                PatternElement::Placeable { expression } => match expression {
                    Expression::Inline(inline) => text.push_str(&self.value(inline, values)),
                    Expression::Select { selector, variants } => {
                        let value = self.value(selector, values);
                        let count = number(&value);
                        let matching = variants.iter().find(|it| self.matches(&it.key, &value, count));
                        let chosen = matching.or_else(|| variants.iter().find(|it| it.default));
                        let chosen = chosen.expect("the parser demands a default variant");
                        self.write(&chosen.value, values, number, text);
                    }
                },
            }
        }
    }

    fn matches(&self, key: &VariantKey<&str>, text: &str, number: Option<u32>) -> bool {
        match (key, number) {
            (VariantKey::Identifier { name }, Some(number)) => *name == self.language.plural_category(number),
            (VariantKey::Identifier { name }, None) => *name == text,
            (VariantKey::NumberLiteral { value }, _) => value.parse().is_ok_and(|key| Some(key) == number),
        }
    }

    fn value<'a>(&self, inline: &InlineExpression<&'static str>, values: &[&'a str]) -> Cow<'a, str> {
        match inline {
            InlineExpression::StringLiteral { value } => unescape_unicode_to_string(value),
            InlineExpression::VariableReference { id } => {
                let at = self.variables.iter().position(|name| *name == id.name);
                values[at.expect("a message with an unknown variable is ignored")].into()
            }
            _ => unreachable!("the parser accepts only strings and variables"),
        }
    }

    /// See [`Message::template`].
    fn build_template(&self) -> String {
        let marks: Vec<_> = (0..self.variables.len()).map(|at| format!("{{{at}}}")).collect();
        let marks: Vec<&str> = marks.iter().map(String::as_str).collect();
        for (selector, mark) in marks.iter().enumerate() {
            let mut forms: BTreeMap<String, Vec<u32>> = BTreeMap::new();
            for sample in PLURAL_SAMPLES {
                let form = self.format(&marks, &|value| (value == *mark).then_some(sample));
                forms.entry(form).or_default().push(sample);
            }
            if forms.len() > 1 {
                return serde_json::json!({ "at": selector, "forms": forms }).to_string();
            }
        }
        self.format(&marks, &|_| None)
    }
}

/// A message with `N` variables. It is displayed as its [template](Self::template).
#[derive(Clone, Copy)]
pub struct Message<const N: usize>(&'static Translation);

impl<const N: usize> Message<N> {
    /// The message for `fill` in `web/assets/shop/page.js`: a text with `{0}`, `{1}` for the values. With plural forms
    /// it is JSON, which has the position of the number, and sample numbers for each form.
    pub fn template(self) -> &'static str {
        self.0.text()
    }
}

impl Message<1> {
    /// The texts before and after the value, for a page that puts markup there.
    pub fn around(self) -> (String, String) {
        let text = fill(self, &["\0"]);
        let (before, after) = text.split_once('\0').unwrap_or((&text, ""));
        (before.to_owned(), after.replace('\0', ""))
    }
}

impl<const N: usize> fmt::Display for Message<N> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.template())
    }
}

/// Formats a message. The values have the order of the comment `Variables:` in the English file.
pub fn fill<const N: usize>(message: Message<N>, values: &[&str; N]) -> String {
    message.0.format(values, &whole_number)
}

/// Reads `7`, `20190`, `20,190` or `20 190`.
fn whole_number(text: &str) -> Option<u32> {
    let mut groups = text.split([',', '.', '\'', '’', ' ', '\u{a0}', '\u{202f}']);
    let first: u32 = groups.next()?.parse().ok()?;
    groups.try_fold(first, |number, group| {
        let group = group.parse().ok().filter(|_| group.len() == 3)?;
        number.checked_mul(1_000)?.checked_add(group)
    })
}
