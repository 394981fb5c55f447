package hotline.simulator.sky;

import hotline.simulator.sky.Plot.Sensor;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An encounter of two to eight aircraft that manoeuvre, under one fault of the sensors. */
final class Sortie {
  static final int DURATION_S = 220;

  /** What the aircraft do. */
  enum Script {
    /** Two formations are on a collision course. */
    CROSSING,
    /** As before, but our pilots follow the advice. */
    AVOIDING,
    /** A stranger beside our aircraft comes down to its level three times. */
    REPEATED_PASSES,
    /** A stranger keeps its distance within the minima, and then turns in. */
    TURNING_IN,
    /** Our formation flies into a keep-out. */
    KEEP_OUT,
    /** A wingman flies close to its leader, but above the declared levels. */
    HIGH_WINGMAN,
    /** Two formations cross 1,000 ft apart, and nothing may sound. */
    SEPARATED
  }

  /** What the sensors make of it. */
  enum Flaw {
    NONE,
    /** All aircraft are first shown behind their places, and then jump to the true ones. */
    CATCHING_UP,
    MISPLACED_COPY,
    SHORT_DOUBT,
    GROUND_WITHOUT_HEIGHT,
    JUMPING_AWAY,
    VANISHING;

    /** Returns whether the true state of the victim is no longer reported. */
    boolean hidesVictim() {
      return compareTo(GROUND_WITHOUT_HEIGHT) >= 0;
    }
  }

  private static final Pattern TARGET = Pattern.compile("TRACK (\\d+)|FL(\\d+)");
  private static final int PILOT_DELAY_S = 15;

  final Script script;
  final Flaw flaw;
  final List<SkyAircraft> ours = new ArrayList<>();
  final List<SkyAircraft> strangers = new ArrayList<>();
  final SkyAircraft victim;
  final int flawS;

  /** When the formations meet, the stranger turns in, or the keep-out is entered. */
  final int climaxS;

  final Fix meeting;
  final boolean isMarkedAsNuisance;

  private final NavigableMap<Integer, String> adviceBySecond = new TreeMap<>();

  /** Creates the sortie with the given index in its sky, which determines its place. */
  Sortie(int index, Script script, Flaw flaw, RandomGenerator random) {
    this.script = script;
    this.flaw = flaw;
    climaxS = random.nextInt(110, 130);
    isMarkedAsNuisance = random.nextBoolean();
    meeting =
        new Fix(
            -56 + 8 * (index % 15),
            Math.IEEEremainder(180 + 45 * Math.floorDiv(index, 15), 360),
            1_000 * random.nextInt(22, 36),
            random.nextInt(280, 480),
            random.nextInt(360),
            0);
    SkyFeed feed =
        flaw == Flaw.GROUND_WITHOUT_HEIGHT || flaw == Flaw.SHORT_DOUBT
            ? SkyFeed.WEB
            : SkyFeed.BROADCASTS.get(random.nextInt(SkyFeed.BROADCASTS.size()));
    boolean isIntercept = script == Script.REPEATED_PASSES || script == Script.TURNING_IN;
    int ownCount = isIntercept ? 1 : random.nextInt(script == Script.HIGH_WINGMAN ? 2 : 1, 5);
    for (int i = 0; i < ownCount; i++) {
      double aboveFt = script == Script.HIGH_WINGMAN && i == 1 ? 450 : 0;
      add(ours, 8 * index + i, meeting.atHeight(meeting.feet() + aboveFt), feed);
    }
    Fix crossing =
        meeting.withVelocity(random.nextInt(280, 480), meeting.track() + random.nextInt(70, 291));
    Fix stranger =
        switch (script) {
          case CROSSING, AVOIDING -> crossing;
          case REPEATED_PASSES -> meeting.moved(meeting.track() + 90, 3);
          case TURNING_IN -> meeting.moved(meeting.track() + 90, 3.8).moved(meeting.track(), 1.6);
          case SEPARATED -> crossing.atHeight(meeting.feet() + 1_000);
          case KEEP_OUT, HIGH_WINGMAN -> crossing.atHeight(meeting.feet() - 6_000);
        };
    int strangerCount =
        script == Script.CROSSING || script == Script.SEPARATED ? random.nextInt(1, 5) : 1;
    for (int i = 0; i < strangerCount; i++) {
      add(strangers, 8 * index + 4 + i, stranger, feed);
    }
    List<SkyAircraft> side = script == Script.KEEP_OUT || random.nextBoolean() ? ours : strangers;
    victim = side.get(random.nextInt(side.size()));
    // Nothing can be known of an aircraft that vanishes before its danger is in sight.
    flawS =
        isIntercept
            ? random.nextInt(12, 20)
            : random.nextInt(flaw == Flaw.VANISHING ? climaxS - 45 : 25, climaxS - 20);
    inject(feed, random);
  }

