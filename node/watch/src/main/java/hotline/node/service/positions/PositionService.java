package hotline.node.service.positions;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.PositionApi;
import hotline.api.request.PositionRequest;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.ReportedTrack;
import hotline.api.view.traffic.PositionViews.SentFlight;
import hotline.api.view.traffic.PositionViews.SharedTraffic;
import hotline.api.view.traffic.PositionViews.SharingLink;
import hotline.api.view.traffic.PositionViews.SharingState;
import hotline.line.base.EntityId;
import hotline.line.disclosure.Document;
import hotline.line.evidence.bundle.PositionEvidence;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.RequestMemory;
import hotline.node.details.DetailExchange;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.service.common.ViewContext;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.conformance.FlightPublisher;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.traffic.track.Track;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares positions with the other parties. Its threads start only once the terms provide for
 * sharing or a position arrives, so a line that shares nothing runs none. Positions are received
 * and checked for the life of the node, but sent only while the record is open.
 *
 * <p>This class is thread-safe.
 */
public final class PositionService implements PositionApi, Closeable {
  /** The memory for a byte of an exported report, and for its copies in Base64. */
  private static final int HEAP_BYTES_PER_EXPORTED_BYTE = 7;

  private static final Logger LOG = LoggerFactory.getLogger(PositionService.class);

  /** The parts of the open record with which positions are sent. */
  public record RecordParts(
      ViewContext context,
      DetailExchange details,
      PeerTransport transport,
      FlightPublisher publisher) {}

  private final SharingContext context;
  private final SharingSwitches switches;
  private final PositionReceiver receiver;
  private final ReportMonitor monitor;
  private final PositionHistory history;
  private final Map<String, PositionSender> sendersByParty = new ConcurrentHashMap<>();

  // This object's lock guards the remaining fields.
  private final Map<String, Loop> loopsByName = new LinkedHashMap<>();
  private final List<Loop> senderLoops = new ArrayList<>();
  private @Nullable RecordParts record;
  private boolean running;

  public PositionService(SharingContext context, NodeDatabase.Opener opener) {
    this.context = context;
    switches =
        new SharingSwitches(
            context.node().config().data(),
            context.node().config().peers().keySet(),
            context.node().warnings());
    history = new PositionHistory(context.node(), opener);
    receiver = new PositionReceiver(context, switches, this::onAccepted);
    monitor = new ReportMonitor(context, switches, receiver);
    context.traffic().backstop().setSharedPositions(this::receivedPositions);
  }

  /** Returns the latest positions of each party whose positions are not ignored. */
  private Map<String, Collection<Track>> receivedPositions() {
    Map<String, Collection<Track>> byParty = new LinkedHashMap<>();
    for (String party : otherParties()) {
      if (switches.isReceiving(party)) {
        byParty.put(party, receiver.tracksOf(party).tracksAt(context.trafficUs()).values());
      }
    }
    return byParty;
  }

  /** Connects an open record, and starts the threads that its terms require. */
  public synchronized void attach(RecordParts parts) {
    record = parts;
    parts.details().routeTelemetry(switches::isSending, receiver::receiveTelemetry);
    boolean isFirst = !running;
    running = true;
    onTermsChanged();
    if (isFirst && monitor.resume(otherParties())) {
      startMonitor();
    }
    if (isFirst && history.exists()) {
      startHistory();
    }
  }

  /** Stops sending, because the record is about to be closed. */
  public void detach() {
    List<Loop> loops;
    synchronized (this) {
      record = null;
      loops = List.copyOf(senderLoops);
      senderLoops.clear();
      sendersByParty.clear();
    }
    loops.forEach(Loop::close);
  }

  /** Starts the threads that new terms require. A thread that is no longer required stays idle. */
  public synchronized void onTermsChanged() {
    RecordParts parts = record;
    if (parts == null) {
      return;
    }
    String own = context.node().party();
    for (String party : otherParties()) {
      if (context.agreement(own, party).isPresent() && !sendersByParty.containsKey(party)) {
        var sender = new PositionSender(context, parts, switches, party);
        sendersByParty.put(party, sender);
        senderLoops.add(
            context.node().threads().newLoop("positions to " + party, sender::sendDueBatch));
        senderLoops.getLast().start();
      }
      if (context.agreement(party, own).isPresent()) {
        startMonitor();
      }
    }
  }

