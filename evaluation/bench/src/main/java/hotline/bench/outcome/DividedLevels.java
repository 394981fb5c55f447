package hotline.bench.outcome;

import hotline.airspace.Cells;
import hotline.airspace.LevelTable;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.line.party.PartyTerms;
import hotline.line.sheet.LevelPattern;
import hotline.line.sheet.Sheet;
import hotline.line.sheet.SheetResult;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.planner.CruisingLevel;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Divides the levels over a recording with the product's pattern of alternate pairs, and puts the
 * level legs of flights at their party's levels. This class is thread-safe.
 */
final class DividedLevels {
  /** The default terms, under which all levels are shared. */
  static final Terms UNDIVIDED = defaultTerms(List.of());

  private static final int LOWEST_FT = 20_000;
  private static final int HIGHEST_FT = 41_000;

  /** A level leg stays this near to a whole level for at least this long. */
  private static final int LEVEL_TOLERANCE_FT = 200;

  private static final int LEVEL_DURATION_MIN_S = 60;

  /** A level leg, with its recorded level and the party's level that replaces it. */
  private record Leg(int fromS, int toS, double recordedFt, double ownFt) {
    boolean isMoved() {
      return ownFt != recordedFt;
    }
  }

  private record Key(int flight, String party) {}

  final Terms terms;
  private final LevelAllocation allocation;
  private final Map<Key, RecordedFlight> levelled = new ConcurrentHashMap<>();

  DividedLevels(List<RecordedFlight> flights) {
    List<Position> ends =
        flights.stream()
            .map(RecordedFlight::path)
            .flatMap(
                each -> Stream.of(each.positionAt(0, 0, 0), each.positionAt(each.endS(), 0, 0)))
            .toList();
    var lat = ends.stream().mapToDouble(each -> each.latNanodegrees() / 1e9).summaryStatistics();
    var lng = ends.stream().mapToDouble(each -> each.lngNanodegrees() / 1e9).summaryStatistics();
    List<Position> corners =
        List.of(
            Position.ofDegrees(lat.getMin() - 1, lng.getMin() - 1),
            Position.ofDegrees(lat.getMin() - 1, lng.getMax() + 1),
            Position.ofDegrees(lat.getMax() + 1, lng.getMax() + 1),
            Position.ofDegrees(lat.getMax() + 1, lng.getMin() - 1));
    var area = new Zone("area", "Area", Cells.covering(new Outline(corners), 10, 16), corners);
    String pattern = "alternate = FL%d-%d = area".formatted(LOWEST_FT / 100, HIGHEST_FT / 100);
    SheetResult drafted =
        Sheet.forFirstTerms(defaultTerms(List.of(area)))
            .buildTerms(
                Map.of(
                    LevelPattern.FIELD,
                    List.of(pattern),
                    NonRvsmZone.FIELD,
                    List.of(NonRvsmZone.APPROVED)),
                0);
    if (!(drafted instanceof SheetResult.Valid(Terms divided))) {
      throw new IllegalArgumentException("the levels cannot be divided: " + drafted);
    }
    terms = divided;
    allocation = LevelAllocation.of(terms);
  }

  private static Terms defaultTerms(List<Zone> zones) {
    return TermsDefaults.firstTerms(
        "north", List.of(party("north"), party("south")), List.of("transit"), zones, List.of());
  }

  private static PartyTerms party(String name) {
    return new PartyTerms(
        name,
        key(name + "/root"),
        List.of(new PartyTerms.NodeKey("node", key(name + "/node"))),
        key(name + "/log"),
        key(name + "/outcomes"),
        key(name + "/cosigner"),
        List.of("duty"));
  }

  private static PublicKey key(String name) {
    return SigningKey.fromSeed(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), 32))
        .publicKey();
  }

  /**
   * Returns a flight whose level legs are at the nearest of the party's levels for their direction.
   * It is the same instance if no leg moves.
   */
  RecordedFlight atOwnLevels(RecordedFlight flight, String party) {
    return levelled.computeIfAbsent(
        new Key(flight.number(), party),
        _ -> {
          List<Leg> legs = legsOf(flight.path(), party);
          return legs.stream().anyMatch(Leg::isMoved)
              ? new RecordedFlight(
                  flight.number(),
                  flight.path().following(targetsOf(flight.path(), legs)),
                  flight.tolerances())
              : flight;
        });
  }

  private List<Leg> legsOf(FlownPath path, String party) {
    List<Leg> legs = new ArrayList<>();
    for (int fromS = 0; fromS < path.endS(); ) {
      double levelFt = 1_000 * Math.rint(path.feetAt(fromS) / 1_000);
      int toS = fromS;
      while (toS <= path.endS() && Math.abs(path.feetAt(toS) - levelFt) <= LEVEL_TOLERANCE_FT) {
        toS++;
      }
      if (toS - fromS >= LEVEL_DURATION_MIN_S) {
        Position from = path.positionAt(fromS, 0, 0);
        legs.add(
            new Leg(
                fromS,
                toS,
                levelFt,
                ownLevel(party, levelFt, from, path.positionAt(toS - 1, 0, 0))));
      }
      fromS = Math.max(toS, fromS + 1);
    }
    return legs;
  }

  private double ownLevel(String party, double levelFt, Position from, Position to) {
    if (levelFt < LOWEST_FT || levelFt > HIGHEST_FT) {
      return levelFt;
    }
    var direction = CruisingLevel.Direction.between(from, to);
    return allocation.bandsAt(party, from).stream()
        .flatMap(band -> LongStream.of(band.floorFt(), band.ceilingFt()).boxed())
        .filter(each -> !new CruisingLevel(each, direction).isOpposedAfter(0, LevelTable.WITH_RVSM))
        .min(Comparator.comparingDouble(each -> Math.abs(each - levelFt)))
        .orElseThrow()
        .doubleValue();
  }

  /**
   * Returns the height for which the pilot aims in each second. A climb or descent stays as it was
   * recorded, but does not go beyond the new levels of the legs that it joins.
   */
  private static double[] targetsOf(FlownPath path, List<Leg> legs) {
    var targets = new double[(int) path.endS() + 1];
    Arrays.setAll(targets, path::feetAt);
    for (int i = 0; i <= legs.size(); i++) {
      Leg before = legs.get(Math.max(0, i - 1));
      Leg after = legs.get(Math.min(i, legs.size() - 1));
      int fromS = i == 0 ? 0 : before.toS;
      int toS = i == legs.size() ? targets.length : after.fromS;
      double oneFt = i == 0 ? beyond(after, path.feetAt(0)) : before.ownFt;
      double otherFt = i == legs.size() ? beyond(before, path.feetAt(path.endS())) : after.ownFt;
      for (int atS = fromS; atS < toS && (before.isMoved() || after.isMoved()); atS++) {
        targets[atS] = Math.clamp(targets[atS], Math.min(oneFt, otherFt), Math.max(oneFt, otherFt));
      }
    }
    for (Leg leg : legs) {
      for (int atS = leg.fromS; atS < leg.toS; atS++) {
        targets[atS] += leg.ownFt - leg.recordedFt;
      }
    }
    return targets;
  }

  /** Returns an unlimited height on the side of a leg on which the recording begins or ends. */
  private static double beyond(Leg leg, double edgeFt) {
    return Math.copySign(Double.POSITIVE_INFINITY, edgeFt - leg.recordedFt);
  }
}
