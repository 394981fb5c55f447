package hotline.console.notice;

import hotline.api.input.PlaceNames;
import hotline.api.input.SortieText;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.ImportViews.RowPlace;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.present.RouteName;
import hotline.console.present.SortieLegs;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes an item of an import: briefly for its line in the table, and fully as it was read. */
public record ImportRowText(PageContext page, ImportRow row) {
  private static final Pattern FLIGHT_LEVELS = Pattern.compile("FL(\\d+)–FL(\\d+)");
  private static final Pattern ALTITUDES =
      Pattern.compile("(?:([\\d,]+) ?ft AMSL–)?([\\d,]+) ?ft AMSL");

  /** One line of an item as it was read. The time is empty if the line has none. */
  public record Step(String time, Sentence text) {}

  /** Returns the period or, if only that is known, the start. The heading says that it is UTC. */
  public String times() {
    Instant start = row.item().from() == null ? row.details().start() : row.item().from();
    Instant end = row.item().until();
    if (start == null) {
      return "";
    }
    String from = Format.timeToTheMinute(start, page.now()).replaceFirst("Z$", "");
    if (end == null) {
      return from;
    }
    return Duration.between(start, end).toDays() == 0
        ? from + "–" + SortieLegs.minuteOf(end)
        : Format.periodText(start, end, page.now()).replaceFirst("Z$", "");
  }

  public Sentence route() {
    EnteredFlight route = row.details().route();
    if (route != null) {
      return RouteName.of(page, route);
    }
    if (!row.item().outlines().isEmpty()) {
      return RouteName.ofArea(page, row.item().outlines().getFirst());
    }
    List<RowPlace> places = row.details().places();
    if (places.size() < 2) {
      return places.isEmpty() ? Sentence.EMPTY : nameOf(places.getFirst());
    }
    Optional<RowPlace> orbit = places.stream().filter(RowPlace::isOrbit).findFirst();
    if (orbit.isPresent()) {
      return Sentence.of("route.orbit.at", nameOf(orbit.get()));
    }
    return places.getFirst().name().equals(places.getLast().name())
        ? Sentence.of("route.and-back", nameOf(places.get(places.size() / 2)))
        : Sentence.of("route.ends", nameOf(places.getFirst()), nameOf(places.getLast()));
  }

  private Sentence nameOf(RowPlace place) {
    return Optional.of(place.latLng())
        .filter(at -> !at.isEmpty())
        .flatMap(at ->
            page.api().fieldReader().placeNames().find(place.name(), at.getFirst(), at.getLast()))
        .map(PlaceNames::shorten)
        .orElse(Sentence.verbatim(place.name()));
  }

  /** Returns the lowest and the highest level, as in {@code FL140–150} and {@code 4500–5500 ft}. */
  public Sentence levels() {
    EnteredFlight route = row.details().route();
    NoticeRequest.Declare declare = row.item().declare();
    if (route != null) {
      return shorten(route.levels());
    }
    if (declare != null) {
      return Sentence.join(
          "; ",
          declare.volumes().stream()
              .map(each -> shorten(List.of(each.floor(), each.ceiling())))
              .distinct()
              .toList());
    }
    List<RowPlace> places = row.details().places();
    return Stream.concat(places.stream().filter(RowPlace::isOrbit), places.stream())
        .map(RowPlace::level)
        .filter(level -> !level.isEmpty())
        .findFirst()
        .map(level -> shorten(SortieText.limitsOf(level)))
        .orElse(row.item().heights());
  }

  private static Sentence shorten(List<String> limits) {
    String range = String.join("–", limits.stream().distinct().toList());
    Matcher altitudes = ALTITUDES.matcher(range);
    if (altitudes.matches()) {
      return Sentence.verbatim(
          (altitudes.group(1) == null ? "" : altitudes.group(1) + "–")
              + altitudes.group(2)
              + " ft");
    }
    return Sentence.verbatim(FLIGHT_LEVELS.matcher(range).replaceFirst("FL$1–$2"));
  }

