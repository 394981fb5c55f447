package hotline.api.view.casefile;

import hotline.api.view.Views;
import hotline.api.view.casefile.CaseViews.By;
import hotline.api.view.casefile.CaseViews.Closings;
import hotline.api.view.casefile.CaseViews.Due;
import hotline.api.view.casefile.CaseViews.Motion;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Views of the working group's cases. See {@link Views} for the units. */
public final class WorkingGroupViews {
  private WorkingGroupViews() {}

  /** The summary of a working group case, as shown in a list of cases. */
  public record CaseLine(
      String reference,
      By by,
      String title,
      int agreed,
      int open,
      @Nullable Instant next,
      int overdue,
      boolean closed) {}

  /**
   * A case of the working group.
   *
   * @param agreed the motions that all parties have signed
   * @param differing the motions that are not agreed
   * @param minutes the minutes, newest first
   */
  public record Case(
      String reference,
      By by,
      String seat,
      String title,
      List<AgendaItem> agenda,
      List<Motion> agreed,
      List<Motion> differing,
      List<Motion> minutes,
      List<Due> dues,
      List<HandedOff> handedOff,
      List<String> refers,
      @Nullable Instant next,
      Closings closings) {}

  /** An item on the agenda of a working group case, with each party's latest position on it. */
  public record AgendaItem(int number, String text, List<Position> positions) {}

  /**
   * A party's position on an agenda item. {@code words} is the text of the position, or null if the
   * party has not stated one.
   */
  public record Position(
      String party, boolean own, @Nullable By by, @Nullable String words, @Nullable String seat) {}

  /**
   * A message that an officer referred to the working group, because it is not an operational
   * matter.
   */
  public record HandedOff(By by, String message, String words) {}
}
