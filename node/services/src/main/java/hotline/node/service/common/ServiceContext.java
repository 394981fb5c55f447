package hotline.node.service.common;

import hotline.airspace.typed.EarthSurface;
import hotline.api.view.SignedBy;
import hotline.line.party.Genesis;
import hotline.line.rule.OrderedStatement;
import hotline.node.base.ChangeCounter;
import hotline.node.base.CheckLimits;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.facts.Confirmations;
import hotline.node.ledger.MessageLedger;
import hotline.node.message.StatementText;
import hotline.node.outbox.Outbox;
import hotline.node.outbox.OutboxSender;
import hotline.node.peer.PeerEndpoints;
import hotline.node.points.PointList;
import hotline.node.points.PointStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.follower.Follower;
import hotline.node.record.host.Host;
import hotline.node.record.keys.Keyring;
import hotline.node.record.snapshot.PastStates;
import hotline.node.stick.OfflineTransferStore;
import hotline.node.urgent.UrgentLane;
import hotline.node.watch.keepout.KeepOutObstacles;
import hotline.record.note.Note;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Holds the node's components from which the services are assembled. A service receives this object
 * as a {@link ViewContext} or a {@link SigningContext}, and receives any other component as a
 * separate parameter.
 *
 * @param host the component that orders the record, present if this node is the host
 * @param follower the component that copies the record, present if another party is the host
 * @param stick the statements that arrived by offline transfer
 * @param view the state of the line that queries show, which may be a past one; new statements are
 *     always based on the current state
 */
public record ServiceContext(
    NodeConfig config,
    Genesis genesis,
    InstantSource clock,
    Threads threads,
    LocalRecord record,
    Keyring keyring,
    StatementService statements,
    UrgentLane urgent,
    MessageLedger ledger,
    Outbox outbox,
    OutboxSender sender,
    Confirmations confirmations,
    Warnings warnings,
    ChangeCounter changes,
    Optional<Host> host,
    Optional<Follower> follower,
    OfflineTransferStore stick,
    EarthSurface surface,
    KeepOutObstacles keepOuts,
    RecordView view,
    PointStore pointStore,
    CheckLimits limits)
    implements SigningContext, MessageContext {
  @Override
  public PointList ownPoints() {
    return pointStore.current().withBases(config.traffic().bases());
  }

  /** Returns a copy of this context in which queries see the line as it was at a past instant. */
  public ServiceContext at(Instant at, PastStates pastStates) throws IOException {
    return new ServiceContext(
        config,
        genesis,
        clock,
        threads,
        record,
        keyring,
        statements,
        urgent,
        ledger,
        outbox,
        sender,
        confirmations,
        warnings,
        changes,
        host,
        follower,
        stick,
        surface,
        KeepOutObstacles.NONE,
        view.asOf(at, pastStates),
        pointStore,
        limits);
  }

  /** Returns the latest checkpoint of a log that has enough cosignatures to be confirmed. */
  public Optional<Note> confirmedCheckpoint(PeerEndpoints.Log log) {
    return host.flatMap(each -> each.latestConfirmedCheckpoint(log))
        .or(() -> follower.flatMap(each -> each.latestConfirmedCheckpoint(log)));
  }

  @Override
  public SignedBy signedBy(Statement statement, long index) {
    return statement.officer().isEmpty()
        ? SignedBy.NODE
        : StatementText.signedBy(
            record.read(state ->
                state
                    .keys()
                    .checkOfficerSignature(
                        new OrderedStatement(index, statement, state.agreement().rules()))));
  }
}
