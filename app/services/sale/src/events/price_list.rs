//! The prices of a night by category, for the public view of its tour.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use api_types::tours::{ListedPrice, PriceList};
use api_types::translations::Translations;
use base::SaleContext;
use base::halls::Places;
use base::short_cache::ShortCache;
use catalogue::EventRecord;
use ledger::{EventId, Money, SectionNo};

use super::areas::has_public_price;
use super::browse::counts_by_section;

const CACHED_LISTS_MAX: usize = 4_096;
/// Sections of one price that are named; of more, only the number is given.
const NAMED_SECTIONS_MAX: usize = 3;

/// The sections that share a line of the list.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Line {
    Category(u8),
    Price(Money),
    Area(SectionNo),
}

/// Cache of price lists. The hall plans of a long tour do not fit into a node's memory together, so each is read only
/// once.
pub struct PriceLists(ShortCache<Key, Option<PriceList>>);

/// An event, its version, and the sections with a public price. These determine the list, so it never expires.
type Key = (EventId, u64, Vec<SectionNo>);

impl Default for PriceLists {
    fn default() -> Self {
        Self(ShortCache::new(u64::MAX, CACHED_LISTS_MAX))
    }
}

impl PriceLists {
    /// `None` if no admission is on public sale. It is also `None` until this node has loaded the hall plan, because
    /// the waiting rooms of all other nights must not fail for that.
    ///
    /// # Errors
    /// This node has no replica of a shard.
    pub(super) fn of(&self, context: &SaleContext, record: &EventRecord) -> Result<Option<PriceList>, Problem> {
        let now = context.backend.now();
        let by_section = if record.details.areas.is_empty() {
            Vec::new()
        } else {
            counts_by_section(context, record)?
        };
        let all = (0..).map(SectionNo).take(record.plan.sections.len());
        let public = Vec::from_iter(all.filter(|it| has_public_price(record, *it, &by_section, now)));
        let key = (record.plan.event, record.plan.version, public.clone());
        let calculate = || Places::of(context, record).map(|places| price_list(&places, &public));
        Ok(self.0.get(key, now, calculate).ok().flatten())
    }
}

fn price_list(places: &Places, sections: &[SectionNo]) -> Option<PriceList> {
    let record = places.record();
    let mut lines: BTreeMap<Line, ListedPrice> = BTreeMap::new();
    for &section in sections {
        let plan = record.plan.section(section)?;
        let (line, name) = match places.hall().zip(places.section(section)) {
            Some((hall, in_hall)) => {
                let category = &hall.categories[usize::from(in_hall.category)];
                (Line::Category(in_hall.category), category.name.as_str())
            }
            None if plan.area.is_some() => (Line::Area(section), record.product_name(section)),
            None => (Line::Price(plan.price), record.section_name(section)),
        };
        let shown = lines.entry(line).or_insert_with(|| ListedPrice {
            zone: places.zone(section),
            names: Vec::new(),
            unnamed: 0,
            translations: (plan.area.as_ref()).and_then(|_| Translations::of_text(&record.details.translations, name)),
            price: plan.price.0,
        });
        shown.price = shown.price.min(plan.price.0);
        if shown.names.len() == NAMED_SECTIONS_MAX {
            shown.unnamed += 1;
        } else if shown.names.iter().all(|known| known != name) {
            shown.names.push(name.to_owned());
        }
    }
    let mut categories = Vec::from_iter(lines.into_values());
    categories.sort_by_key(|it| it.zone);
    (!categories.is_empty()).then_some(PriceList { categories })
}
