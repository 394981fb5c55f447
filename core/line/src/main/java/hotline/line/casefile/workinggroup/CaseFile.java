package hotline.line.casefile.workinggroup;

import hotline.line.casefile.ClosingStatus;
import hotline.line.casefile.DueAction;
import hotline.line.casefile.Motion;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The contents of a working group case at one point in the record.
 *
 * @param agenda the agenda items, in order
 * @param agreed the facts and proposals that all required parties have signed
 * @param differing the facts and proposals that are open, vetoed or retracted
 * @param minutes all minutes, agreed or not, in record order
 * @param next the next meeting, according to the latest open or agreed minutes that specify one
 * @param closings which parties have closed the case
 * @param handOffs the messages that duty posts have referred to this case
 */
public record CaseFile(
    Case opened,
    List<AgendaItem> agenda,
    List<Motion> agreed,
    List<Motion> differing,
    List<Motion> minutes,
    Optional<Meeting> next,
    List<DueAction> dues,
    ClosingStatus closings,
    List<HandOff> handOffs) {
  public CaseFile {
    agenda = List.copyOf(agenda);
    agreed = List.copyOf(agreed);
    differing = List.copyOf(differing);
    minutes = List.copyOf(minutes);
    dues = List.copyOf(dues);
    handOffs = List.copyOf(handOffs);
  }

  /**
   * An item of the agenda.
   *
   * @param positions each party's positions on the item, oldest first
   */
  public record AgendaItem(String text, SortedMap<String, List<AgendaPosition>> positions) {
    public AgendaItem {
      positions = Collections.unmodifiableSortedMap(new TreeMap<>(positions));
    }

    /** Returns the latest position that a party has stated on this agenda item. */
    public Optional<AgendaPosition> latestPositionOf(String party) {
      return Optional.ofNullable(positions.get(party)).map(List::getLast);
    }
  }

  /**
   * The next meeting of the working group on a case.
   *
   * @param agreed whether all required parties have signed the minutes that set this meeting
   */
  public record Meeting(long timeUs, boolean agreed) {}
}
