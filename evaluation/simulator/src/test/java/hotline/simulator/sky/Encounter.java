package hotline.simulator.sky;

import static hotline.simulator.sky.SkyAircraft.ALWAYS;
import static hotline.simulator.sky.SkyAircraft.NEVER;

import hotline.simulator.sky.Plot.Sensor;
import hotline.simulator.sky.SkyAircraft.Source;
import hotline.simulator.sky.SkyAircraft.Spoof;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/** A steady collision course between one of North's aircraft and another, under two faults. */
final class Encounter {
  static final int COLLISION_MAX_S = 130;

  /**
   * How long a course must have been reported before it is judged. A fault is either there from the
   * start, or begins after this time.
   */
  static final int STEADY_S = 60;

  private static final int COLLISION_MIN_S = 105;

  private static final int TAXI_MAX_KNOTS = 50;

  final List<SkyFault> faults;
  final int collisionS;
  final SkyAircraft ours;
  final SkyAircraft other;

  /** The distant aircraft that send the address of one of the two. */
  final List<SkyAircraft> namesakes = new ArrayList<>();

  /** Whether North has declared a flight for its aircraft, so that the node knows it as its own. */
  final boolean isDeclared;

  /** Whether that flight names the aircraft's address as well as its call sign. */
  final boolean declaresAddress;

  private final RandomGenerator random;
  private final SkyFeed lateFeed;
  private final SkyFeed wrongClockFeed;

  /** Creates the encounter with the given index in its sky, which determines its place. */
  Encounter(
      int index,
      List<SkyFault> faults,
      SkyFeed lateFeed,
      SkyFeed wrongClockFeed,
      RandomGenerator random) {
    this.faults = faults;
    this.random = random;
    this.lateFeed = lateFeed;
    this.wrongClockFeed = wrongClockFeed;
    collisionS = random.nextInt(COLLISION_MIN_S, COLLISION_MAX_S + 1);
    double feet =
        random.nextBoolean() ? random.nextInt(500, 10_000) : random.nextInt(10_000, 45_000);
    // The places are at least 400 NM apart, and one column of them is on the antimeridian.
    double lat = -64 + 8 * (index % 17) + random.nextDouble(-0.3, 0.3);
    double lng =
        Math.IEEEremainder(180 + 45 * Math.floorDiv(index, 17) + random.nextDouble(-0.1, 0.1), 360);
    Fix first = new Fix(lat, lng, feet, speedAt(feet), random.nextInt(360), climbAt(feet));
    boolean closesIn = faults.contains(SkyFault.CLOSING_IN);
    boolean isBalloon = feet > 25_000 && random.nextInt(20) == 0;
    Fix second =
        new Fix(lat, lng, feet + random.nextInt(-100, 101), 0, 0, closesIn ? first.climbFpm() : 0)
            .withVelocity(
                closesIn ? first.knots() + random.nextInt(70, 130) : isBalloon ? 40 : speedAt(feet),
                first.track() + (closesIn ? random.nextInt(-5, 6) : random.nextInt(30, 331)));
    int number = 4 * index + 4;
    ours = new SkyAircraft(0xA10000 + number, "OUR" + (100 + index), first, collisionS);
    other = new SkyAircraft(0xA10001 + number, "OTH" + (100 + index), second, collisionS);
    for (SkyAircraft each : List.of(ours, other)) {
      each.addSource(broadcastFeed(), Sensor.ADS_B);
      each.squawk = List.of(0, 07000, 02001 + (each.address & 0xfff)).get(random.nextInt(3));
      each.reportsIntegrity = random.nextInt(6) > 0;
    }
    faults.forEach(each -> inject(each, random.nextBoolean() ? ours : other));
    isDeclared = !(closesIn && faults.contains(SkyFault.SHARED_POSITION)) || random.nextInt(4) == 0;
    declaresAddress = random.nextBoolean();
  }

  private double speedAt(double feet) {
    return random.nextInt(feet > 20_000 ? 200 : 50, 600);
  }

  private double climbAt(double feet) {
    return feet < 10_000 || feet > 38_000 || random.nextInt(3) > 0
        ? 0
        : random.nextInt(-15, 16) * 100;
  }

  private SkyFeed broadcastFeed() {
    return SkyFeed.BROADCASTS.get(random.nextInt(SkyFeed.BROADCASTS.size()));
  }