  /** Returns where the item stands in its file, its category, and whether it is exact or broad. */
  public Sentence origin() {
    ImportItem item = row.item();
    List<Object> parts = new ArrayList<>();
    parts.add(
        item.row() == null
            ? Sentence.of("import.item", item.number(), item.line())
            : item.row().cell());
    if (item.declare() != null) {
      parts.add(item.declare().category());
      parts.add(Sentence.displayNameOf("broad.choice", BroadText.choiceOf(item.declare())));
    }
    return Sentence.join(" · ", parts);
  }

  /** Returns the legs of a sortie, or else the shape, the heights and the period of the item. */
  public List<Step> steps() {
    EnteredFlight route = row.details().route();
    if (route != null && route.sortie() != null) {
      return stepsOf(route, route.sortie());
    }
    ImportItem item = row.item();
    List<Sentence> lines = new ArrayList<>();
    if (item.row() != null) {
      lines.add(Sentence.verbatim(item.row().place()));
      List<String> names = row.details().places().stream().map(RowPlace::name).toList();
      lines.add(Sentence.verbatim(String.join(" → ", names)));
    } else if (item.declare() != null) {
      List<NoticeRequest.Volume> volumes = item.declare().volumes();
      NoticeRequest.Volume first = volumes.getFirst();
      lines.add(
          first.radius() == null
              ? Sentence.of("import.corners", first.outline().size(), first.outline().getFirst())
              : Sentence.of("import.circle", first.radius(), first.outline().getFirst()));
      if (volumes.size() > 1) {
        lines.add(Sentence.of("import.more-parts", volumes.size() - 1));
      }
    }
    lines.add(item.heights());
    if (item.from() != null && item.until() != null) {
      lines.add(Sentence.of("import.range", item.from(), item.until()));
    }
    return lines.stream().filter(it -> !it.isEmpty()).map(it -> new Step("", it)).toList();
  }

  private List<Step> stepsOf(EnteredFlight route, EnteredSortie sortie) {
    List<Step> steps = new ArrayList<>();
    Leg first = sortie.legs().getFirst();
    if (first.kind() == Kind.TRANSIT) {
      steps.add(
          stepOf(first, Sentence.of("review.step.start", placeOf(route, sortie.origin(), 0))));
    }
    String speed = "";
    for (Leg leg : sortie.legs()) {
      Sentence place = placeOf(route, leg.place(), leg.row());
      Duration duration = Duration.between(leg.span().start(), leg.span().end());
      String level = leg.level().replace('-', '–');
      List<Object> parts =
          switch (leg.kind()) {
            case TAKE_OFF -> List.of(Sentence.of("review.step.take-off", place), leg.detail());
            case TRANSIT ->
                List.of(
                    Sentence.of("review.step.transit", place),
                    level,
                    leg.detail().equals(speed) ? "" : leg.detail());
            case STAY ->
                List.of(Sentence.of("review.step.stay", place), duration, leg.detail(), level);
            case LANDING ->
                List.of(
                    Sentence.of("review.step.land", place),
                    leg.detail(),
                    duration.isZero() ? "" : Sentence.of("review.step.stop", duration));
          };
      speed = leg.kind() == Kind.TRANSIT ? leg.detail() : speed;
      steps.add(stepOf(leg, Sentence.join(", ", parts)));
    }
    return steps;
  }

  private static Step stepOf(Leg leg, Sentence text) {
    return new Step(SortieLegs.minuteOf(leg.span().start()), text);
  }

  /**
   * Returns a place as it was entered. A code or a position is followed by its name. A town is
   * followed by its country, because a village that is not known may have a namesake abroad.
   */
  private Sentence placeOf(EnteredFlight route, String entered, int point) {
    PlaceNames names = page.api().fieldReader().placeNames();
    long lat = route.routeLatLng().get(2 * point);
    long lng = route.routeLatLng().get(2 * point + 1);
    return names
        .find(lat, lng)
        .flatMap(name ->
            entered.regionMatches(true, 0, name.toString(), 0, name.length())
                ? names
                    .countryAt(lat, lng)
                    .filter(_ -> !entered.contains(","))
                    .map(Sentence::verbatim)
                : Optional.of(name))
        .map(name -> Sentence.of("review.place", entered, name))
        .orElse(Sentence.verbatim(entered));
  }
}
