package hotline.cli;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.request.StatusRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.OfferState;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.cli.client.LineClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Submits the statements of both parties' officers in the soak test, and measures how long they
 * take to reach both nodes.
 */
final class SoakWorkload {
  /**
   * The time, on the nodes' clock, within which all statements must be confirmed once no fault
   * remains.
   */
  static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

  private static final String DUTY_POST = "duty";
  private static final int ENTRIES_PER_POLL_MAX = 1_000;
  private static final long POLL_INTERVAL_NS = 10_000_000;

  private final SoakLine line;

  /** The entries that each node shows as confirmed. */
  private final Map<String, ConfirmedEntries> confirmedEntriesByParty = new HashMap<>();

  /**
   * The statements that a node reported as durable or sent. Maps each statement id to the party of
   * that node.
   */
  private final Map<String, String> acknowledgedStatements = new LinkedHashMap<>();

  /** The acknowledged statements that are not yet known to be confirmed at both nodes. */
  private final Map<String, String> unconfirmedStatements = new LinkedHashMap<>();

  private final List<UrgentMessage> urgentMessages = new ArrayList<>();

  /** The delivery time of each urgent message. */
  private final Map<String, Duration> deliveryTimes = new HashMap<>();

  private int refusedCount;

  /**
   * An urgent message.
   *
   * @param fault the fault during which it was sent, or null if there was none
   */
  record UrgentMessage(String id, String from, @Nullable SoakFault fault) {}

  private static final class ConfirmedEntries {
    private final Set<String> confirmedIds = new HashSet<>();
    private long recordedCount;

    /** Reads the entries that follow the last confirmed one. */
    private void poll(LineClient api) {
      List<Views.Entry> more = api.record().entries(confirmedIds.size(), ENTRIES_PER_POLL_MAX);
      for (Views.Entry each : more) {
        recordedCount = each.index() + 1;
        if (each.confirmed()
            && each.index() == confirmedIds.size()
            && !confirmedIds.add(each.id())) {
          throw new AssertionError("a statement appears twice in the record: " + each);
        }
      }
    }
  }

  SoakWorkload(SoakLine line) {
    this.line = line;
    SoakLine.PARTIES.forEach(party -> confirmedEntriesByParty.put(party, new ConfirmedEntries()));
  }

