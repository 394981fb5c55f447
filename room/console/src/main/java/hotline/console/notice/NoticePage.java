package hotline.console.notice;

import hotline.api.page.Pages;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ConflictState;
import hotline.api.view.ConformanceViews;
import hotline.api.view.FlightStage;
import hotline.api.view.FlightViews;
import hotline.api.view.LineAction;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.console.page.PageContext;
import hotline.console.page.TypedText;
import hotline.console.present.FlightText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computed values for the page of a flight and for its row in a table. */
public final class NoticePage {
  private static final int MESSAGES_SEARCHED_MAX = 1_000;

  private NoticePage() {}

  /** Returns the notice's conflicts, including cleared ones, which come last. */
  public static List<FlightViews.Conflict> conflictsOf(
      PageContext page, FlightViews.Notice notice) {
    return page.view().conflicts().conflicts(true).stream()
        .filter(each -> List.of(each.ownEntity(), each.otherEntity()).contains(notice.entity()))
        .sorted(Comparator.comparing(each -> !isOpen(page, each)))
        .toList();
  }

  /** Returns whether a conflict has been neither cleared nor passed. */
  public static boolean isOpen(PageContext page, FlightViews.Conflict conflict) {
    return conflict.state() != ConflictState.CLEARED && conflict.overlapEnd().isAfter(page.now());
  }

  /** Returns whether a flight has been ended, or has passed without being reported as flying. */
  public static boolean isOver(PageContext page, FlightViews.Notice notice) {
    return notice.state() == NoticeStatus.ENDED
        || (notice.state() == NoticeStatus.ACCEPTED && !notice.end().isAfter(page.now()));
  }

  /** Returns whether a flight is a sortie of this party that may have left. */
  public static boolean canChangeInFlight(PageContext page, FlightViews.Notice notice) {
    return notice.own()
        && !page.isReadOnly()
        && notice.state() != NoticeStatus.ENDED
        && notice.phase() != FlightStage.ON_GROUND
        && notice.phase() != FlightStage.LANDED
        && IfRecordOpen.queryOrEmpty(
                () -> page.api().notices().enteredFlight(notice.entity(), notice.version()))
            .filter(each -> each.sortie() != null)
            .isPresent();
  }

  /** Returns whether a flight is a sortie, a route or a circle of this party that may have left. */
  public static boolean canDeclareAsFlown(PageContext page, String entity) {
    FlightViews.Notice notice =
        IfRecordOpen.queryOrEmpty(() -> page.findNotice(entity)).orElse(null);
    if (notice == null
        || !notice.own()
        || page.isReadOnly()
        || notice.phase() == FlightStage.ON_GROUND) {
      return false;
    }
    List<FlightViews.Volume> flown = notice.volumes();
    return IfRecordOpen.queryOrEmpty(
            () -> page.api().notices().enteredFlight(entity, notice.version()))
        .filter(each ->
            each.isRoute()
                || (!each.where().isEmpty()
                    && (notice.broad() != null
                        || flown.stream().allMatch(it -> it.radiusMm() != null))))
        .isPresent();
  }

  /** Returns the conformance of one of this party's flights, if a track shows its aircraft. */
  public static Optional<ConformanceViews.Flight> trackedConformanceOf(
      PageContext page, String entity) {
    return page.api().ownAircraft().conformance().stream()
        .filter(each -> each.entity().equals(entity) && each.aircraft() != null)
        .findAny();
  }

  /**
   * Returns whether <i>Flying</i> has to ask for the time, because nothing else gives it. An area
   * has no take-off.
   */
  public static boolean asksWhenItLeft(
      PageContext page, FlightViews.Notice notice, Instant planned) {
    return !notice.phase().hasLeft()
        && Duration.between(planned, page.now()).abs().toMinutes() > 0
        && IfRecordOpen.queryOrEmpty(
                () -> page.api().notices().enteredFlight(notice.entity(), notice.version()))
            .filter(each -> !each.isRoute())
            .isEmpty();
  }

