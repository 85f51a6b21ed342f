//! The page on which visitors choose quantities: of tickets without numbered seats, or of extras.

use api_types::events::{EventView, SeatMap};
use askama::Template;
use axum::response::Response;

use super::SeatsRequest;
use super::page::{Heading, Selection, limit_to_share};
use super::products::{Listing, Products};
use crate::shop::pages::code::Offer;
use crate::shop::render::fresh_html;
use crate::shop::texts::ProblemText;
use crate::shop::{Frame, Language};
use crate::texts::{PageTexts, ProductTexts};

#[derive(Template)]
#[template(path = "shop/quantities.html")]
struct QuantitiesPage<'a> {
    frame: Frame,
    p: &'static ProductTexts,
    event: &'a EventView,
    heading: Heading,
    key: String,
    form: QuantitiesForm,
}

pub struct QuantitiesForm {
    pub title: &'static str,
    pub products: Products,
    /// Hidden fields.
    pub fields: Vec<(String, String)>,
    /// Value and text of the button.
    pub button: (&'static str, &'static str),
    /// Path and text of a link below the form.
    pub link: Option<(String, &'static str)>,
}

impl Selection {
    /// Limits the event to the share of the visitor's phase, and lowers its prices by their promo code.
    pub(super) fn apply_terms(&mut self) {
        if let Some(percent) = self.ceiling_percent {
            let order = self.order.as_ref();
            limit_to_share(&mut self.event, &mut SeatMap::default(), percent, order);
        }
        if let Some(offer) = &self.offer {
            offer.apply_to(&mut self.event);
        }
    }

    pub(super) fn listing<'a>(&'a self, language: Language, page: &'a str) -> Listing<'a> {
        Listing {
            language,
            event: &self.event,
            unlocked: Offer::names(self.offer.as_ref()),
            choice: Some(&self.choice),
            held: self.order.as_ref(),
            page,
        }
    }
}

impl SeatsRequest<'_> {
    /// The list of quantities. Without a turn in the waiting `room`, it has only the areas that the visitor's promo
    /// code unlocks.
    pub(super) fn tickets_page(
        &self,
        mut selection: Selection,
        mut heading: Heading,
        room: Option<String>,
    ) -> Response {
        let language = self.visitor.language;
        let (t, p) = (PageTexts::of(language), ProductTexts::of(language));
        selection.apply_terms();
        let page = format!("/e/{}/seats", self.event);
        let listing = selection.listing(language, &page);
        let products = Products::new(listing.tickets_on_offer(room.is_some()));
        let is_empty = !products.has_quantities();
        if is_empty && heading.message.is_none() {
            heading.message = Some(ProblemText::new(t.none_free, ""));
        }
        let form = QuantitiesForm {
            title: t.how_many,
            products,
            fields: Vec::new(),
            button: ("take", t.continue_order),
            link: match room {
                Some(room) => Some((room, p.other_tickets)),
                None => is_empty.then_some((page, t.look_again)),
            },
        };
        self.quantities_page(&selection.event, heading, form)
    }

    pub(super) fn quantities_page(&self, event: &EventView, heading: Heading, form: QuantitiesForm) -> Response {
        let shop = &self.visitor.shop;
        let frame = self.visitor.frame(&event.name).of_event(shop, event);
        fresh_html(&QuantitiesPage {
            frame: if event.areas.is_empty() {
                frame
            } else {
                frame.with_script("steppers.js")
            },
            p: ProductTexts::of(self.visitor.language),
            event,
            heading: heading.with_prices_of(self.visitor.language, [&form.products]),
            key: shop.new_key(),
            form,
        })
    }
}
