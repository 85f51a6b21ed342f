//! Ticket types, promo code and credit of the proposed order. A refusal of one of them leaves the seats held.

use api_types::after_sale::CreditRequest;
use api_types::client::calls;
use api_types::orders::{OrderView, TicketTypesRequest};
use api_types::problem::Code;
use api_types::vouchers::VoucherCodeRequest;
use locale::format::known;
use web::shop::Failure;
use web::shop::texts::problem_text;

use super::Counter;
use super::proposal::is_held;
use crate::texts::{CodeTexts, PageTexts};

impl Counter<'_> {
    pub(super) async fn set_prices(&mut self, order: &mut OrderView) -> Result<(), Failure> {
        if is_held(order) {
            self.set_types(order).await?;
            self.set_code(order).await?;
            self.set_credit(order).await?;
        }
        Ok(())
    }

    async fn set_types(&mut self, order: &mut OrderView) -> Result<(), Failure> {
        let Some(types) = self.types(order) else {
            self.input.refuse("types", self.k.more_than_seats);
            return Ok(());
        };
        let present = order.seat_of_each_ticket().filter_map(|it| it.ticket_type());
        if present.eq(types.iter().map(String::as_str)) {
            return Ok(());
        }
        let call = calls::order_ticket_types(&order.order_id, &TicketTypesRequest { types });
        match self.caller.send(call).await {
            Ok(changed) => *order = changed,
            Err(refusal) => {
                let why = match refusal.text("field") {
                    _ if refusal.is(Code::ADULT_NEEDED) => problem_text(self.language, refusal.code()).title,
                    Some("types") => PageTexts::of(self.language).companion_only,
                    Some(field) if field.starts_with("types[") => self.k.type_retired,
                    _ => return Err(refusal.into()),
                };
                self.input.refuse("types", why);
            }
        }
        Ok(())
    }

    async fn set_code(&mut self, order: &mut OrderView) -> Result<(), Failure> {
        let code = known(self.input.text("code"));
        if code.is_none() && order.voucher.is_none() {
            return Ok(());
        }
        let call = calls::order_voucher(&order.order_id, &VoucherCodeRequest { code });
        match self.caller.send(call).await {
            Ok(changed) => *order = changed,
            Err(refusal) => match CodeTexts::of(self.language).refusal(refusal.code()) {
                Some(why) => self.input.refuse("code", why),
                None => return Err(refusal.into()),
            },
        }
        Ok(())
    }

    async fn set_credit(&mut self, order: &mut OrderView) -> Result<(), Failure> {
        let spend = self.input.is("credit", "1");
        if spend && self.input.text("email").is_empty() {
            self.input.refuse("email", self.k.credit_needs_email);
        }
        // After a refusal of the customer's details, the order still belongs to the previous customer.
        let details = ["email", "name", "until"];
        let is_refused = details.iter().any(|field| self.input.has_error(field));
        if is_refused || spend == order.credit.is_some() {
            return Ok(());
        }
        let call = calls::order_credit(&order.order_id, &CreditRequest { spend });
        *order = self.caller.send(call).await?;
        if spend && order.credit.is_none() && order.price.amount > 0 {
            self.input.set("credit", "");
            self.input.refuse("email", self.k.no_credit);
        }
        Ok(())
    }
}
