package hotline.console.map;

import hotline.alarms.KeepOutTitles;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews.KeepOut;
import hotline.api.view.KeepOutViews.KeepOutArea;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.KeepOutViews.KeepOutEffect;
import hotline.api.view.KeepOutViews.KeepOutPeriod;
import hotline.console.page.PageContext;
import hotline.console.present.KeepOutPhrases;
import java.util.Comparator;
import java.util.List;

/**
 * A keep-out in {@link MapData}. It is selected under the key of its message.
 *
 * @param checked false if flights are deliberately not checked against it, so that it is drawn
 *     faintly
 * @param unanswered whether this party has yet to answer it, so that the map moves to show it
 * @param rings the outline of each of its volumes
 * @param flights the selection keys of the first flights that it affects
 */
record KeepOutFigure(
    String key,
    String name,
    boolean own,
    String side,
    String words,
    String levels,
    String period,
    long start,
    long end,
    boolean checked,
    boolean unanswered,
    List<List<Long>> rings,
    List<String> flights,
    String address) {

  private static final int FIGURES_MAX = 100;

  /** The corridors of more flights would hide the area. */
  static final int SELECTED_FLIGHTS_MAX = 6;

  /** Returns the keep-outs whose period is not over, the checked ones first. */
  static List<KeepOutFigure> listFor(PageContext page) {
    return page.keepOuts().stream()
        .filter(each -> each.period() != KeepOutPeriod.OVER)
        .sorted(Comparator.comparing(each -> !isChecked(each)))
        .limit(FIGURES_MAX)
        .map(each -> of(page, each))
        .toList();
  }

  private static boolean isChecked(KeepOut keepOut) {
    return keepOut.check() != KeepOutCheck.STOPPED && keepOut.check() != KeepOutCheck.TOO_MANY;
  }

  private static boolean isUnanswered(KeepOut keepOut) {
    var message = keepOut.message();
    return !keepOut.own() && message != null && message.delivery().answered() == null;
  }

  private static KeepOutFigure of(PageContext page, KeepOut keepOut) {
    KeepOutArea area = keepOut.area();

    FlightViews.Volume first = keepOut.volumes().getFirst();
    return new KeepOutFigure(
        "message:" + keepOut.id(),
        nameOf(keepOut.from(), keepOut.own(), area),
        keepOut.own(),
        page.partyStyleCode(keepOut.from()),
        MapData.displayText(KeepOutPhrases.inOneLine(area, page.now())),
        MapData.displayText(area.label().levels()),
        MapData.displayText(KeepOutPhrases.period(area, page.now())),
        first.start().toEpochMilli(),
        first.end().toEpochMilli(),
        isChecked(keepOut),
        isUnanswered(keepOut),
        Outlines.of(keepOut.volumes()),
        affectedEntities(keepOut).stream().map(FlightShape::selectionKey).toList(),
        keepOut.message() == null ? "" : page.messageUrl(keepOut.id()));
  }

  static String nameOf(String sender, boolean own, KeepOutArea area) {
    return MapData.displayText(KeepOutTitles.of(sender, own, area.label()));
  }

  /** Returns the first flights that a keep-out affects, which are drawn with it. */
  static List<String> affectedEntities(KeepOut keepOut) {
    KeepOutEffect effect = keepOut.affected();
    return effect == null
        ? List.of()
        : effect.flights().stream().limit(SELECTED_FLIGHTS_MAX).map(each -> each.entity()).toList();
  }
}
