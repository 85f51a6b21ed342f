//! Lines of orders, and the differences that each kind of change may cause.

use api_types::orders::SeatView;

pub const EXTRAS: [&str; 2] = ["Parking", "Donation"];

/// One ticket or extra of an order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// For an area, the section of its tier.
    pub section: String,
    pub ticket_type: Option<String>,
    /// Minor units.
    pub price: u64,
    pub is_complimentary: bool,
}

impl Line {
    /// One line for each place of an entry in an order's `seats`.
    pub fn all_of(view: SeatView) -> impl Iterator<Item = Self> {
        // The sale has no promo codes, so only complimentary tickets have a discount.
        let (section, ticket_type, price, discount, count) = match view {
            SeatView::Numbered(it) => (it.section, it.ticket_type, it.price, it.discount, 1),
            SeatView::Standing(it) => (it.section, it.ticket_type, it.price, it.discount, it.count),
        };
        let line = Self {
            section,
            ticket_type,
            price,
            is_complimentary: discount > 0,
        };
        std::iter::repeat_n(line, count.into())
    }

    pub fn is_extra(&self) -> bool {
        EXTRAS.contains(&self.section.as_str())
    }

    /// The name of its section without the tier.
    fn product(&self) -> &str {
        self.section.split(" – ").next().unwrap_or_default()
    }

    fn kind(&self) -> (Option<&str>, bool) {
        (self.ticket_type.as_deref(), self.is_complimentary)
    }
}

/// The change of lines that a request has asked for.
#[derive(Debug)]
pub enum Edit {
    Nothing,
    /// One ticket gets this type.
    SetType(&'static str),
    /// The order gets this number of an extra.
    SetExtra(&'static str, usize),
    /// One ordinary ticket is added.
    AddTicket,
    /// One ticket of the same kind as this one is removed.
    RemoveTicket(Line),
    /// One line of this section is removed.
    Return(String),
    /// The tickets move to this section or area, and the extras stay.
    MoveTickets(&'static str),
    /// All lines move to the same products at another night, whose prices apply.
    MoveToNight,
    RemoveAll,
}

/// The items of `all` that remain after one equal item is taken away for each of `others`.
pub fn without<T: Clone + PartialEq>(all: &[T], others: &[T]) -> Vec<T> {
    let mut rest = all.to_vec();
    for other in others {
        if let Some(at) = rest.iter().position(|it| it == other) {
            rest.remove(at);
        }
    }
    rest
}

fn have_same<'a, T: Ord>(one: &'a [Line], other: &'a [Line], key: impl Fn(&'a Line) -> T) -> bool {
    let [one, other] = [one, other].map(|lines| {
        let mut keys = Vec::from_iter(lines.iter().map(&key));
        keys.sort();
        keys
    });
    one == other
}

impl Edit {
    /// Whether the lines differ in what was asked for, and in nothing else. Their order is ignored.
    pub fn explains(&self, before: &[Line], after: &[Line]) -> bool {
        let (removed, added) = (without(before, after), without(after, before));
        let mut changed = removed.iter().chain(&added);
        match (self, &removed[..], &added[..]) {
            (Self::Nothing, [], []) => true,
            (Self::SetType(name), [old], [new]) => old.section == new.section && new.kind() == (Some(*name), false),
            (Self::SetExtra(name, count), ..) => {
                changed.all(|it| it.section == *name) && after.iter().filter(|it| it.section == *name).count() == *count
            }
            (Self::AddTicket, [], [new]) => !new.is_extra() && new.kind() == (Some("Adult"), false),
            (Self::RemoveTicket(line), [old], []) => !old.is_extra() && old.kind() == line.kind(),
            (Self::Return(section), [old], []) => old.section == *section,
            (Self::MoveTickets(product), ..) => {
                changed.all(|it| !it.is_extra())
                    && have_same(&removed, &added, Line::kind)
                    && after.iter().all(|it| it.is_extra() || it.product() == *product)
            }
            (Self::MoveToNight, ..) => have_same(before, after, |it| (it.product(), it.kind())),
            (Self::RemoveAll, ..) => after.is_empty(),
            _ => false,
        }
    }
}
