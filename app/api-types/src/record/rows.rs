//! Rows of the record. Fields have the names of their columns, which `cli/export/src/migrations/` describes.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Table {
    pub name: &'static str,
    /// The primary key.
    pub key: &'static [&'static str],
    pub columns: &'static [&'static str],
}

/// The value of a column. Ids and times are text, as in the API.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell<'a> {
    Null,
    Text(&'a str),
    Number(i64),
    Flag(bool),
}

trait Column {
    fn cell(&self) -> Cell<'_>;
}

impl Column for String {
    fn cell(&self) -> Cell<'_> {
        Cell::Text(self)
    }
}

impl Column for i64 {
    fn cell(&self) -> Cell<'_> {
        Cell::Number(*self)
    }
}

impl Column for u16 {
    fn cell(&self) -> Cell<'_> {
        Cell::Number((*self).into())
    }
}

impl Column for bool {
    fn cell(&self) -> Cell<'_> {
        Cell::Flag(*self)
    }
}

impl<T: Column> Column for Option<T> {
    fn cell(&self) -> Cell<'_> {
        self.as_ref().map_or(Cell::Null, T::cell)
    }
}

/// Declares each table as `name(primary key): RowType { columns }`.
macro_rules! tables {
    ($($table:ident($($key:ident),+): $row:ident { $($column:ident: $kind:ty,)+ })+) => {
        $(
            #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
            pub struct $row {
                $(pub $column: $kind,)+
            }

            impl $row {
                pub const TABLE: Table = Table {
                    name: stringify!($table),
                    key: &[$(stringify!($key)),+],
                    columns: &[$(stringify!($column)),+],
                };
            }
        )+

        /// Rows by table. A table can be absent.
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(default)]
        pub struct Rows {
            $(pub $table: Vec<$row>,)+
        }

        impl Rows {
            pub const TABLES: &[Table] = &[$($row::TABLE),+];

            /// Calls `visit` with the cells of each row of a table, in the order of its columns.
            pub fn visit(&self, table: &Table, visit: &mut dyn FnMut(&[Cell<'_>])) {
                $(if table.name == $row::TABLE.name {
                    for row in &self.$table {
                        visit(&[$(row.$column.cell()),+]);
                    }
                })+
            }
        }
    };
}

tables! {
    events(id): EventRow {
        id: String,
        house_id: String,
        name: String,
        venue: String,
        town: Option<String>,
        time_zone: String,
        starts_at: Option<String>,
        ends_at: Option<String>,
        sale: String,
        opens_at: String,
        currency: String,
        currency_digits: i64,
        created_at: String,
        tour_id: Option<String>,
    }
    phases(id): PhaseRow {
        id: String,
        tour_id: String,
        phase_no: u16,
        name: String,
        sale: String,
        opens_at: String,
        ends_at: Option<String>,
        share_percent: Option<u16>,
        access: String,
        ballot_closes_at: Option<String>,
        ballot_winners: Option<i64>,
    }
    ticket_types(event_id, type_no): TicketTypeRow {
        event_id: String,
        type_no: u16,
        name: String,
    }
    days(event_id, day_no): DayRow {
        event_id: String,
        day_no: u16,
        name: String,
        starts_at: String,
        ends_at: String,
        capacity: Option<i64>,
    }
    area_days(event_id, area, day_no): AreaDayRow {
        event_id: String,
        area: String,
        day_no: u16,
    }
    sections(event_id, section_no): SectionRow {
        event_id: String,
        section_no: u16,
        name: String,
        category: Option<String>,
        is_numbered: bool,
        capacity: i64,
        price: i64,
        fingerprint: i64,
        area: Option<String>,
        tier: Option<String>,
        kind: Option<String>,
        area_capacity: Option<i64>,
    }
    seats(event_id, section_no, seat_no): SeatRow {
        event_id: String,
        section_no: u16,
        seat_no: u16,
        seat_id: String,
        block: String,
        row_label: String,
        seat_label: String,
        price: i64,
        status: String,
    }
    orders(id): OrderRow {
        id: String,
        event_id: String,
        buyer_id: String,
        reference: String,
        status: String,
        channel: String,
        ordered_at: String,
        currency: String,
        amount: i64,
        phase_no: Option<u16>,
    }
    order_items(order_id, position): OrderItemRow {
        order_id: String,
        position: u16,
        ticket_id: String,
        section_no: u16,
        seat_no: Option<u16>,
        type_no: u16,
        price: i64,
        discount: i64,
        credit: i64,
        is_valid: bool,
    }
    payments(order_id, number): PaymentRow {
        order_id: String,
        number: u16,
        amount: i64,
        state: String,
        method: String,
        reference: Option<String>,
        clerk_id: Option<String>,
        payment_account: Option<String>,
    }
    postings(order_id, position): PostingRow {
        order_id: String,
        position: i64,
        event_id: String,
        currency: String,
        posted_at: String,
        kind: String,
        is_reversal: bool,
        debit: String,
        credit: String,
        amount: i64,
        invoiced: i64,
        clerk_id: Option<String>,
        payment_account: Option<String>,
    }
    receipts(order_id, position): ReceiptRow {
        order_id: String,
        position: i64,
        number: String,
        seller: String,
        issued_at: String,
        corrects: Option<String>,
        tax_rate: Option<u16>,
        net: i64,
        tax: i64,
        gross: i64,
    }
    tickets(id): TicketRow {
        id: String,
        event_id: String,
        order_id: Option<String>,
        holder_id: Option<String>,
        section_no: Option<u16>,
        seat_no: Option<u16>,
        revision: u16,
        is_valid: bool,
    }
    scans(ticket_id, position): ScanRow {
        ticket_id: String,
        position: u16,
        event_id: String,
        scanned_at: String,
        door: String,
        movement: String,
        is_undone: bool,
    }
    customers(id): CustomerRow {
        id: String,
        email: String,
        name: Option<String>,
        news_consent_at: Option<String>,
    }
    order_contacts(customer_id, order_id): OrderContactRow {
        customer_id: String,
        order_id: String,
        email: Option<String>,
        name: Option<String>,
    }
}
