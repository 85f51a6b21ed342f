//! Unit tests of the services. Inline tests would make cargo compile each of these crates twice.

mod after_sale;
mod back_office;
mod base;
mod sale;