  private double onsetS() {
    return random.nextInt(3) == 0 ? ALWAYS : random.nextInt(STEADY_S, collisionS - 20);
  }

  private void inject(SkyFault fault, SkyAircraft aircraft) {
    switch (fault) {
      case NONE -> {}
      case RADAR_TWIN -> addRadar(aircraft);
      case TIS_B_COPY -> aircraft.addSource(SkyFeed.WEB, Sensor.TIS_B);
      case SHARED_POSITION -> moveOrCopy(other, SkyFeed.SOUTH, Sensor.ADS_B);
      case CLOSING_IN -> {
        if (!faults.contains(SkyFault.SHARED_POSITION) && random.nextBoolean()) {
          other.sources.clear();
          other.addSource(SkyFeed.RADAR, Sensor.RADAR);
          other.squawk = ours.squawk;
        }
      }
      case WRONG_CLOCK -> moveOrCopy(aircraft, wrongClockFeed, Sensor.ADS_B);
      case LATE_FEED -> moveOrCopy(aircraft, lateFeed, Sensor.ADS_B);
      case SHARED_ADDRESS -> addNamesake(aircraft);
      case STUCK_GROUND_FLAG -> aircraft.groundFlagS = onsetS();
      case SPOOFED_OFFSET, SPOOFED_CIRCLE, SPOOFED_DRIFT, FALSE_VELOCITY -> spoof(fault, aircraft);
      case JAMMING -> {
        aircraft.jammedS = onsetS();
        addRadarSometimes(aircraft);
      }
      case DROPOUT -> {
        aircraft.dropoutS = random.nextInt(STEADY_S, collisionS - 20);
        aircraft.dropoutEndS = aircraft.dropoutS + random.nextInt(5, 90);
      }
      case MULTILATERATION_JUMPS ->
          moveOrCopy(
              aircraft, random.nextBoolean() ? SkyFeed.WEB : SkyFeed.SBS, Sensor.MULTILATERATION);
    }
  }

  /** Adds a source, which in half of the cases replaces the aircraft's first broadcast. */
  private void moveOrCopy(SkyAircraft aircraft, SkyFeed feed, Sensor sensor) {
    Source first = aircraft.sources.getFirst();
    boolean isReplaceable =
        first.sensor() == Sensor.ADS_B && SkyFeed.BROADCASTS.contains(first.feed());
    if (isReplaceable && (random.nextBoolean() || first.feed().equals(feed))) {
      aircraft.sources.set(0, new Source(feed, sensor));
    } else {
      aircraft.addSource(feed, sensor);
    }
  }

  private void addRadar(SkyAircraft aircraft) {
    aircraft.addSource(SkyFeed.RADAR, random.nextInt(3) == 0 ? Sensor.MODE_S_RADAR : Sensor.RADAR);
  }

  private void addRadarSometimes(SkyAircraft aircraft) {
    if (random.nextInt(3) == 0) {
      addRadar(aircraft);
    }
  }

  private void addNamesake(SkyAircraft aircraft) {
    Fix place =
        aircraft
            .truthAt(collisionS)
            .moved(180 * namesakes.size() + random.nextInt(60), random.nextInt(70, 150));
    Fix fix =
        new Fix(
            place.lat(), place.lng(), random.nextInt(2_000, 20_000), 250, random.nextInt(360), 0);
    var namesake =
        new SkyAircraft(aircraft.address, "FAR" + aircraft.callsign.substring(3), fix, collisionS);
    Source source = aircraft.sources.getFirst();
    // A receiver's aircraft.json has only one entry for each address.
    boolean sharesFeed =
        source.sensor() == Sensor.ADS_B && source.feed().format() != FeedFormat.AIRCRAFT_JSON;
    namesake.addSource(sharesFeed ? source.feed() : SkyFeed.BEAST, Sensor.ADS_B);
    namesakes.add(namesake);
  }

