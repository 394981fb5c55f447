package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Views of the officers' agreements on how two conflicting flights stay apart. */
public final class ArrangementViews {

  private ArrangementViews() {}

  /** The ways in which two aircraft can stay apart. */
  public enum ArrangementForm {
    /** One above the other. */
    LEVELS,
    /** One after the other. */
    TIMES,
    /** In words, which only the officers judge. */
    WORDS
  }

  /** The first four are the states of a proposal, and the others those after its AFFIRM. */
  public enum ArrangementState {
    PROPOSED,
    /** The proposal does not pass this node's checks, and is an ordinary question. */
    UNFIT,
    DECLINED,
    LAPSED,
    AGREED,
    /** The other party's volumes are incomplete, so the conflict is not treated as arranged. */
    UNCHECKED,
    ENDED
  }

  /** The circle, the band and the period to which an arrangement applies. */
  public record ArrangementRegion(
      FlightViews.Place centre, long radiusMm, FlightViews.Band band, Instant start, Instant end) {}

  /**
   * A proposed or agreed arrangement.
   *
   * @param id the id of the QUERY that proposed it
   * @param lapses until when the proposal can be agreed
   * @param method how the two aircraft stay apart
   * @param instruction this party's share of that, for its pilot
   * @param why why it is unfit, declined, unchecked or ended; otherwise null
   * @param endedBy the party whose officer has ended it; otherwise null
   * @param pilotOverdue whether this party's aircraft is airborne, and its pilot should know of the
   *     agreement by now
   * @param breachedSince since when this party's aircraft is seen to break the agreed level or
   *     time; otherwise null
   * @param caution what only this node knows against a proposal; otherwise null
   */
  public record Arrangement(
      String id,
      ArrangementState state,
      String proposedBy,
      Instant lapses,
      ArrangementForm form,
      ArrangementRegion region,
      Sentence method,
      Sentence instruction,
      @Nullable Sentence why,
      @Nullable String endedBy,
      boolean pilotOverdue,
      @Nullable Instant breachedSince,
      @Nullable Sentence caution) {}

  /**
   * The figures with which a proposal can be filled in. They never depend on the route of a broad
   * flight. The levels, or the times, are null if the flights leave no room for that form.
   *
   * @param region the largest region that the node would propose
   * @param broad whether this party's flight is broad
   * @param levelsNote why there are no levels, or what may stand in their way; otherwise null
   * @param timesNote the same for the times
   */
  public record ArrangementDraft(
      ArrangementRegion region,
      @Nullable String ownLevel,
      @Nullable String otherLevel,
      @Nullable Instant ownTime,
      @Nullable Instant otherTime,
      boolean broad,
      @Nullable Sentence levelsNote,
      @Nullable Sentence timesNote) {}

  /** The subject of the reminder to pass an arrangement to the pilot of a flight. */
  public record PilotReminder(String entity, String name, Arrangement arrangement) {}
}
