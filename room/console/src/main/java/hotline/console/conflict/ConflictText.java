package hotline.console.conflict;

import hotline.alarms.TitleNames;
import hotline.api.query.IfRecordOpen;
import hotline.api.view.ConflictName;
import hotline.api.view.FlightViews;
import hotline.api.view.FlightViews.Conflict;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.present.LevelText;
import hotline.console.present.PlaceName;
import hotline.console.present.SortieLegs;
import java.time.Instant;
import java.util.Optional;

/** Describes a conflict, for the to-do list, the map, the side view and every table. */
public record ConflictText(PageContext page, Conflict conflict) {
  /** Returns the value of {@code data-select} for a conflict. */
  public static String selectionKey(Conflict conflict) {
    return "conflict:" + conflict.ownEntity() + "." + conflict.otherEntity();
  }

  /**
   * Returns the name of the conflict that has a reference such as {@code C-8ZHAX-CHJGS}, even if it
   * is no longer open. A reference of any other form is returned unchanged.
   */
  public static String nameOf(PageContext page, String reference) {
    return ConflictName.ofReference(reference)
        .map(name -> distinguish(page, name, reference))
        .orElse(reference);
  }

  /**
   * Returns the name that both parties see. If another open conflict has the same name, the
   * reference follows it, so that two conflicts are never presented as one.
   */
  public String name() {
    return distinguish(page, conflict.name(), conflict.reference());
  }

  private static String distinguish(PageContext page, String name, String reference) {
    return page.cache().isSharedConflictName(name) ? name + " (" + reference + ")" : name;
  }

  /** Returns the name and both flights, as in {@code Conflict K472: EWG1YF and South F4VTB}. */
  public Html title() {
    String ours =
        IfRecordOpen.queryOrEmpty(() -> page.view().notices().noticeHeading(conflict.ownEntity()))
            .map(FlightViews.NoticeHeading::name)
            .orElse(conflict.ownReference());
    String theirs = TitleNames.flightOf(conflict.otherParty(), conflict.otherReference());
    return page.text(
        "conflict.title",
        Format.isolateValue(name()),
        Format.isolateValue(ours),
        Format.isolateValue(theirs));
  }

  /** Returns how closely the two flights pass, or else when they are expected to meet, if known. */
  public Html missDistance() {
    return conflict.horizontalMm() == null || conflict.verticalFeet() == null
        ? expectedTime()
        : page.text("conflict.miss-distance", Format.describeClosestApproach(conflict));
  }

  private Html expectedTime() {
    Instant at = conflict.closestAt();
    return at == null
        ? Html.empty()
        : page.text(
            "conflict.expected", Format.isolateValue(SortieLegs.minuteOf(at.plusSeconds(30))));
  }

  /** Returns the levels of the two flights where they meet. */
  public Html levels() {
    return Format.isolateValue(
        conflict.overlapBand().atStandardPressure()
            ? ConflictLevels.text(conflict, page::findNotice)
            : LevelText.flyable(page, conflict.overlapBand(), conflict.place()));
  }

  /**
   * Returns the levels of a conflict that the flight form reports before the flight is declared or
   * amended. Only the other party's flight is examined, because the stored version of this party's
   * flight, if there is one, can be at other levels than those in the form.
   */
  public Html levelsOfDraft() {
    return Format.isolateValue(
        ConflictLevels.text(
            conflict,
            entity ->
                entity.equals(conflict.ownEntity()) ? Optional.empty() : page.findNotice(entity)));
  }

  /** Returns the place, or the reason why it is not known. */
  public Html place() {
    FlightViews.Place place = conflict.place();
    return place == null
        ? page.text("todo.conflict.possible", Format.party(conflict.otherParty()))
        : PlaceName.of(page, place);
  }

  public Html levelsAndPlace() {
    return Html.concat(levels(), Html.text(" · "), place());
  }

  /** Returns the address of the watch page with this conflict selected. */
  public String mapUrl() {
    return "/?view=map&select="
        + selectionKey(conflict)
        + (page.isReplay() ? "&at=" + page.now() : "");
  }
}
