//! Goal: every format gives the same cells, and no file takes more memory than the manual states.
//!
//! Method: `files/` has one workbook as LibreOffice saves it in three formats. Files that expand are built here, and
//! the allocator counts what reading them takes.

use std::io::{Cursor, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};

use peak_alloc::PeakAlloc;
use spreadsheets::{ReadError, Sheet, Source};
use zip::CompressionMethod::{Deflated, Stored};
use zip::write::SimpleFileOptions;

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;
static MEASURED: Mutex<()> = Mutex::new(());

const SAVED: [&[u8]; 3] = [
    include_bytes!("files/tickets.xlsx"),
    include_bytes!("files/tickets.ods"),
    include_bytes!("files/tickets.xls"),
];

/// The allocator counts for all threads, so each test runs alone.
fn alone() -> MutexGuard<'static, ()> {
    MEASURED.lock().unwrap_or_else(PoisonError::into_inner)
}

fn read(file: &[u8]) -> Result<Vec<Sheet>, ReadError> {
    Source::open(file)?.sheets(|_| 0)
}

fn lines(sheet: &Sheet) -> Vec<String> {
    let line = |row: spreadsheets::Row<'_>| {
        let struck = row.struck_column().map_or("", |_| " struck");
        format!("{}{struck}: {}", row.line, row.cells().collect::<Vec<_>>().join("|"))
    };
    sheet.rows().map(line).collect()
}

/// `padding` makes the file larger, and with it the size to which it may expand.
fn archive(parts: &[(&str, &str)], padding: usize) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let padding = vec![0xff; padding];
    let parts = parts.iter().map(|(name, xml)| (*name, xml.as_bytes(), Deflated));
    for (name, content, method) in parts.chain([("picture.bmp", &*padding, Stored)]) {
        let options = SimpleFileOptions::default().compression_method(method);
        archive.start_file(name, options).expect("a new name");
        archive.write_all(content).expect("memory");
    }
    archive.finish().expect("memory").into_inner()
}

fn xlsx(rows: &str, strings: &str, padding: usize) -> Vec<u8> {
    let link = |kind: &str, target: &str| {
        format!(
            r#"<Relationships><Relationship Id="r1" Type="/relationships/{kind}" Target="{target}"/></Relationships>"#
        )
    };
    let parts = [
        ("_rels/.rels", &*link("officeDocument", "xl/workbook.xml")),
        ("xl/_rels/workbook.xml.rels", &link("worksheet", "sheet.png")),
        (
            "xl/workbook.xml",
            r#"<workbook><sheets><sheet name="A" r:id="r1"/></sheets></workbook>"#,
        ),
        (
            "xl/sheet.png",
            &format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"),
        ),
        ("xl/sharedStrings.xml", &format!("<sst>{strings}</sst>")),
    ];
    archive(&parts, padding)
}

fn ods(rows: &str, padding: usize) -> Vec<u8> {
    let content = format!("<o:spreadsheet><t:table>{rows}</t:table></o:spreadsheet>");
    archive(&[("content.xml", &content)], padding)
}

fn ods_row(lines: u32, columns: u32, text: &str) -> String {
    format!(
        r#"<t:table-row t:number-rows-repeated="{lines}"><t:table-cell t:number-columns-repeated="{columns}"><x:p>{text}</x:p></t:table-cell></t:table-row>"#
    )
}

fn record(kind: u16, parts: &[&[u8]]) -> Vec<u8> {
    let data = parts.concat();
    [&kind.to_le_bytes()[..], &(data.len() as u16).to_le_bytes(), &data].concat()
}

/// A cell of an XLS file, with the first format.
fn xls_cell(kind: u16, line: u16, column: u16, value: &[u8]) -> Vec<u8> {
    record(kind, &[&line.to_le_bytes(), &column.to_le_bytes(), &[0, 0], value])
}

/// `version` is 5 for Excel 95, and 6 for later ones.
fn xls(version: u8, globals: &[u8], cells: &[u8]) -> Vec<u8> {
    let (start, end) = (|kind| record(0x809, &[&[0, version, kind, 0]]), record(0xa, &[]));
    let mut file = cfb::CompoundFile::create(Cursor::new(Vec::new())).expect("memory");
    let mut stream = file.create_stream("Workbook").expect("a new name");
    let records = [&start(5), globals, &end, &start(0x10), cells, &end].concat();
    stream.write_all(&records).expect("memory");
    drop(stream);
    file.into_inner().into_inner()
}

