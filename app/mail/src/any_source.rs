//! Sources of different types in one list.

use std::sync::Arc;

use futures::FutureExt;
use futures::future::BoxFuture;

use crate::{Gate, MailMetrics, MailSource, MailTransport, Message, serve_mails};

/// A [`MailSource`] as a trait object.
pub trait AnySource: Send + Sync {
    /// See [`serve_mails`].
    fn serve(
        self: Box<Self>,
        transport: Arc<dyn MailTransport>,
        gate: Arc<Gate>,
        origin: String,
        metrics: MailMetrics,
    ) -> BoxFuture<'static, ()>;

    /// See [`MailSource::preview`].
    fn due_messages(&self, max: usize) -> BoxFuture<'_, Vec<Message>>;
}

impl<S: MailSource> AnySource for S {
    fn serve(
        self: Box<Self>,
        transport: Arc<dyn MailTransport>,
        gate: Arc<Gate>,
        origin: String,
        metrics: MailMetrics,
    ) -> BoxFuture<'static, ()> {
        serve_mails(*self, transport, gate, origin, metrics).boxed()
    }

    fn due_messages(&self, max: usize) -> BoxFuture<'_, Vec<Message>> {
        self.preview(max)
    }
}
