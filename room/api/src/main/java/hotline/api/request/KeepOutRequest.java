package hotline.api.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests about keep-outs, which ask other parties to keep their aircraft out of an area. They
 * work during a suspension, without terms, and while the node's record is unavailable. A keep-out
 * is acknowledged, answered and lifted like any other STOP; see {@link MessageRequest}.
 */
public sealed interface KeepOutRequest extends Request {
  /**
   * The area of a keep-out, as the text that a user entered. It has the members of {@link
   * NoticeRequest.Volume}, but only {@code outline} is required.
   *
   * @param outline the centre of a circle, the points of a polygon or corridor, or the lines of a
   *     description, such as {@code 20 NM around Luzern} or a NOTAM
   * @param radius the radius of a circle, or how far a corridor extends to each side of its points;
   *     null for a polygon. A corridor that is written with {@code to} has 5 NM by default.
   * @param floor null for the ground
   * @param ceiling null for no upper limit
   * @param start null for now
   * @param end null if the keep-out applies until it is lifted
   * @param path must be null or empty
   */
  record KeepOutVolume(
      List<String> outline,
      @Nullable String radius,
      @Nullable String floor,
      @Nullable String ceiling,
      @Nullable String start,
      @Nullable String end,
      @Nullable List<String> path) {}

  /**
   * Sends a keep-out.
   *
   * @param to the addressees; null or empty for all other parties
   */
  @Operation(
      path = "/keep-out",
      summary = "Ask the other parties to keep their aircraft out of an area; sent as a STOP",
      right = Right.URGENT)
  record SendKeepOut(KeepOutVolume volume, @Nullable List<String> to) implements KeepOutRequest {}

  /**
   * Replaces one of this party's keep-outs with a new version for the same addressees. A change can
   * shrink the area, so it requires the right to lift.
   *
   * @param id the id of the current version
   * @param onlyIfCovering whether to refuse the change if it leaves a place, level or time
   *     unprotected
   */
  @Operation(
      path = "/keep-outs/{id}/change",
      summary = "Change or extend one of this party's keep-outs",
      right = Right.RESPOND)
  record ChangeKeepOut(String id, KeepOutVolume volume, @Nullable Boolean onlyIfCovering)
      implements KeepOutRequest {
    public ChangeKeepOut(String id, KeepOutVolume volume) {
      this(id, volume, null);
    }
  }

  /**
   * Stops or resumes checking flights against one version of a keep-out. Nothing is sent.
   *
   * @param officer if empty, the default officer of the node's settings
   */
  @Operation(
      path = "/keep-outs/{id}/checking",
      summary = "Stop or resume checking flights against a keep-out; nothing is sent",
      right = Right.WATCH)
  record CheckKeepOut(String id, boolean checked, @Acting String officer)
      implements KeepOutRequest {}
}
