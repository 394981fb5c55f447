package hotline.demo.chapter;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.BoundaryViews.QuestionContext;
import hotline.api.view.BoundaryViews.QuestionDraft;
import hotline.api.view.BoundaryViews.TrackCrossing;
import hotline.api.view.NoticeStatus;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import hotline.line.terms.AgreedLine;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The chapter in which an aircraft crosses the agreed line, and North asks whether it is South's.
 */
public final class CrossingChapter implements Chapter {
  /** The line applies only below the traffic of the other chapters. */
  static final AgreedLine LINE =
      new AgreedLine(
          "valley",
          "The Valley",
          AgreedLine.Sort.LINE,
          List.of(Position.ofDegrees(47.2, 7.2), Position.ofDegrees(46.6, 7.2)),
          0,
          Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 0, 9_000)),
          Optional.of(DemoNames.NORTH),
          Optional.of(DemoNames.SOUTH),
          0);

  private static final String CALLSIGN = "SOU4";

  private final DemoSky sky;
  private boolean wasRecognised;
  private boolean wasAnswered;

  public CrossingChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "The agreed line: is this yours?";
  }

  @Override
  public void perform(DemoContext demo) {
    DemoParty north = demo.north();
    DemoParty south = demo.south();
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    RecordedTrack track =
        FlightTracks.straight(
            CALLSIGN,
            FlightTracks.point(now, 46.9, 7.165, 8_000),
            90,
            Duration.ofSeconds(10),
            Duration.ofMinutes(5));
    sky.add(track);
    String flight = NoticesChapter.declareOne(demo, south, track);
    try {
      south.submitOrFail(
          "activate a flight", new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
      demo.showWhile(
          Caption.of(
                  "A low aircraft heads for the line that the two parties have agreed.",
                  "North's receiver shows it, but North does not know whose it is.")
              .selecting(DemoNames.NORTH, "flight:" + flight)
              .showing(DemoNames.SOUTH, "/")
              .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""),
          () -> awaitCrossing(north, now));
      long number = awaitCrossing(north, now).number();
      demo.show(
          Caption.of(
                  "North's list counts the crossing, and offers to ask South.",
                  "The node fills in the position, level, track and time. It accuses nobody.")
              .showing(DemoNames.NORTH, "/ask/crossing-" + number)
              .pointingAt(DemoNames.NORTH, "#main button", "Ask"));
      QuestionDraft draft =
          north.client().boundaries().questionDrafts("crossing:" + number).getFirst();
      String id =
          north.submitAndGetId(
              "ask South",
              new MessageRequest.Send(
                  draft.kind(),
                  List.of(draft.to()),
                  draft.text(),
                  "en",
                  draft.position(),
                  null,
                  null,
                  List.of(),
                  null));
      QuestionContext known =
          south.await(
              "the question has arrived", () -> south.client().boundaries().questionContext(id));
      wasRecognised = known.near().stream().anyMatch(each -> each.toString().contains(CALLSIGN));
      demo.show(
          Caption.of(
                  "South reads which of its own aircraft was there.",
                  "That stays in South's node. Its officer answers with one press, and may decline to say.")
              .showing(DemoNames.NORTH, "/")
              .selecting(DemoNames.SOUTH, "message:" + id)
              .pointingAt(DemoNames.SOUTH, RoomElements.messageCard(id), ""));
      south.answer(id, AnswerWord.AFFIRM, "");
      wasAnswered =
          !north
              .awaitMessage("South has answered", id, each -> each.delivery().answered() != null)
              .answers()
              .isEmpty();
      demo.show(
          Caption.of(
                  "North has its answer, and both have it in the record.",
                  "If North wants to complain, the crossing also has a button for an incident.")
              .pointingAt(DemoNames.NORTH, RoomElements.messageCard(id), ""));
    } finally {
      Housekeeping.endFlight(south, flight);
    }
  }

  private static TrackCrossing awaitCrossing(DemoParty north, Instant after) {
    return north.await(
        "the aircraft has crossed",
        () ->
            north.client().boundaries().crossings(1).stream()
                .filter(each -> each.at().isAfter(after))
                .findAny());
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        wasRecognised && wasAnswered,
        "South's node recognised the aircraft that crossed, and North has an answer");
  }
}
