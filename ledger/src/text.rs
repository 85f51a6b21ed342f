//! A string for fields that are usually empty: 8 bytes, and no allocation while it is empty.

/// A string that takes 8 bytes, and allocates memory only if it is not empty. The empty string is always stored as
/// `None`.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct Text(Option<Box<NonEmpty>>);

#[derive(Clone, PartialEq, Eq, Hash)]
struct NonEmpty(Box<str>);

impl Text {
    pub fn as_str(&self) -> &str {
        self.0.as_ref().map_or("", |text| &text.0)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        Self((!text.is_empty()).then(|| Box::new(NonEmpty(text.into()))))
    }
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        text.as_str().into()
    }
}

impl std::fmt::Debug for Text {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.as_str().fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_keeps_its_content_and_an_empty_one_equals_the_default() {
        assert_eq!(Text::from("tok_é").as_str(), "tok_é");
        assert_eq!(Text::from(String::new()), Text::default());
        assert!(Text::from("").is_empty() && Text::default().as_str().is_empty());
        assert_eq!(size_of::<Text>(), 8);
    }
}
