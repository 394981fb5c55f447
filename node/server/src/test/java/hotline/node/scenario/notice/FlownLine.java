package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SequencerState;
import hotline.api.view.Views;
import hotline.line.terms.Terms;
import hotline.node.scenario.TwoNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Two real nodes, on which one situation after another is flown without a feed. Times are seconds
 * since the situation began, and places are NM east and north of a base. All aircraft fly at 300
 * kt.
 */
final class FlownLine implements AutoCloseable {
  private static final long QUARTER_S = 900;

  final TwoNodes pair;
  private Instant zero = Instant.EPOCH;

  FlownLine(Path folder) throws IOException {
    this(folder, terms -> terms);
  }

  /** Starts a line whose terms are derived from the default ones. */
  FlownLine(Path folder, UnaryOperator<Terms> terms) throws IOException {
    pair = new TwoNodes(folder).start();
    pair.agreeOnTerms(terms.apply(pair.defaultTerms()));
  }

  /**
   * Ends all flights, and begins a situation on a quarter of an hour at which no warning is new.
   */
  void beginSituation() {
    for (String party : List.of(NORTH, SOUTH)) {
      api(party).notices().notices(false).stream()
          .filter(FlightViews.Notice::own)
          .forEach(each -> report(party, each.entity(), NoticeStatus.ENDED));
    }
    zero =
        Instant.ofEpochSecond((pair.clock.instant().getEpochSecond() / QUARTER_S + 3) * QUARTER_S);
    advanceTo(0);
  }

  Instant at(int second) {
    return zero.plusSeconds(second);
  }

  /** Sets the clock of both nodes, and waits until they have been in contact at the new time. */
  void advanceTo(int second) {
    pair.setClock(at(second));
    awaitContact();
  }

  private void awaitContact() {
    for (String party : List.of(NORTH, SOUTH)) {
      pair.waitUntil(() -> isInContact(api(party).line()), party + " is in contact");
    }
  }

  /**
   * Returns whether a node reaches the host and the other party. After the host has restarted, a
   * follower can have the whole record while it still reports the host as unreachable.
   */
  private static boolean isInContact(Views.Line line) {
    return List.of(SequencerState.RUNNING, SequencerState.REACHED)
            .contains(line.record().sequencer())
        && line.troubles().stream().noneMatch(it -> it.code().contains("reach"));
  }

  void restart(String party) throws IOException {
    long size = api(NORTH).line().record().size();
    pair.waitUntil(() -> api(SOUTH).line().record().confirmedSize() >= size, "all is confirmed");
    pair.stop(party);
    pair.start(party);
    pair.waitUntil(() -> api(party).line().record().size() >= size, "the record is open");
    awaitContact();
  }

  LineApi api(String party) {
    return pair.api(party);
  }

  /** Submits a request, and waits until both nodes have whatever it has added to the record. */
  Reply press(String party, Request request) {
    Reply reply = assertSucceeded(api(party).submit(request));
    pair.waitUntil(
        () ->
            api(party).line().outbox().waiting() == 0
                && api(NORTH).line().record().size() == api(SOUTH).line().record().size(),
        "both nodes have the entry");
    return reply;
  }

  String declare(String party, NoticeRequest.Declare flight) {
    var _ = press(party, flight);
    return api(party).notices().notices(false).stream()
        .filter(each -> each.own() && Objects.equals(flight.label(), each.label()))
        .findFirst()
        .orElseThrow()
        .entity();
  }

  void report(String party, String flight, NoticeStatus state) {
    var _ = press(party, new NoticeRequest.ChangeState(flight, state));
  }

  void flyingAt(int second, String party, String flight) {
    advanceTo(second);
    report(party, flight, NoticeStatus.ACTIVATED);
  }

  TakeOffAnswer ready(String party, String flight) {
    var _ = assertSucceeded(api(party).submit(new NoticeRequest.Ready(flight)));
    return Objects.requireNonNull(api(party).departures().takeOff(flight).orElseThrow().answer());
  }

  /** Returns a sortie of 40 minutes to the north, which cruises at FL200. */
  NoticeRequest.Declare sortie(String label, int startS) {
    return sortie(label, startS, place(0, 0), place(0, 200));
  }

  NoticeRequest.Declare sortie(String label, int startS, String from, String to) {
    String legs =
        "%s [take off 500 ft, 300 kt, rate 3000 ft/min] to %s [FL200, land 500 ft]"
            .formatted(from, to);
    return declaration(
        label,
        new NoticeRequest.Route(
            List.of(legs), null, null, null, at(startS).toString(), null, null));
  }

  /** Returns an eastbound flight of ten minutes, which crosses the sortie's route halfway. */
  NoticeRequest.Declare crossing(String label, int northNm, String level, int startS) {
    return declaration(
        label,
        new NoticeRequest.Route(
            List.of(place(-25, northNm), place(25, northNm)),
            level,
            null,
            null,
            at(startS).toString(),
            null,
            "300 kt"));
  }

  private static NoticeRequest.Declare declaration(String label, NoticeRequest.Route route) {
    return NoticeRequest.Declare.builder("transit").label(label).route(route).build();
  }

  static String place(double eastNm, double northNm) {
    double lat = 20 + northNm / 59.78;
    return String.format(
        Locale.ROOT, "%.5f N %.5f E", lat, 38.2 + eastNm / 60.13 / Math.cos(Math.toRadians(lat)));
  }

  @Override
  public void close() throws IOException {
    pair.close();
  }
}
