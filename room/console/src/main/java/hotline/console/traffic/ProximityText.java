package hotline.console.traffic;

import hotline.alarms.ProximityItems;
import hotline.api.view.FlightViews;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.page.AlarmShapes;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.Option;
import hotline.console.page.PageContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats area proximity warnings for the pages. */
public final class ProximityText {
  private static final int LISTED_WARNINGS_MAX = 100;
  private static final int FLIGHT_OPTIONS_MAX = 200;
  private static final int NAMED_EXCLUSIONS_MAX = 5;

  private ProximityText() {}

  public static Html flightLabel(PageContext page, Warning warning) {
    return page.localise(ProximityItems.flightLabel(warning));
  }

  /**
   * Returns the first intruders that may be the flight's own aircraft. One that has a strip is
   * known to be another of ours.
   */
  public static List<TrafficViews.Aircraft> unidentifiedAircraft(Warning warning) {
    return warning.aircraft().stream()
        .map(ProximityViews.Intruder::aircraft)
        .filter(each -> !each.own())
        .limit(2)
        .toList();
  }

  /** Returns the address of the flight's form for its aircraft, filled in with an intruder. */
  public static String identifyUrl(Warning warning, TrafficViews.Aircraft aircraft) {
    return "/notices/"
        + warning.entity()
        + "?aircraft="
        + URLEncoder.encode(aircraft.id(), StandardCharsets.UTF_8)
        + "#nc";
  }

  private static Html formatFlightName(@Nullable String label, String reference) {
    return Format.isolateValue(label == null ? reference : label + " " + reference);
  }

  public static Html stateLabel(PageContext page, Warning warning) {
    if (warning.contactLost() != null) {
      return AlarmShapes.renderLabelledShape("p2", page.text("traffic.contact-lost"));
    }
    Html word =
        warning.line() == null || warning.state() == AlertState.PAST
            ? page.word("proximity.state", warning.state())
            : page.text(
                warning.state() == AlertState.CURRENT
                    ? "boundary.state.across"
                    : "boundary.state.towards",
                Format.userText(warning.line()));
    return warning.state() == AlertState.PAST ? word : AlarmShapes.renderLabelledShape("p2", word);
  }

  /** Returns the warnings for the traffic page, the past ones last. */
  public static List<Warning> warningsToList(PageContext page) {
    return page.api().proximity().proximityWarnings(true).stream()
        .sorted(Comparator.comparing(each -> each.state() == AlertState.PAST))
        .limit(LISTED_WARNINGS_MAX)
        .toList();
  }

  /** Returns this party's next flights, for which the warning can be switched off in advance. */
  public static List<Option> ownFlightOptions(PageContext page) {
    return page.upcomingNotices()
        .filter(FlightViews.Notice::own)
        .limit(FLIGHT_OPTIONS_MAX)
        .map(each -> new Option(each.entity(), formatFlightName(each.label(), each.reference())))
        .toList();
  }

  /** Returns the reminder that the warning is switched off. */
  public static Html exclusionReminder(
      PageContext page, List<ProximityViews.Exclusion> exclusions) {
    Stream<String> names =
        exclusions.stream().limit(NAMED_EXCLUSIONS_MAX).map(ProximityViews.Exclusion::name);
    Stream<String> more =
        exclusions.size() > NAMED_EXCLUSIONS_MAX ? Stream.of("…") : Stream.empty();
    return page.text("proximity.excluded", Stream.concat(names, more).toList());
  }
}