  private Loop startMonitor() {
    if (record != null) {
      record.publisher().start();
    }
    context.recorder().start();
    // This loop is CPU-bound. On a virtual thread it would starve the other virtual threads.
    return startOnce(
        "shared positions",
        name -> context.node().threads().newDiskWriterLoop(name, Duration.ZERO, monitor::check));
  }

  private void startHistory() {
    startOnce(
        "position history",
        name ->
            context
                .node()
                .threads()
                .newDiskWriterLoop(name, Duration.ZERO, () -> history.write(sharedTraffic())));
  }

  private Loop startOnce(String name, Function<String, Loop> factory) {
    Loop loop = loopsByName.get(name);
    if (loop == null) {
      loop = factory.apply(name);
      loopsByName.put(name, loop);
      loop.start();
    }
    return loop;
  }

  private synchronized void onAccepted(Document document) {
    if (running) {
      history.add(document);
      startMonitor().wake();
      startHistory();
    }
  }

  /** Handles another node's batch of positions. */
  public PeerEndpoints.PeerReply receiveBatch(byte[] body) {
    return receiver.receiveBatch(body);
  }

  /** Counts a batch of positions that the peer port refused without reading it. */
  public void onCallOverLimit(String party, PeerEndpoints.Call call) {
    if (call == PeerEndpoints.Call.POSITIONS) {
      receiver.countSkipped(party);
    }
  }

  private List<String> otherParties() {
    return context.node().isParty()
        ? context.node().line().parties().stream()
            .filter(each -> !each.equals(context.node().party()))
            .toList()
        : List.of();
  }

  @Override
  public SharedTraffic sharedTraffic() {
    List<SharingLink> links = new ArrayList<>();
    List<ReportedTrack> tracks = new ArrayList<>();
    List<ReportedAlert> alerts = new ArrayList<>();
    for (String party : otherParties()) {
      ReportMonitor.PartyResult received =
          switches.isReceiving(party) ? monitor.resultOf(party) : ReportMonitor.PartyResult.NONE;
      tracks.addAll(received.tracks());
      alerts.addAll(received.alerts());
      describeAgreement(context.node().party(), party)
          .map(text -> outgoingLink(party, text))
          .ifPresent(links::add);
      // Telemetry that the terms do not require is used too, so it must be possible to ignore it.
      boolean isInUse =
          !received.tracks().isEmpty()
              || !received.alerts().isEmpty()
              || !switches.isReceiving(party);
      describeAgreement(party, context.node().party())
          .or(() ->
              isInUse ? Optional.of(Sentence.of("positions.telemetry-only")) : Optional.empty())
          .map(text -> incomingLink(party, text, received))
          .ifPresent(links::add);
    }
    return new SharedTraffic(
        context.node().clock().instant(),
        links,
        tracks,
        alerts,
        context.node().line().obstacleToSharing().orElse(null),
        receiver.unattributed());
  }

  private Optional<Sentence> describeAgreement(String from, String to) {
    boolean hasTelemetry =
        context.node().terms().filter(terms -> terms.times().telemetryEveryUs() > 0).isPresent();
    return context
        .agreement(from, to)
        .map(each ->
            hasTelemetry
                ? Sentence.of("positions.with-telemetry", each.describe())
                : each.describe())
        .or(() ->
            hasTelemetry ? Optional.of(Sentence.of("positions.telemetry-only")) : Optional.empty());
  }

