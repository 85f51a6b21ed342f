//! Writes a table with one chair a line.

use std::borrow::Cow;

use spreadsheets::{Cell, Table, with_apostrophe};

use super::columns::NAMES;
use crate::formats::Exported;
use crate::{Chair, Hall, Places, Section};

pub(in crate::formats) fn export(hall: &Hall) -> Exported {
    let mut writer = csv::Writer::from_writer(Vec::new());
    let mut write = |fields: [&str; 8]| writer.write_record(fields).expect("memory can be written");
    write(NAMES.map(|(name, _)| name));
    for (section, row, chair) in chairs(hall) {
        let [block, category, flags, note] = texts(hall, section, chair);
        write([
            &with_apostrophe(&block),
            &with_apostrophe(row),
            &with_apostrophe(&chair.number),
            &chair.at.x.to_string(),
            &chair.at.y.to_string(),
            &with_apostrophe(&category),
            &flags,
            &with_apostrophe(&note),
        ]);
    }
    let bytes = writer.into_inner().expect("memory can be written");
    let mut lost = vec!["stage, doors, aisles and the names of categories".to_owned()];
    let standing = hall
        .sections
        .iter()
        .filter(|section| matches!(section.places, Places::Standing { .. }));
    lost.extend(standing.map(|section| format!("the standing area {}", section.name)));
    Exported {
        text: String::from_utf8(bytes).expect("all fields are texts"),
        lost,
    }
}

impl Hall {
    /// The chairs for people who edit them in a spreadsheet.
    pub fn table(&self) -> Table {
        let line = |(section, row, chair): (&Section, &str, &Chair)| {
            let [block, category, flags, note] = texts(self, section, chair).map(|text| Cell::from(text.into_owned()));
            let (x, y) = (Cell::Whole(chair.at.x.into()), Cell::Whole(chair.at.y.into()));
            vec![
                block,
                Cell::from(row),
                Cell::from(&*chair.number),
                x,
                y,
                category,
                flags,
                note,
            ]
        };
        Table {
            columns: NAMES.map(|(name, _)| name).to_vec(),
            lines: chairs(self).map(line).collect(),
        }
    }
}

/// All chairs with their sections and the labels of their rows.
fn chairs(hall: &Hall) -> impl Iterator<Item = (&Section, &str, &Chair)> {
    hall.sections.iter().flat_map(|section| {
        let rows = match &section.places {
            Places::Seated { rows, .. } => rows.as_slice(),
            Places::Standing { .. } => &[],
        };
        rows.iter()
            .flat_map(move |row| row.chairs.iter().map(move |chair| (section, &*row.label, chair)))
    })
}

/// Block, category, features and note.
fn texts<'a>(hall: &'a Hall, section: &Section, chair: &'a Chair) -> [Cow<'a, str>; 4] {
    let flags: Vec<&str> = chair.features().iter().map(|feature| feature.name()).collect();
    let note = chair.special.as_ref().and_then(|special| special.note.as_deref());
    [
        hall.block_of(section).name.as_str().into(),
        hall.categories[usize::from(section.category)].name.as_str().into(),
        flags.join(" ").into(),
        note.unwrap_or_default().into(),
    ]
}
