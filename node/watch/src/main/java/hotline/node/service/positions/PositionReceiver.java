package hotline.node.service.positions;

import hotline.api.RefusalCodes;
import hotline.line.base.EntityId;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.PositionBatch;
import hotline.line.disclosure.Telemetry;
import hotline.line.notice.Notice;
import hotline.line.terms.PositionSharing;
import hotline.node.details.DetailExchange;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.positions.ReportedTracks;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Verifies the positions that other parties send. A batch that is invalid, stale or too frequent is
 * counted and skipped. This class is thread-safe.
 */
final class PositionReceiver {
  private final SharingContext context;
  private final SharingSwitches switches;
  private final Consumer<Document> acceptedListener;

  private final Map<String, Long> skippedByParty = new ConcurrentHashMap<>();
  private final AtomicLong unattributed = new AtomicLong();

  PositionReceiver(
      SharingContext context, SharingSwitches switches, Consumer<Document> acceptedListener) {
    this.context = context;
    this.switches = switches;
    this.acceptedListener = acceptedListener;
  }

  PeerReply receiveBatch(byte[] body) {
    Document document = Document.parse(body).toOptional().orElse(null);
    if (document == null) {
      unattributed.incrementAndGet();
      return PeerProblems.problem(422, RefusalCodes.MALFORMED, "This is not a signed document.");
    }
    String party = document.header().from();
    if (!DetailExchange.isAuthentic(
        document,
        DocumentType.POSITIONS,
        context.line(),
        context.node().party(),
        context.keyring().get())) {
      unattributed.incrementAndGet();
      return PeerProblems.problem(
          403,
          RefusalCodes.SIGNATURE,
          "The positions must be addressed to this party on this line and signed with a key in force.");
    }
    PositionSharing agreement = context.agreement(party, context.node().party()).orElse(null);
    if (agreement == null) {
      return skip(
          party, 403, RefusalCodes.WRONG_PARTY, "The terms do not provide for these positions.");
    }
    PositionBatch batch = PositionBatch.CODEC.decode(document.payload()).toOptional().orElse(null);
    if (batch == null) {
      return skip(party, 422, RefusalCodes.MALFORMED, "This is not a batch of positions.");
    }
    if (!switches.isReceiving(party)) {
      return PeerReply.empty(204);
    }
    ReportedTracks.Arrival arrival = arrivalOf(document);
    Set<EntityId> live =
        liveFlightsOf(party, batch.reports().stream().map(PositionBatch.Report::flight).toList());
    return switch (tracksOf(party).add(batch, arrival, agreement.intervalUs(), live::contains)) {
      case ACCEPTED -> {
        acceptedListener.accept(document);
        yield PeerReply.empty(204);
      }
      case STALE ->
          skip(
              party,
              409,
              RefusalCodes.REPLAYED,
              "This batch is out of date, or the clocks differ by more than a minute.");
      case TOO_FREQUENT ->
          skip(
              party,
              429,
              RefusalCodes.BUSY,
              "The batches are more frequent than the terms provide.");
    };
  }

  /** Adds telemetry whose signature and flight have been verified. */
  void receiveTelemetry(Document document, Telemetry telemetry) {
    String party = document.header().from();
    if (!switches.isReceiving(party)) {
      return;
    }
    if (tracksOf(party).add(telemetry, arrivalOf(document)) == ReportedTracks.Result.ACCEPTED) {
      acceptedListener.accept(document);
    } else {
      countSkipped(party);
    }
  }

  private ReportedTracks.Arrival arrivalOf(Document document) {
    return new ReportedTracks.Arrival(
        document.header().timeUs(), context.nowUs(), context.trafficUs());
  }

  private PeerReply skip(String party, int status, String code, String detail) {
    countSkipped(party);
    return PeerProblems.problem(status, code, detail);
  }

  void countSkipped(String party) {
    skippedByParty.merge(party, 1L, Long::sum);
  }

  /** Returns those of the flights that belong to the party, and are live in this node's mode. */
  Set<EntityId> liveFlightsOf(String party, Collection<EntityId> flights) {
    return flights.stream()
        .flatMap(each -> context.node().notices().find(each).stream())
        .filter(notice ->
            notice.party().equals(party) && notice.mode() == context.node().config().mode())
        .map(Notice::entity)
        .collect(Collectors.toSet());
  }

  ReportedTracks tracksOf(String party) {
    return context.traffic().net().reportsOf(party).tracks();
  }

  long skipped(String party) {
    return skippedByParty.getOrDefault(party, 0L);
  }

  long unattributed() {
    return unattributed.get();
  }
}
