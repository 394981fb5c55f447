package hotline.console.conflict;

import hotline.alarms.SpokenTimes;
import hotline.alarms.TitleNames;
import hotline.api.view.ArrangementViews.ArrangementRegion;
import hotline.api.view.ArrangementViews.PilotReminder;
import hotline.api.view.FlightViews.Conflict;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.present.LevelText;
import hotline.console.present.PlaceName;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes an arrangement to an officer and to a pilot, and links to its form. */
public final class ArrangementPhrases {

  private static final long NAUTICAL_MILE_MM = 1_852_000;

  private ArrangementPhrases() {}

  /** Returns the address of the form with which an arrangement is proposed. */
  public static String formUrl(Conflict conflict) {
    return "/arrange/" + conflict.reference();
  }

  /** Returns the open conflict that the form concerns, even if an amendment has renamed it. */
  public static Optional<Conflict> conflictOfForm(PageContext page, String reference) {
    List<String> halves = halvesOf(reference);
    return page.activeConflicts()
        .filter(each -> halves.equals(halvesOf(each.reference())))
        .findFirst();
  }

  private static List<String> halvesOf(String reference) {
    return Stream.of(reference.split("-", -1)).sorted().toList();
  }

  /** Returns the place, the band and the period of an arrangement. */
  public static Html region(PageContext page, ArrangementRegion region) {
    return page.text(
        "arrangement.region",
        region.radiusMm() / NAUTICAL_MILE_MM,
        PlaceName.of(page, region.centre()),
        Format.isolateValue(LevelText.flyable(page, region.band(), region.centre())),
        Format.periodHtml(region.start(), region.end(), page.now()));
  }

  /** Returns the words that are read out to the pilot. Their area contains the agreed one. */
  public static Sentence forPilot(PageContext page, PilotReminder reminder) {
    ArrangementRegion region = reminder.arrangement().region();
    return Sentence.of(
        "arrangement.pilot",
        new TitleNames.Identifier(reminder.name()),
        page.api()
            .fieldReader()
            .placeReader()
            .areaWording()
            .describeCircle(
                region.centre().latNanodegrees(),
                region.centre().lngNanodegrees(),
                region.radiusMm()),
        SpokenTimes.of(region.start(), page.now()),
        SpokenTimes.of(region.end().plusSeconds(59), page.now()),
        reminder.arrangement().instruction());
  }

  /** Formats a time for a field of the form. The node takes its date from the conflict. */
  public static String typedTime(Instant time) {
    return LocalTime.ofInstant(time, ZoneOffset.UTC) + "Z";
  }
}
