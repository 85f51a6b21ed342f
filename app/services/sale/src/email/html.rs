//! The HTML version of an [`Email`].
//!
//! Email programs support little, so the layout consists of tables with inline styles, in the system's font. Outlook
//! ignores `max-width` and the margins of tables, so it gets a table of fixed width in a conditional comment, and gaps
//! are rows.

use std::fmt::Write as _;

use base::houses::colour::Colour;

use super::markup::{escaped, linked, paragraphs, unlinked_paragraphs};
use super::{Block, Button, Code, Email, QrCode, Ticket};

const TABLE: &str = r#"<table role="presentation" width="100%" cellpadding="0" cellspacing="0""#;
const FONT: &str = "font-family:-apple-system,'Segoe UI',Roboto,Arial,sans-serif";
const INK: &str = "#14171c";
const QUIET: &str = "#545b66";
const GREY: &str = "#f1f2f4";
const RULE: &str = "1px solid #d9dde2";
/// The longest value of a table that stays on one line. Dates and amounts are shorter.
const UNBROKEN_CHARS_MAX: usize = 26;
/// The longest title of a ticket that is written in large type, as the names of most seats are.
const LARGE_TITLE_CHARS_MAX: usize = 7;

/// The largest width and height of a logo, in CSS pixels.
pub const LOGO_SIZE: [usize; 2] = [160, 32];

/// Everything around an email's content.
pub struct Frame<'a> {
    /// BCP 47.
    pub language: &'a str,
    /// The sender's name. With a logo, it is the logo's alternative text.
    pub name: &'a str,
    pub colour: Colour,
    /// The logo and the colour behind it.
    pub logo: Option<(&'a LinkedPicture, Colour)>,
    /// The URL to which the logo or the name leads.
    pub home: Option<&'a str>,
    /// The event's picture and name.
    pub poster: Option<(&'a LinkedPicture, &'a str)>,
    /// HTML.
    pub organizers_text: Option<&'a str>,
    /// Titles and URLs.
    pub legal: &'a [(&'static str, String)],
    /// The sentence about test mode above the header.
    pub test_notice: Option<&'a str>,
}

pub struct LinkedPicture {
    pub url: String,
    /// Width in CSS pixels, for the `width` attribute: Outlook ignores sizes in styles.
    pub width: usize,
    /// A logo states this instead, because its copy has no margins, and so can have another shape than the stored
    /// picture.
    pub height: usize,
}

/// The complete document. It requests a light colour scheme, because QR codes need a light background to be scanned.
pub fn document(frame: &Frame<'_>, email: &Email) -> String {
    let mut html = String::with_capacity(8_192);
    let _ = write!(
        html,
        "<!doctype html><html lang=\"{}\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\
         <meta name=\"color-scheme\" content=\"light\"><meta name=\"format-detection\" content=\"telephone=no\"><title>{}</title></head>\
         <body style=\"margin:0;background:#ffffff\"><div role=\"main\" style=\"max-width:560px;margin:0 auto\">\
         <div style=\"display:none\">{}</div>\
         <!--[if mso]><table role=\"presentation\" width=\"560\" align=\"center\"><tr><td><![endif]-->\
         {TABLE} style=\"table-layout:fixed;{FONT};font-size:16px;line-height:1.45;color:{INK};word-wrap:break-word\">",
        frame.language,
        escaped(&email.subject),
        escaped(&email.summary),
    );
    if let Some(notice) = frame.test_notice.map(escaped) {
        let _ = write!(
            html,
            "<tr><td bgcolor=\"#fff0cc\" style=\"padding:10px 20px;font-weight:700\">{notice}</td></tr>"
        );
    }
    header(&mut html, frame);
    html += "<tr><td bgcolor=\"#ffffff\" style=\"padding:26px 20px 14px\">";
    content(&mut html, frame, email);
    html += "</td></tr>";
    footer(&mut html, frame, &email.reason);
    html + "</table><!--[if mso]></td></tr></table><![endif]--></div></body></html>"
}