  /** Makes both parties take the watch and declare the line in force. */
  void takeWatchesAndOpenLine() {
    for (String party : SoakLine.PARTIES) {
      LineClient api = line.api(party);
      trackIfAcknowledged(
          party, api.submit(new WatchRequest.Take(DUTY_POST, "Officer of " + party)));
      trackIfAcknowledged(
          party,
          api.submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "We are here.")));
    }
    awaitAllConfirmed("the beginning");
  }

  private static MessageRequest.Send messageRequest(String kind, @Nullable String text) {
    String language = text == null ? null : "en";
    return MessageRequest.Send.toAll(
        RequestEnumParser.parse(MessageKind.class, kind), text, language);
  }

  /** Tracks a statement if the node acknowledged it, and returns whether it did. */
  private boolean trackIfAcknowledged(String party, Reply reply) {
    String id = reply.id();
    if (!reply.done() || id == null || reply.notKept()) {
      refusedCount++;
      return false;
    }
    acknowledgedStatements.put(id, party);
    unconfirmedStatements.put(id, party);
    return true;
  }

  /** Sends a routine text message. Returns false if the node refuses it or cannot persist it. */
  boolean sendText(String party, String text) {
    return trackIfAcknowledged(party, line.api(party).submit(messageRequest("TEXT", text)));
  }

  /** Declares a flight of ten minutes that begins in an hour. */
  Reply declareFlight(String party) {
    Instant start = line.clock.now().truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofHours(1));
    NoticeRequest.Volume volume =
        new NoticeRequest.Volume(
            List.of("47.2 N 8.2 E"),
            "3 NM",
            "11000 ft STD",
            "13000 ft STD",
            start.toString(),
            start.plus(Duration.ofMinutes(10)).toString(),
            null);
    Reply reply =
        line.api(party)
            .submit(
                NoticeRequest.Declare.builder("transit")
                    .label("SOAK01")
                    .volumes(List.of(volume))
                    .build());
    trackIfAcknowledged(party, reply);
    return reply;
  }

  /** Sends an urgent message, without waiting for its delivery. */
  String sendUrgentMessage(String party, String kind, @Nullable SoakFault fault) {
    Reply reply = line.api(party).submit(messageRequest(kind, null));
    String id = Objects.requireNonNull(reply.id(), reply::toString);
    trackIfAcknowledged(party, reply);
    urgentMessages.add(new UrgentMessage(id, party, fault));
    return id;
  }

  /**
   * Waits until every urgent message has raised an alarm at the other party, and acknowledges it
   * there. The delivery times come from the nodes' own timestamps.
   */
  private void awaitAlarms(String precedingEvent) {
    for (UrgentMessage each : urgentMessages) {
      if (deliveryTimes.containsKey(each.id())) {
        continue;
      }
      String to = SoakLine.otherParty(each.from());
      awaitCondition(
          () -> alarmState(to, each.id()).equals("UNACCEPTED"),
          "an urgent message raises an alarm",
          precedingEvent);
      trackIfAcknowledged(
          to, line.api(to).submit(new MessageRequest.Accept(each.id(), DUTY_POST, "")));
      awaitCondition(
          () -> deliveryStatus(each).accepted() != null && deliveryStatus(each).delivered() != null,
          "the sender sees that the message was delivered and acknowledged",
          precedingEvent);
      Instant deliveredAt = Objects.requireNonNull(deliveryStatus(each).delivered());
      var _ =
          deliveryTimes.put(each.id(), Duration.between(deliveryStatus(each).sent(), deliveredAt));
    }
  }

  private MessagingViews.Delivery deliveryStatus(UrgentMessage message) {
    return line.api(message.from()).messages().message(message.id()).orElseThrow().delivery();
  }

  private String alarmState(String party, String id) {
    return line.api(party).messages().message(id).map(it -> it.alarm().name()).orElse("");
  }

  /** Performs a line check in each direction. */
  void performLineChecks(String precedingEvent) {
    for (String party : SoakLine.PARTIES) {
      String other = SoakLine.otherParty(party);
      String check = line.api(party).submit(messageRequest("LINE-CHECK", null)).id();
      awaitCondition(
          () -> line.api(other).messages().message(String.valueOf(check)).isPresent(),
          "the line check arrives",
          precedingEvent);
      trackIfAcknowledged(
          other,
          line.api(other)
              .submit(new MessageRequest.Answer(String.valueOf(check), AnswerWord.ROGER, null)));
    }
  }

  /**
   * Waits until all alarms are acknowledged and all statements are confirmed at both nodes. Returns
   * how long that took.
   */
  Duration awaitAllConfirmed(String precedingEvent) {
    long beganNs = line.clock.monotonicNs();
    awaitAlarms(precedingEvent);
    awaitCondition(
        () -> {
          confirmedEntriesByParty.forEach((party, copy) -> copy.poll(line.api(party)));
          return unconfirmedStatements.keySet().stream().allMatch(this::isConfirmedAtAllNodes);
        },
        "all statements are confirmed at both nodes",
        precedingEvent);
    unconfirmedStatements.clear();
    return Duration.ofNanos(line.clock.monotonicNs() - beganNs);
  }

  private boolean isConfirmedAtAllNodes(String id) {
    return confirmedEntriesByParty.values().stream()
        .allMatch(copy -> copy.confirmedIds.contains(id));
  }

  /**
   * Waits for a condition that must hold soon after the event that {@code precedingEvent}
   * describes.
   */
  void awaitCondition(BooleanSupplier condition, String description, String precedingEvent) {
    long deadlineNs = line.clock.monotonicNs() + RECOVERY_TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (line.clock.monotonicNs() > deadlineNs) {
        throw new AssertionError(
            "%s: not within %d s after %s.%s"
                .formatted(
                    description,
                    RECOVERY_TIMEOUT.toSeconds(),
                    precedingEvent,
                    line.describeAllNodes()));
      }
      LockSupport.parkNanos(POLL_INTERVAL_NS);
    }
  }

  /**
   * Rereads both records from the first entry, and checks that no acknowledged statement is
   * missing.
   */
  void verifyNoStatementIsLost() {
    confirmedEntriesByParty.replaceAll((_, _) -> new ConfirmedEntries());
    unconfirmedStatements.putAll(acknowledgedStatements);
    var _ = awaitAllConfirmed("the end");
  }

  @Override
  public String toString() {
    return "%d acknowledged, %d not kept, %d recorded, %d confirmed"
        .formatted(
            acknowledgedStatements.size(),
            refusedCount,
            confirmedEntriesByParty.values().stream()
                .mapToLong(copy -> copy.recordedCount)
                .max()
                .orElse(0),
            confirmedEntriesByParty.values().stream()
                .mapToLong(copy -> copy.confirmedIds.size())
                .min()
                .orElse(0));
  }

  /**
   * Returns the delivery times of urgent messages, grouped by the fault during which they were
   * sent.
   */
  Map<String, List<Duration>> urgentDeliveryTimes() {
    return urgentMessages.stream()
        .filter(each -> deliveryTimes.containsKey(each.id()))
        .collect(
            Collectors.groupingBy(
                each -> each.fault() == null ? "calm" : each.fault().displayName(),
                TreeMap::new,
                Collectors.mapping(each -> deliveryTimes.get(each.id()), Collectors.toList())));
  }

  /** Returns the newest open offer at a node. */
  Optional<String> newestOpenOfferId(String party) {
    return line.api(party).restorationOffers().offers().stream()
        .filter(each -> each.state() == OfferState.OPEN)
        .map(Views.Offer::id)
        .findFirst();
  }
}
