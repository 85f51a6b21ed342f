//! Export of the people who have agreed to the news of a house.
//!
//! The store sorts consents by house, so no other house's people are read. Each page takes the store's lock once, and
//! is decrypted and written outside of it.

use std::sync::{Arc, Mutex};

use api_types::news::{SubscriberCount, SubscribersQuery};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, ChosenHouse, Task};
use base::identity::Caller;
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::text;
use futures::stream::{BoxStream, unfold};
use ledger::BuyerId;
use locale::Language;
use people::{Consent, HouseId, People};
use sale::accounts::news::link;
use spreadsheets::{Cell, Column, Kind, WorkbookError, Writer};

use super::export::{WORKBOOK_LINES_MAX, in_turn};
use crate::texts::SubscriberColumnTexts;

/// Consents that are read under one lock.
const PAGE_CONSENTS: usize = 256;

pub enum Subscribers {
    Count(SubscriberCount),
    /// A spreadsheet that is written while it is read.
    File {
        format: Kind,
        /// Ends after the first error; the file is then incomplete.
        chunks: BoxStream<'static, Result<Bytes, Problem>>,
    },
}

/// Counts or exports the subscribers of the caller's house. A file is recorded in the audit log.
pub async fn read(
    context: &Context,
    caller: &Caller,
    chosen: ChosenHouse,
    audit: &AuditContext,
    query: SubscribersQuery,
) -> Result<Subscribers, Problem> {
    let house = context.rights(caller).house(chosen, Task::People)?;
    let unknown = || Problem::new(Code::QUERY_INVALID, "one of json, xlsx, en, de").at("format");
    let format = query.format.filter(|name| name != "json");
    let format = format.map(|name| Kind::parse(&name).ok_or_else(unknown));
    let format = format.transpose()?;
    // A file must not contain a person whose revocation was acknowledged.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let Some(format) = format else {
        let count = count(context, house).await;
        return Ok(Subscribers::Count(SubscriberCount { count }));
    };
    if format == Kind::Xlsx && count(context, house).await as u64 > WORKBOOK_LINES_MAX {
        let detail = "these are more people than a workbook has lines; choose CSV";
        return Err(Problem::field("format", detail));
    }
    let about = format!("subscribers {} {}", format.extension(), text::id(house.0));
    let entry = audit.entry(context, "list.export", about);
    context.add_audit_entry(entry).await?;
    let export = Arc::new(Mutex::new(Export {
        context: context.clone(),
        house,
        from: Some(BuyerId(0)),
        writer: Some(writer(format, query.language.unwrap_or_default())?),
    }));
    // A list that cannot be read is refused before anything is sent.
    let first = in_turn(context, &export, Export::next).await?;
    let context = context.clone();
    let chunks = unfold(first, move |ready| {
        let (context, export) = (context.clone(), export.clone());
        async move {
            let chunk = Bytes::from(ready?);
            match in_turn(&context, &export, Export::next).await {
                Ok(next) => Some((Ok(chunk), next)),
                Err(problem) => Some((Err(problem), None)),
            }
        }
    });
    let chunks = Box::pin(chunks);
    Ok(Subscribers::File { format, chunks })
}

/// Maps the given consents of the page that begins at `from`. Also returns the first person of the next page.
fn page<T>(
    context: &Context,
    house: HouseId,
    from: BuyerId,
    map: impl Fn(&People, &Consent) -> T,
) -> (Vec<T>, Option<BuyerId>) {
    read_people(&*context.backend, |people, _| {
        let mut consents = people.consents_from(house, from);
        let page = consents.by_ref().take(PAGE_CONSENTS);
        let given = page.filter(|it| it.is_given()).map(|it| map(people, it));
        (given.collect(), consents.next().map(|it| it.person))
    })
}

async fn count(context: &Context, house: HouseId) -> usize {
    let (mut count, mut next) = (0, Some(BuyerId(0)));
    while let Some(from) = next {
        let (given, rest) = page(context, house, from, |_, _| ());
        (count, next) = (count + given.len(), rest);
        tokio::task::yield_now().await;
    }
    count
}

fn writer(format: Kind, language: Language) -> Result<Writer, Problem> {
    let t = SubscriberColumnTexts::of(language);
    let columns = [
        (t.email, 30),
        (t.name, 24),
        (t.language, 10),
        (t.agreed_at, 19),
        (t.wording, 60),
        (t.link, 60),
    ];
    let columns = columns.map(|(name, letters)| Column {
        name: name.to_owned(),
        letters,
    });
    Writer::new(format, t.title, &columns).map_err(unwritten)
}

fn unwritten(error: WorkbookError) -> Problem {
    tracing::error!(%error, "the list of subscribers cannot be written");
    Problem::new(Code::INTERNAL, error.to_string())
}

/// A file that is being written.
struct Export {
    context: Context,
    house: HouseId,
    /// The first person of the next page; `None` after the last page.
    from: Option<BuyerId>,
    /// `None` after the end of the file.
    writer: Option<Writer>,
}

impl Export {
    /// The next part of the file; `None` after the last one.
    fn next(&mut self) -> Result<Option<Vec<u8>>, Problem> {
        let Some(mut writer) = self.writer.take() else {
            return Ok(None);
        };
        let Some(from) = self.from else {
            return writer.finish().map(Some).map_err(unwritten);
        };
        let (context, house) = (&self.context, self.house);
        let (given, rest) = page(context, house, from, |people, consent| {
            let profile = people.person(consent.person)?.profile.clone();
            Some((consent.clone(), profile))
        });
        for (consent, sealed) in given.into_iter().flatten() {
            let profile = context.open_profile(&sealed)?;
            let line = [
                Cell::from(profile.email),
                Cell::from(profile.name.unwrap_or_default()),
                Cell::from(profile.language.code()),
                Cell::Time(consent.at.0),
                Cell::from(consent.wording),
                Cell::from(link::url(context, house, consent.person)),
            ];
            writer.line(&line).map_err(unwritten)?;
        }
        let part = writer.take();
        (self.from, self.writer) = (rest, Some(writer));
        Ok(Some(part))
    }
}
