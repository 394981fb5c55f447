package hotline.node.service.call;

import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.line.body.Body;
import hotline.line.terms.Retention;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.clock.SettledClock;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.service.common.ServiceContext;
import hotline.node.urgent.UrgentLane;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import hotline.voice.CallHost;
import hotline.voice.stream.StreamSigner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives the {@code voice} module access to the node's services, even while the record is closed.
 */
final class NodeCallHost implements CallHost {

  private final Supplier<ServiceContext> context;
  private final Supplier<LineApi> api;
  private final SettledClock settledClock;
  private final PeerTransport transport;
  private final Identity identity;

  NodeCallHost(
      Supplier<ServiceContext> context,
      Supplier<LineApi> api,
      SettledClock settledClock,
      PeerTransport transport,
      Signer nodeKey) {
    this.context = context;
    this.api = api;
    this.settledClock = settledClock;
    this.transport = transport;
    ServiceContext initial = context.get();
    identity =
        new Identity(
            initial.genesis().lineId(),
            initial.party(),
            initial.config().node(),
            initial.config().mode(),
            nodeKey);
  }

  @Override
  public Identity identity() {
    return identity;
  }

  @Override
  public Instant now() {
    return context.get().clock().instant();
  }

  @Override
  public long nanoTime() {
    return context.get().threads().nanoTime();
  }

  @Override
  public Task startTask(String name, Supplier<Duration> iteration) {
    // Loop delays are truncated to milliseconds, so one is added to prevent busy-waiting.
    Loop loop = context.get().threads().newUrgentLoop(name, () -> iteration.get().plusMillis(1));
    loop.start();
    return new Task() {
      @Override
      public void wake() {
        loop.wake();
      }

      @Override
      public void stop() {
        loop.close();
      }
    };
  }

  @Override
  public Reply submitUrgent(Body body) {
    return context.get().statements().submitUrgent(body);
  }

  @Override
  public Response post(String party, byte[] batch) throws IOException {
    PeerEndpoints.PeerReply reply = transport.post(party, PeerEndpoints.Call.VOICE, batch);
    return new Response(reply.status(), reply.body());
  }

  @Override
  public Optional<PublicKey> findKey(StreamSigner signer) {
    return context
        .get()
        .keyring()
        .keyForDirectStatement(signer.party(), signer.node(), signer.key());
  }

  @Override
  public boolean isParty(String name) {
    return context.get().keyring().isParty(name);
  }

  @Override
  public Optional<String> telephone(String party) {
    return context.get().keyring().telephone(party);
  }

  @Override
  public List<Statement> findMessageWithReplies(StatementId id) {
    return context.get().ledger().find(id).stream()
        .flatMap(message ->
            Stream.concat(
                Stream.of(message.statement()),
                message.replies().stream().map(UrgentLane.ReceivedReply::statement)))
        .toList();
  }

  @Override
  public boolean mayDeleteRecording(Instant from, Instant to, List<String> incidents) {
    Optional<Long> retentionUs =
        context.get().terms().map(terms -> terms.get(Retention.CLAUSE).privateUs());
    if (retentionUs.isEmpty()
        || Micros.fromInstant(to) + retentionUs.get()
            > Micros.fromInstant(settledClock.instant())) {
      return false;
    }
    // A recording is retained if it overlaps the period of any open incident, even if nobody has
    // attached it to that incident yet.
    return IfRecordOpen.queryOrEmpty(() -> Optional.of(api.get().incidents().allIncidents()))
        .filter(all ->
            all.stream()
                .filter(each -> !each.closed())
                .noneMatch(each ->
                    incidents.contains(each.reference())
                        || (!each.from().isAfter(to) && !each.to().isBefore(from))))
        .isPresent();
  }

  @Override
  public void onCallChanged() {
    context.get().changes().increment();
  }

  @Override
  public void setStorageWarning(Optional<Sentence> warning) {
    warning.ifPresentOrElse(
        each -> context.get().warnings().raise(WarningKind.CALL_RECORDING_FAILED, each),
        () -> context.get().warnings().clear(WarningKind.CALL_RECORDING_FAILED));
  }
}
