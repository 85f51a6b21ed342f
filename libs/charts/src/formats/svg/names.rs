//! Chairs of drawings without `data-seat`: by the names that a drawing program gives to elements, as in `seat-A-12`, or
//! by the texts on the chairs.

use std::collections::HashMap;
use std::rc::Rc;

use super::parts::{DEFAULT_BLOCK, Part, divide_by_groups};
use crate::formats::drawing::{Drawing, Frame, Placed};
use crate::formats::labels::{clean, divided, label, words};
use crate::formats::vocabulary::{BLOCK, Place, ROW, SEAT, has, place, without_word};
use crate::{Cause, Fault};

/// Names that drawing programs invent.
const INVENTED: &[&str] = &[
    "rect",
    "rectangle",
    "circle",
    "ellipse",
    "path",
    "polygon",
    "polyline",
    "line",
    "g",
    "group",
    "use",
    "text",
    "tspan",
    "layer",
    "ebene",
    "svg",
    "shape",
    "vector",
    "object",
    "image",
    "frame",
    "union",
    "svgroot",
    "root",
    "subtract",
    "clip",
    "mask",
    "calque",
    "capa",
    "livello",
];
/// Shapes that one chair consists of.
const CHAIR_PARTS_MAX: usize = 6;
/// A drawing with more equal shapes has chairs.
const SHAPES_USUAL: usize = 20;

#[derive(Debug, PartialEq, Eq)]
struct SeatName {
    block: String,
    row: String,
    number: String,
    /// Whether the name says that this is a seat.
    is_sure: bool,
}

/// Moves chairs from `parts` to the drawing.
pub(super) fn find_chairs(parts: &mut Vec<Part>, drawing: &mut Drawing) -> Result<(), Fault> {
    let named = by_names(parts);
    let (found, has_texts) = match by_texts(parts) {
        Ok(said) if said.len() > named.len() => (said, true),
        Err(fault) if named.is_empty() => return Err(fault),
        _ => (named, false),
    };
    let mut is_chair = vec![false; parts.len()];
    found
        .iter()
        .flat_map(|(_, own)| own)
        .for_each(|part| is_chair[*part] = true);
    let equal = equal_shapes(parts, &is_chair);
    if found.is_empty() && equal > SHAPES_USUAL && parts.iter().all(|part| part.text.trim().is_empty()) {
        return Err(Fault::new(Cause::ShapesWithoutText { count: equal }));
    }
    if found.is_empty() {
        return Err(Fault::new(Cause::NoSeatElements));
    }
    if equal > found.len() {
        return Err(Fault::new(Cause::FewShapesLabelled {
            labelled: found.len(),
            count: found.len() + equal,
        }));
    }
    if equal > 0 {
        drawing.notes.push(Cause::ShapesSkipped { count: equal });
    }
    let areas: Vec<Rc<str>> = found.iter().map(|(_, own)| parts[own[0]].area.clone()).collect();
    let mut chairs: Vec<Placed> = found.into_iter().map(|(chair, _)| chair).collect();
    divide_by_groups(&mut chairs, &areas);
    for chair in chairs {
        drawing.add(chair)?;
    }
    let mut of_chairs = is_chair.into_iter();
    parts.retain(|_| !of_chairs.next().unwrap_or_default());
    let count = drawing.chairs.len();
    drawing.notes.push(if has_texts {
        Cause::SeatsFoundByText { count }
    } else {
        Cause::SeatsFoundByName { count }
    });
    Ok(())
}

/// How many other shapes have the size of a chair, or else the most frequent size.
fn equal_shapes(parts: &[Part], is_chair: &[bool]) -> usize {
    let size = |part: &Part| {
        let frame = part.frame();
        let is_shape = part.text.is_empty() && part.corners.len() > 2 && frame.width() > 0.0 && frame.height() > 0.0;
        // Steps of a sixth.
        let step = |length: f64| (length.ln() * 6.0).round() as i64;
        is_shape.then(|| (step(frame.width()), step(frame.height())))
    };
    let mut counts: HashMap<(i64, i64), (usize, usize)> = HashMap::new();
    for (part, is_chair) in parts.iter().zip(is_chair) {
        if let Some(size) = size(part) {
            let (chairs, others) = counts.entry(size).or_default();
            *(if *is_chair { chairs } else { others }) += 1;
        }
    }
    counts.into_values().max().map_or(0, |(_, others)| others)
}

/// Chairs with the numbers of their parts.
type Found = Vec<(Placed, Vec<usize>)>;

