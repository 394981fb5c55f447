package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import hotline.api.query.ImportApi.DisplayedImport;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.LineApi;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.SequencerState;
import hotline.node.base.CheckLimits;
import hotline.node.scenario.TwoNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/**
 * A line on which South creates dangers at numbered places, and North checks its flights. The
 * places are at least 50 NM apart.
 */
final class CrowdedLine implements AutoCloseable {
  final TwoNodes nodes;
  final Instant zero;

  CrowdedLine(Path folder) throws IOException {
    nodes = new TwoNodes(folder).start().agreeOnTerms();
    zero = nodes.clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  LineApi north() {
    return nodes.north();
  }

  static String point(int place, double northDegrees, double eastDegrees) {
    return String.format(
        Locale.ROOT,
        "%.2f N %.2f E",
        10.5 + Math.floorDiv(place, 30) + northDegrees,
        20.5 + 2 * (place % 30) + eastDegrees);
  }

  /** Returns a flight of about half an hour that passes a place eastbound, or north of it. */
  NoticeRequest.Declare flight(
      String label, int place, double northDegrees, String level, int startS) {
    List<String> points =
        List.of(point(place, northDegrees, -0.3), point(place, northDegrees, 0.3));
    String start = zero.plusSeconds(startS).toString();
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(new NoticeRequest.Route(points, level, null, null, start, null, "70 kt"))
        .build();
  }

  /** Returns a sortie that has just begun, and passes a place at FL250. */
  NoticeRequest.Declare sortie(String label, int place) {
    String legs = point(place, 0, -0.3) + " [FL250, 70 kt] to " + point(place, 0, 0.3);
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(
            new NoticeRequest.Route(List.of(legs), null, null, null, zero.toString(), null, null))
        .build();
  }

  String declare(LineApi party, NoticeRequest.Declare flight) {
    assertSucceeded(party.submit(flight));
    return party.notices().notices(false).stream()
        .filter(each -> each.own() && requireNonNull(flight.label()).equals(each.label()))
        .findFirst()
        .orElseThrow()
        .entity();
  }

  String southSends(Request request) {
    return requireNonNull(assertSucceeded(nodes.south().submit(request)).id());
  }

  String keepOut(int place) {
    var area =
        new KeepOutRequest.KeepOutVolume(
            List.of(point(place, 0, 0)), "5 NM", null, null, null, null, null);
    return southSends(new KeepOutRequest.SendKeepOut(area, null));
  }

  /** Sends an alarm about a place, and lets North answer it. */
  void alarm(MessageKind kind, int place) {
    String id =
        southSends(
            new MessageRequest.Send(
                kind,
                List.of(),
                "Drone.",
                null,
                point(place, 0, 0),
                "FL100",
                "FL200",
                List.of(),
                null));
    nodes.waitUntil(() -> north().messages().message(id).isPresent(), "it arrives");
    assertSucceeded(north().submit(new MessageRequest.Answer(id, AnswerWord.ROGER, null)));
  }

  /** Lets both nodes record, exchange and index everything. */
  void settle() {
    nodes.waitUntil(
        () ->
            north().line().record().sequencer() == SequencerState.RUNNING
                && nodes.south().line().record().size() == north().line().record().size(),
        "the record runs");
    nodes.runFor(Duration.ofSeconds(5));
  }

  void restartNorthWith(CheckLimits limits) throws IOException {
    nodes.stop(TwoNodes.NORTH);
    nodes.limits = limits;
    nodes.start(TwoNodes.NORTH);
    settle();
  }

  /** Returns North's answer to <em>Ready</em>, or to a change in flight. */
  TakeOffAnswer answerTo(Request request, String flight) {
    assertSucceeded(north().submit(request));
    return requireNonNull(north().departures().takeOff(flight).orElseThrow().answer());
  }

  /** Returns a row of a sheet, for a flight through a place at FL310. */
  String row(String callSign, int place, int startMinutes) {
    String start = zero.plus(startMinutes, ChronoUnit.MINUTES).toString();
    return "%s\ttransit\t%s\t%sZ\t%s [FL310, 300 kt] to %s\n"
        .formatted(
            callSign,
            start.substring(0, 10),
            start.substring(11, 16),
            point(place, 0, -0.3),
            point(place, 0, 0.3));
  }

  /** Returns the first page of the review of a sheet. */
  DisplayedImport review(String rows) {
    byte[] sheet = ("call sign\tcategory\tdate\tstart\troute\n" + rows).getBytes(UTF_8);
    String file = north().imports().importFile(sheet).file();
    return north().imports().displayImport(new ImportQuery(file, null, null, null));
  }

  List<TodoItem> list() {
    return north().todo().readList(TodoApi.Patience.LONG).items();
  }

  @Override
  public void close() throws IOException {
    nodes.close();
  }
}
