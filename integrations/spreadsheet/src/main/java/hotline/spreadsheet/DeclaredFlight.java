package hotline.spreadsheet;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.FieldReader;
import hotline.api.input.SortieText;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of this party's flights, with which the rows of a sheet are compared.
 *
 * @param notice the recorded notice, or null if the flight has ended or is not recorded yet
 * @param queued whether a version of the notice is waiting to be recorded
 * @param imported the row from which the flight was last declared or amended, or null if the flight
 *     was never imported
 * @param amendedByHand whether an officer has entered other volumes since the last import
 * @param movedFeet the total change of level since the volumes were last entered or imported
 * @param movedSeconds the total shift in time since the volumes were last entered or imported
 * @param isBroad whether the latest version, which may have ended, is broad
 * @param entered the flight as it was entered, if it is a route whose text still denotes it
 */
public record DeclaredFlight(
    String entity,
    String reference,
    FlightViews.@Nullable Notice notice,
    boolean queued,
    @Nullable FlightRow imported,
    boolean amendedByHand,
    long movedFeet,
    long movedSeconds,
    boolean isBroad,
    @Nullable EnteredFlight entered) {
  /** Returns the flight as it was entered, if it is a sortie that still has its legs. */
  @Nullable EnteredFlight sortie() {
    return entered == null || entered.sortie() == null ? null : entered;
  }

  /** Returns whether a route begins or ends at an airfield without a take-off or a landing. */
  boolean lacksClimb(InputReader input) {
    if (entered == null) {
      return false;
    }
    return entered.sortie() == null
        ? Stream.of(path(entered).getFirst(), path(entered).getLast()).anyMatch(input::isAirfield)
        : SortieText.parse(List.of(entered.where())).rows().stream()
            .anyMatch(row -> row.find(SortieText.Item.AIRBORNE).isPresent());
  }

  private static List<Position> path(EnteredFlight route) {
    List<Long> latLng = route.routeLatLng();
    return IntStream.range(0, latLng.size() / 2)
        .mapToObj(i -> new Position(latLng.get(2 * i), latLng.get(2 * i + 1)))
        .toList();
  }

  boolean hasEnded() {
    return notice == null && !queued;
  }

  boolean wasMoved() {
    return movedFeet != 0 || movedSeconds != 0;
  }

  int version() {
    return notice == null ? 0 : notice.version();
  }

  List<String> release() {
    return notice == null ? List.of() : notice.release();
  }

  String label() {
    return notice == null
        ? Objects.requireNonNull(imported).label()
        : Objects.requireNonNullElse(notice.label(), "");
  }

  String ref() {
    return imported == null || imported.ref().isEmpty() ? reference : imported.ref();
  }

  /** Returns the date under which the flight was imported, or else the UTC date of its start. */
  LocalDate date() {
    return imported != null
        ? imported.date()
        : LocalDate.ofInstant(Objects.requireNonNull(notice).start(), ZoneOffset.UTC);
  }

  /**
   * Returns whether the flight was entered or amended by hand in a form that no spreadsheet row can
   * describe exactly. The row from {@link #current} is then only an enclosing approximation.
   */
  boolean isEnclosedByItsRow(InputReader input) {
    return notice != null
        && entered == null
        && (imported == null || amendedByHand || imported.hasSortieText())
        && EnteredVolumes.describe(notice.flownVolumes(), input)
            .filter(EnteredVolumes::isExact)
            .isEmpty();
  }

  /**
   * Returns whether the flight is where a row's places now are. The row from which it was imported
   * is elsewhere once one of its named points has been corrected.
   */
  boolean liesAt(FlightRow row, InputReader input) {
    if (notice == null || notice.flownVolumes().isEmpty()) {
      return true;
    }
    if (entered != null && row.route()) {
      return Set.copyOf(row.path(input)).equals(Set.copyOf(path(entered)));
    }
    List<Footprint> flown =
        notice.flownVolumes().stream()
            .map(FieldReader::toExactRequestVolume)
            .map(each -> input.footprint(each.outline(), each.radius()))
            .toList();
    Footprint area = row.route() ? null : input.footprint(row.points(), row.radius());
    if (area instanceof Circle) {
      return flown.contains(area);
    }
    // The node widens a route into a corridor, and enlarges an outline that has long edges.
    return (area instanceof Outline outline ? outline.vertices() : row.path(input))
        .stream()
            .allMatch(point ->
                flown.stream().anyMatch(each -> each.equals(area) || each.contains(point)));
  }

  /**
   * Returns the flight's current declaration as a spreadsheet row, or empty if the flight has no
   * recorded volumes or they cannot be expressed as one row.
   */
  Optional<FlightRow> current(InputReader input) {
    if (notice == null || notice.flownVolumes().isEmpty()) {
      return Optional.empty();
    }
    if (entered != null && entered.sortie() != null) {
      return Optional.of(FlightRow.ofSortie(ref(), date(), label(), notice.category(), entered));
    }
    if (entered != null && (imported == null || amendedByHand || imported.hasSortieText())) {
      return Optional.of(
          new FlightRow(
              ref(),
              date(),
              label(),
              notice.category(),
              path(entered).stream().map(TypedPosition::write).toList(),
              true,
              "",
              entered.levels().getFirst(),
              entered.levels().getLast(),
              entered.start().truncatedTo(ChronoUnit.SECONDS),
              entered.end().truncatedTo(ChronoUnit.SECONDS)));
    }
    if (imported == null || amendedByHand || imported.hasSortieText()) {
      String category = notice.category();
      return EnteredVolumes.describe(notice.flownVolumes(), input)
          .map(each ->
              new FlightRow(
                  ref(),
                  date(),
                  label(),
                  category,
                  each.points(),
                  each.route(),
                  each.radius(),
                  each.floor(),
                  each.ceiling(),
                  each.start(),
                  each.end()));
    }
    FlightViews.Volume first = notice.flownVolumes().getFirst();
    Datum datum = first.band().datum();
    // A corridor has its own floor everywhere but near an airfield.
    String floor =
        FieldReader.formatLevel(
            datum,
            notice.flownVolumes().stream().mapToLong(v -> v.band().floor()).max().orElseThrow());
    String ceiling =
        FieldReader.formatLevel(
            datum,
            notice.flownVolumes().stream().mapToLong(v -> v.band().ceiling()).max().orElseThrow());
    if (entered != null) {
      // The volumes of a route include its tolerances, which the row must not add a second time.
      floor = entered.levels().getFirst();
      ceiling = entered.levels().getLast();
    } else if (first.path() != null) {
      long level = input.pathPoint(first.path().getFirst(), input.nowUs()).point().height();
      floor = FieldReader.formatLevel(datum, level);
      ceiling = floor;
    }
    return Optional.of(
        new FlightRow(
            ref(),
            date(),
            label(),
            imported.category(),
            imported.points(),
            imported.route(),
            imported.radius(),
            movedFeet == 0 ? imported.floor() : floor,
            movedFeet == 0 ? imported.ceiling() : ceiling,
            imported.start().plusSeconds(movedSeconds),
            imported.end().plusSeconds(movedSeconds)));
  }
}
