//! Writes a drawing whose chairs have attributes for the import.

use crate::chart::MarkKind;
use crate::formats::Exported;
use crate::{Hall, Places, Point};

pub(in crate::formats) fn export(hall: &Hall) -> Exported {
    let escaped = |text: &str| quick_xml::escape::escape(text).into_owned();
    let points = |outline: &[Point]| {
        let points = outline.iter().map(|point| format!("{},{}", point.x, point.y));
        points.collect::<Vec<_>>().join(" ")
    };
    let colors = [
        "#2148c8", "#e05a16", "#168f94", "#56105f", "#744612", "#0a2e05", "#b84af5", "#ab0b65",
    ];
    let (width, height) = (hall.size.x, hall.size.y);
    let mut text = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" data-unit=\"cm\" \
         font-family=\"sans-serif\" font-size=\"22\" text-anchor=\"middle\">\n<title>{}</title>\n",
        escaped(&hall.name)
    );
    for mark in &hall.marks {
        if mark.outline.len() >= 3 && mark.kind != MarkKind::Aisle {
            text += &format!("<polygon points=\"{}\" fill=\"#d9dde2\"/>\n", points(&mark.outline));
        }
        if let Some(label) = &mark.label {
            let count = mark.outline.len().max(1) as i32;
            let middle = |axis: fn(&Point) -> i32| mark.outline.iter().map(axis).sum::<i32>() / count;
            let at = mark.at.unwrap_or(Point::new(middle(|p| p.x), middle(|p| p.y)));
            text += &format!(
                "<text x=\"{}\" y=\"{}\" font-size=\"60\">{}</text>\n",
                at.x,
                at.y,
                escaped(label)
            );
        }
    }
    let mut lost = Vec::new();
    for section in &hall.sections {
        let block = hall.block_of(section);
        let Places::Seated { rows, .. } = &section.places else {
            lost.push(format!("the standing area {}, which is only drawn", section.name));
            text += &format!(
                "<polygon points=\"{}\" fill=\"none\" stroke=\"#7e8692\"/>\n",
                points(&block.outline)
            );
            continue;
        };
        let category = &hall.categories[usize::from(section.category)].key;
        text += &format!(
            "<g data-block=\"{}\" data-category=\"{category}\" fill=\"{}\">\n",
            escaped(&block.name),
            colors[usize::from(section.category)],
        );
        for row in rows {
            text += &format!("<g data-row=\"{}\">", escaped(&row.label));
            for chair in &row.chairs {
                let flags: Vec<&str> = chair.features().iter().map(|feature| feature.name()).collect();
                let flags = if flags.is_empty() {
                    String::new()
                } else {
                    format!(" data-flags=\"{}\"", flags.join(" "))
                };
                text += &format!(
                    "<circle cx=\"{}\" cy=\"{}\" r=\"21\" data-seat=\"{}\"{flags}/>",
                    chair.at.x,
                    chair.at.y,
                    escaped(&chair.number),
                );
            }
            text += "</g>\n";
        }
        text += "</g>\n";
    }
    text += "</svg>\n";
    lost.push("doors, and which door leads to a block".to_owned());
    Exported { text, lost }
}
