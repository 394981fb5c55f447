package hotline.node.api;

import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A notice as it would be if it were declared now.
 *
 * @param crossings which agreed lines it would cross and which corridors it would use
 * @param conflicts with the notices that this node knows, soonest first: exact where a volume that
 *     was opened before overlaps, else possible, never clear
 * @param more notices that it meets as well and that were not looked at, being too many
 * @param seen the notice as the other parties' nodes will show it, before any volume is opened to
 *     them; of a new one, the id is made up
 * @param opens to whom exact volumes will be opened, because its notices meet them
 * @param leadSeconds the notice that the terms ask for before it starts; 0: none
 * @param route the read-back of a route; null for a flight that was given as volumes
 */
public record NoticePreview(
    List<Crossing> crossings,
    List<Views.Conflict> conflicts,
    int more,
    Views.Notice seen,
    List<Opens> opens,
    long leadSeconds,
    @Nullable Sentence route) {
  /** Creates the preview of a flight that was given as volumes. */
  public NoticePreview(
      List<Crossing> crossings,
      List<Views.Conflict> conflicts,
      int more,
      Views.Notice seen,
      List<Opens> opens,
      long leadSeconds) {
    this(crossings, conflicts, more, seen, opens, leadSeconds, null);
  }

  /** Returns this preview with the read-back of a route, which may be empty. */
  public NoticePreview withRoute(Sentence readBack) {
    return new NoticePreview(
        crossings, conflicts, more, seen, opens, leadSeconds, readBack.isEmpty() ? null : readBack);
  }

  /** How many volumes a party could ask to see. */
  public record Opens(String party, int volumes) {}
}
