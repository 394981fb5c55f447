package hotline.spreadsheet;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.spreadsheet.layout.Term;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A row whose route has neither brackets nor a radius, and so can be a leg of a rotation.
 *
 * @param names the place of each point of the path, as the notation of a sortie can hold it
 * @param mayBeOnGround whether the sheet suggests that the ends are strips, by naming them in the
 *     columns From and To, or by headings such as ETD
 */
record RowLeg(
    RowReader source,
    FlightRow flight,
    List<Position> path,
    List<String> names,
    boolean leavesAirfield,
    boolean reachesAirfield,
    boolean mayBeOnGround) {
  /** Three decimals are omitted, because they could be read as thousands. */
  private static final List<Integer> SPEED_DECIMALS = List.of(0, 1, 2, 4);

  /** Returns the leg of a row, or empty if the row has an error or is another kind of flight. */
  static Optional<RowLeg> of(RowReader row, InputReader input) {
    FlightRow flight = row.flight;
    if (flight == null || !row.faults.isEmpty() || !flight.isPlainRoute()) {
      return Optional.empty();
    }
    List<Position> path = flight.path(input);
    List<String> typed = TypedRoute.pointNames(flight.points(), input);
    return Optional.of(
        new RowLeg(
            row,
            flight,
            path,
            IntStream.range(0, path.size())
                .mapToObj(i -> nameOf(typed.get(i).strip(), path.get(i), input))
                .toList(),
            input.isAirfield(path.getFirst()),
            input.isAirfield(path.getLast()),
            suggestsGround(row.cells)));
  }

  private static String nameOf(String name, Position position, InputReader input) {
    boolean isOneEntry =
        Typed.of(() -> SortieText.placesIn(name)).equals(new Typed.Value<>(List.of(name)))
            && Typed.of(() -> input.position(name)).equals(new Typed.Value<>(position));
    return isOneEntry ? name : TypedPosition.write(position);
  }

  private static boolean suggestsGround(RowCells cells) {
    boolean namesEnds =
        Stream.of("from", "to")
            .filter(cells::has)
            .anyMatch(end ->
                Typed.of(() -> InputReader.at(0).position(cells.text(end))).asOptional().isEmpty());
    return namesEnds
        || cells.heading("start").matches("(?i).*\\b(etd|take[- ]?off)\\b.*")
        || Stream.of("start", "from", "from-latitude")
            .map(field -> cells.columns.meaningOf(cells.columns.column(field)).terms())
            .anyMatch(terms -> terms.contains(Term.ORIGIN));
  }

  /** Returns whether this leg leaves from where another has arrived, and not before that. */
  boolean follows(RowLeg previous) {
    return path.getFirst().equals(previous.path.getLast())
        && !flight.start().isBefore(previous.flight.end())
        && flight.category().equals(previous.flight.category());
  }

  /**
   * Writes consecutive legs as one sortie. Its speeds and stops give each take-off and landing the
   * time of its row.
   *
   * @param isOnGround whether the two ends are on the ground even if they are not airfields
   */
  static SortieText join(List<RowLeg> legs, boolean isOnGround) {
    RowLeg first = legs.getFirst();
    Row origin = new Row(first.names.getFirst(), Map.of());
    List<Row> rows = new ArrayList<>();
    rows.add(isOnGround || first.leavesAirfield ? origin.with(Item.TAKE_OFF, "") : origin);
    Instant arrival = first.flight.start();
    for (RowLeg leg : legs) {
      long stopS = Duration.between(arrival, leg.flight.start()).toSeconds();
      if (stopS > 0) {
        String stay = stopS % 60 == 0 ? stopS / 60 + " min" : stopS + " s";
        rows.add(rows.removeLast().with(Item.STAY, stay));
      }
      BigDecimal knots = leg.knots();
      Map<Item, String> items =
          Map.of(
              Item.LEVEL,
              SortieText.levelOf(leg.flight.floor(), leg.flight.ceiling()),
              Item.SPEED,
              knots.toPlainString() + " kt");
      leg.names.stream().skip(1).forEach(name -> rows.add(new Row(name, items)));
      if (isOnGround || leg.reachesAirfield) {
        rows.add(rows.removeLast().with(Item.LAND, ""));
      }
      arrival = arrival.plusSeconds(Math.max(0, stopS) + leg.secondsAt(knots));
    }
    return new SortieText(rows, Map.of());
  }

  /** Returns the speed with the fewest decimals that meets the arrival. */
  private BigDecimal knots() {
    long seconds = Duration.between(flight.start(), flight.end()).toSeconds();
    var exact =
        BigDecimal.valueOf(3_600 * lengthsNm().mapToDouble(it -> it).sum() / (double) seconds);
    List<BigDecimal> rounded =
        SPEED_DECIMALS.stream().map(each -> exact.setScale(each, RoundingMode.HALF_UP)).toList();
    return rounded.stream()
        .filter(each -> each.signum() > 0 && secondsAt(each) == seconds)
        .findFirst()
        .orElse(rounded.getLast());
  }

  /** Returns the time that the node computes, which rounds each straight part to a second. */
  private long secondsAt(BigDecimal knots) {
    return lengthsNm()
        .mapToLong(nm -> Math.max(1, Math.round(3_600 * nm / knots.doubleValue())))
        .sum();
  }

  private Stream<Double> lengthsNm() {
    return IntStream.range(1, path.size())
        .mapToObj(
            i -> (double) path.get(i - 1).distanceMm(path.get(i)) / TypedDistance.NAUTICAL_MILE_MM);
  }
}