fn by_names(parts: &[Part]) -> Found {
    // Parts of one chair share their name. Another chair with the same name has its own, and is a fault of the drawing.
    let mut known: HashMap<*const u8, usize> = HashMap::new();
    let mut named: Vec<(SeatName, Vec<usize>)> = Vec::new();
    for (number, part) in parts.iter().enumerate() {
        let next = named.len();
        let at = *known
            .entry(Rc::as_ptr(&part.name).cast::<u8>())
            .or_insert_with(|| match seat_name(&part.name) {
                Some(name) => {
                    named.push((name, Vec::new()));
                    next
                }
                None => usize::MAX,
            });
        if let Some((_, own)) = named.get_mut(at) {
            own.push(number);
        }
    }
    // Names of layers cover many shapes.
    named.retain(|(_, own)| own.len() <= CHAIR_PARTS_MAX);
    if named.iter().any(|(name, _)| name.is_sure) {
        named.retain(|(name, _)| name.is_sure);
    }
    // Names of chairs look alike: a few others that happen to have a letter and a number are something else.
    let mut alike: HashMap<String, usize> = HashMap::new();
    let shape = |own: &[usize]| shape_of(&parts[own[0]].name);
    for (_, own) in &named {
        *alike.entry(shape(own)).or_default() += 1;
    }
    let most = alike.values().max().copied().unwrap_or_default();
    named.retain(|(_, own)| alike[&shape(own)] * 20 >= most);
    let placed = named.into_iter().filter_map(|(name, own)| {
        let shapes = own.iter().map(|part| &parts[*part]).filter(|part| part.text.is_empty());
        let drawn = Frame::round(shapes.flat_map(|part| part.corners.iter().copied()));
        let all = || Frame::round(own.iter().flat_map(|part| parts[*part].corners.iter().copied()));
        let frame = if drawn.width() >= 0.0 { drawn } else { all() };
        (frame.width() >= 0.0).then(|| {
            let chair = Placed {
                block: name.block.into(),
                row: name.row.into(),
                number: name.number,
                at: frame.middle(),
                ..Placed::default()
            };
            (chair, own)
        })
    });
    placed.collect()
}

/// Reads names such as `seat-A-12`, `Balcony_A_12`, `row3 seat14`, `r3s14` or `A12`.
fn seat_name(name: &str) -> Option<SeatName> {
    if name.len() > 100 {
        return None;
    }
    let name = unescaped(name);
    if let Some(name) = by_words(&name) {
        return Some(name);
    }
    if !name.is_ascii()
        && let Some(Place { block, row, number }) = place(&name)
    {
        let block = if block.is_empty() {
            DEFAULT_BLOCK.to_owned()
        } else {
            block
        };
        return Some(SeatName {
            block,
            row,
            number,
            is_sure: true,
        });
    }
    let mut is_sure = false;
    let mut parts: Vec<String> = Vec::new();
    for part in name
        .split([' ', '-', '_', '.', ':', ',', '/', '|'])
        .filter(|part| !part.is_empty())
    {
        let end = part.find(|letter: char| letter.is_ascii_digit()).unwrap_or(part.len());
        let (word, rest) = part.split_at(end);
        let plain = words(word).concat();
        let is_seat = has(SEAT, &plain) || plain == "seats";
        is_sure |= is_seat;
        match rest {
            _ if has(INVENTED, &plain) => return None,
            "" if is_seat || has(ROW, &plain) || has(BLOCK, &plain) => {}
            // `row3`
            _ if is_seat || has(ROW, &plain) || has(BLOCK, &plain) => parts.push(rest.to_owned()),
            _ => parts.push(part.to_owned()),
        }
    }
    let with = |block: &[String], row: &str, number: &str| {
        let (row, number) = (label(row).into_owned(), without_zeros(number).to_owned());
        let is_label = |text: &str| (1..=4).contains(&text.chars().count());
        (is_label(&row) && is_label(&number) && number.starts_with(|letter: char| letter.is_ascii_digit())).then(|| {
            SeatName {
                block: if block.is_empty() {
                    DEFAULT_BLOCK.to_owned()
                } else {
                    block.join(" ")
                },
                row,
                number,
                is_sure,
            }
        })
    };
    match parts.as_slice() {
        [block @ .., row, number] if number.bytes().all(|byte| byte.is_ascii_digit()) => with(block, row, number),
        [block @ .., both] => {
            let lower = both.to_lowercase();
            let rows_and_seats = lower.strip_prefix('r').and_then(|rest| rest.split_once('s'));
            let are_digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
            if let Some((row, number)) = rows_and_seats.filter(|(row, number)| are_digits(row) && are_digits(number)) {
                return with(block, row, number);
            }
            let Place { row, number, .. } = place(both)?;
            with(block, &row, &number)
        }
        [] => None,
    }
}

