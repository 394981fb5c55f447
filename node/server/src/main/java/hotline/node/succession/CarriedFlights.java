package hotline.node.succession;

import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.PrivateItem;
import hotline.api.request.Request;
import hotline.api.request.TakeOffWords;
import hotline.api.request.TrafficRequest;
import hotline.api.view.ConformanceViews;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.node.base.Warnings;
import hotline.node.own.FlightData;
import hotline.node.succession.CarryOver.OpenFlight;
import hotline.safetynet.flight.MemberNames;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Declares this party's open flights from the former line again on the new line, each with its
 * exact volumes, label, state and {@link FlightData}. A flight counts as done only once it is in
 * the record, and a flight that is already there is not declared twice. A warning lists the flights
 * that are not done yet. This class is not thread-safe, except for {@link #pendingNames}.
 */
final class CarriedFlights {
  private static final int FLIGHTS_PER_BATCH_MAX = 200;
  private static final int NAMES_IN_WARNING_MAX = 10;

  /** The maximum number of times that a flight is declared without appearing in the record. */
  private static final int ATTEMPTS_MAX = 3;

  /**
   * The prefix of a progress code that records the loss of a flight's private data. The kind of
   * data, a space and the flight's id follow it.
   */
  private static final String LOST_PREFIX = "lost ";

  private final LineApi api;
  private final Warnings warnings;
  private final CarryOverProgress progress;
  private final List<OpenFlight> flights;
  private final CarriedStates states;
  private final Map<String, Sentence> refusalsByEntity = new LinkedHashMap<>();
  private final Map<String, Integer> attemptsByEntity = new HashMap<>();
  private volatile List<OpenFlight> latestPending;

  CarriedFlights(
      LineApi api,
      Warnings warnings,
      CarryOverProgress progress,
      List<OpenFlight> flights,
      CarriedStates states) {
    this.states = states;
    this.api = api;
    this.warnings = warnings;
    this.progress = progress;
    this.flights = flights;
    latestPending = pendingFlights(Instant.MIN);
  }

  /** Returns the names of the flights that were pending at the last update, and can still fly. */
  List<String> pendingNames(Instant now) {
    return latestPending.stream()
        .filter(each -> mayStillFly(each, now))
        .map(OpenFlight::name)
        .toList();
  }

  /** Returns the flights that still have to be declared. */
  private List<OpenFlight> pendingFlights(Instant now) {
    return flights.stream()
        .filter(each ->
            !progress.isDone(WarningKind.FORMER_FLIGHTS.code()) && !progress.isDone(each.code()))
        .filter(each -> mayStillFly(each, now))
        .toList();
  }

  /**
   * Returns whether a flight may still be airborne. An aircraft that has left its declared volumes
   * may be airborne after their end time.
   */
  private static boolean mayStillFly(OpenFlight flight, Instant now) {
    return flight.end().isAfter(now)
        || flight.state() == NoticeStatus.NONCONFORMING
        || flight.state() == NoticeStatus.CONTINGENT;
  }

  /** Returns the notices that are already recorded on this line, by their flight's former id. */
  private Map<String, FlightViews.Notice> matchRecordedNotices(List<OpenFlight> batch) {
    Map<String, FlightViews.Notice> noticesById = new HashMap<>();
    Map<NoticeRequest.Declare, List<String>> noticeIds = new HashMap<>();
    List<FlightViews.Notice> notices = api.notices().notices(true);
    for (FlightViews.Notice notice : notices) {
      if (notice.own()) {
        noticesById.put(notice.entity(), notice);
        noticeIds
            .computeIfAbsent(OpenFlight.declarationOf(notice), _ -> new ArrayList<>())
            .add(notice.entity());
      }
    }
    Map<NoticeRequest.Declare, List<String>> flightIds = idsByDeclaration(flights);
    Map<String, FlightViews.Notice> matched =
        OpenFlight.findAmendedCopies(notices, api.privateStates());
    List<OpenFlight> unmatched =
        batch.stream().filter(each -> !matched.containsKey(each.entity())).toList();
    for (var pending : idsByDeclaration(unmatched).entrySet()) {
      NoticePairing.pair(
              flightIds.getOrDefault(pending.getKey(), List.of()),
              pending.getValue(),
              noticeIds.getOrDefault(pending.getKey(), List.of()),
              progress)
          .forEach((flight, notice) ->
              matched.put(flight, Objects.requireNonNull(noticesById.get(notice))));
    }
    return matched;
  }

  private static Map<NoticeRequest.Declare, List<String>> idsByDeclaration(List<OpenFlight> group) {
    return group.stream()
        .collect(
            Collectors.groupingBy(
                OpenFlight::declaration,
                Collectors.mapping(OpenFlight::entity, Collectors.toList())));
  }

  /** Allows refused flights to be tried again, because the terms or a status have changed. */
  void forgetRefusals() {
    refusalsByEntity.clear();
  }

  /**
   * Declares the next batch of pending flights, or restores their states if they are already
   * recorded. Returns false if there was nothing to do. This method must not be called while any of
   * this party's notices is waiting in the outbox.
   */
  boolean advance(Instant now) {
    List<OpenFlight> batch =
        pendingFlights(now).stream()
            .filter(each -> !refusalsByEntity.containsKey(each.entity()))
            .limit(FLIGHTS_PER_BATCH_MAX)
            .toList();
    if (batch.isEmpty()) {
      return false;
    }
    Map<String, FlightViews.Notice> recorded = matchRecordedNotices(batch);
    List<String> done = new ArrayList<>();
    List<OpenFlight> submitted = new ArrayList<>();
    List<Request> requests = new ArrayList<>();
    for (OpenFlight flight : batch) {
      FlightViews.Notice notice = recorded.get(flight.entity());
      if (flight.declaration().volumes().isEmpty()) {
        refusalsByEntity.put(flight.entity(), Sentence.of("notice.volumes-lost"));
      } else if (notice == null && !mayAttempt(flight)) {
        refusalsByEntity.put(flight.entity(), Sentence.EMPTY);
      } else if (notice == null) {
        submitted.add(flight);
        requests.add(
            OpenFlight.requestFor(
                flight.declaration(), states.legs().byFlight().get(flight.entity())));
      } else {
        Reply refusal = restorePrivateState(flight, notice, done);
        if (refusal != null) {
          refusalsByEntity.put(flight.entity(), refusal.sentence());
        } else if (notice.state() == NoticeStatus.ACCEPTED && flight.state() != notice.state()) {
          submitted.add(flight);
          requests.add(
              new NoticeRequest.ChangeState(
                  notice.entity(), flight.state(), null, TakeOffWords.COPIED));
        } else {
          done.add(flight.code());
        }
      }
    }
    progress.markDone(done);
    List<Reply> replies = api.submitAll(requests);
    for (int i = 0; i < replies.size(); i++) {
      if (!replies.get(i).done()) {
        refusalsByEntity.put(submitted.get(i).entity(), replies.get(i).sentence());
        attemptsByEntity.remove(submitted.get(i).entity());
      }
    }
    return true;
  }

  private boolean mayAttempt(OpenFlight flight) {
    return attemptsByEntity.merge(flight.entity(), 1, Integer::sum) <= ATTEMPTS_MAX;
  }

  /**
   * Restores the private state of a recorded flight, and returns the refusal if that fails.
   *
   * @param done receives a code for each kind of data that has stayed behind
   */
  private @Nullable Reply restorePrivateState(
      OpenFlight flight, FlightViews.Notice notice, List<String> done) {
    List<PrivateItem> items = states.items().byFlight().get(flight.entity());
    if (items == null) {
      identifyAircraft(flight, notice);
      return null;
    }
    Reply reply =
        api.submit(new NoticeRequest.RestorePrivateState(notice.entity(), flight.entity(), items));
    api.privateStates().privateState(notice.entity()).stream()
        .flatMap(state -> state.lost().stream())
        .forEach(kind -> done.add(LOST_PREFIX + kind + " " + flight.entity()));
    return reply.done() ? null : reply;
  }

  /** Names each kind of private data that has stayed behind, with the flights that had it. */
  Sentence describeLostData() {
    Map<String, String> namesById = new HashMap<>();
    flights.forEach(each -> namesById.put(each.entity(), each.name()));
    Map<String, List<String>> namesByKind = new LinkedHashMap<>();
    for (String loss : progress.doneAfter(LOST_PREFIX)) {
      int space = loss.indexOf(' ');
      String name = namesById.get(loss.substring(space + 1));
      if (space > 0 && name != null) {
        namesByKind.computeIfAbsent(loss.substring(0, space), _ -> new ArrayList<>()).add(name);
      }
    }
    List<Sentence> losses = new ArrayList<>();
    namesByKind.forEach((kind, names) ->
        losses.add(
            Sentence.of(
                "warning.former-private",
                FlightData.describe(kind),
                names.size(),
                names.stream().limit(NAMES_IN_WARNING_MAX).toList())));
    return Sentence.join(" ", losses);
  }

  /** Restores the aircraft's identifiers, which is all that releases up to 0.9.0 have saved. */
  private void identifyAircraft(OpenFlight flight, FlightViews.Notice notice) {
    ConformanceViews.FlownBy aircraft = flight.flownBy();
    if (aircraft != null) {
      Reply _ =
          api.submit(
              new TrafficRequest.FlownBy(
                  notice.entity(),
                  aircraft.callsign(),
                  aircraft.address(),
                  aircraft.squawk(),
                  null,
                  Objects.requireNonNullElse(aircraft.members(), List.<String>of()).stream()
                      .filter(name -> !MemberNames.isTrackNumber(name))
                      .toList()));
    }
  }

  /** Updates the warning, and returns whether no flight remains to be declared. */
  boolean updateWarning(Instant now) {
    List<OpenFlight> pending = pendingFlights(now);
    latestPending = pending;
    if (pending.isEmpty()) {
      warnings.clear(WarningKind.FORMER_FLIGHTS);
      return true;
    }
    List<String> names =
        pending.stream().limit(NAMES_IN_WARNING_MAX).map(OpenFlight::name).toList();
    Sentence summary = Sentence.of("warning.former-flights", pending.size(), names);
    warnings.raise(
        WarningKind.FORMER_FLIGHTS,
        pending.stream()
            .filter(each -> refusalsByEntity.containsKey(each.entity()))
            .findFirst()
            .map(each ->
                summary
                    .followedBy(refusalsByEntity.getOrDefault(each.entity(), Sentence.EMPTY))
                    .followedBy(
                        Sentence.of("warning.former-dismiss", WarningKind.FORMER_FLIGHTS.code())))
            .orElse(summary));
    return false;
  }
}
