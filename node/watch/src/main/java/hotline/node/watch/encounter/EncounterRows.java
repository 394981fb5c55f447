package hotline.node.watch.encounter;

import hotline.airspace.Datum;
import hotline.api.input.FieldReader;
import hotline.api.view.traffic.EncounterViews.EncounterAdvice;
import hotline.api.view.traffic.EncounterViews.EncounterAircraft;
import hotline.api.view.traffic.EncounterViews.EncounterFinding;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.EncounterViews.EncounterPlace;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.node.base.Micros;
import hotline.positions.ReportedTracks;
import hotline.safetynet.boundary.SeenCrossing;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.DangerKind;
import hotline.traffic.report.Place;
import hotline.traffic.watch.Approach;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.HeightBasis;
import hotline.traffic.watch.Manoeuvre;
import hotline.traffic.watch.Situation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Summarises dangers and crossings for the log. */
public final class EncounterRows {
  private static final int AIRCRAFT_MAX = 16;

  private EncounterRows() {}

  /**
   * Summarises a danger.
   *
   * @param raisedAt when it was raised, by the clock that dates acknowledgements
   * @param earlier its previous summary, if any. The checks forget the aircraft that have left an
   *     area, and the least distance from before a restart.
   */
  public static LoggedEncounter of(
      Danger danger, Instant raisedAt, @Nullable LoggedEncounter earlier) {
    Instant at = earlier == null ? raisedAt.truncatedTo(ChronoUnit.MILLIS) : earlier.at();
    Place seen = danger.place();
    EncounterPlace place =
        seen == null ? null : new EncounterPlace(seen.latNanodegrees(), seen.lngNanodegrees());
    Long closestMm = null;
    Integer closestFt = null;
    Situation pair = danger.facts().pair();
    if (pair != null
        && earlier != null
        && earlier.closestMm() != null
        && isCloser(earlier, earlier.closestMm(), pair, danger)) {
      closestMm = earlier.closestMm();
      closestFt = earlier.closestFt();
      place = earlier.place();
    } else if (pair != null) {
      closestMm = pair.closestMm();
      closestFt = pair.heights() == HeightBasis.UNKNOWN ? null : pair.closestFt();
    }
    return new LoggedEncounter(
        EncounterKind.valueOf(danger.kind().name()),
        danger.party().isEmpty() ? null : danger.party(),
        danger.number(),
        at,
        aircraftOf(danger, earlier),
        areaOf(danger),
        place,
        closestMm,
        closestFt,
        findingsOf(danger),
        danger.soundCount(),
        danger.soundCount() == 0
            ? null
            : secondsUntil(danger, DangerEvent.Type.INFRINGED, danger.firstSoundUs()),
        eventsOf(danger, DangerEvent.Type.ADVISED).map(each -> adviceOf(danger, each)).toList(),
        secondsUntil(
            danger,
            DangerEvent.Type.ACKNOWLEDGED,
            Micros.fromInstant(at) + danger.firstSoundUs() - danger.raisedUs()),
        danger.nuisance().isPresent());
  }

  /**
   * Returns whether an earlier summary has a closer point, which the watch has forgotten in a
   * restart.
   */
  private static boolean isCloser(
      LoggedEncounter earlier, long earlierMm, Situation pair, Danger danger) {
    var before = new Approach(0, earlierMm, Objects.requireNonNullElse(earlier.closestFt(), 0));
    boolean isFirstLoss =
        !earlier.findings().contains(EncounterFinding.INFRINGED)
            && danger.latest(DangerEvent.Type.INFRINGED).isPresent();
    return !isFirstLoss
        && before.weightedDistanceM()
            <= new Approach(0, pair.closestMm(), pair.closestFt()).weightedDistanceM();
  }

