//! Small files that expand to much memory or time if they are not counted first.

use std::io::{Cursor, Write};

use flate2::write::ZlibEncoder;
use flate2::{Compression, Crc};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

const RELATIONSHIPS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/// A name, the file, and words of its refusal.
pub type Hostile = (&'static str, Vec<u8>, &'static str);

pub fn archive(parts: &[(&str, &str)]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in parts {
        archive
            .start_file(*name, SimpleFileOptions::default())
            .expect("a new name");
        archive.write_all(content.as_bytes()).expect("memory");
    }
    archive.finish().expect("memory").into_inner()
}

/// A workbook in which all `sheets` have these rows, with further parts.
pub fn workbook(rows: &str, sheets: usize, further: &[(&str, &str)]) -> Vec<u8> {
    let link = |kind: &str, target: &str| {
        format!(
            r#"<Relationships><Relationship Id="r1" Type="{RELATIONSHIPS}/{kind}" Target="{target}"/></Relationships>"#
        )
    };
    let sheet = |number| format!(r#"<sheet name="S{number}" sheetId="{number}" r:id="r1"/>"#);
    let sheets: String = (1..=sheets).map(sheet).collect();
    let book = format!(r#"<workbook xmlns:r="{RELATIONSHIPS}"><sheets>{sheets}</sheets></workbook>"#);
    let rows = format!("<worksheet><sheetData>{rows}</sheetData></worksheet>");
    let (package, links) = (
        link("officeDocument", "xl/workbook.xml"),
        link("worksheet", "sheet.xml"),
    );
    let parts = [
        ("_rels/.rels", &*package),
        ("xl/_rels/workbook.xml.rels", &*links),
        ("xl/workbook.xml", &*book),
        ("xl/sheet.xml", &*rows),
    ];
    archive(&[&parts[..], further].concat())
}

/// A workbook whose sheets are given as CSV.
pub fn with_sheets(sheets: &[&str]) -> Vec<u8> {
    let link = |id: usize, kind: &str, target: &str| {
        format!(r#"<Relationship Id="r{id}" Type="{RELATIONSHIPS}/{kind}" Target="{target}"/>"#)
    };
    let cell = |text: &str| {
        if text.starts_with("2026-") {
            format!(r#"<c t="d"><v>{text}</v></c>"#)
        } else {
            format!(r#"<c t="inlineStr"><is><t>{text}</t></is></c>"#)
        }
    };
    let row = |line: &str| format!("<row>{}</row>", line.split(',').map(cell).collect::<String>());
    let (mut names, mut links, mut parts) = (String::new(), String::new(), Vec::new());
    for (id, sheet) in (1..).zip(sheets) {
        names += &format!(r#"<sheet name="S{id}" sheetId="{id}" r:id="r{id}"/>"#);
        links += &link(id, "worksheet", &format!("{id}.xml"));
        let rows: String = sheet.lines().map(row).collect();
        parts.push((
            format!("xl/{id}.xml"),
            format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"),
        ));
    }
    let book = format!(r#"<workbook xmlns:r="{RELATIONSHIPS}"><sheets>{names}</sheets></workbook>"#);
    parts.push(("xl/workbook.xml".into(), book));
    let package = link(1, "officeDocument", "xl/workbook.xml");
    for (name, links) in [("_rels/.rels", package), ("xl/_rels/workbook.xml.rels", links)] {
        parts.push((name.into(), format!("<Relationships>{links}</Relationships>")));
    }
    archive(&parts.iter().map(|(name, xml)| (&**name, &**xml)).collect::<Vec<_>>())
}

/// An ODS file with one sheet.
pub fn open_document(rows: &str) -> Vec<u8> {
    let content = format!("<office:spreadsheet><table:table>{rows}</table:table></office:spreadsheet>");
    archive(&[
        ("mimetype", "application/vnd.oasis.opendocument.spreadsheet"),
        ("content.xml", &content),
    ])
}

/// Tables, for every route that reads one.
pub fn tables() -> Vec<Hostile> {
    let cell = r#"<row><c><v>1</v></c></row>"#;
    let column = |at: u16| [at / 676, at / 26 % 26, at % 26].map(|letter| char::from(b'A' + letter as u8));
    let diagonal = (0..2_000).map(|at| {
        let [a, b, c] = column(at);
        format!(r#"<row><c r="{a}{b}{c}{}"><v>1</v></c></row>"#, at + 1)
    });
    let diagonal: String = diagonal.collect();
    let long = "x".repeat(500_000);
    let strings = format!("<sst><si><t>{long}</t></si></sst>");
    let shared = r#"<row><c t="s"><v>0</v></c></row>"#.repeat(10_000);
    let formats = r#"<xf fontId="0"/>"#.repeat(10_000);
    let styles = format!(
        r#"<styleSheet><fonts><font><name val="{long}"/></font></fonts><cellXfs>{formats}</cellXfs></styleSheet>"#
    );
    let repeated = r#"<table:table-row table:number-rows-repeated="1048576"><table:table-cell table:number-columns-repeated="16384" office:value="1"/></table:table-row>"#;
    let words = "a ".repeat(750_000);
    let words = format!(r#"<row><c t="inlineStr"><is><t>{words}</t></is></c></row>"#);
    let xls = [&b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"[..], &[0xff; 1_016]].concat();
    vec![
        ("diagonal.xlsx", workbook(&diagonal, 1, &[]), "empty ones included"),
        (
            "expanding.xlsx",
            workbook(&" ".repeat(4 << 20), 1, &[]),
            "after unpacking",
        ),
        (
            "shared-string.xlsx",
            workbook(&shared, 1, &[("xl/sharedStrings.xml", &strings)]),
            "in its cells",
        ),
        (
            "copied-font.xlsx",
            workbook(cell, 1, &[("xl/styles.xml", &styles)]),
            "bytes of styles",
        ),
        ("many-sheets.xlsx", workbook(cell, 2_000, &[]), "1000 sheets"),
        (
            "same-part.xlsx",
            workbook(&cell.repeat(3_000), 10, &[]),
            "the same part",
        ),
        ("long-cell.xlsx", workbook(&words, 1, &[]), "bytes in one cell"),
        ("repeated.ods", open_document(repeated), "in its cells"),
        ("sectors.xls", xls, "save it as .xlsx"),
        ("wide.csv", "1,".repeat(20_000).into_bytes(), "16384 columns"),
    ]
}

/// Hall plans that are no tables.
pub fn plans() -> Vec<Hostile> {
    let rows = (0..400).map(|row| {
        format!(r#"{{"label":"{row}","line":{{"from":[0,{row}],"to":[100000,{row}]}},"count":2000,"category":"A"}}"#)
    });
    let rows = rows.collect::<Vec<_>>().join(",");
    let chairs = format!(
        r#"{{"usher_chart":1,"name":"Hall","size":[200000,200000],"focus":[0,0],"categories":[{{"key":"A","name":"All"}}],"blocks":[{{"name":"All","rows":[{rows}]}}]}}"#
    );
    let series: String = (0..400).map(|row| format!("{row},1-2000\n")).collect();
    let entities =
        r#"<!DOCTYPE svg [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;&a;&a;&a;&a;&a;">]><svg><text>&b;</text></svg>"#;
    vec![
        ("chairs.json", chairs.into_bytes(), "750000 chairs"),
        (
            "series.csv",
            format!("row,number\n{series}").into_bytes(),
            "750000 chairs",
        ),
        (
            "nested.svg",
            format!("<svg>{}", "<g>".repeat(10_000)).into_bytes(),
            "inside each other",
        ),
        ("entities.svg", entities.into(), "data-seat"),
    ]
}

/// Lists of tickets that are no tables.
pub fn ticket_lists() -> Vec<Hostile> {
    let list = |tickets: Vec<String>| format!(r#"{{"tickets":[{}]}}"#, tickets.join(",")).into_bytes();
    let own_fields = (0..5_000).map(|number| format!(r#"{{"{number}":""}}"#));
    vec![
        ("own-fields.json", list(own_fields.collect()), "500 columns"),
        (
            "empty-tickets.json",
            list(vec!["{}".to_owned(); 200_001]),
            "200000 tickets",
        ),
    ]
}

/// A PNG with a comment of `padding` bytes, whose pixels are missing.
fn png(width: u32, height: u32, [depth, colours]: [u8; 2], padding: usize) -> Vec<u8> {
    let chunk = |kind: &[u8], data: &[u8]| {
        let mut crc = Crc::new();
        crc.update(kind);
        crc.update(data);
        [&(data.len() as u32).to_be_bytes(), kind, data, &crc.sum().to_be_bytes()].concat()
    };
    let header = [
        &width.to_be_bytes()[..],
        &height.to_be_bytes(),
        &[depth, colours, 0, 0, 0],
    ]
    .concat();
    let pixels = ZlibEncoder::new(Vec::new(), Compression::fast()).finish();
    let chunks = [
        b"\x89PNG\r\n\x1a\n".to_vec(),
        chunk(b"IHDR", &header),
        chunk(b"tEXt", &[&b"Comment\0"[..], &vec![b' '; padding]].concat()),
        chunk(b"IDAT", &pixels.expect("memory")),
        chunk(b"IEND", b""),
    ];
    chunks.concat()
}

pub fn pictures() -> Vec<Hostile> {
    // The frame header of a progressive JPEG, and the header of a lossless WebP.
    let jpeg = b"\xff\xd8\xff\xc2\x00\x11\x08\xff\xff\xff\xff\x03\x01\x11\x00\x02\x11\x00\x03\x11\x00\xff\xd9";
    let webp = b"RIFF\x1a\x00\x00\x00WEBPVP8L\x0d\x00\x00\x00\x2f\xff\xff\xff\x0f\x00\x00\x00\x00\x00\x00\x00\x00\x00";
    let files = [
        ("many-pixels.png", png(12_000, 12_000, [1, 0], 200_000)),
        ("few-bytes.png", png(8_000, 8_000, [1, 0], 0)),
        ("deep-colours.png", png(8_000, 8_000, [16, 6], 100_000)),
        ("one-line.png", png(16_000_000, 1, [1, 0], 0)),
        ("many-pixels.jpg", jpeg.to_vec()),
        ("many-pixels.webp", webp.to_vec()),
    ];
    // A canvas of one pixel, and a frame of 16,383 on each side.
    let frame = [
        &b"RIFF\x28\0\0\0WEBPVP8X\x0a\0\0\0"[..],
        &[0; 10],
        b"VP8 \x0a\0\0\0\x10\x40\0\x9d\x01\x2a\xff\x3f\xff\x3f",
    ];
    let files = files.map(|(name, file)| (name, file, "pixels are too many"));
    [&files[..], &[("frame.webp", frame.concat(), "a frame is larger")]].concat()
}
