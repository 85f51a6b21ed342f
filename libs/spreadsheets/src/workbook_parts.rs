//! The parts of a workbook that do not depend on its content.

/// Decimals of money, of which each number has a format.
const DECIMALS_MAX: u8 = 4;

/// Formats of cells, by their place in the file of styles.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Style {
    Plain,
    Bold,
    /// Stays text when somebody edits it.
    Text,
    Time,
    Day,
    /// With this number of decimals.
    Amount(u8),
    BoldAmount(u8),
}

impl Style {
    /// The place in [`styles`].
    pub fn number(self) -> u8 {
        match self {
            Self::Plain => 0,
            Self::Bold => 1,
            Self::Text => 2,
            Self::Time => 3,
            Self::Day => 4,
            Self::Amount(decimals) => 5 + decimals.min(DECIMALS_MAX),
            Self::BoldAmount(decimals) => 6 + DECIMALS_MAX + decimals.min(DECIMALS_MAX),
        }
    }
}

pub const TYPES: &str = r#"<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/><Override PartName="/xl/workbook.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/><Override PartName="/xl/worksheets/sheet1.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.worksheet+xml"/><Override PartName="/xl/styles.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml"/></Types>"#;
pub const PACKAGE: &str = r#"<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>"#;
pub const PARTS: &str = r#"<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="rId2" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/styles" Target="styles.xml"/></Relationships>"#;
pub const MAIN: &str = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";

/// The formats of cells, in the order of [`Style::number`].
pub fn styles() -> String {
    let decimals = 0..=DECIMALS_MAX;
    let pattern = |decimals: u8| match decimals {
        0 => "#,##0".to_owned(),
        decimals => format!("#,##0.{}", "0".repeat(decimals.into())),
    };
    let amounts = decimals.clone().map(|decimals| {
        format!(
            r#"<numFmt numFmtId="{}" formatCode="{}"/>"#,
            170 + decimals,
            pattern(decimals)
        )
    });
    let amounts: String = amounts.collect();
    let style = |number: u8, font: u8| {
        format!(
            r#"<xf numFmtId="{number}" fontId="{font}" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1"/>"#
        )
    };
    // 49 is text.
    let fixed = [
        style(0, 0),
        style(0, 1),
        style(49, 0),
        style(165, 0),
        style(166, 0),
    ];
    let of_amounts = [0, 1].map(|font| {
        decimals
            .clone()
            .map(|at| style(170 + at, font))
            .collect::<String>()
    });
    format!(
        r#"<styleSheet xmlns="{MAIN}"><numFmts count="{}"><numFmt numFmtId="165" formatCode="yyyy\-mm\-dd\ hh:mm:ss"/><numFmt numFmtId="166" formatCode="yyyy\-mm\-dd"/>{amounts}</numFmts><fonts count="2"><font><sz val="11"/><name val="Calibri"/><family val="2"/></font><font><b/><sz val="11"/><name val="Calibri"/><family val="2"/></font></fonts><fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills><borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders><cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs><cellXfs count="{}">{}{}</cellXfs><cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>"#,
        3 + DECIMALS_MAX,
        Style::BoldAmount(DECIMALS_MAX).number() + 1,
        fixed.concat(),
        of_amounts.concat(),
    )
}