fn header(html: &mut String, frame: &Frame<'_>) {
    let (ground, name) = (frame.colour, escaped(frame.name));
    let ink = ground.text();
    let [width_max, height_max] = LOGO_SIZE;
    let mut sign = match frame.logo {
        // Programs that invert colours in dark mode leave pictures and gradients as they are.
        Some((LinkedPicture { url, height, .. }, behind)) => format!(
            "<img src=\"{}\" alt=\"{name}\" height=\"{height}\" style=\"height:auto;max-width:{width_max}px;max-height:{height_max}px;\
             vertical-align:middle;padding:{}px;border:0;color:{};\
             background-color:{behind};background-image:linear-gradient({behind},{behind})\">",
            escaped(url),
            if behind == ground { 0 } else { 4 },
            behind.text(),
        ),
        None => name,
    };
    if let Some(home) = frame.home.map(escaped) {
        sign = format!("<a href=\"{home}\" style=\"color:{ink};text-decoration:none\">{sign}</a>");
    }
    let _ = write!(
        html,
        "<tr><td height=\"40\" bgcolor=\"{ground}\" style=\"padding:8px 20px;font-size:20px;line-height:1.2;font-weight:700;color:{ink}\">\
         {sign}</td></tr>"
    );
}

fn content(html: &mut String, frame: &Frame<'_>, email: &Email) {
    let _ = write!(
        html,
        "<h1 style=\"margin:0 0 10px;font-size:28px;line-height:1.15;letter-spacing:-.02em\">{}</h1>",
        escaped(&email.headline)
    );
    if !email.lead.is_empty() {
        let lead = if email.quotes_buyer {
            unlinked_paragraphs(&email.lead)
        } else {
            paragraphs(&email.lead)
        };
        let emphasis = escaped(&email.emphasis);
        *html += &if emphasis.is_empty() {
            lead
        } else {
            lead.replacen(&emphasis, &format!("<b>{emphasis}</b>"), 1)
        };
    }
    gap(html, 6);
    if let Some(it) = &email.code {
        code(html, it, email.button.is_some());
    }
    if let Some(it) = &email.button {
        button(html, it);
    }
    let has_event = (email.details.iter()).any(|it| matches!(it, Block::Event { .. }));
    if let Some((_, name)) = frame.poster.filter(|_| !has_event) {
        event(html, frame, [name, "", ""]);
    }
    for it in &email.details {
        block(html, frame, it);
    }
    if let Some(text) = frame.organizers_text {
        let text = text.replace("<a ", &format!("<a style=\"color:{INK}\" "));
        *html += &text.replace("<p>", "<p style=\"margin:0 0 16px\">");
    }
}

fn footer(html: &mut String, frame: &Frame<'_>, reason: &str) {
    if reason.is_empty() && frame.legal.is_empty() {
        return;
    }
    let _ = write!(
        html,
        "<tr><td bgcolor=\"{GREY}\" style=\"padding:20px;font-size:14px;color:{QUIET}\">"
    );
    line(html, "margin-bottom:6px", reason);
    for (title, url) in frame.legal {
        let _ = write!(
            html,
            "<a href=\"{}\" style=\"display:inline-block;padding:4px 0;margin-right:14px;color:{QUIET}\">{}</a> ",
            escaped(url),
            escaped(title),
        );
    }
    *html += "</td></tr>";
}

