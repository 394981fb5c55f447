package hotline.simulator.sky;

import hotline.simulator.sky.Plot.Integrity;
import hotline.simulator.sky.Plot.Sensor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One aircraft of a sky: its true path, the sources that report it, and what is wrong with them.
 * Times are in seconds since the feeds began.
 */
final class SkyAircraft {
  static final double NEVER = 1e6;
  static final double ALWAYS = -1e6;

  /** A sensor whose plots reach a node through a feed. */
  record Source(SkyFeed feed, Sensor sensor) {
    @Override
    public String toString() {
      return sensor + " in " + feed.party() + "/" + feed.name();
    }
  }

  /** A falsehood in the aircraft's satellite navigation, which every broadcast repeats. */
  record Spoof(SkyFault kind, double fromS, BiFunction<Fix, Double, Fix> falsify) {}

  final int address;
  final String callsign;
  final List<Source> sources = new ArrayList<>();
  final List<Spoof> spoofs = new ArrayList<>();
  private final Fix meeting;
  private final double meetingS;

  /** The state at the start of each straight leg after the first, by its time. */
  private final NavigableMap<Double, Fix> legs = new TreeMap<>();

  private final Map<Source, Map.Entry<Double, Plot>> lastPositions = new HashMap<>();

  int squawk;
  boolean reportsIntegrity = true;
  double integrityLostS = NEVER;
  double jammedS = NEVER;
  double integrityRestoredS = NEVER;
  double groundFlagS = NEVER;
  boolean reportsHeight = true;
  boolean hasAdvisory;

  /** Whether the ground flag replaces the height, as it does in the files of readsb. */
  boolean flagHidesHeight;

  /** How far to the right of its track every source but the first shows the aircraft. */
  double misplacedNm;

  double dropoutS = NEVER;
  double dropoutEndS = NEVER;

  /** Creates an aircraft that flies straight, and is at {@code meeting} at the given time. */
  SkyAircraft(int address, String callsign, Fix meeting, double meetingS) {
    this.address = address;
    this.callsign = callsign;
    this.meeting = meeting;
    this.meetingS = meetingS;
  }

  Fix truthAt(double timeS) {
    var leg = legs.floorEntry(timeS);
    return leg == null
        ? meeting.after(timeS - meetingS)
        : leg.getValue().after(timeS - leg.getKey());
  }

  /** Flies one second towards a track, at 3° per second, and towards a height. */
  void steer(int second, double track, double feet, double rateFpm) {
    Fix now = truthAt(second);
    double turn = Math.clamp(Math.IEEEremainder(track - now.track(), 360), -3, 3);
    double climbFpm = Math.clamp(60 * (feet - now.feet()), -rateFpm, rateFpm);
    legs.put(
        (double) second,
        new Fix(now.lat(), now.lng(), now.feet(), 0, 0, climbFpm)
            .withVelocity(now.knots(), now.track() + turn));
  }

  void addSource(SkyFeed feed, Sensor sensor) {
    if (sources.stream().noneMatch(each -> each.feed().equals(feed) && isSameEntry(each, sensor))) {
      sources.add(new Source(feed, sensor));
    }
  }

  /** A feed has one entry for each aircraft, apart from a ground station's copy. */
  private static boolean isSameEntry(Source source, Sensor sensor) {
    return (source.sensor() == Sensor.TIS_B) == (sensor == Sensor.TIS_B);
  }

  /** Returns what a source's feed contains at the given time, or null if nothing. */
  @Nullable Plot plot(Source source, double timeS, RandomGenerator noise) {
    Plot measured = measure(source, timeS, noise);
    if (measured != null && measured.hasPosition()) {
      lastPositions.put(source, Map.entry(timeS, measured));
      return measured;
    }
    var last = lastPositions.get(source);
    if (source.feed().format() != FeedFormat.AIRCRAFT_JSON
        || last == null
        || timeS - last.getKey() > 60) {
      return measured;
    }
    double ageS = timeS - last.getKey();
    return measured == null
        ? last.getValue().with(new Plot.Stale(last.getValue().fix(), ageS, ageS))
        : measured.with(new Plot.Stale(last.getValue().fix(), ageS, 0));
  }