/// Reads names such as `row17seat08`, in which each number follows its word.
fn by_words(name: &str) -> Option<SeatName> {
    let mut runs: Vec<&str> = Vec::new();
    let mut rest = name;
    while let Some(first) = rest.chars().next() {
        let is_digit = first.is_ascii_digit();
        let end = rest
            .find(|letter: char| letter.is_ascii_digit() != is_digit || !letter.is_alphanumeric())
            .unwrap_or(rest.len());
        let end = if end == 0 { first.len_utf8() } else { end };
        if first.is_alphanumeric() {
            runs.push(&rest[..end]);
        }
        rest = &rest[end..];
    }
    let after = |list: &[&str]| {
        let word = runs.windows(2).position(|pair| {
            pair[1].starts_with(|letter: char| letter.is_ascii_digit()) && has(list, &words(pair[0]).concat())
        })?;
        Some((word, runs[word + 1]))
    };
    let ((row_at, row), (seat_at, number)) = (after(ROW)?, after(SEAT)?);
    let block = runs
        .iter()
        .enumerate()
        .filter(|(at, _)| ![row_at, row_at + 1, seat_at, seat_at + 1].contains(at));
    let block: Vec<&str> = block.map(|(_, run)| *run).collect();
    let block = if block.is_empty() {
        DEFAULT_BLOCK.to_owned()
    } else {
        block.join(" ")
    };
    Some(SeatName {
        block,
        row: without_zeros(row).to_owned(),
        number: without_zeros(number).to_owned(),
        is_sure: true,
    })
}

/// `8` for `08`, as names are sorted in programs.
fn without_zeros(number: &str) -> &str {
    let plain = number.trim_start_matches('0');
    if plain.is_empty() { number } else { plain }
}

/// A name with `A` for each word and `9` for each number.
fn shape_of(name: &str) -> String {
    let mut shape = String::new();
    for letter in name.chars() {
        let kind = match letter {
            '0'..='9' => '9',
            letter if letter.is_alphabetic() => 'A',
            other => other,
        };
        if !shape.ends_with(kind) {
            shape.push(kind);
        }
    }
    shape
}

/// Whether a drawing program has made up the name.
pub(super) fn is_invented(name: &str) -> bool {
    let words = words(name);
    let first = words
        .first()
        .map_or("", |word| word.trim_end_matches(|letter: char| letter.is_ascii_digit()));
    has(INVENTED, first)
        && words
            .iter()
            .skip(1)
            .all(|word| word.bytes().all(|byte| byte.is_ascii_digit()))
}

/// The name of a part of the hall that a group has, unless it names a row or a seat.
pub(super) fn area_name(name: &str) -> Option<String> {
    let name = divided(&unescaped(name)).replace(['_', '-'], " ");
    // `row16 right parter` is a row on the right.
    let mut kept: Vec<&str> = Vec::new();
    let mut is_number = false;
    for part in name.split_whitespace() {
        let word = words(part).concat();
        let plain = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let is_of_seats =
            has(ROW, plain) || has(SEAT, plain) || matches!(plain, "seats" | "rows" | "places" | "chairs");
        if !(is_of_seats || is_number && plain.is_empty()) {
            kept.push(part);
        }
        is_number = is_of_seats;
    }
    let name = kept.join(" ");
    let is_area = name.chars().filter(|letter| letter.is_alphabetic()).count() > 2;
    is_area.then(|| clean(&name).into_owned())
}

/// Illustrator writes signs in names as `_x5F_`, and a number such as `_2_` behind a name that it has seen before.
fn unescaped(name: &str) -> String {
    let mut text = String::with_capacity(name.len());
    let mut rest = name;
    while let Some(start) = rest.find("_x") {
        let code = rest[start + 2..].split_once('_');
        let letter = code
            .filter(|(code, _)| code.len() <= 5)
            .and_then(|(code, after)| Some((char::from_u32(u32::from_str_radix(code, 16).ok()?)?, after)));
        match letter {
            Some((letter, after)) => {
                text += &rest[..start];
                text.push(letter);
                rest = after;
            }
            None => {
                text += &rest[..start + 2];
                rest = &rest[start + 2..];
            }
        }
    }
    text += rest;
    let repeated = text.strip_suffix('_').and_then(|start| start.rsplit_once('_'));
    match repeated {
        Some((start, count)) if !count.is_empty() && count.bytes().all(|byte| byte.is_ascii_digit()) => {
            start.to_owned()
        }
        _ => text,
    }
}