fn block(html: &mut String, frame: &Frame<'_>, block: &Block) {
    match block {
        Block::Text(text) => *html += &paragraphs(text),
        Block::SmallPrint(text) => {
            let text = linked(text);
            let _ = write!(
                html,
                "<p style=\"margin:0 0 16px;font-size:14px;color:{QUIET}\">{text}</p>"
            );
        }
        Block::Event { name, when, place } => {
            event(html, frame, [name, when, place].map(String::as_str));
        }
        Block::Heading { title, note } => {
            heading(html, title);
            line(html, &format!("color:{QUIET}"), note);
            gap(html, 12);
        }
        Block::Ticket(it) => ticket(html, it),
        Block::Facts { rows, .. } => table(html, rows, |_| [(QUIET, 400), (INK, 700)]),
        Block::Prices { rows, .. } => table(html, rows, |row| {
            [(INK, if row + 1 == rows.len() { 700 } else { 400 }); 2]
        }),
        Block::Panel { rows, code, .. } => panel(html, rows, code.as_ref()),
        Block::Link { label, url, .. } => {
            let (label, url) = (escaped(label), escaped(url));
            let _ = write!(
                html,
                "<p style=\"margin:0 0 16px\"><a href=\"{url}\" style=\"color:{INK}\">{label}</a></p>"
            );
        }
    }
}

fn gap(html: &mut String, height: u8) {
    let _ = write!(html, "{TABLE}><tr><td height=\"{height}\"></td></tr></table>");
}

/// A paragraph without margins; nothing if `text` is empty.
fn line(html: &mut String, style: &str, text: &str) {
    if !text.is_empty() {
        let _ = write!(html, "<p style=\"margin:0;{style}\">{}</p>", escaped(text));
    }
}

fn heading(html: &mut String, title: &str) {
    let _ = write!(
        html,
        "<h2 style=\"margin:0 0 2px;font-size:19px;line-height:1.25\">{}</h2>",
        escaped(title)
    );
}

fn code(html: &mut String, code: &Code, has_button: bool) {
    let _ = write!(
        html,
        "{TABLE}><tr><td align=\"center\" bgcolor=\"{GREY}\" style=\"padding:16px 0;border-radius:8px;font-size:{}px;line-height:56px;\
         font-weight:700;letter-spacing:.1em;white-space:nowrap\">{}</td></tr></table>",
        if code.digits.len() > 6 { 36 } else { 48 },
        escaped(&code.digits),
    );
    let style = format!("padding:12px 0;text-align:center;font-size:14px;color:{QUIET}");
    if has_button {
        line(html, &style, &code.or);
    } else {
        gap(html, 24);
    }
}

fn button(html: &mut String, button: &Button) {
    let _ = write!(
        html,
        "{TABLE}><tr><td align=\"center\" bgcolor=\"{INK}\" style=\"border-radius:6px;mso-padding-alt:16px\">\
         <a href=\"{}\" style=\"display:block;padding:16px;font-size:17px;line-height:24px;font-weight:700;color:#ffffff;text-decoration:none\">\
         {}</a></td></tr></table>",
        escaped(&button.url),
        escaped(&button.label),
    );
    let style = format!("padding-top:8px;text-align:center;font-size:14px;color:{QUIET}");
    line(html, &style, &button.note);
    gap(html, 24);
}

fn event(html: &mut String, frame: &Frame<'_>, [name, when, place]: [&str; 3]) {
    let _ = write!(html, "{TABLE} style=\"table-layout:fixed\"><tr>");
    if let Some((LinkedPicture { url, width, .. }, _)) = frame.poster {
        // The name is beside the picture, so that needs no alternative text.
        let _ = write!(
            html,
            "<td width=\"{}\"><img src=\"{}\" alt=\"\" width=\"{width}\" style=\"display:block\"></td>",
            width + 16,
            escaped(url),
        );
    }
    *html += "<td>";
    heading(html, name);
    // The days of a ticket are separated by semicolons.
    line(html, "", &when.replace("; ", "\n"));
    line(html, &format!("color:{QUIET}"), place);
    *html += "</td></tr></table>";
    gap(html, 16);
}

