//! Credit for returned tickets: what pages say about it, and the button that pays with it.

use api_types::after_sale::{CreditRequest, CreditView};
use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{OrderView, Price};

use super::order::shown_by_the_order;
use crate::shop::format::price;
use crate::shop::texts::fill;
use crate::shop::{Caller, Language, PageResult, Refusal, Visitor, redirect};
use crate::texts::CreditTexts;

/// Texts and buttons for credit in the checkout. Texts that do not apply are empty.
pub struct CreditChoice {
    pub spend: String,
    pub pays: String,
    pub keep: &'static str,
}

/// Pages are shown without it while a shard cannot be read.
async fn balances(caller: &Caller) -> Result<Vec<CreditView>, Refusal> {
    match caller.send(calls::credit_list()).await {
        Ok(list) => Ok(list.credit),
        Err(refusal) if refusal.is_temporary() => Ok(Vec::new()),
        Err(refusal) => Err(refusal),
    }
}

fn written(language: Language, known: &Price) -> String {
    price(language, known.amount, &known.currency)
}

/// A sentence for each organizer with whom the visitor has credit.
pub async fn sentences(visitor: &Visitor) -> Result<Vec<String>, Refusal> {
    let c = CreditTexts::of(visitor.language);
    let sentence = |own: CreditView| fill(c.balance, &[&written(visitor.language, &own.balance), &own.name]);
    let balances = balances(visitor.caller()).await?;
    Ok(balances.into_iter().map(sentence).collect())
}

/// An order's use of credit, each sentence after a space; empty for most orders.
pub fn of_order(language: Language, order: &OrderView) -> String {
    let (c, Some(credit)) = (CreditTexts::of(language), &order.credit) else {
        return String::new();
    };
    let all = [(c.paid, &credit.spent), (c.granted, &credit.granted)];
    let known = all.into_iter().filter(|(_, known)| known.amount > 0);
    known
        .map(|(words, known)| format!(" {}", fill(words, &[&written(language, known)])))
        .collect()
}

/// Money and credit in a few words, as in `€20 and €25 of credit`.
pub fn amounts(language: Language, [money, credit]: [u64; 2], currency: &str) -> String {
    let c = CreditTexts::of(language);
    let as_credit = fill(c.amount, &[&price(language, credit, currency)]);
    match (money, credit) {
        (_, 0) => price(language, money, currency),
        (0, _) => as_credit,
        _ => fill(c.both, &[&price(language, money, currency), &as_credit]),
    }
}

impl CreditChoice {
    /// `None` for people without credit for this event.
    pub async fn of(visitor: &Visitor, order: &OrderView, event: &EventView) -> Result<Option<Self>, Refusal> {
        let (language, c) = (visitor.language, CreditTexts::of(visitor.language));
        let balances = balances(visitor.caller()).await?;
        let own = balances
            .iter()
            .find(|own| own.organizer == event.organizer && own.balance.currency == event.currency);
        let own = own.filter(|_| order.price.amount > 0);
        let say = |words, known: &Price| fill(words, &[&written(language, known)]);
        Ok((own.is_some() || order.credit.is_some()).then(|| Self {
            spend: own.map_or(String::new(), |own| say(c.spend, &own.balance)),
            pays: order
                .credit
                .as_ref()
                .map_or(String::new(), |used| say(c.pays, &used.spent)),
            keep: c.keep,
        }))
    }
}

/// Pays with the credit, or not any more. The `page` then shows the new price.
pub async fn act(caller: &Caller, id: &str, spend: bool, page: &str) -> PageResult {
    let call = calls::order_credit(id, &CreditRequest { spend });
    if let Err(refusal) = caller.send(call).await {
        shown_by_the_order(refusal)?;
    }
    Ok(redirect(&format!("{page}#payment")))
}