  private SharingLink outgoingLink(String party, Sentence agreement) {
    PositionSender sender = sendersByParty.get(party);
    PositionSender.Progress progress =
        sender == null ? PositionSender.Progress.NONE : sender.progress();
    if (!switches.isSending(party)) {
      return new SharingLink(
          party, true, SharingState.SWITCHED_OFF, agreement, List.of(), null, 0, null, List.of());
    }
    Map<String, SentFlight> flights = new LinkedHashMap<>();
    progress.flights().forEach(each -> flights.put(each.entity(), each));
    flightsWithTelemetry()
        .forEach(each ->
            flights.put(each.hex(), new SentFlight(each.hex(), context.nameOf(each), null)));
    SharingState state =
        progress.state() == SharingState.IDLE && !flights.isEmpty()
            ? SharingState.RUNNING
            : progress.state();
    return new SharingLink(
        party,
        true,
        state,
        agreement,
        List.copyOf(flights.values()),
        progress.lastBatch(),
        0,
        null,
        List.of());
  }

  /** Returns the deviating flights whose positions are sent to every party as telemetry. */
  private List<EntityId> flightsWithTelemetry() {
    if (context.node().terms().filter(terms -> terms.times().telemetryEveryUs() > 0).isEmpty()) {
      return List.of();
    }
    return context.traffic().picture().flights().statuses().stream()
        .filter(each ->
            each.notice().state().isDeviating()
                && each.track() != null
                && each.track().state() == Track.State.LIVE)
        .map(each -> each.notice().entity())
        .toList();
  }

  private SharingLink incomingLink(
      String party, Sentence agreement, ReportMonitor.PartyResult received) {
    SharingState state =
        received.state() == SharingState.IDLE && !received.tracks().isEmpty()
            ? SharingState.RUNNING
            : received.state();
    return new SharingLink(
        party,
        false,
        switches.isReceiving(party) ? state : SharingState.SWITCHED_OFF,
        agreement,
        List.of(),
        receiver
            .tracksOf(party)
            .lastBatch()
            .map(each -> Micros.toInstant(each.arrival().arrivedUs()))
            .orElse(null),
        receiver.skipped(party),
        received.missedSince(),
        received.droppedOut(),
        received.endangered());
  }

  @Override
  public byte[] signedPositions(String party, String from, int minutes) {
    if (!context.node().line().currentAndFormerParties().contains(party)) {
      throw new BadInput("clause.error.party", party);
    }
    try {
      Instant start = Instant.parse(from);
      RequestMemory.reserveInTurn(0);
      List<byte[]> reports =
          history.reportsOf(party, start, start.plus(Duration.ofMinutes(minutes)));
      RequestMemory.reserveInTurn(
          HEAP_BYTES_PER_EXPORTED_BYTE * reports.stream().mapToLong(each -> each.length).sum());
      return PositionEvidence.write(reports);
    } catch (DateTimeException | ArithmeticException _) {
      throw new BadInput("clause.error.form", "2026-03-01T10:15:00Z");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the shared positions", e);
    }
  }

  @Override
  public Optional<SharedTraffic> pastSharedTraffic(Instant at) {
    try {
      return history.pictureAt(at);
    } catch (IOException e) {
      LOG.atError().setCause(e).log("the shared positions cannot be replayed");
      return Optional.empty();
    }
  }

  /** Changes one of the supervisor's switches, with immediate effect. */
  public Reply submit(PositionRequest request) {
    if (!otherParties().contains(request.party())) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of("clause.error.none-of", request.party(), otherParties()));
    }
    try {
      switches.apply(request);
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.DISK, Sentence.of("positions.reply.not-saved", Sentence.from(e)));
    } finally {
      context.node().changes().increment();
    }
    return Reply.ok(
        switch (request) {
          case PositionRequest.Sending(String party, boolean on) ->
              Sentence.of(on ? "positions.reply.sending" : "positions.reply.stopped", party);
          case PositionRequest.Receiving(String party, boolean on) ->
              Sentence.of(on ? "positions.reply.receiving" : "positions.reply.ignored", party);
        });
  }

  @Override
  public void close() throws IOException {
    List<Loop> loops;
    synchronized (this) {
      running = false;
      loops = List.copyOf(loopsByName.values());
    }
    loops.forEach(Loop::close);
    history.close();
  }
}
