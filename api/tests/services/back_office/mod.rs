//! Parts of the crate `back_office`, tested without a server.

mod batch;
mod forecast;
mod guest_list;
mod import_capacity;
mod list_import;
mod order_lookup;
mod people_index;
mod picture_colours;
mod pictures;
mod reseating;
mod review;
mod sale_state;
mod seat_blocks;
mod sell_out;
mod slug;
mod sold_over_time;
mod statement_month;
mod trouble;
