//! Texts of a seating plan. Some tools write them as numbers, and areas have an object with the text and its style.

use std::fmt;

use serde::de::{Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, de};
use serde_json::Value;

use super::Position;

/// A text without the space round it. An object stands for its members `text` and `position`. Everything else in
/// objects and lists is skipped and takes no memory.
#[derive(Default)]
pub(super) struct Text {
    pub text: String,
    /// Of a text in an area.
    pub position: Position,
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        Self {
            text,
            position: Position::default(),
        }
    }
}

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(TextVisitor)
    }
}

struct TextVisitor;

impl<'de> Visitor<'de> for TextVisitor {
    type Value = Text;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a text")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Text, E> {
        Ok(text.trim().to_owned().into())
    }

    fn visit_u64<E: de::Error>(self, number: u64) -> Result<Text, E> {
        Ok(number.to_string().into())
    }

    fn visit_i64<E: de::Error>(self, number: i64) -> Result<Text, E> {
        Ok(number.to_string().into())
    }

    fn visit_f64<E: de::Error>(self, number: f64) -> Result<Text, E> {
        Ok(Value::from(number).to_string().into())
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<Text, E> {
        Ok(value.to_string().into())
    }

    fn visit_unit<E: de::Error>(self) -> Result<Text, E> {
        Ok("null".to_owned().into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Text, A::Error> {
        while list.next_element::<IgnoredAny>()?.is_some() {}
        Ok(Text::default())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Text, A::Error> {
        let mut text = Text::default();
        while let Some(key) = object.next_key::<String>()? {
            match &*key {
                "text" => text.text = object.next_value::<Self::Value>()?.text,
                "position" => text.position = object.next_value()?,
                _ => {
                    object.next_value::<IgnoredAny>()?;
                }
            }
        }
        Ok(text)
    }
}
