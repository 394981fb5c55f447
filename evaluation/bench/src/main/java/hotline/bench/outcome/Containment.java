package hotline.bench.outcome;

import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.api.request.NoticeRequest;
import hotline.flight.Tolerances;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.TermsDefaults;
import hotline.node.service.sortie.SortieTolerances.Unstated;
import hotline.node.service.sortie.VolumeParser;
import hotline.terrain.Terrain;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;

/**
 * Measures the share of their time for which real flights are inside their declarations, with the
 * default tolerances and with none. Heights are not compared.
 *
 * <p>The argument is a folder with two files. {@code plans.csv} has the columns {@code flight},
 * {@code kind}, {@code route}, {@code speed_from_rounded_time} and {@code usual_speed}; each flight
 * is declared with each of the two speeds. {@code flights.csv.gz} has positions at equal steps of
 * time, in the columns {@code flight}, {@code s_after_declared_take_off}, {@code lat_deg} and
 * {@code lon_deg}.
 */
public final class Containment {
  private static final long SECOND_US = 1_000_000;
  private static final long TAKE_OFF_S = 1_800_000_000;
  private static final BandReader BANDS =
      new BandReader(
          new InputReader(
              TAKE_OFF_S * SECOND_US, List.of(), TermsDefaults.SEPARATION.datumMarginFt()),
          new Terrain(null),
          100);

  private Containment() {}

  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    List<CSVRecord> plans = read(Files.newInputStream(folder.resolve("plans.csv")));
    Map<String, List<CSVRecord>> tracks =
        read(new GZIPInputStream(Files.newInputStream(folder.resolve("flights.csv.gz")))).stream()
            .collect(Collectors.groupingBy(each -> each.get("flight")));
    for (Tolerances tolerances : List.of(Tolerances.NONE, Tolerances.DEFAULT)) {
      Map<String, DoubleSummaryStatistics> shares = new TreeMap<>();
      for (CSVRecord plan : plans) {
        for (String speed : List.of("speed_from_rounded_time", "usual_speed")) {
          List<ExactVolume> volumes = declare(plan.get("route"), plan.get(speed), tolerances);
          for (CSVRecord fix : tracks.getOrDefault(plan.get("flight"), List.of())) {
            int inside = volumes.stream().anyMatch(each -> contains(each.volume(), fix)) ? 1 : 0;
            for (String group : List.of(plan.get("kind"), plan.get("kind") + ", " + speed)) {
              shares.computeIfAbsent(group, _ -> new DoubleSummaryStatistics()).accept(inside);
            }
          }
        }
      }
      System.out.println(tolerances);
      shares.forEach((group, share) ->
          System.out.printf(Locale.ROOT, "  %s: %.1f %%%n", group, 100 * share.getAverage()));
    }
  }

  private static List<CSVRecord> read(InputStream in) throws IOException {
    try (var reader = new InputStreamReader(in, StandardCharsets.UTF_8)) {
      return CSVFormat.DEFAULT.builder().setHeader().get().parse(reader).getRecords();
    }
  }

  private static List<ExactVolume> declare(String text, String speed, Tolerances tolerances) {
    String start = Instant.ofEpochSecond(TAKE_OFF_S).toString();
    var route = new NoticeRequest.Route(List.of(text), null, null, null, start, null, speed);
    NoticeRequest.Declare request = NoticeRequest.Declare.builder("transit").route(route).build();
    return VolumeParser.parseFlight(
            request, BANDS, DividedLevels.UNDIVIDED, new Unstated(tolerances, false))
        .volumes();
  }

  private static boolean contains(Volume volume, CSVRecord fix) {
    long us = (TAKE_OFF_S + Long.parseLong(fix.get("s_after_declared_take_off"))) * SECOND_US;
    return volume.times().startUs() <= us
        && us < volume.times().endUs()
        && volume
            .footprint()
            .contains(
                Position.ofDegrees(
                    Double.parseDouble(fix.get("lat_deg")),
                    Double.parseDouble(fix.get("lon_deg"))));
  }
}