#[test]
fn xlsx_ods_and_xls_give_the_same_cells() {
    let _alone = alone();
    let long = lines(&read(SAVED[0]).expect("a workbook")[1]);
    assert_eq!(long.len(), 900);
    for file in SAVED {
        let sheets = read(file).expect("a workbook");
        let names: Vec<_> = sheets.iter().map(|it| (&*it.name, it.is_hidden)).collect();
        assert_eq!(names, [("Gäste", false), ("Big", true)]);
        let expected = [
            "1: Barcode|Name|Row|Seat|Misc",
            "2: TK-1|Zoë & 山田|1|2|12.5",
            "3 struck: TK-2|Ben  Orr|1|1|2026-11-02 19:30",
            "7: 4001234567890|Cy\nDunn|-3|3|19:30",
        ];
        assert_eq!(lines(&sheets[0])[..4], expected);
        let rows: Vec<_> = sheets[0].rows().collect();
        assert_eq!(rows[2].exact(4), Err(ReadError::CellIsDate));
        // Results of formulas.
        assert_eq!([rows[4].text(0), rows[4].text(2)], ["TK-4", "true"]);
        let error = "#DIV/0!".to_owned();
        assert_eq!(rows[4].exact(1), Err(ReadError::CellHasError { error }));
        assert_eq!(rows[4].exact(4), Err(ReadError::CellRounded));
        assert_eq!(lines(&sheets[1]), long);
    }
}

#[test]
fn a_code_keeps_the_zeros_of_its_number_format() {
    let _alone = alone();
    let format = record(0x41e, &[&[164, 0, 8], b"00000000"]);
    let globals = [format, record(0xe0, &[&[0, 0, 164, 0]])].concat();
    let file = xls(5, &globals, &xls_cell(0x203, 0, 0, &4711_f64.to_le_bytes()));
    assert_eq!(lines(&read(&file).expect("a workbook")[0]), ["1: 00004711"]);
}

#[test]
fn a_named_style_of_ods_strikes_through() {
    let _alone = alone();
    let styles = r#"<s:style s:name="Gone"><s:text-properties s:text-line-through-style="solid"/></s:style>"#;
    let content = r#"<s:style s:name="ce1" s:parent-style-name="Gone"/><o:spreadsheet><t:table><t:table-row>
        <t:table-cell t:style-name="ce1"><x:p>TK-1</x:p></t:table-cell></t:table-row></t:table></o:spreadsheet>"#;
    let file = archive(&[("content.xml", content), ("styles.xml", styles)], 0);
    assert_eq!(lines(&read(&file).expect("a workbook")[0]), ["1 struck: TK-1"]);
}

#[test]
fn a_class_of_html_strikes_through() {
    let _alone = alone();
    let page = "<html><style><!--.xl64 {color: red} .xl65\n{text-decoration: line-through}
        .price s, tr.void .price, tr.void > td {text-decoration: line-through}--></style><table>
        <tr><td class=xl64>TK-1<tr><td class=xl65>TK-2<tr class='odd void'><td>TK-3<tr><td class=price>TK-4
        </table></html>";
    assert_eq!(
        lines(&read(page.as_bytes()).expect("a table")[0]),
        ["1: TK-1", "2 struck: TK-2", "3 struck: TK-3", "4: TK-4"]
    );
}

