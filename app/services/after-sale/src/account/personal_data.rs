//! Export and erasure of the caller's data.

use api_types::accounts::{
    CustomerRecord, EarlierProfile, GivenAddress, GivenAnswers, Membership, PersonData, SessionView, WalletTicket,
};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::rights::role_name;
use base::identity::{Caller, Role};
use bytes::Bytes;
use catalogue::backend::read_people;
use catalogue::text;
use ledger::outcome::OrderPhase;
use ledger::{BuyerId, OrderId};
use people::secrets::Purpose;
use people::{InvoiceAddress, PeopleCommand};
use sale::accounts::me::me_view;
use sale::accounts::news::consent;
use sale::accounts::passkeys::protection::require_passkey_if_protected;
use sale::accounts::settlement_mails;
use sale::orders::answers::names::are_locked;
use sale::orders::answers::stored::open_answers;
use sale::receipts::recipients::open_recipients;

use super::corrected_addresses;
use crate::standby::join::standby_of;

/// Everything that is stored about the caller, except what box offices have written about their orders.
pub async fn data(context: &Context, caller: Caller) -> Result<PersonData, Problem> {
    caller.require_all_events()?;
    let person = context.current_person(caller.person).await?;
    let settlements = settlement_mails::lists_of(context, None, caller.person).await?;
    let (sessions, mails_waiting, answers, addresses, houses, wallet_tickets) =
        read_people(&*context.backend, |people, _| {
            let sessions = people.sessions_of(caller.person).map(|(_, session)| SessionView {
                started_at: text::time(session.started_at),
                until: text::time(session.until),
                role: session.role.map_or(Role::Buyer, Role::of_staff).name().into(),
            });
            let mails = people.mails_to(caller.person);
            let answers = people.answers_of(caller.person);
            let answers: Vec<(OrderId, Bytes)> = answers
                .map(|(order, answers)| (order, answers.content.clone()))
                .collect();
            let addresses = people.invoice_addresses_of(caller.person);
            let addresses: Vec<(OrderId, InvoiceAddress)> =
                addresses.map(|(order, address)| (order, address.clone())).collect();
            let houses = people.houses_of(caller.person);
            let houses = houses.map(|(house, role)| Membership {
                house_id: text::id(house.0),
                role: role_name(role).into(),
            });
            let houses = houses.collect();
            let passes = people.wallet_passes_of(caller.person);
            let passes = passes.map(|(ticket, until)| WalletTicket {
                ticket_id: text::id(ticket.0),
                until: text::time(until),
            });
            (
                sessions.collect(),
                mails.count(),
                answers,
                addresses,
                houses,
                passes.collect(),
            )
        });
    let of_others = corrected_addresses::of_other_customers(context, caller.person)?;
    let is_own = |order: OrderId| of_others.iter().all(|(_, other, _)| *other != order);
    let answers = answers.into_iter().filter(|(order, _)| is_own(*order));
    let answers = answers.map(|(order, sealed)| {
        let answers = open_answers(context, &sealed)?;
        Ok(GivenAnswers {
            order_id: text::id(order.0),
            order: answers.of_order(),
            tickets: answers.tickets(),
        })
    });
    let mut invoice_addresses = Vec::new();
    for (order, known) in addresses.into_iter().filter(|(order, _)| is_own(*order)) {
        let recipients = open_recipients(context, &known.content)?;
        invoice_addresses.extend(recipients.into_addresses().map(|address| GivenAddress {
            order_id: text::id(order.0),
            address,
            until: text::time(known.until),
        }));
    }
    let records: Vec<(OrderId, Bytes)> = read_people(&*context.backend, |people, _| {
        let records = people.customers_of(caller.person);
        records
            .filter(|(order, _)| is_own(*order))
            .map(|(order, sealed)| (order, sealed.clone()))
            .collect()
    });
    let records = records.into_iter().map(|(order, sealed)| {
        let profile = context.open_profile(&sealed)?;
        Ok(CustomerRecord {
            order_id: text::id(order.0),
            name: profile.name,
            email: profile.email,
        })
    });
    let mut customer_records = records.collect::<Result<Vec<_>, Problem>>()?;
    let corrected = corrected_addresses::all(context).await?;
    let corrected = corrected.iter().filter(|it| it.owner == caller.person);
    customer_records.extend(corrected.map(|address| CustomerRecord {
        order_id: text::id(address.order.0),
        name: None,
        email: address.email().to_owned(),
    }));
    let payers: Vec<Bytes> = read_people(&*context.backend, |people, _| {
        let records = people.bank_records_of(caller.person);
        records.map(|record| record.party.clone()).collect()
    });
    let payers = payers.iter().filter(|it| !it.is_empty()).map(|sealed| {
        let plain = context.config.people.open(Purpose::BankRecord, sealed);
        let payer = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
        payer.ok_or_else(|| Problem::new(Code::INTERNAL, "a bank record cannot be read"))
    });
    let earlier = context.open_profile(&person.profile)?.earlier;
    let earlier = earlier.iter().map(|(until, stated)| EarlierProfile {
        name: stated.name.clone(),
        locale: stated.language.code().to_owned(),
        until: text::time(until),
    });
    Ok(PersonData {
        earlier_profiles: earlier.collect(),
        settlement_emails: Vec::from_iter(settlements.iter().map(|it| text::id(it.event.0))),
        customer_records,
        news_consents: consent::list(context, caller).await?.consents,
        bank_payers: payers.collect::<Result<_, Problem>>()?,
        profile: me_view(context, caller.person, &person)?,
        sessions,
        houses,
        mails_waiting,
        answers: answers.collect::<Result<_, Problem>>()?,
        invoice_addresses,
        standby: standby_of(context, caller.person)?,
        wallet_tickets,
    })
}

/// Checks that the person has bought no ticket whose name is locked. Without the name, the door could not tell them
/// from a reseller's customer.
fn check_names_unused(context: &Context, person: BuyerId) -> Result<(), Problem> {
    let orders: Vec<OrderId> = read_people(&*context.backend, |people, _| {
        people.answers_of(person).map(|(order, _)| order).collect()
    });
    for id in orders {
        let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
        let Some(order) = order.filter(|it| it.buyer == person) else {
            continue;
        };
        let Some(record) = context.backend.event(order.event) else {
            continue;
        };
        let is_refunded = matches!(order.phase(), OrderPhase::Refunding | OrderPhase::Refunded);
        if are_locked(&record, &order)
            && !is_refunded
            && order.admission_count(&record.plan) > 0
            && record.details.is_changeable(context.backend.now())
        {
            let detail = "erase the account after the event, or when its tickets are resold or refunded";
            return Err(Problem::new(Code::NAME_IN_USE, detail).with("order_id", text::id(id.0)));
        }
    }
    Ok(())
}

/// Erases the caller's personal data and ends all of their sessions.
pub async fn erase(context: &Context, caller: Caller) -> Result<(), Problem> {
    caller.require_all_events()?;
    require_passkey_if_protected(context, &caller).await?;
    let person = caller.person;
    check_names_unused(context, person)?;
    // First, because the erasure ends the session with which a failed request is repeated.
    corrected_addresses::erase_of(context, person).await?;
    settlement_mails::stop(context, None, person).await?;
    let kept = corrected_addresses::of_other_customers(context, person)?;
    context.propose_people(PeopleCommand::Erase { person }).await?;
    for (event, _, command) in kept {
        context.store_for(event, None, command).await?;
    }
    Ok(())
}