  /**
   * Returns the seconds by which to delay a flight that has missed its start, so that it leaves on
   * a whole minute, at least five minutes from now. The result is empty beyond the limit of an
   * hour.
   */
  public static OptionalLong delaySeconds(PageContext page, Instant planned) {
    Instant next = page.now().truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(6));
    long seconds = Duration.between(planned, next).toSeconds();
    return seconds <= Duration.ofHours(1).toSeconds()
        ? OptionalLong.of(seconds)
        : OptionalLong.empty();
  }

  public static boolean isOffPlan(FlightViews.Notice notice) {
    return notice.state() == NoticeStatus.NONCONFORMING
        || notice.state() == NoticeStatus.CONTINGENT;
  }

  /** Returns whether a flight can be copied to another date. */
  public static boolean canRepeat(PageContext page, FlightText flight) {
    return page.permissions().allows(LineAction.DECLARE) && !flight.notice().volumes().isEmpty();
  }

  /**
   * Returns the language key of the most important remark about a flight apart from its state and
   * its conflicts, or null if there is none.
   */
  public static @Nullable String remarkKey(PageContext page, FlightViews.Notice flight) {
    if (!flight.disputes().isEmpty()) {
      return "flights.remark.disputed";
    }
    if (!flight.covered().stream().allMatch(FlightViews.Covered::covered)) {
      return "flights.remark.uncovered";
    }
    String levels = LevelOffer.remarkKey(page, flight);
    if (levels != null) {
      return levels;
    }
    if (flight.own() && flight.delivery().confirmed() == null && !page.hasUrgentProfile()) {
      return "flights.remark.unconfirmed";
    }
    return flight.late() && flight.start().isAfter(page.now()) ? "flights.remark.late" : null;
  }

  /**
   * Returns the id of the CONFLICT message that a move would answer, or the empty string if none is
   * open.
   */
  public static String openConflictMessageId(List<FlightViews.Conflict> conflicts) {
    return conflicts.stream()
        .filter(each ->
            each.toBeAnsweredHere()
                || (each.offersMoveToThisParty() && each.counterMessageId() != null))
        .map(FlightViews.Conflict::conflictMessageIdForThisParty)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("");
  }

  /** Returns each party's latest read-back of the notice. */
  public static List<MessagingViews.Message> latestReadBacks(
      PageContext page, FlightViews.Notice notice) {
    Map<String, MessagingViews.Message> latest = new LinkedHashMap<>();
    for (MessagingViews.Message each : page.view().messages().messages(MESSAGES_SEARCHED_MAX)) {
      if (each.understood().readBack() != null && each.notices().contains(notice.reference())) {
        latest.putIfAbsent(each.from(), each);
      }
    }
    return List.copyOf(latest.values());
  }

  /**
   * Returns the answer of the notice's owner, which alone can confirm a read-back, or STANDBY if it
   * has not answered.
   */
  public static AnswerWord ownersAnswer(
      FlightViews.Notice notice, MessagingViews.Message readBack) {
    return readBack.answers().stream()
        .filter(each -> each.party().equals(notice.party()))
        .map(MessagingViews.PartyAnswer::word)
        .filter(word -> word != AnswerWord.STANDBY)
        .findFirst()
        .orElse(AnswerWord.STANDBY);
  }

  /**
   * Returns the current identifiers of an own flight's aircraft. The form submits this text back,
   * so that a concurrent change is detected.
   */
  public static String formatAircraftIdentifiers(LineApi api, String entity) {
    return api.ownAircraft().aircraftIdentifiers(entity).stream()
        .flatMap(by ->
            Stream.concat(
                Stream.of(by.callsign(), by.address(), by.squawk(), by.track()),
                Stream.ofNullable(by.members()).flatMap(List::stream)))
        .filter(Objects::nonNull)
        .collect(Collectors.joining(" ", "[", "]"));
  }

  /** Converts the read-back form to a request. */
  public static MessageRequest.Send readReadBackForm(Pages.Request form, String notice) {
    return MessageRequest.Send.readBack(
        notice,
        TypedText.nullIfBlank(form.formField("position")),
        TypedText.nullIfBlank(form.formField("floor")),
        TypedText.nullIfBlank(form.formField("ceiling")));
  }

  /**
   * Returns whether some amendment would be accepted: a move, or a change that leaves a suspended
   * part of the line.
   */
  public static boolean canAmend(PageContext page, FlightViews.Notice notice) {
    return page.permissionsFor(notice.entity()).allows(LineAction.MOVE)
        || page.permissions().allows(LineAction.DECLARE);
  }
}