#[test]
fn a_merged_cell_is_in_each_of_its_rows() {
    let _alone = alone();
    let cell = |at: &str, value: u8| format!(r#"<c r="{at}"><v>{value}</v></c>"#);
    let rows = [cell("A1", 1), cell("B2", 2), cell("B4", 3)].concat();
    let xlsx_rows =
        format!(r#"<row>{rows}</row></sheetData><mergeCells><mergeCell ref="A1:A3"/></mergeCells><sheetData>"#);
    let ods_rows = r#"<t:table-row><t:table-cell o:value="1" t:number-rows-spanned="3"/></t:table-row>
        <t:table-row><t:covered-table-cell/><t:table-cell o:value="2"/></t:table-row><t:table-row/>
        <t:table-row><t:table-cell/><t:table-cell o:value="3"/></t:table-row>"#;
    let xls_cells = [
        xls_cell(0x203, 0, 0, &1_f64.to_le_bytes()),
        xls_cell(0x203, 1, 1, &2_f64.to_le_bytes()),
        xls_cell(0x203, 3, 1, &3_f64.to_le_bytes()),
        record(0xe5, &[&[1, 0, 0, 0, 2, 0, 0, 0, 0, 0]]),
    ];
    for file in [
        xlsx(&xlsx_rows, "", 0),
        ods(ods_rows, 0),
        xls(6, &[], &xls_cells.concat()),
        "<table><tr><td rowspan=3>1<tr><td>2<tr><tr><td><td>3</table>".into(),
    ] {
        let sheets = read(&file).expect("a table");
        assert_eq!(lines(&sheets[0]), ["1: 1|", "2: 1|2", "4: |3"]);
    }
}

#[test]
fn excel_95_has_a_code_page_and_cells_in_any_order() {
    let _alone = alone();
    let cells = [
        xls_cell(0x204, 1, 0, b"\x03\x00\xc8\xe2\xe0"),
        xls_cell(0x203, 0, 9, &1.5_f64.to_le_bytes()),
    ];
    let file = xls(5, &record(0x42, &[&1251_u16.to_le_bytes()]), &cells.concat());
    assert_eq!(lines(&read(&file).expect("a workbook")[0]), ["1: |1.5", "2: Ива|"]);
    let bare = [record(0x809, &[&[0, 0, 0x10, 0]]), cells[1].clone(), record(0xa, &[])];
    assert_eq!(lines(&read(&bare.concat()).expect("a sheet")[0]), ["1: 1.5"]);
}

#[test]
fn html_tables_are_read_and_other_markup_is_refused() {
    let _alone = alone();
    let page = "Warning: slow query\n<HTML><style>td { a: '<td>' }</style><!-- <table> --><TABLE border=1>
        <tr><th colspan=2>Sold<th title='a > b'>Name
        <tr><td rowspan=\"2\">A<td>TK-1</td><td><b>Zo&euml;</b>&nbsp;R&#246;sch<br>&amp; R&D
        <tr><td><del>TK-2</del><td>1 < 2</table><table><tr><td>End</HTML>";
    let cut = read(page.trim_end_matches("d</HTML>").as_bytes());
    assert!(matches!(cut, Err(ReadError::CsvInvalid { .. })));
    let sheets = read(page.as_bytes()).expect("tables");
    assert_eq!(
        lines(&sheets[0]),
        ["1: Sold||Name", "2: A|TK-1|Zoë Rösch & R&D", "3 struck: A|TK-2|1 < 2"]
    );
    assert_eq!((&*sheets[1].name, lines(&sheets[1])), ("2", vec!["1: End".to_owned()]));
    for markup in [
        "<html><p>Please sign in</p></html>",
        "<?xml version=\"1.0\"?>\n<Workbook><Table><Row><Cell>TK-1</Cell></Row></Table></Workbook>",
        "MIME-Version: 1.0\n\n<table><tr><td class=3Dx>TK-1</td></tr></table>",
    ] {
        assert_eq!(read(markup.as_bytes()).err(), Some(ReadError::MarkupWithoutTable));
    }
    for text in ["<ada@example.org>\n</b>", "code,name\nTK-1,<table><td>"] {
        assert_eq!(read(text.as_bytes()).expect("a text")[0].rows().len(), 2);
    }
}

#[test]
fn cells_of_html_have_the_text_that_a_browser_shows() {
    let _alone = alone();
    let page = "Warning: slow query\n<table\nborder=1><tr><td>O&#146;Neill<td>&#138;imon<td>&Lstrok;ucja Dvo&rcaron;&aacute;k
        <td>Ren&eacute e<td>A<script>if (a<b) write('</td>')</script ><!-- <td> -->B<td><input class=unchecked value=checked>
        <td><INPUT CHECKED></table>";
    assert_eq!(
        lines(&read(page.as_bytes()).expect("a table")[0]),
        ["1: O’Neill|Šimon|Łucja Dvořák|René e|AB|x"]
    );
}

#[test]
fn large_parts_of_a_page_beside_its_cells_take_little_memory() {
    let _alone = alone();
    let long = "a ".repeat(3 << 20);
    let page =
        format!("<html><script>{long}</script><!--{long}-->{long}<p {long}><table><td><img src='{long}'>TK-1</table>");
    let (sheets, used) = measured(page.as_bytes());
    assert_eq!(lines(&sheets.expect("a table")[0]), ["1: TK-1"]);
    assert!(used < 4, "{used} MiB");
}

#[test]
fn a_value_in_cdata_is_read_like_any_other() {
    let _alone = alone();
    let row = r#"<row><c t="str"><v><![CDATA[cancelled]]></v></c><c><v><![CDATA[12]]></v></c>
        <c t="inlineStr"><is><t><![CDATA[A & B]]></t></is></c><c t="s"><v>0</v></c></row>"#;
    let workbook = xlsx(row, "<si><t><![CDATA[<Ann>]]></t></si>", 0);
    let same = ["cancelled", "12", "A & B", "<Ann>"]
        .map(|text| format!("<t:table-cell><x:p><![CDATA[{text}]]></x:p></t:table-cell>"));
    let same = ods(&format!("<t:table-row>{}</t:table-row>", same.concat()), 0);
    for file in [workbook, same] {
        let sheets = read(&file).expect("a workbook");
        assert_eq!(lines(&sheets[0]), ["1: cancelled|12|A & B|<Ann>"]);
    }
}

#[test]
fn far_cells_and_long_cells_are_read_in_little_memory() {
    let _alone = alone();
    let long = "a ".repeat(16_000);
    let far_ods = [ods_row(1, 1, &long), ods_row(1_048_574, 16_384, ""), ods_row(1, 1, "b")];
    let far_xls = [
        xls_cell(0x27e, 0, 0, &[6, 0, 0, 0]),
        xls_cell(0x27e, 65_535, 255, &[6, 0, 0, 0]),
    ];
    let far_xlsx = r#"<row><c t="s"><v>0</v></c></row><row><c r="XFD1048576"><v>1</v></c></row>"#;
    for (file, first, last) in [
        (ods(&far_ods.concat(), 0), 1_000, 1_048_576),
        (xls(6, &[], &far_xls.concat()), 1, 65_536),
        (
            xlsx(far_xlsx, &format!("<si><t>{long}</t></si>"), 1_100_000),
            1_000,
            1_048_576,
        ),
    ] {
        let (sheets, used) = measured(&file);
        let sheets = sheets.expect("a workbook");
        let rows: Vec<_> = sheets[0].rows().collect();
        assert_eq!((rows[0].text(0).len(), rows[1].line), (first, last));
        assert!(used < 4, "{used} MiB");
    }
}

/// The result, and the MiB that it took at most.
fn measured(file: &[u8]) -> (Result<Vec<Sheet>, ReadError>, usize) {
    let before = HEAP.current_usage();
    HEAP.reset_peak_usage();
    (read(file), (HEAP.peak_usage() - before) >> 20)
}

#[test]
fn files_that_expand_are_refused_within_their_memory() {
    let _alone = alone();
    let inline = |runs: &str| {
        xlsx(
            &format!(r#"<row><c t="inlineStr"><is>{runs}</is></c></row>"#),
            "",
            100_000,
        )
    };
    let (long, text) = ("a ".repeat(4 << 20), "a".repeat(1_000));
    let strings = record(0xfc, &[&[0; 8], &[0xe8, 3, 0], &[0xe4; 1_000]]);
    let shared: Vec<u8> = (0..20_000).flat_map(|line| xls_cell(0xfd, line, 0, &[0; 4])).collect();
    let mut directory = [&b"PK\x03\x04"[..], &[0; 10_000], b"PK\x06\x06"].concat();
    directory.extend([44, 0, 0, 1 << 24, 1 << 24].map(u64::to_le_bytes).concat());
    for (file, expected, mib_max) in [
        (inline(&format!("<t>{long}</t>")), "bytes in one cell", 4),
        (
            inline(&format!("<r><t>{text}</t></r>").repeat(2_000)),
            "bytes in one cell",
            4,
        ),
        (xlsx(&"<a>".repeat(100_000), "", 0), "nested", 4),
        (ods(&ods_row(1, 1, &long), 100_000), "bytes in one cell", 4),
        (ods(&ods_row(1 << 20, 1 << 14, "1"), 0), "bytes in its cells", 8),
        (ods(&ods_row(1 << 20, 1 << 14, &text), 2 << 20), "134217728 bytes", 136),
        (xls(6, &strings, &shared), "bytes in its cells", 48),
        (format!("<table><td>{long}</table>").into(), "bytes in one cell", 4),
        (
            ["<table>", &"<tr><td colspan=16000>".repeat(10_000)].concat().into(),
            "bytes in memory",
            4,
        ),
        (
            ods(
                &ods_row(10_000, 1, "1").replace("t:number-col", r#"t:number-rows-spanned="9999" t:number-col"#),
                0,
            ),
            "bytes in its cells",
            8,
        ),
        (format!("a\n{long}").into(), "line 2 has more than", 8),
        (directory, "5000 parts", 1),
    ] {
        let (sheets, used) = measured(&file);
        let refusal = sheets.err().map(|error| error.to_string()).unwrap_or_default();
        assert!(
            refusal.contains(expected) && used <= mib_max,
            "{expected}: {refusal}, {used} MiB"
        );
    }
}

#[test]
fn a_damaged_workbook_is_read_or_refused_without_a_panic() {
    let _alone = alone();
    let file = SAVED[2];
    let refused = (0..200).filter(|step| {
        let mut damaged = file.to_vec();
        // The records before the long texts, and the directory at the end.
        damaged[step * 29 + 8] ^= 0xff;
        damaged[file.len() - 1 - step * 7] ^= (step % 2) as u8;
        read(&damaged).is_err()
    });
    assert!((1..200).contains(&refused.count()));
}