  private void spoof(SkyFault kind, SkyAircraft aircraft) {
    double fromS = onsetS();
    double bearing = random.nextInt(360);
    double nm = random.nextBoolean() ? random.nextInt(6, 20) : random.nextInt(20, 120);
    double falseTurn = random.nextInt(40, 321);
    Fix centre = aircraft.truthAt(collisionS).moved(bearing, nm + 25);
    BiFunction<Fix, Double, Fix> falsify =
        switch (kind) {
          case SPOOFED_OFFSET -> (fix, _) -> fix.moved(bearing, nm);
          case SPOOFED_CIRCLE ->
              (fix, t) ->
                  centre.moved(1.2 * t, 0.8).withVelocity(60, 1.2 * t + 90).atHeight(fix.feet());
          // The position drifts at 90 kt. One that was always false began to drift long before.
          case SPOOFED_DRIFT -> (fix, t) -> fix.moved(bearing, (t - Math.max(fromS, -200)) / 40);
          default -> (fix, _) -> fix.withVelocity(fix.knots(), fix.track() + falseTurn);
        };
    aircraft.spoofs.add(new Spoof(kind, fromS, falsify));
    if (random.nextBoolean()) {
      aircraft.integrityLostS = Math.min(aircraft.integrityLostS, fromS);
    }
    addRadarSometimes(aircraft);
  }

  boolean isShared() {
    return other.sources.stream().anyMatch(each -> each.feed().equals(SkyFeed.SOUTH));
  }

  /** Returns whether every source is timely, truthful and not to be confused with a late one. */
  boolean isClean() {
    return faults.stream()
        .allMatch(each ->
            each.isHarmless || (each == SkyFault.WRONG_CLOCK && !wrongClockFeed.looksLate()));
  }

  /** Returns whether each aircraft has had a timely and truthful source up to the given time. */
  boolean hasGoodSourcesUntil(double timeS) {
    return ours.hasGoodSourceUntil(timeS)
        && other.hasGoodSourceUntil(timeS)
        && !looksLikeTaxiing(ours)
        && !looksLikeTaxiing(other);
  }

  /**
   * Returns whether the input cannot be told from a true sky without this collision course. The
   * manual lists the same cases.
   */
  boolean isExempt() {
    return looksLikeTaxiing(ours)
        || looksLikeTaxiing(other)
        || (other.isOnlyBroadcast() && isNeverLocated(other))
        || isNeverReported(other)
        || (ours.isOnlyBroadcast() && ours.jammedS > ALWAYS && isNeverLocated(ours));
  }

  /**
   * Returns when the only source of our aircraft jumps or loses its integrity, if nothing else is
   * wrong in the encounter. Otherwise, returns a time that never comes.
   */
  double evidentlyFalseS() {
    if (faults.stream().filter(each -> !each.isHarmless).count() != 1
        || ours.sources.size() != 1
        || ours.spoofs.isEmpty()) {
      return NEVER;
    }
    Spoof spoof = ours.spoofs.getFirst();
    boolean jumps =
        spoof.kind() == SkyFault.SPOOFED_OFFSET || spoof.kind() == SkyFault.SPOOFED_CIRCLE;
    boolean losesIntegrity =
        ours.reportsIntegrity
            && ours.integrityLostS < NEVER
            && ours.sources.getFirst().feed().format() != FeedFormat.SBS;
    return spoof.fromS() > ALWAYS && (jumps || losesIntegrity) ? spoof.fromS() : NEVER;
  }

  /** Returns whether an aircraft's broadcast has been false or absent from the start. */
  static boolean isNeverLocated(SkyAircraft aircraft) {
    return aircraft.jammedS <= ALWAYS
        || aircraft.spoofs.stream()
            .anyMatch(each -> each.fromS() <= ALWAYS && each.kind() != SkyFault.FALSE_VELOCITY);
  }

  /**
   * Returns whether only South sees an aircraft, and omits it because it has never had integrity.
   */
  private static boolean isNeverReported(SkyAircraft aircraft) {
    return aircraft.reportsIntegrity
        && aircraft.integrityLostS <= ALWAYS
        && aircraft.sources.stream().allMatch(each -> each.feed().equals(SkyFeed.SOUTH));
  }

  /** The height is no evidence, because aircraft on the ground do send false heights. */
  private static boolean looksLikeTaxiing(SkyAircraft aircraft) {
    Fix fix = aircraft.truthAt(0);
    return aircraft.groundFlagS < NEVER && fix.knots() < TAXI_MAX_KNOTS;
  }

  @Override
  public String toString() {
    return "%s at %.0f ft, collision at %d s%s; %s; %s"
        .formatted(
            faults,
            ours.truthAt(collisionS).feet(),
            collisionS,
            isDeclared ? "" : ", undeclared",
            ours,
            other);
  }
}
