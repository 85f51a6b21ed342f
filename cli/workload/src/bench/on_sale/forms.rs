//! The entries that a visitor makes in the forms of the seats page and of the checkout, whatever the event sells and
//! asks.

use super::browser::quoted;
use crate::random::Rng;

pub type Fields = Vec<(String, String)>;

/// The start tags in `html` that begin with `start`, each with the text that follows it.
fn tags<'a>(html: &'a str, start: &'a str) -> impl Iterator<Item = (&'a str, &'a str)> {
    let elements = html.split(start).skip(1);
    elements.filter_map(|rest| rest.split_once('>'))
}

fn options(after_select: &str) -> impl Iterator<Item = (String, bool)> {
    let list = after_select.split("</select>").next().unwrap_or_default();
    tags(list, "<option").filter_map(|(tag, _)| Some((quoted(tag, " value=")?, tag.contains(" selected"))))
}

/// The address to which the seats page sends a choice; `None` if nothing can be chosen.
pub fn reserve_path(page: &str) -> Option<String> {
    let mut actions = tags(page, "<form").filter_map(|(tag, _)| quoted(tag, " action="));
    actions.find(|it| it.contains("/reserve"))
}

/// The field of a random ticket without a seat number, and as many of `count` as it offers.
pub fn quantity(page: &str, count: u32, rng: &mut Rng) -> Option<(String, u32)> {
    let products = page.split(" data-kind=\"").enumerate();
    let tickets = products.filter(|(index, it)| *index == 0 || it.starts_with("ticket"));
    let selects = tickets.flat_map(|(_, product)| tags(product, "<select"));
    let mut offers = Vec::from_iter(selects.filter_map(|(tag, rest)| {
        let name = quoted(tag, " name=").filter(|it| it.starts_with("standing-"))?;
        let counts = options(rest).filter_map(|(value, _)| value.parse().ok());
        Some((name, counts.filter(|it| (1..=count).contains(it)).max()?))
    }));
    (!offers.is_empty()).then(|| offers.swap_remove(rng.index(offers.len())))
}

/// The links of an admitted visitor to the nights of a tour, or to its only one.
pub fn nights(page: &str) -> Vec<String> {
    let links = tags(page, "<a ").map(|(tag, _)| tag);
    let links = links.filter(|it| it.contains("class=\"night\"") || it.contains("class=\"main\""));
    let paths = links.filter_map(|tag| quoted(tag, "href="));
    paths.filter(|it| it.starts_with("/e/")).collect()
}

/// The checkout's fields with their presets. Required ones get `name`, a date or their first choice.
pub fn checkout(page: &str, name: &str) -> Fields {
    let main = page.split_once("<main").map_or(page, |it| it.1);
    let main = main.split("</main>").next().unwrap_or_default();
    let mut fields = Fields::new();
    // In the order of the page, because the types of the tickets have one name.
    for (tag, rest) in tags(main, "<") {
        let Some(field) = quoted(tag, " name=") else {
            continue;
        };
        let (is_required, is_checked) = (tag.contains(" required"), tag.contains(" checked"));
        let preset = quoted(tag, " value=").unwrap_or_default();
        let value = match (tag.split(' ').next(), quoted(tag, " type=").as_deref()) {
            (Some("select"), _) => {
                // `rest` ends at the first option, so the list is read from the page.
                let start = rest.as_ptr().addr() - main.as_ptr().addr();
                let all = Vec::from_iter(options(&main[start..]));
                let first = all.iter().find(|it| it.0.is_empty() != is_required);
                let chosen = all.iter().find(|it| it.1).or(first).or(all.first());
                chosen.map(|it| it.0.clone())
            }
            (Some("input"), Some("radio" | "checkbox")) => {
                let is_open = fields.iter().all(|it| it.0 != field);
                (is_open && (is_checked || is_required)).then_some(preset)
            }
            (Some("input"), Some("date")) if is_required => Some("1990-01-01".to_owned()),
            (Some("input"), _) if is_required && preset.is_empty() => Some(name.to_owned()),
            (Some("input"), _) => Some(preset),
            _ => None,
        };
        if !["method", "buyer_name"].contains(&field.as_str()) {
            fields.extend(value.map(|value| (field, value)));
        }
    }
    fields
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_visitor_answers_required_questions_and_chooses_only_tickets() {
        let page = r#"<main><input type="hidden" name="key" value="k"><input name="holder" value="" required>
            <select name="type"><option value="A">A</option><option value="B" selected>B</option></select>
            <select name="size" required><option value="">?</option><option value="S">S</option></select>
            <input type="radio" name="meal" value="x" required><input type="radio" name="meal" value="y" required>
            <input type="checkbox" name="news" value="yes"><button name="action" value="pay"></button></main>"#;
        let fields = Vec::from_iter(checkout(page, "Al").iter().map(|(a, b)| format!("{a}={b}")));
        assert_eq!(fields, ["key=k", "holder=Al", "type=B", "size=S", "meal=x"]);

        let product = |kind| {
            format!(
                r#"<li data-kind="{kind}"><select name="standing-{kind}"><option value="0"><option value="1"></select>"#
            )
        };
        let rng = &mut Rng::from_seed(1);
        assert_eq!(quantity(&product("extra"), 2, rng), None);
        let both = product("extra") + &product("ticket");
        assert_eq!(quantity(&both, 2, rng), Some(("standing-ticket".to_owned(), 1)));
    }
}