  private @Nullable Plot measure(Source source, double timeS, RandomGenerator noise) {
    if (isFirst(source) && timeS >= dropoutS && timeS < dropoutEndS) {
      return null;
    }
    Sensor sensor = source.sensor();
    boolean isBroadcast = sensor == Sensor.ADS_B;
    Fix fix = truthAt(timeS);
    for (Spoof each : spoofs) {
      fix = isBroadcast && timeS >= each.fromS() ? each.falsify().apply(fix, timeS) : fix;
    }
    boolean jumps = sensor == Sensor.MULTILATERATION && noise.nextInt(8) == 0;
    double errorNm = jumps ? noise.nextDouble(1, 2) : noise.nextDouble(isBroadcast ? 0.01 : 0.1);
    fix = fix.moved(noise.nextDouble(360), errorNm);
    if (!isBroadcast) {
      fix =
          fix.withVelocity(fix.knots() + noise.nextInt(-3, 4), fix.track() + noise.nextInt(-2, 3));
    }
    if (misplacedNm != 0 && !isFirst(source)) {
      fix = fix.moved(fix.track() + 90, misplacedNm);
    }
    if (!reportsHeight || (flagHidesHeight && timeS >= groundFlagS)) {
      fix = fix.atHeight(Double.NaN);
    }
    Integrity claimed =
        timeS >= integrityLostS && timeS < integrityRestoredS ? Integrity.LOST : Integrity.GOOD;
    boolean isNamed = isBroadcast || sensor == Sensor.MULTILATERATION;
    return new Plot(
        sensor,
        address,
        isNamed ? callsign : null,
        squawk,
        fix,
        !isBroadcast || timeS < jammedS,
        isBroadcast && reportsIntegrity ? claimed : Integrity.UNREPORTED,
        isBroadcast && timeS >= groundFlagS,
        hasAdvisory,
        null);
  }

  private boolean isFirst(Source source) {
    return source.equals(sources.getFirst());
  }

  /** Returns when the broadcast position ceases to be true and reliable. */
  double broadcastFailsS() {
    return Math.min(jammedS, spoofs.stream().mapToDouble(Spoof::fromS).min().orElse(NEVER));
  }

  /** Returns whether some source has been timely and truthful throughout, up to the given time. */
  boolean hasGoodSourceUntil(double timeS) {
    return sources.stream()
        .filter(each -> !each.feed().isLate() && each.sensor() != Sensor.MULTILATERATION)
        .filter(each -> !isFirst(each) || dropoutS > timeS)
        .anyMatch(each -> each.sensor() != Sensor.ADS_B || broadcastFailsS() > timeS);
  }

  /** Returns whether every source repeats the aircraft's own satellite navigation. */
  boolean isOnlyBroadcast() {
    return sources.stream().allMatch(each -> each.sensor() == Sensor.ADS_B);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(callsign + " " + Integer.toHexString(address));
    text.append(
        " %.0f kt %.0f° %.0f fpm ".formatted(meeting.knots(), meeting.track(), meeting.climbFpm()));
    text.append(sources).append(squawk == 0 ? "" : " squawk " + Integer.toOctalString(squawk));
    for (Spoof each : spoofs) {
      Fix truth = truthAt(meetingS);
      Fix told = each.falsify().apply(truth, meetingS);
      double eastNm =
          Math.IEEEremainder(told.lng() - truth.lng(), 360)
              * 60
              * Math.cos(Math.toRadians(truth.lat()));
      text.append(since(each.kind().name(), each.fromS()));
      text.append(
          " (%.0f NM off, %.0f kt %.0f°)"
              .formatted(
                  Math.hypot(eastNm, 60 * (told.lat() - truth.lat())), told.knots(), told.track()));
    }
    return text.append(reportsIntegrity ? since("no integrity", integrityLostS) : "")
        .append(since("jammed", jammedS))
        .append(since("ground flag", groundFlagS))
        .append(since("silent until " + Math.round(dropoutEndS) + " s", dropoutS))
        .toString();
  }

  private static String since(String fault, double fromS) {
    return fromS >= NEVER
        ? ""
        : ", " + fault + (fromS <= ALWAYS ? " always" : " from " + Math.round(fromS) + " s");
  }
}
