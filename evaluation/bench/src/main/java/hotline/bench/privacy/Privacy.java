package hotline.bench.privacy;

import hotline.bench.CompressedTables;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.Granularity;
import hotline.line.terms.TermsDefaults;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import hotline.traffic.TrackPoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Measures how accurately flights can be reconstructed from their notices in the record (see
 * docs/reference/trust.md). It declares two hours of recorded traffic as a node would under the
 * default terms, and repeats the measurement with finer and coarser rounding of the extents.
 */
public final class Privacy {
  private static final long MINUTE_US = 60_000_000;
  private static final long HOUR_US = 60 * MINUTE_US;
  private static final Instant NORTH_HOUR_START = Instant.parse("2018-08-01T09:00:00Z");
  private static final Instant SOUTH_HOUR_START = Instant.parse("2018-08-01T11:00:00Z");

  private record NamedGranularity(String name, Granularity granularity) {}

  private static final List<NamedGranularity> GRANULARITIES =
      List.of(
          new NamedGranularity("finest", new Granularity(13, 128, 1, 1_000, 1)),
          new NamedGranularity("level 13", new Granularity(13, 128, MINUTE_US, 150_000, 500)),
          new NamedGranularity("level 12", new Granularity(12, 64, MINUTE_US, 300_000, 1_000)),
          new NamedGranularity("default", TermsDefaults.GRANULARITY),
          new NamedGranularity("level 9", new Granularity(9, 32, 5 * MINUTE_US, 600_000, 2_000)),
          new NamedGranularity("level 8", new Granularity(8, 16, 15 * MINUTE_US, 1_500_000, 5_000)),
          new NamedGranularity(
              "level 6", new Granularity(6, 8, 60 * MINUTE_US, 3_000_000, 10_000)));

  /** A flight of one of two parties, and its exact volumes. */
  private record DeclaredFlight(
      boolean belongsToNorth, RecordedTrack track, List<ExactVolume> volumes) {}

  private Privacy() {}

  /**
   * Runs the benchmark. Usage: {@code Privacy FILE [levels] [TEMPO]...}, where FILE is a traffic
   * recording in the demo's csv.gz format. With tempos, in flights an hour for each party, it
   * measures {@linkplain BroadDays broad flights} instead. With {@code levels}, these keep their
   * party's levels.
   */
  public static void main(String[] args) throws IOException {
    List<DeclaredFlight> flights = readFlights(Path.of(args[0]));
    if (args.length > 1) {
      List<RecordedTrack> tracks = flights.stream().map(DeclaredFlight::track).toList();
      boolean keepOwnLevels = args[1].equals("levels");
      for (String tempo : List.of(args).subList(keepOwnLevels ? 2 : 1, args.length)) {
        if (keepOwnLevels) {
          BroadDays.measureAtOwnLevels(tracks, Integer.parseInt(tempo));
        } else {
          BroadDays.measure(tracks, Integer.parseInt(tempo), true);
          BroadDays.measure(tracks, Integer.parseInt(tempo), false);
        }
      }
      return;
    }
    System.out.printf(
        Locale.ROOT,
        "%d flights, from two recorded hours shifted to the same start time%n",
        flights.size());
    printLeafCountDisclosure(flights);
    System.out.printf(
        Locale.ROOT,
        "%-9s %7s %7s %7s %7s %8s %8s %8s %7s %7s %7s%n",
        "rounded",
        "aside",
        "p90",
        "where",
        "p90",
        "area",
        "height",
        "start",
        "one",
        "<=5",
        "meets");
    System.out.printf(
        Locale.ROOT,
        "%-9s %7s %7s %7s %7s %8s %8s %8s %7s %7s %7s%n",
        "to",
        "km",
        "km",
        "km",
        "km",
        "km2",
        "ft",
        "s",
        "%",
        "%",
        "each");
    for (NamedGranularity setting : GRANULARITIES) {
      measureEstimateAccuracy(setting, flights);
    }
  }

  private static List<DeclaredFlight> readFlights(Path file) throws IOException {
    RecordedTraffic traffic = CompressedTables.read(file);
    long firstUs = NORTH_HOUR_START.getEpochSecond() * 1_000_000;
    long secondUs = SOUTH_HOUR_START.getEpochSecond() * 1_000_000;
    List<DeclaredFlight> flights = new ArrayList<>();
    addDeclaredFlights(flights, true, traffic.during(firstUs, firstUs + HOUR_US));
    addDeclaredFlights(
        flights,
        false,
        traffic.during(secondUs, secondUs + HOUR_US).stream()
            .map(track -> track.moved(firstUs - secondUs, 0))
            .toList());
    return flights;
  }

  private static void addDeclaredFlights(
      List<DeclaredFlight> flights, boolean belongsToNorth, List<RecordedTrack> tracks) {
    for (RecordedTrack track : tracks) {
      volumesOf(track)
          .ifPresent(volumes -> flights.add(new DeclaredFlight(belongsToNorth, track, volumes)));
    }
  }

