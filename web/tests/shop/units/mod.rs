//! Tests of single functions, which need no server. They import them from `for_tests`.

mod amounts;
mod assets;
mod calendar;
mod forms;
mod halls;
mod office_texts;
mod requests;
mod seats;
mod shop_texts;
