package hotline.bench.sounds;

import hotline.airspace.Minima;
import hotline.traffic.report.TargetReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures how often pairs sound in a safe recording, and how early a {@link NearCollision} sounds.
 */
public final class SoundsAndWarnings {
  private static final int NEAR_COLLISIONS = 300;
  private static final long SEED = 1;

  /** The minima of a small zone: 0.5 NM and 250 ft. */
  private static final Minima SMALL_MINIMA = new Minima(926_000, 250);

  /** The ways in which Hotline is run. */
  enum Setup {
    DEFAULT,
    NONE_OURS,
    SMALL_ZONE,
    SOUND_ALL
  }

  /** The result of one system, with its warning times in ascending order. */
  record Result(String system, double soundsPerHour, List<Double> warningsS) {
    long warnedAhead(int seconds) {
      return warningsS.stream().filter(each -> each >= seconds).count();
    }
  }

  private SoundsAndWarnings() {}

  /**
   * Prints the results for each half of a recorded table. Usage: {@code SoundsAndWarnings FILE
   * [FROM UNTIL]}, with times such as {@code 2018-08-01T09:00:00Z}.
   */
  public static void main(String[] args) throws IOException {
    if (args.length != 1 && args.length != 3) {
      throw new IllegalArgumentException("give a recorded table, and optionally two times");
    }
    List<TargetReport> all = Recordings.read(Path.of(args[0]));
    long fromUs =
        args.length == 1 ? all.getFirst().timeUs() : Instant.parse(args[1]).toEpochMilli() * 1_000;
    long untilUs =
        args.length == 1 ? all.getLast().timeUs() : Instant.parse(args[2]).toEpochMilli() * 1_000;
    long halfUs = (untilUs - fromUs) / 2;
    System.out.println("half system     sounds/h  cases  30 s  60 s  least  median");
    for (int half = 0; half < 2; half++) {
      List<TargetReport> reports =
          Recordings.between(all, fromUs + half * halfUs, fromUs + (half + 1) * halfUs);
      List<NearCollision> cases = NearCollision.find(reports, NEAR_COLLISIONS, SEED);
      if (cases.isEmpty()) {
        throw new IllegalArgumentException("no two flights share a place; give a longer recording");
      }
      for (Setup setup : Setup.values()) {
        for (Result each : measure(reports, cases, setup)) {
          System.out.printf(
              "%4d %-10s %8.1f %6d %5d %5d %6.0f %7.0f%n",
              half + 1,
              each.system,
              each.soundsPerHour,
              cases.size(),
              each.warnedAhead(30),
              each.warnedAhead(60),
              each.warningsS.getFirst(),
              each.warningsS.get(cases.size() / 2));
        }
      }
    }
  }

  /**
   * Returns Hotline's result, followed in the default setup by those of the {@link
   * PublishedThresholds}.
   */
  static List<Result> measure(List<TargetReport> reports, List<NearCollision> cases, Setup setup) {
    Map<String, Function<SoundCounter, SoundCounter.Heard>> systems = new LinkedHashMap<>();
    systems.put(setup.name(), played -> played.hotline);
    if (setup == Setup.DEFAULT) {
      Stream.of(PublishedThresholds.values())
          .forEach(each -> systems.put(each.name(), played -> played.of(each)));
    }
    double hours = (reports.getLast().timeUs() - reports.getFirst().timeUs()) / 3.6e9;
    SoundCounter safe = play(reports, Recordings.everyFifth(reports), setup);
    List<SoundCounter> played =
        cases.stream().map(each -> play(each.reports(), List.of(each.first()), setup)).toList();
    List<Result> results = new ArrayList<>();
    systems.forEach((name, heard) ->
        results.add(
            new Result(
                name,
                heard.apply(safe).count / hours,
                IntStream.range(0, cases.size())
                    .mapToObj(i -> heard.apply(played.get(i)).secondsBefore(cases.get(i).atUs()))
                    .sorted()
                    .toList())));
    return results;
  }

  private static SoundCounter play(List<TargetReport> reports, List<String> ours, Setup setup) {
    return new SoundCounter(
        reports,
        setup == Setup.NONE_OURS ? List.of() : ours,
        setup == Setup.SMALL_ZONE ? SMALL_MINIMA : null,
        setup == Setup.SOUND_ALL);
  }
}
