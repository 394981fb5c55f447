package hotline.console.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.input.FieldReader;
import hotline.api.input.TypedInput;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightObstacle;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews;
import hotline.api.view.UrgentProfile;
import hotline.console.page.FieldFeedback;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.PageContext;
import hotline.console.page.TypedText;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** A shift of a flight, in height, in time, or in both. */
public record FlightShift(long feet, long seconds) {
  public Sentence describe() {
    return PlanViews.describeMove(feet, seconds);
  }

  /**
   * Searches for the moves that clear a flight, which the next page offers. If no move resolves a
   * conflict, the next page shows that conflict in the side view, together with the remaining
   * options.
   */
  public static FormResponse findClearShift(LineApi api, Pages.Request form, String entity) {
    boolean fromCard = form.formField("do").equals("card");
    String page =
        (fromCard || form.formField("do").equals("here"))
            ? PageContext.originPageOf(form)
            : "/notices/" + entity;
    try {
      FlightMoves found = api.planner().findMoves(entity);
      Sentence problem = found.problem();
      if (problem != null) {
        Sentence reason = problem.followedBy(describeObstacles(api, entity));
        return new FormResponse(FormResult.refused(RefusalCodes.NOT_KNOWN, reason), page);
      }
      if (form.formField("do").equals("level") && found.ownLevel() == null) {
        return new FormResponse(
            FormResult.refused(RefusalCodes.NO_SHIFT, Sentence.of("own-level.none-free")), page);
      }
      if (form.formField("do").equals("here") && page.equals(FlightBoard.PATH)) {
        // The board makes its own proposals, which may leave conflicts, from the answers.
        return new FormResponse(
            FormResult.searched(Sentence.of("board.asked")), FlightBoard.originOf(form, entity));
      }
      String selection = form.formField("select");
      boolean namesConflict = selection.matches("conflict:[0-9a-f.]{1,200}");
      Sentence outcome =
          found.moves().isEmpty()
              ? Sentence.of("notice.move.none").followedBy(describeObstacles(api, entity))
              : describeMove(api, of(found.moves().getFirst()));
      if (found.caution() != null) {
        outcome = outcome.followedBy(found.caution());
      }
      if (namesConflict && (!fromCard || found.moves().isEmpty())) {
        return new FormResponse(FormResult.searched(outcome), "/?view=map&select=" + selection);
      }
      return new FormResponse(
          found.moves().isEmpty()
              ? FormResult.refused(RefusalCodes.NO_SHIFT, outcome)
              : FormResult.searched(outcome),
          found.moves().isEmpty() || !page.equals(FlightBoard.PATH)
              ? page
              : FlightBoard.originOf(form, entity));
    } catch (RefusedException e) {
      return new FormResponse(FormResult.of(e.reply()), page);
    }
  }

  private static Sentence describeObstacles(LineApi api, String entity) {
    return Sentence.join(
        " ", api.guidance().obstacles(entity).stream().map(FlightObstacle::describe).toList());
  }

  private static FlightShift of(FlightMoves.SuggestedMove move) {
    return new FlightShift(move.feet(), move.seconds());
  }

  /** Returns the result of a recent search for this version of the notice, or null. */
  public static @Nullable FlightMoves recentSearch(PageContext page, FlightViews.Notice notice) {
    return page.isReadOnly()
        ? null
        : page.api()
            .planner()
            .recentMoves(notice.entity())
            .filter(found -> found.version() == notice.version())
            .orElse(null);
  }

  /** Returns the best shift that was recently found for this version of the notice, or null. */
  public static @Nullable FlightShift recentSearchResult(
      PageContext page, FlightViews.Notice notice) {
    FlightMoves found = recentSearch(page, notice);
    return found == null || found.moves().isEmpty() ? null : of(found.moves().getFirst());
  }

  /** Converts the form to a request. */
  public static NoticeRequest.Shift readShiftRequest(Pages.Request form, String entity) {
    FieldFeedback notes = new FieldFeedback();
    FlightShift move = parseAndValidate(form, notes);
    if (notes.hasErrors() || (move.feet == 0 && move.seconds == 0)) {
      throw new RefusedException(RefusalCodes.SHIFT_MALFORMED, Sentence.of("notice.move.one"));
    }
    return new NoticeRequest.Shift(
        entity,
        move.feet == 0 ? null : move.feet,
        move.seconds == 0 ? null : move.seconds,
        TypedText.nullIfBlank(form.formField("answers")),
        readVersion(form),
        form.formField("onlyIfClear").equals("yes") ? true : null);
  }

  /**
   * Parses the height and time fields, and records each parsed value or error in {@code notes}. An
   * empty or invalid field is treated as 0.
   */
  public static FlightShift parseAndValidate(Pages.Request form, FieldFeedback notes) {
    String up = form.formField("feet").replaceFirst("(?i)ft\\s*$", "");
    String later = form.formField("seconds");
    long feet =
        up.isBlank()
            ? 0
            : notes
                .parseOrRecordError(
                    "feet",
                    () ->
                        TypedInput.tryParseInteger(up)
                            .orElseThrow(() -> new BadInput("field.number")))
                .orElse(0L);
    long seconds =
        later.isBlank()
            ? 0
            : notes
                .parseOrRecordError(
                    "seconds",
                    () -> FieldReader.parseDuration(later, ChronoUnit.SECONDS).toSeconds())
                .orElse(0L);
    if (feet != 0) {
      notes.recordParsedValue("feet", new FlightShift(feet, 0)::describe);
    }
    if (seconds != 0) {
      notes.recordParsedValue("seconds", new FlightShift(0, seconds)::describe);
    }
    return new FlightShift(feet, seconds);
  }

  /**
   * Returns the version in the form, or null if there is none. A non-numeric one becomes 0, so that
   * the node refuses it as outdated.
   */
  static @Nullable Integer readVersion(Pages.Request form) {
    String typed = form.formField("version");
    return typed.isEmpty() ? null : TypedInput.tryParseInteger(typed).orElse(0L).intValue();
  }

  private static Sentence describeMove(LineApi api, FlightShift move) {
    UrgentProfile profile = api.line().urgentProfile();
    return profile == null
        ? Sentence.of("notice.move.found", move.describe())
        : Sentence.of("profile.move-found", move.describe()).followedBy(profile.sentence());
  }
}
