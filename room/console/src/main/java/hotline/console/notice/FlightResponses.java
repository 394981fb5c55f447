package hotline.console.notice;

import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import hotline.text.Sentence;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Leads from a successful action on a flight to a page on which that flight is in view. */
public final class FlightResponses {
  /** Matches the notes that repeat a declaration in terms of buffers and converted heights. */
  private static final Pattern READ_BACK_KEY_PATTERN =
      Pattern.compile("notice\\.route\\..*|height\\..*");

  private FlightResponses() {}

  /** Returns the response to a request that the node has accepted or queued. */
  public static FormResponse after(PageContext page, NoticeRequest request, Reply reply) {
    String origin = PageContext.originPageOf(page.request());
    return switch (request) {
      case NoticeRequest.Declare declare -> afterDeclaration(page, declare, reply);
      case NoticeRequest.Shift shift -> {
        Optional<FlightViews.Notice> flight = page.findNotice(shift.entity());
        yield new FormResponse(
            named(page, flight, reply),
            flight
                .filter(_ -> origin.equals("/"))
                .map(moved -> FlightText.mapUrl(moved.entity()))
                .orElse(FlightBoard.originOf(page.request(), shift.entity())));
      }
      case NoticeRequest.Retime late ->
          // The flight's page offers a move that parts it from another flight of this party.
          new FormResponse(
              named(page, page.findNotice(late.entity()), reply),
              FlightMeetings.unintendedOf(page, late.entity()).isEmpty()
                  ? origin
                  : "/notices/" + late.entity());
      // The answer is on its card, and must not be repeated in the colour of a success.
      case NoticeRequest.Ready ready ->
          new FormResponse(
              FormResult.searched(Sentence.of("take-off.answered")),
              FlightBoard.originOf(page.request(), ready.entity()));
      case NoticeRequest.ChangeInFlight change ->
          new FormResponse(
              FormResult.searched(Sentence.of("change.answered")),
              FlightBoard.originOf(page.request(), change.entity()));
      case NoticeRequest.AcceptTakeOff accept -> backAtOrigin(page, accept.entity(), reply);
      case NoticeRequest.CorrectTakeOff time -> backAtOrigin(page, time.entity(), reply);
      case NoticeRequest.Scramble _ ->
          new FormResponse(
              named(
                  page,
                  Optional.ofNullable(reply.index())
                      .flatMap(page.view().notices()::noticeDeclaredAt),
                  reply),
              origin);
      case NoticeRequest.MakeExact exact ->
          new FormResponse(
              named(page, page.findNotice(exact.entity()), reply), "/notices/" + exact.entity());
      case NoticeRequest.ChangeState change -> backAtOrigin(page, change.entity(), reply);
      case NoticeRequest.Reschedule choice -> backAtOrigin(page, choice.entity(), reply);
      default -> new FormResponse(FormResult.of(reply), origin);
    };
  }

  private static FormResponse backAtOrigin(PageContext page, String entity, Reply reply) {
    return new FormResponse(
        named(page, page.findNotice(entity), reply), FlightBoard.originOf(page.request(), entity));
  }

  private static FormResponse afterDeclaration(
      PageContext page, NoticeRequest.Declare request, Reply reply) {
    Optional<FlightViews.Notice> flight =
        Optional.ofNullable(reply.index()).flatMap(page.view().notices()::noticeDeclaredAt);
    return new FormResponse(
        named(page, flight, reply),
        request.entity() != null
            ? "/notices/" + request.entity()
            : flight.map(declared -> FlightText.mapUrl(declared.entity())).orElse("/"));
  }

  /**
   * Begins the reply with the flight as it now stands. A queued statement has not changed the
   * flight yet, so its reply stays as it is.
   */
  private static FormResult named(
      PageContext page, Optional<FlightViews.Notice> notice, Reply reply) {
    if (notice.isEmpty() || reply.state() == Reply.State.QUEUED) {
      return FormResult.of(reply);
    }
    FlightText flight = FlightText.of(page, notice.get());
    Sentence summary =
        Sentence.of(
            "flight.result",
            flight.name(),
            Sentence.displayNameOf("notice.state", notice.get().state()),
            flight.whereText(),
            flight.levelsText(),
            Format.periodText(flight.start(), flight.end(), page.now()));
    return new FormResult(
        reply.withState(reply.state(), summary.followedBy(withoutReadBack(reply.sentence()))),
        Map.of(),
        notice.get());
  }

  private static Sentence withoutReadBack(Sentence sentence) {
    if (READ_BACK_KEY_PATTERN.matcher(sentence.key()).matches()) {
      return Sentence.EMPTY;
    }
    Sentence rest = sentence;
    for (Object value : sentence.values()) {
      if (value instanceof Sentence part) {
        rest = rest.replace(part, withoutReadBack(part));
      }
    }
    return rest;
  }
}
