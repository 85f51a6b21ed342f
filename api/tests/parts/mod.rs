//! Parts of the HTTP layer, tested without a server.

mod broadcasts;
mod clients;
mod forwarded;
mod gzip;
mod public_cache;
mod recent_writes;
mod rendered_events;
mod rendered_maps;
