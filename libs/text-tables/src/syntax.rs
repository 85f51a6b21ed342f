//! Parser for the part of Fluent that cannot fail when it is formatted: text, literals, variables and selectors.

use std::collections::{BTreeMap, BTreeSet};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};

const UNSUPPORTED: &str = "attributes, terms, functions and references are not supported; a variable begins with $";

/// One message of a file.
pub struct Definition<'a> {
    pub pattern: Pattern<&'a str>,
    /// Lines of the comment directly above the message.
    pub comment: Vec<&'a str>,
    /// The variables that the pattern uses.
    pub variables: BTreeSet<&'a str>,
}

#[derive(Debug, thiserror::Error)]
#[error("line {line}: {reason}")]
pub struct SyntaxError {
    pub line: usize,
    pub reason: String,
}

/// The messages of a file, by id.
///
/// # Errors
/// The first entry that is malformed, unsupported or repeated.
pub fn parse(source: &str) -> Result<BTreeMap<&str, Definition<'_>>, SyntaxError> {
    let at = |offset: usize, reason: String| SyntaxError {
        line: 1 + source.bytes().take(offset).filter(|it| *it == b'\n').count(),
        reason,
    };
    let at_id = |id: &str, reason: &str| {
        let offset = id.as_ptr().addr() - source.as_ptr().addr();
        at(offset, format!("{id}: {reason}"))
    };
    let resource = fluent_syntax::parser::parse(source).map_err(|(_, errors)| {
        let first = errors.first().expect("a failure has an error");
        let entry = first.slice.as_ref().unwrap_or(&first.pos);
        at(entry.start, first.to_string())
    })?;
    let mut definitions = BTreeMap::new();
    for entry in resource.body {
        let message = match entry {
            Entry::Message(message) => message,
            Entry::Term(term) => return Err(at_id(term.id.name, UNSUPPORTED)),
            _ => continue,
        };
        let id = message.id.name;
        let pattern = message.value.filter(|_| message.attributes.is_empty());
        let pattern = pattern.ok_or_else(|| at_id(id, UNSUPPORTED))?;
        let mut variables = BTreeSet::new();
        add_variables(&pattern, &mut variables).map_err(|why| at_id(id, why))?;
        let definition = Definition {
            pattern,
            comment: message.comment.map(|it| it.content).unwrap_or_default(),
            variables,
        };
        if definitions.insert(id, definition).is_some() {
            return Err(at_id(id, "the message is defined twice"));
        }
    }
    Ok(definitions)
}

fn add_variables<'a>(pattern: &Pattern<&'a str>, variables: &mut BTreeSet<&'a str>) -> Result<(), &'static str> {
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else {
            continue;
        };
        let (inline, variants) = match expression {
            Expression::Inline(inline) => (inline, [].as_slice()),
            Expression::Select { selector, variants } => (selector, variants.as_slice()),
        };
        match inline {
            InlineExpression::VariableReference { id } => {
                variables.insert(id.name);
            }
            InlineExpression::StringLiteral { .. } => {}
            _ => return Err(UNSUPPORTED),
        }
        for variant in variants {
            add_variables(&variant.value, variables)?;
        }
    }
    Ok(())
}
