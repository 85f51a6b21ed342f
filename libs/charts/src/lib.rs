//! Hall plans ("charts"): which chairs a hall has, where they stand, and what is painted on them.
//!
//! A [`Chart`] is a document in JSON that describes rows as lines, arcs or single points, in centimetres. [`Hall::new`]
//! checks it and calculates every chair. Each block is divided into *sections*, one for each price category, and a
//! section is a grid of cells, because the ledger sells rectangular sections: cells without a chair, at aisles and at
//! the ends of short rows, are absent there. So two cells side by side are always two chairs side by side.
//!
//! A chart contains no price, no state of a sale and no person, so one chart serves many events.
//!
//! | module | contents |
//! |---|---|
//! | `chart` | the document |
//! | `letters` | letters that people can see |
//! | `limits` | how large a chart may be |
//! | `size` | checks of these limits |
//! | `sketch` | the chairs of a chart with faults |
//! | `check` | checks that need no positions |
//! | `fault` | what is wrong with a chart, and where |
//! | `cause` | codes, values and English texts of faults and notes |
//! | `row` | the chairs of a row: positions and numbers |
//! | `grid` | rows of chairs as rows of cells |
//! | `block` | rows and sections of a block |
//! | `hall` | the checked hall |
//! | `outline` | the outline of a block |
//! | `neighbours` | chairs that are too close to each other |
//! | `best_seats` | where the best seats of a section are |
//! | `map` | the hall as the map on the shop's page needs it |
//! | `way` | the way from a door to a chair |
//! | `bucket_queue` | the priority queue of its search |
//! | `formats` | import and export: pretix, tables, SVG |
//! | `halls` | four invented halls |
//!
//! The results are the same on every machine: they depend on integers, on arithmetic that IEEE 754 defines exactly, and
//! on `libm` instead of the system's sine.
//!
//! A plan is translated once, when its event is created, and the ledger never reads positions or labels. Its search
//! treats an absent cell like a sold one. Coordinates in the ledger could rank seats by distance, but would slow every
//! reservation and stay in the log for ever. Curved rows are aligned by their middle, so "the seat behind" is exact
//! only there.

mod best_seats;
mod block;
mod bucket_queue;
mod cause;
mod chart;
mod check;
mod fault;
pub mod formats;
mod grid;
mod hall;
pub mod halls;
mod letters;
mod limits;
mod map;
mod neighbours;
mod outline;
mod point;
mod row;
mod size;
mod sketch;
mod way;

pub use best_seats::BestSeats;
pub use cause::{Cause, CellType, Counted, PointKind, TextField};
pub use chart::{
    Arc, Block, Categories, Category, Chart, Feature, Line, Mark, MarkKind, Numbers, Row, Run, SeatNote, Series,
};
pub use fault::{Fault, Faults};
pub use hall::{Chair, GridRow, Hall, HallBlock, Places, Section};
pub use letters::is_visible;
pub use limits::{BLOCKS_MAX, CHAIRS_MAX, CHART_BYTES_MAX, PLACES_MAX, ROWS_MAX, SECTION_CELLS_MAX};
pub use point::Point;
pub use sketch::SketchedRow;