  static LoggedEncounter of(SeenCrossing crossing, Instant at) {
    List<EncounterFinding> findings = new ArrayList<>();
    if (crossing.toOurSide()) {
      findings.add(EncounterFinding.TO_OUR_SIDE);
    }
    if (crossing.isDoubtful()) {
      findings.add(EncounterFinding.DOUBTFUL);
    }
    var aircraft =
        new EncounterAircraft(
            crossing.track(),
            Objects.requireNonNullElse(crossing.callsign(), crossing.track()),
            crossing.flight() != null);
    var place =
        new EncounterPlace(
            crossing.position().latNanodegrees(), crossing.position().lngNanodegrees());
    return new LoggedEncounter(
        EncounterKind.CROSSING,
        null,
        crossing.number(),
        at.truncatedTo(ChronoUnit.MILLIS),
        List.of(aircraft),
        crossing.title(),
        place,
        null,
        null,
        findings,
        0,
        null,
        List.of(),
        null,
        false);
  }

  private static List<EncounterFinding> findingsOf(Danger danger) {
    Set<EncounterFinding> findings = EnumSet.noneOf(EncounterFinding.class);
    eventsOf(
            danger,
            DangerEvent.Type.INFRINGED,
            DangerEvent.Type.COLLISION_COURSE,
            DangerEvent.Type.CONTACT_LOST)
        .forEach(each -> findings.add(EncounterFinding.valueOf(each.type().name())));
    if (danger.isOpen()) {
      findings.add(EncounterFinding.IN_PROGRESS);
    }
    return List.copyOf(findings);
  }

  private static Stream<DangerEvent> eventsOf(Danger danger, DangerEvent.Type... types) {
    return danger.events().stream().filter(each -> List.of(types).contains(each.type()));
  }

  private static @Nullable Long secondsUntil(Danger danger, DangerEvent.Type type, long startUs) {
    return eventsOf(danger, type)
        .findFirst()
        .map(each -> secondsBetween(startUs, each.atUs()))
        .orElse(null);
  }

  private static long secondsBetween(long startUs, long endUs) {
    return Math.max(0, Math.round((endUs - startUs) / 1e6));
  }

  private static List<EncounterAircraft> aircraftOf(
      Danger danger, @Nullable LoggedEncounter earlier) {
    Map<String, EncounterAircraft> byTrack = new LinkedHashMap<>();
    if (earlier != null) {
      earlier.aircraft().forEach(each -> byTrack.put(each.track(), each));
    }
    for (DangerFacts.Involved each : danger.facts().aircraft()) {
      String name =
          ReportedTracks.isReported(each.id())
              ? Reference.ofNotice(ReportedTracks.flightOf(each.id()))
              : each.name();
      // A track loses its call sign when it is dropped, and stops being ours when its flight ends.
      byTrack.merge(
          each.id(),
          new EncounterAircraft(each.id(), name, each.own()),
          (old, now) ->
              new EncounterAircraft(
                  each.id(), each.callsign() == null ? old.name() : name, old.own() || now.own()));
    }
    return byTrack.values().stream()
        .sorted(Comparator.comparing(each -> !each.own()))
        .limit(AIRCRAFT_MAX)
        .toList();
  }

  private static @Nullable String areaOf(Danger danger) {
    AreaTitle title = danger.facts().title();
    if (danger.kind() == DangerKind.REPORTED_AREA && (title == null || !title.isKeepOut())) {
      return Reference.ofNotice(new EntityId(HexFormat.of().parseHex(danger.warning().area())));
    }
    if (title == null) {
      return null;
    }
    if (title.line() != null) {
      return title.line();
    }
    if (title.category() == null) {
      return title.party() + " KEEP OUT";
    }
    return title.label() == null || title.label().isEmpty()
        ? Reference.ofNotice(title.flight())
        : title.label();
  }

  private static EncounterAdvice adviceOf(Danger danger, DangerEvent event) {
    String name = danger.aircraft(event.name()).name();
    long afterS = secondsBetween(danger.raisedUs(), event.atUs());
    if (event.detail().isEmpty()) {
      return new EncounterAdvice(name, afterS, "NONE", "");
    }
    String[] parts = event.detail().split(" ", 2);
    var action = new AvoidingAction(Manoeuvre.valueOf(parts[0]), Integer.parseInt(parts[1]));
    return new EncounterAdvice(
        name,
        afterS,
        parts[0],
        action.isTurn()
            ? String.format(Locale.ROOT, "%03d", action.target())
            : FieldReader.formatLevel(
                Datum.STANDARD_PRESSURE, Math.round(action.target() / 100.0) * 100));
  }
}
