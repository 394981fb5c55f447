package hotline.node.service.flown;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.FlightAttentionApi.OwnMeeting;
import hotline.api.request.NoticeRequest;
import hotline.flight.MeetingTable;
import hotline.line.base.EntityId;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.IntendedMeetingStore;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.StatementService;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the conflicts between this party's own flights, at their declared and real times, and lets
 * an officer mark one as intended. It sends nothing. This class is thread-safe.
 */
public final class OwnMeetings {

  /** A list, with values that change whenever it may have to be computed again. */
  private record Result(List<Object> inputs, MeetingTable table, List<OwnMeeting> meetings) {}

  private final ServiceContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final FlownFlights flown;
  private volatile Result last = new Result(List.of(), MeetingTable.EMPTY, List.of());

  public OwnMeetings(
      ServiceContext context, PrivateStore store, NoticeService notices, FlownFlights flown) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.flown = flown;
  }

  public List<OwnMeeting> list() {
    MeasuredDelays.Snapshot delays = flown.measurements();
    List<Object> inputs =
        List.of(
            delays.atUs(),
            delays.changeCount(),
            store.aircraftIdentifiers().updateCount(),
            store.intendedMeetings().version(),
            store.flightChanges().all());
    Result known = last;
    Terms terms = context.terms().orElse(null);
    if (terms != null && !inputs.equals(known.inputs)) {
      MeetingTable table = known.table.updatedTo(flown.recorded(terms));
      known =
          new Result(
              inputs,
              table,
              select(table.entriesAt(delays.atUs())).stream().map(this::toView).toList());
      last = known;
    }
    return known.meetings;
  }

  /**
   * Returns the earliest meetings, and beyond the limit the first one of each further flight that
   * is not intended. No flight in conflict is therefore left without a mark or, once it is flying,
   * without an item in the to-do list.
   */
  private List<MeetingTable.Entry> select(List<MeetingTable.Entry> all) {
    Set<EntityId> marked = new HashSet<>();
    List<MeetingTable.Entry> selected = new ArrayList<>();
    for (MeetingTable.Entry each : all) {
      boolean marksAnother =
          !each.isIntended() && marked.addAll(List.of(each.first(), each.second()));
      if (marksAnother || selected.size() < context.limits().ownMeetings()) {
        selected.add(each);
      }
    }
    return selected;
  }

  private OwnMeeting toView(MeetingTable.Entry meeting) {
    Predicate<EntityId> isFlying =
        flight ->
            context
                .read(state -> state.notices().findLive(flight))
                .filter(each -> flown.phaseOf(each).mayHaveLeft())
                .isPresent();
    // The flight that begins earlier is named first, so that the order does not depend on random
    // ids.
    List<EntityId> pair =
        Stream.of(meeting.first(), meeting.second())
            .sorted(
                Comparator.comparingLong(flight ->
                    context
                        .read(state -> state.notices().findLive(flight))
                        .map(Notice::startUs)
                        .orElse(0L)))
            .toList();
    return new OwnMeeting(
        pair.getFirst().hex(),
        UndeclaredFlights.displayName(store, pair.getFirst()),
        pair.getLast().hex(),
        UndeclaredFlights.displayName(store, pair.getLast()),
        Micros.toInstant(meeting.times().startUs()),
        Micros.toInstant(meeting.times().endUs()),
        isFlying.test(meeting.first()) || isFlying.test(meeting.second()),
        meeting.isIntended());
  }

  /** Marks the meeting of two flights as intended, or removes that mark. */
  public Reply mark(NoticeRequest.MarkMeeting request) {
    List<EntityId> flights = new ArrayList<>();
    for (String each : List.of(request.entity(), request.other())) {
      Notice flight = notices.findLiveNotice(each).orElse(null);
      if (flight == null) {
        return StatementService.refused(Refusals.NOTICE_UNKNOWN, each);
      }
      if (!flight.party().equals(context.party())) {
        return StatementService.refused(Refusals.NOT_OWNER, flight.party());
      }
      flights.add(flight.entity());
    }
    EntityId one = flights.getFirst();
    EntityId other = flights.getLast();
    IntendedMeetingStore stored = store.intendedMeetings();
    int partnersMax = IntendedMeetingStore.PARTNERS_MAX;
    if (one.equals(other) || (request.intended() && !stored.canAdd(one, Set.of(other)))) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD, Sentence.of("meeting.refused", partnersMax));
    }
    try {
      stored.set(one, other, request.intended());
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
    context.changes().increment();
    String first = UndeclaredFlights.displayName(store, one);
    String second = UndeclaredFlights.displayName(store, other);
    return Reply.ok(
        request.intended()
            ? Sentence.of("meeting.marked", first, second)
            : Sentence.of("meeting.unmarked", first, second));
  }
}
