package hotline.console.incident;

import hotline.api.input.FamiliarNotation;
import hotline.api.view.FlightViews;
import hotline.api.view.casefile.CaseViews;
import hotline.console.page.PageContext;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fills the form for a claim of a breach with the facts of an incident. The party is left to the
 * officer.
 */
public final class BreachPresets {
  private BreachPresets() {}

  /** Returns the values by field, which are empty unless the page's address names an incident. */
  public static Map<String, String> of(PageContext page) {
    return Optional.of(page.request().queryParameter("incident"))
        .filter(each -> !each.isEmpty())
        .flatMap(page.view().incidents()::incident)
        .map(BreachPresets::of)
        .orElse(Map.of());
  }

  private static Map<String, String> of(CaseViews.Incident incident) {
    Map<String, String> values = new HashMap<>();
    values.put("track", "The aircraft of the incident " + incident.reference());
    values.put("from", incident.from().truncatedTo(ChronoUnit.SECONDS).toString());
    values.put("to", incident.to().truncatedTo(ChronoUnit.SECONDS).toString());
    FlightViews.Place place = incident.place();
    if (place != null) {
      values.put("position", FamiliarNotation.of(FlightViews.toTypedPosition(place)));
    }
    FlightViews.Band band = incident.band();
    if (band != null) {
      values.put("floor", FamiliarNotation.of(FlightViews.toTypedHeight(band, band.floor())));
      values.put("ceiling", FamiliarNotation.of(FlightViews.toTypedHeight(band, band.ceiling())));
    }
    incident.accounts().stream()
        .filter(CaseViews.Account::own)
        .flatMap(each -> Stream.ofNullable(each.words()))
        .forEach(words -> values.put("words", words.replace(CaseViews.GENERATED_ACCOUNT_NOTE, "")));
    return values;
  }
}
