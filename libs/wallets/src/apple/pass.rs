//! `pass.json` (`Pass`).

use serde::Serialize;

use super::fields::Fields;
use super::{Design, PassCertificate};
use crate::Ticket;

/// The service that a phone asks for changes of a ticket.
#[derive(Clone, Copy, Debug)]
pub struct UpdateService<'a> {
    /// Begins with `https://`. Phones add `/v1/`.
    pub url: &'a str,
    /// What the phone has to show there: 16 characters or more, the same as long as the ticket has its code.
    pub token: &'a str,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ApplePass<'a> {
    format_version: u8,
    pass_type_identifier: &'a str,
    team_identifier: &'a str,
    serial_number: &'a str,
    organization_name: &'a str,
    description: String,
    /// Stands beside the logo, or in its place.
    #[serde(skip_serializing_if = "Option::is_none")]
    logo_text: Option<&'a str>,
    /// Tickets of an event lie together.
    grouping_identifier: &'a str,
    background_color: String,
    foreground_color: String,
    label_color: String,
    /// From some time before, the ticket is on the locked screen. Wallet is reported to file the pass as expired a day
    /// later, so a longer ticket has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    relevant_date: Option<&'a str>,
    /// Replaces `relevant_date` from iOS 18 on.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    relevant_dates: Vec<RelevantDate<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    expiration_date: Option<&'a str>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    voided: bool,
    barcodes: Vec<Barcode<'a>>,
    event_ticket: Fields<'a>,
    #[serde(rename = "webServiceURL", skip_serializing_if = "Option::is_none")]
    web_service_url: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    authentication_token: Option<&'a str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Barcode<'a> {
    format: &'static str,
    message: &'a str,
    /// Name of the character set. Codes have ASCII only.
    message_encoding: &'static str,
    alt_text: &'a str,
}

/// `Pass.RelevantDates`.
#[derive(Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
enum RelevantDate<'a> {
    /// Wallet derives the interval around the date.
    Around {
        date: &'a str,
        /// The name of `date` before iOS 26.
        relevant_date: &'a str,
    },
    Interval {
        start_date: &'a str,
        end_date: &'a str,
    },
}

impl<'a> ApplePass<'a> {
    pub(super) fn new(certificate: &'a PassCertificate, ticket: &'a Ticket, design: &Design<'a>) -> Self {
        let event = &ticket.event;
        let colours = event.colours;
        let has_code = !ticket.is_void && ticket.changing.is_none();
        let code = has_code.then_some(Barcode {
            format: "PKBarcodeFormatQR",
            message: &ticket.code,
            message_encoding: "iso-8859-1",
            alt_text: &ticket.short_code,
        });
        let relevant_date = event.starts_at.as_deref().filter(|_| event.intervals.is_none());
        let around = relevant_date.map(|date| RelevantDate::Around {
            date,
            relevant_date: date,
        });
        let intervals = event.intervals.iter().flatten();
        let intervals = intervals.map(|[start_date, end_date]| RelevantDate::Interval { start_date, end_date });
        Self {
            format_version: 1,
            pass_type_identifier: certificate.pass_type(),
            team_identifier: certificate.team(),
            serial_number: &ticket.id,
            organization_name: &event.seller,
            description: format!("{}: {}", design.labels.ticket, event.name),
            logo_text: (!design.pictures.has_logo()).then_some(&event.seller),
            grouping_identifier: &event.id,
            background_color: css(colours.ground),
            foreground_color: css(colours.text),
            label_color: css(colours.text),
            relevant_date,
            relevant_dates: around.into_iter().chain(intervals).collect(),
            expiration_date: event.ends_at.as_deref(),
            voided: ticket.is_void,
            barcodes: code.into_iter().collect(),
            event_ticket: Fields::new(ticket, design.labels),
            web_service_url: design.updates.map(|service| service.url),
            authentication_token: design.updates.map(|service| service.token),
        }
    }

    /// All texts that are no labels.
    pub(super) fn values(&self) -> Vec<&'a str> {
        let more = [self.organization_name];
        self.event_ticket.values().chain(more).collect()
    }
}

fn css([red, green, blue]: [u8; 3]) -> String {
    format!("rgb({red}, {green}, {blue})")
}
