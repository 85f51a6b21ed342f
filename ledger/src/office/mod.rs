//! The box office: orders outside of the sale, split reservations, surcharges, and seats for the waiting list.

mod admit;
mod split;
mod surcharges;
mod waitlist;