/// Chairs with a text on them: row and number, or the number if the row is written at its end.
fn by_texts(parts: &[Part]) -> Result<Found, Fault> {
    let texts: Vec<usize> = (0..parts.len())
        .filter(|part| !parts[*part].text.trim().is_empty() && !parts[*part].corners.is_empty())
        .collect();
    let shapes = Shapes::of(parts);
    let mut chairs: Found = Vec::new();
    let mut beside: Vec<(String, (f64, f64))> = Vec::new();
    for text in texts {
        let part = &parts[text];
        let said = label(&part.text);
        let at = part.frame().middle();
        let shape = shapes
            .round(parts, part.group, at)
            .filter(|_| said.chars().any(|letter| letter.is_ascii_digit()));
        let Some(shape) = shape else {
            beside.push((without_word(&said, ROW).to_owned(), at));
            continue;
        };
        let only_number = || Place {
            block: String::new(),
            row: String::new(),
            number: without_word(&said, SEAT).to_owned(),
        };
        let Place { block, row, number } = place(&said).unwrap_or_else(only_number);
        let block = if block.is_empty() {
            DEFAULT_BLOCK.into()
        } else {
            block.into()
        };
        let chair = Placed {
            block,
            row: row.into(),
            number,
            at: parts[shape].frame().middle(),
            ..Placed::default()
        };
        chairs.push((chair, vec![shape, text]));
    }
    beside.retain(|(said, _)| (1..=4).contains(&said.chars().count()));
    for (chair, own) in &mut chairs {
        if !chair.row.is_empty() {
            continue;
        }
        // Labels stand at one end of a row or at both.
        let ((x, y), height) = (chair.at, parts[own[0]].frame().height());
        let same_line = beside.iter().filter(|(_, label)| (label.1 - y).abs() <= height * 0.8);
        let nearest = same_line.min_by(|a, b| (a.1.0 - x).abs().total_cmp(&(b.1.0 - x).abs()));
        let Some((row, _)) = nearest else {
            let number = chair.number.clone();
            return Err(Fault::new(Cause::RowLabelMissing { number }));
        };
        chair.row = clean(row).into();
    }
    Ok(chairs)
}

/// Small shapes by their place.
struct Shapes {
    side: f64,
    squares: HashMap<(i64, i64), Vec<usize>>,
}

impl Shapes {
    fn of(parts: &[Part]) -> Self {
        let sizes = parts
            .iter()
            .filter(|part| part.text.is_empty() && part.corners.len() > 2)
            .map(|part| part.frame().width().max(part.frame().height()));
        let mut sizes: Vec<f64> = sizes.filter(|size| size.is_finite() && *size > 0.0).collect();
        sizes.sort_by(f64::total_cmp);
        // Most shapes of a hall plan are chairs.
        let side = 2.0 * sizes.get(sizes.len() / 2).copied().unwrap_or(1.0);
        let mut shapes = Self {
            side,
            squares: HashMap::new(),
        };
        for (number, part) in parts.iter().enumerate() {
            let frame = part.frame();
            if part.text.is_empty() && part.corners.len() > 2 && frame.width().max(frame.height()) <= side {
                shapes
                    .squares
                    .entry(shapes.square(frame.middle()))
                    .or_default()
                    .push(number);
            }
        }
        shapes
    }

    fn square(&self, (x, y): (f64, f64)) -> (i64, i64) {
        ((x / self.side).floor() as i64, (y / self.side).floor() as i64)
    }

    /// The shape round a point; one of the same group first.
    fn round(&self, parts: &[Part], group: usize, at: (f64, f64)) -> Option<usize> {
        let (column, row) = self.square(at);
        let near = (column - 1..=column + 1).flat_map(|column| (row - 1..=row + 1).map(move |row| (column, row)));
        let shapes = near.filter_map(|square| self.squares.get(&square)).flatten().copied();
        let round = shapes.filter(|shape| parts[*shape].frame().contains(at));
        round.min_by_key(|shape| (parts[*shape].group != group, *shape))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_drawing_programs_are_read() {
        for (name, expected) in [
            ("seat-A-12", Some("Seats/A/12")),
            ("Balcony_left_A_12", Some("Balcony left/A/12")),
            ("row3 seat14", Some("Seats/3/14")),
            ("r3s14", Some("Seats/3/14")),
            ("row17seat08", Some("Seats/17/8")),
            ("balcony-row2-seat3", Some("balcony/2/3")),
            ("1F メイン 4列 19番", Some("1F メイン/4/19")),
            ("AA7", Some("Seats/AA/7")),
            ("seat_x5F_B_x5F_2", Some("Seats/B/2")),
            ("seat-A-12_2_", Some("Seats/A/12")),
            ("Reihe 4 Platz 7", Some("Seats/4/7")),
            ("rect1234", None),
            ("path12-3", None),
            ("Layer_1", None),
            ("Stage", None),
            ("", None),
        ] {
            let read = seat_name(name).map(|name| format!("{}/{}/{}", name.block, name.row, name.number));
            assert_eq!(read.as_deref(), expected, "{name}");
        }
    }
}