  /** Returns the volumes that a node would declare for a track under the default terms. */
  static Optional<List<ExactVolume>> volumesOf(RecordedTrack track) {
    return FlightPathConverter.toFlightPath(track)
        .map(path ->
            FlightPathConverter.toVolumes(
                path, TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS))
        .map(result ->
            result instanceof FlightPathConverter.Result.Volumes(List<ExactVolume> volumes)
                ? volumes
                : null);
  }

  /**
   * Prints how often the size of a notice's commitment (its padded number of Merkle leaves) can be
   * predicted from the flight's duration. A predictable size reveals nothing new about the flight.
   */
  private static void printLeafCountDisclosure(List<DeclaredFlight> flights) {
    int predicted = 0;
    TreeSet<Integer> counts = new TreeSet<>();
    for (DeclaredFlight each : flights) {
      int leaves = Commitment.paddedLeafCount(each.volumes().size());
      counts.add(leaves);
      long durationUs = each.track().endUs() - each.track().startUs();
      int guess = Math.toIntExact(Math.ceilDiv(durationUs, TermsDefaults.PLANNING.segmentUs()));
      predicted += Commitment.paddedLeafCount(Math.max(1, guess)) == leaves ? 1 : 0;
    }
    System.out.printf(
        Locale.ROOT,
        "commitment leaf counts: %s; predictable from the flight's duration for %.0f %% of the"
            + " notices%n",
        counts,
        100.0 * predicted / flights.size());
  }

  private static void measureEstimateAccuracy(
      NamedGranularity setting, List<DeclaredFlight> flights) {
    long bufferUs = TermsDefaults.SEPARATION.bufferTimeUs();
    long stepUs = setting.granularity().timeUs();
    double paddingUs = bufferUs + stepUs / 2.0;
    List<Double> pathErrors = new ArrayList<>();
    List<Double> positionErrors = new ArrayList<>();
    List<Double> area = new ArrayList<>();
    List<Double> height = new ArrayList<>();
    List<Double> start = new ArrayList<>();
    List<Extents> extents = new ArrayList<>();
    int uniqueMatches = 0;
    int fewMatches = 0;
    for (DeclaredFlight each : flights) {
      Extents declared = Extents.enclosing(each.volumes(), setting.granularity());
      extents.add(declared);
      PathEstimate guess = new PathEstimate(declared.list(), paddingUs);
      for (TrackPoint point : each.track().points()) {
        PlaneProjection.PlanePoint spot =
            PlaneProjection.project(point.latNanodegrees(), point.lngNanodegrees());
        pathErrors.add(guess.distanceFromPathKm(spot));
        positionErrors.add(guess.positionAt(point.timeUs()).distanceKm(spot));
        area.add(guess.activeAreaKm2(point.timeUs()));
        height.add(guess.heightErrorFt(point));
      }
      start.add(Math.abs(guess.startUs() + paddingUs - each.track().startUs()) / 1e6);
      long fits =
          flights.stream()
              .filter(other -> guess.couldMatchTrack(other.track(), bufferUs + stepUs))
              .limit(6)
              .count();
      uniqueMatches += fits == 1 ? 1 : 0;
      fewMatches += fits >= 1 && fits <= 5 ? 1 : 0;
    }
    System.out.printf(
        Locale.ROOT,
        "%-9s %7.1f %7.1f %7.1f %7.1f %8.0f %8.0f %8.1f %7.0f %7.0f %7.1f%n",
        setting.name(),
        quantile(pathErrors, 0.5),
        quantile(pathErrors, 0.9),
        quantile(positionErrors, 0.5),
        quantile(positionErrors, 0.9),
        quantile(area, 0.5),
        quantile(height, 0.5),
        quantile(start, 0.5),
        100.0 * uniqueMatches / flights.size(),
        100.0 * fewMatches / flights.size(),
        meanOverlaps(flights, extents));
  }

  /**
   * Returns the mean number of the other party's notices that a notice overlaps. For each overlap,
   * both parties must disclose the exact volumes concerned.
   */
  private static double meanOverlaps(List<DeclaredFlight> flights, List<Extents> extents) {
    long pairs = 0;
    for (int i = 0; i < flights.size(); i++) {
      for (int j = 0; j < flights.size(); j++) {
        if (flights.get(i).belongsToNorth()
            && !flights.get(j).belongsToNorth()
            && extents.get(i).overlaps(extents.get(j), TermsDefaults.SEPARATION.datumMarginFt())) {
          pairs++;
        }
      }
    }
    return 2.0 * pairs / flights.size();
  }

  static double quantile(List<Double> values, double fraction) {
    List<Double> sorted = values.stream().sorted().toList();
    return sorted.get((int) Math.min(sorted.size() - 1L, Math.round(fraction * sorted.size())));
  }
}
