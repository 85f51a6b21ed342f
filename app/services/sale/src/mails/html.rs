//! The HTML of an email about an order, within its letterhead. Email clients support little: one table, and attached pictures.

use std::fmt::Write as _;

use super::letter::Letter;
use crate::brand::{escaped, link};

/// The HTML body of an email about an order. It refers to the attached QR codes as `cid:ticket-1`, `cid:ticket-2` and so on.
pub fn content(letter: &Letter) -> String {
    let mut html = String::with_capacity(2_048);
    let mut line = |style: &str, text: &str| {
        if !text.is_empty() {
            let _ = write!(
                html,
                "<p style=\"margin:0 0 8px;{style}\">{}</p>",
                escaped(text)
            );
        }
    };
    line("", &letter.opening);
    line(
        "font-size:28px;font-weight:700;line-height:1.2",
        &letter.event,
    );
    line("font-weight:700", &letter.when);
    line("margin-bottom:20px", &letter.place);
    html.push_str("<table role=\"presentation\" width=\"100%\" cellpadding=\"0\" cellspacing=\"0\" style=\"max-width:480px;table-layout:fixed\">");
    for (number, ticket) in letter.pages.iter().enumerate() {
        let hex = |[red, green, blue]: [u8; 3]| format!("#{red:02x}{green:02x}{blue:02x}");
        let [ground, on_ground] = ticket.colours.map(hex);
        let facts = ticket
            .facts
            .iter()
            .map(|(name, value)| format!("{} {}", escaped(name), escaped(value)));
        // The column is narrow, so a long label gets a smaller font and may wrap.
        let label = ticket.label.replace('\u{a0}', " ");
        let size = if label.chars().count() > 7 { 24 } else { 36 };
        let code = match ticket.code.is_empty() {
            // The hint's URL is left out here, because it follows below as a link.
            true => escaped(ticket.hint.lines().next().unwrap_or_default()),
            false => format!(
                "<img src=\"cid:ticket-{}\" alt=\"{}\" width=\"190\" style=\"display:block;width:100%;max-width:230px;height:auto;margin:auto\">",
                number + 1,
                escaped(&ticket.hint.replace('\n', " ")),
            ),
        };
        let _ = write!(
            html,
            "<tr><td bgcolor=\"{ground}\" style=\"background:{ground};color:{on_ground};padding:16px;width:34%;vertical-align:top;word-wrap:break-word\">\
             <span style=\"font-size:{size}px;font-weight:700;line-height:1.1\">{}</span><br>{}</td>\
             <td bgcolor=\"#ffffff\" style=\"background:#ffffff;padding:10px;border:1px solid #7e8692\">\
             {code}</td></tr>\
             <tr><td colspan=\"2\" height=\"14\"></td></tr>",
            escaped(&label),
            facts.collect::<Vec<_>>().join("<br>"),
        );
    }
    html.push_str("</table>");
    for paragraph in &letter.closing {
        let _ = write!(html, "<p style=\"margin:8px 0\">{}</p>", escaped(paragraph));
    }
    if let Some(caption) = letter.payment_code.map(escaped) {
        let _ = write!(
            html,
            "<p style=\"margin:8px 0\">{caption}<br><img src=\"cid:bank-transfer\" alt=\"QR\" width=\"220\"></p>"
        );
    }
    if let Some(page) = &letter.page {
        let page = escaped(page);
        let _ = write!(
            html,
            "<p style=\"margin:20px 0\"><a href=\"{page}\" style=\"color:#14171c;font-weight:700\">{}</a></p>",
            escaped(letter.page_title.trim_end_matches(':'))
        );
    }
    html.extend(
        letter
            .receipts
            .iter()
            .map(|(title, address)| link(title, address)),
    );
    html
}
