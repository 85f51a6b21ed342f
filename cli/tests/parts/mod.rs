//! Parts of the command line and of the export, tested without a node.

mod commands;
mod export;
