//! Parameters as Stripe reads them: `metadata[order]=7&expand[]=data.latest_charge`.

use serde_json::{Map, Value};

use crate::refusal::Refusal;

/// Names and values in the order of the request. A name is split at its brackets.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Form(Vec<(Vec<String>, String)>);

impl Form {
    /// # Errors
    /// The first name that is malformed.
    pub fn parse(text: &str) -> Result<Self, String> {
        let pairs = form_urlencoded::parse(text.as_bytes());
        let pairs = pairs.map(|(name, value)| {
            let path = split(&name).ok_or_else(|| name.clone().into_owned())?;
            Ok((path, value.into_owned()))
        });
        pairs.collect::<Result<_, _>>().map(Self)
    }

    pub(crate) fn of_call(text: &str) -> Result<Self, Refusal> {
        Self::parse(text).map_err(|name| Refusal {
            is_early: true,
            ..Refusal::new(400, format!("Invalid parameter name: {name}")).about(&name)
        })
    }

    /// All names, with `[]` for the members of a list.
    pub fn names(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|(path, _)| join(path))
    }

    /// A single value, for example of `payment_method_data[type]`.
    pub fn get(&self, name: &str) -> Option<&str> {
        let mut pairs = self.0.iter();
        let (_, value) = pairs.find(|(path, _)| join(path) == name)?;
        Some(value)
    }

    /// The values of `name[]` or `name[0]`, `name[1]`; `None` if there are none.
    pub fn list(&self, name: &str) -> Option<Vec<&str>> {
        let name = format!("{name}[]");
        let members = self.0.iter().filter(|(path, _)| join(path) == name);
        let members: Vec<&str> = members.map(|(_, value)| value.as_str()).collect();
        (!members.is_empty()).then_some(members)
    }

    /// What `name[key]=value` contains.
    pub fn map(&self, name: &str) -> Map<String, Value> {
        let pairs = self.0.iter();
        let pairs = pairs.filter_map(|(path, value)| match &path[..] {
            [parent, key] if parent == name => Some((key.clone(), value.clone().into())),
            _ => None,
        });
        pairs.collect()
    }

    /// The same parameters as an object of Stripe's clients, which have numbers and booleans.
    pub fn to_json(&self) -> Value {
        let mut object = Value::Object(Map::new());
        for (path, value) in &self.0 {
            insert(&mut object, path, typed(value));
        }
        object
    }

    /// For comparisons: the order of parameters and the way in which members of lists are numbered have no meaning.
    pub fn sorted(&self) -> Vec<(String, String)> {
        let pairs = self.0.iter();
        let pairs = pairs.map(|(path, value)| (join(path), value.clone()));
        let mut pairs: Vec<_> = pairs.collect();
        pairs.sort_by(|(one, _), (other, _)| one.cmp(other));
        pairs
    }
}

fn typed(value: &str) -> Value {
    match value {
        "true" => true.into(),
        "false" => false.into(),
        // No number is written with a leading zero.
        value if value.len() > 1 && value.starts_with('0') => value.into(),
        value => value.parse::<u64>().map_or(value.into(), Value::from),
    }
}

fn insert(object: &mut Value, path: &[String], value: Value) {
    let [name, rest @ ..] = path else {
        *object = value;
        return;
    };
    if is_index(name) {
        if !object.is_array() {
            *object = Value::Array(Vec::new());
        }
        let members = object.as_array_mut().expect("it is one now");
        members.push(Value::Null);
        return insert(members.last_mut().expect("a new member"), rest, value);
    }
    if !object.is_object() {
        *object = Value::Object(Map::new());
    }
    insert(&mut object[name.as_str()], rest, value);
}

/// Empty for `name[]`.
fn is_index(name: &str) -> bool {
    name.bytes().all(|byte| byte.is_ascii_digit())
}

fn split(name: &str) -> Option<Vec<String>> {
    let (first, rest) = name.split_at(name.find('[').unwrap_or(name.len()));
    let mut path = vec![first.to_owned()];
    if !rest.is_empty() {
        let inner = rest.strip_prefix('[')?.strip_suffix(']')?;
        path.extend(inner.split("][").map(str::to_owned));
    }
    let is_plain = |part: &String| !part.contains(['[', ']']);
    (!first.is_empty() && path.iter().all(is_plain)).then_some(path)
}

fn join(path: &[String]) -> String {
    let mut name = path[0].clone();
    for part in &path[1..] {
        let part = if is_index(part) { "" } else { part };
        name.push_str(&format!("[{part}]"));
    }
    name
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn brackets_make_objects_and_lists() {
        let text = "amount=500&confirm=true&metadata[a]=x%20y&expand[]=a&expand[]=b&one[two][three]=4";
        let form = Form::parse(text).expect("it is well formed");
        let expected = json!({ "amount": 500, "confirm": true, "metadata": { "a": "x y" }, "expand": ["a", "b"],
                               "one": { "two": { "three": 4 } } });
        assert_eq!(form.to_json(), expected);
        assert_eq!(form.get("one[two][three]"), Some("4"));
        let numbered = Form::parse("expand[0]=a&expand[1]=b").expect("it is well formed");
        assert_eq!(numbered.list("expand"), form.list("expand"));
        for malformed in ["a[b=1", "a]=1", "=1", "a[b]c=1"] {
            assert!(Form::parse(malformed).is_err(), "{malformed}");
        }
    }
}