  private void add(List<SkyAircraft> formation, int number, Fix leader, SkyFeed feed) {
    Fix fix = leader.moved(leader.track() + 90, 0.3 * formation.size());
    var aircraft = new SkyAircraft(0xB00000 + number, "S" + (1_000 + number), fix, climaxS);
    aircraft.addSource(feed, Sensor.ADS_B);
    formation.add(aircraft);
  }

  private void inject(SkyFeed feed, RandomGenerator random) {
    switch (flaw) {
      case NONE -> {}
      case CATCHING_UP -> {
        int lagS = random.nextInt(15, 120);
        var lag =
            new SkyAircraft.Spoof(
                SkyFault.SPOOFED_OFFSET,
                SkyAircraft.ALWAYS,
                (fix, t) -> t < 15 ? fix.after(-lagS) : fix);
        aircraft().forEach(each -> each.spoofs.add(lag));
      }
      case MISPLACED_COPY -> {
        victim.addSource(feed.equals(SkyFeed.BEAST) ? SkyFeed.SBS : SkyFeed.BEAST, Sensor.ADS_B);
        victim.misplacedNm = random.nextDouble(2, 4.5);
      }
      case SHORT_DOUBT -> {
        victim.integrityLostS = flawS;
        victim.integrityRestoredS = flawS + 4;
      }
      case GROUND_WITHOUT_HEIGHT -> {
        victim.groundFlagS = flawS;
        victim.flagHidesHeight = true;
      }
      case JUMPING_AWAY -> {
        int bearing = random.nextInt(360);
        victim.spoofs.add(
            new SkyAircraft.Spoof(
                SkyFault.SPOOFED_OFFSET, flawS, (fix, _) -> fix.moved(bearing, 60)));
      }
      case VANISHING -> victim.dropoutS = flawS;
    }
  }

  List<SkyAircraft> aircraft() {
    return Stream.concat(ours.stream(), strangers.stream()).toList();
  }

  SimulatedSky.Flight flight() {
    double belowFt = script == Script.HIGH_WINGMAN ? 3_950 : 0;
    return new SimulatedSky.Flight(
        "north", ours.getFirst(), meeting.atHeight(meeting.feet() - belowFt), 40, false);
  }

  /** Returns the centre of the keep-out, whose radius is 5 NM. */
  Fix keepOutCentre() {
    return meeting.moved(meeting.track(), 5);
  }

  /** Passes advice to our pilots. */
  void tell(int second, String words) {
    adviceBySecond.put(second + PILOT_DELAY_S, words);
  }

  /** Lets the pilots fly the second that begins at the given time. */
  void fly(int second) {
    var advice = adviceBySecond.floorEntry(second);
    Matcher target = TARGET.matcher(advice == null ? "" : advice.getValue());
    if (script == Script.AVOIDING && target.find()) {
      for (SkyAircraft each : ours) {
        Fix now = each.truthAt(second);
        each.steer(
            second,
            target.group(1) == null ? now.track() : Integer.parseInt(target.group(1)),
            target.group(2) == null ? now.feet() : 100.0 * Integer.parseInt(target.group(2)),
            2_000);
      }
    } else if (script == Script.REPEATED_PASSES) {
      strangers
          .getFirst()
          .steer(second, meeting.track(), meeting.feet() + (second % 80 < 35 ? 0 : 2_000), 6_000);
    } else if (script == Script.TURNING_IN && second >= climaxS) {
      strangers.getFirst().steer(second, meeting.track() - 46, meeting.feet(), 0);
    }
  }

  @Override
  public String toString() {
    return "%s of %d and %d at %d s, %s of %s at %d s in %s"
        .formatted(
            script,
            ours.size(),
            strangers.size(),
            climaxS,
            flaw,
            victim.callsign,
            flawS,
            victim.sources);
  }
}