/// `type_of` gives the colour and the weight of both cells of a row.
fn table(html: &mut String, rows: &[[String; 2]], type_of: impl Fn(usize) -> [(&'static str, u16); 2]) {
    let _ = write!(html, "{TABLE} style=\"border-top:{RULE}\">");
    for (number, [label, value]) in rows.iter().enumerate() {
        let [(label_ink, label_weight), (ink, weight)] = type_of(number);
        let wrap = if value.chars().count() <= UNBROKEN_CHARS_MAX {
            "white-space:nowrap"
        } else {
            "word-break:break-word"
        };
        let _ = write!(
            html,
            "<tr><td style=\"padding:10px 12px 10px 0;border-bottom:{RULE};color:{label_ink};font-weight:{label_weight};word-break:break-word\">{}</td>\
             <td align=\"right\" style=\"padding:10px 0;border-bottom:{RULE};color:{ink};font-weight:{weight};{wrap}\">{}</td></tr>",
            escaped(label),
            escaped(value),
        );
    }
    *html += "</table>";
    gap(html, 22);
}

fn panel(html: &mut String, rows: &[[String; 2]], code: Option<&QrCode>) {
    let _ = write!(
        html,
        "{TABLE} style=\"table-layout:fixed\"><tr><td bgcolor=\"{GREY}\" style=\"padding:16px 16px 4px;border-radius:8px\">"
    );
    for [label, value] in rows {
        line(html, &format!("font-size:14px;color:{QUIET}"), label);
        let style = "margin-bottom:12px;font-size:19px;line-height:1.3;font-weight:700";
        line(html, style, value);
    }
    if let Some(code) = code {
        let _ = write!(
            html,
            "{TABLE} style=\"table-layout:fixed;border-top:{RULE}\"><tr><td width=\"164\" style=\"padding:16px 0 12px\">\
             <img src=\"cid:{}\" alt=\"QR\" width=\"152\" style=\"display:block;border-radius:6px\"></td>\
             <td style=\"font-size:14px\">{}</td></tr></table>",
            code.content_id,
            escaped(&code.caption),
        );
    }
    *html += "</td></tr></table>";
    gap(html, 18);
}

fn ticket(html: &mut String, ticket: &Ticket) {
    let [ground, ink] = match ticket.colours {
        Some(colours) => colours.map(|it| Colour(it).to_string()),
        None => [GREY, INK].map(str::to_owned),
    };
    let _ = write!(
        html,
        "{TABLE} style=\"table-layout:fixed;border:1px solid #7e8692;border-radius:8px\">\
         <tr><td bgcolor=\"{ground}\" style=\"padding:14px 16px;border-radius:7px 7px 0 0;color:{ink}\">"
    );
    let style = if ticket.title.chars().count() <= LARGE_TITLE_CHARS_MAX && ticket.colours.is_some() {
        "font-size:36px;line-height:1.15;font-weight:700"
    } else {
        "font-size:24px;line-height:1.2;font-weight:700"
    };
    line(html, style, &ticket.title);
    let (holder, ticket_type) = (escaped(&ticket.holder), escaped(&ticket.ticket_type));
    let comma = if holder.is_empty() || ticket_type.is_empty() {
        ""
    } else {
        ", "
    };
    let _ = write!(html, "<p style=\"margin:0\"><b>{holder}</b>{comma}{ticket_type}</p>");
    for text in &ticket.lines {
        line(html, "font-size:14px", text);
    }
    *html += "</td></tr><tr><td align=\"center\" bgcolor=\"#ffffff\" style=\"padding:8px 12px 12px;border-radius:0 0 7px 7px\">";
    match &ticket.code {
        Some(code) => {
            let _ = write!(
                html,
                "<img src=\"cid:{}\" alt=\"{}\" width=\"230\" style=\"display:block\">",
                code.content_id,
                escaped(&ticket.hint),
            );
            line(html, "letter-spacing:.04em", &code.caption);
        }
        None => line(html, "padding-top:4px", &ticket.hint),
    }
    *html += "</td></tr></table>";
    gap(html, 16);
}
