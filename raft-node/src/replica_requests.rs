//! Serves the requests of recoveries and backups for this node's replicas (see [`crate::backup::RunningSurvivor`]).

use futures::stream::{self, BoxStream, StreamExt};
use tonic::Status;

use crate::backup::SurvivingGroup;
use crate::backup::applied_entries::applied_entries;
use crate::backup::replica_wire::{entry_to_wire, header_of, position_from_wire};
use crate::peer_service::ServiceContext;
use crate::platform::tls::ClientCertificate;
use crate::transport::origins::ANOTHER_ORIGIN;
use crate::transport::peer::replica_piece::Piece;
use crate::transport::peer::{ReplicaPiece, ReplicaRequest};
use crate::transport::{snapshot, wire};

const APPLIED_BYTES_MAX: usize = 1 << 20;

type Pieces = BoxStream<'static, Result<ReplicaPiece, Status>>;

/// Answers only members, which are trusted with all data.
pub(crate) async fn serve(
    context: &ServiceContext,
    caller: Option<ClientCertificate>,
    request: ReplicaRequest,
) -> Result<Pieces, Status> {
    let (cluster, own) = (context.config.cluster_id, context.config.node_id);
    let refusal = if wire::cluster_id(request.cluster_high, request.cluster_low) != cluster {
        Some("it belongs to another cluster".to_owned())
    } else if caller.is_some_and(|caller| !caller.is_node(cluster, request.from)) {
        Some("it refuses this node's certificate".to_owned())
    } else if request.to != own {
        Some(format!("node {own} has its address"))
    } else if !context.admission.is_admitted() {
        Some("its data directory is empty".to_owned())
    } else {
        context
            .origins
            .conflicts_with(request.origin.as_ref())
            .then(|| ANOTHER_ORIGIN.to_owned())
    };
    if let Some(refusal) = refusal {
        return Err(Status::permission_denied(refusal));
    }
    let Some(group) = context.groups.get(request.group) else {
        return Ok(stream::empty().boxed());
    };
    if group.checks.is_quarantined() {
        let cause = format!("its replica of group {} differs from others", group.id);
        return Err(Status::failed_precondition(cause));
    }
    if request.applied_from > 0 {
        let entries = applied_entries(&group, request.applied_from, u64::MAX, APPLIED_BYTES_MAX);
        let entries = entries.map_err(|error| Status::unavailable(error.to_string()))?;
        return Ok(send(entries.into_iter().map(entry_to_wire)));
    }
    let read = SurvivingGroup::read(group.id, group.log.clone(), &group.snapshots).await;
    let data = read.map_err(|error| Status::unavailable(error.to_string()))?;
    if data.last <= request.known.map(position_from_wire) {
        return Ok(stream::empty().boxed());
    }
    let header = Piece::Header(header_of(&data));
    let parts = (0..).zip(data.parts.unwrap_or_default());
    let chunks = parts
        .flat_map(|(number, part)| snapshot::chunks(number, part))
        .map(Piece::Chunk);
    let entries = data.entries.into_iter().map(entry_to_wire);
    Ok(send(std::iter::once(header).chain(chunks).chain(entries)))
}

fn send(pieces: impl Iterator<Item = Piece> + Send + 'static) -> Pieces {
    stream::iter(pieces.map(|piece| ReplicaPiece { piece: Some(piece) }))
        .map(Ok)
        .boxed()
}
