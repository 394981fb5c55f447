package hotline.node.service.traffic;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPosition;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.SeparationMinima;
import hotline.api.view.traffic.TrafficWarning;
import hotline.line.body.MessageBody;
import hotline.line.terms.Frequency;
import hotline.line.terms.Terms;
import hotline.node.config.AlertConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.message.PlaceText;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.MinimaText;
import hotline.safetynet.picture.TermsMinima;
import hotline.text.Sentence;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.Approach;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.HeightBasis;
import hotline.traffic.watch.Situation;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats the WARNING to other parties about a traffic alert. */
final class AlertText {
  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private AlertText() {}

  /** Returns an action in the wording of the WARNING, which released nodes parse. */
  static Sentence describeAction(AvoidingAction action) {
    int target = action.target();
    return switch (action.manoeuvre()) {
      case TURN_LEFT -> Sentence.of("advice.left-to", AircraftText.formatDirection(target));
      case TURN_RIGHT -> Sentence.of("advice.right-to", AircraftText.formatDirection(target));
      case CLIMB -> Sentence.of("advice.climb", AircraftText.formatLevel(target));
      case DESCEND -> Sentence.of("advice.descend", AircraftText.formatLevel(target));
      case STOP_CLIMB_OR_DESCENT ->
          Sentence.of("advice.level-off", AircraftText.formatLevel(target));
      case MAINTAIN -> Sentence.of("advice.maintain");
    };
  }

  /** Appends what this party's aircraft were advised, as far as the length of a message allows. */
  private static String withOwnAdvice(
      String text, Situation situation, List<AircraftAdvice> ownAdvice) {
    StringBuilder all = new StringBuilder(text);
    for (AircraftAdvice each : ownAdvice) {
      AvoidingAction action = each.action();
      String claim =
          " %s (the %s one) at %s: %s."
              .formatted(
                  TrafficWarning.ADVICE_CLAIM,
                  each.aircraft().equals(situation.first()) ? "first" : "second",
                  formatTime(each.sinceUs()),
                  action == null ? "no safe manoeuvre" : describeAction(action));
      if (all.length() + claim.length() <= MessageBody.TEXT_LENGTH_MAX) {
        all.append(claim);
      }
    }
    return all.toString();
  }

  /** Returns the minima where two aircraft are now, or null if a position is unknown. */
  static @Nullable SeparationMinima minimaBetween(
      @Nullable Track first,
      @Nullable Track second,
      boolean involvesOwn,
      Optional<Terms> terms,
      TrafficConfig config) {
    Minima configured = config.minima();
    if (configured != null) {
      return MinimaText.toView(new AgreedMinima.Applied(configured, List.of(), false));
    }
    TermsMinima agreed = TermsMinima.of(terms, config.jitterFt());
    TermsMinima minima = involvesOwn ? agreed : agreed.betweenStrangers();
    return minimaOf(first, minima)
        .flatMap(one -> minimaOf(second, minima).map(one::larger))
        .map(MinimaText::toView)
        .orElse(null);
  }

  private static Optional<AgreedMinima.Applied> minimaOf(
      @Nullable Track track, TermsMinima minima) {
    Place place = track == null ? null : track.place();
    if (track == null || place == null) {
      return Optional.empty();
    }
    var position = ManoeuvreNoticeFinder.toPosition(place);
    Integer pressureFt = track.pressureFt();
    return Optional.of(
        pressureFt == null
            ? minima.agreedAtGeometricHeight(
                position, Objects.requireNonNullElse(track.geometricFt(), 0))
            : minima.agreedAt(position, pressureFt));
  }

  static String formatSeparation(long horizontalMm, int verticalFt) {
    return TypedDistance.apart(horizontalMm) + " and " + verticalFt + " ft";
  }

  /**
   * Drafts the WARNING message about a traffic alert for the other parties. The position in the
   * message is midway between the two aircraft. Returns empty if the position of either aircraft is
   * unknown.
   */
  static Optional<AlertViews.Draft> draftWarning(
      Situation situation,
      Optional<Approach> approach,
      @Nullable Track firstTrack,
      @Nullable Track secondTrack,
      List<AircraftAdvice> ownAdvice,
      Optional<Terms> terms,
      AlertConfig config) {
    Place first = firstTrack == null ? null : firstTrack.place();
    Place second = secondTrack == null ? null : secondTrack.place();
    if (firstTrack == null || secondTrack == null || first == null || second == null) {
      return Optional.empty();
    }
    Position from = ManoeuvreNoticeFinder.toPosition(first);
    Position to = ManoeuvreNoticeFinder.toPosition(second);
    long distanceMm = from.distanceMm(to);
    Position middle =
        distanceMm == 0 ? from : from.toward(from.initialBearingMillidegrees(to), distanceMm / 2);
    String headline =
        situation.state() == Situation.State.CURRENT
            ? "Separation is lost between two aircraft since " + formatTime(situation.beginsUs())
            : "Two aircraft are predicted to lose separation at "
                + formatTime(situation.beginsUs());
    String closestApproachText =
        approach
            .filter(_ -> situation.heights() != HeightBasis.UNKNOWN)
            .map(near ->
                ". Going straight on they are nearest at "
                    + formatTime(near.atUs())
                    + ": "
                    + formatSeparation(near.horizontalMm(), near.verticalFt()))
            .orElse("");
    int marginFt = Math.toIntExact(TermsMinima.datumMarginFt(terms));
    Integer low =
        minOrMaxIgnoringNull(
            estimatedPressureHeightFt(firstTrack, -marginFt),
            estimatedPressureHeightFt(secondTrack, -marginFt),
            true);
    Integer high =
        minOrMaxIgnoringNull(
            estimatedPressureHeightFt(firstTrack, marginFt),
            estimatedPressureHeightFt(secondTrack, marginFt),
            false);
    String heights =
        switch (situation.heights()) {
          case PRESSURE, UNKNOWN -> "";
          case GEOMETRIC -> ". Their geometric heights were compared";
          case MIXED ->
              ". One reports only a geometric height, so a margin of " + marginFt + " ft applies";
        };
    int floor = low == null ? 0 : Math.max(0, Math.floorDiv(low, 100) * 100 - 100);
    int ceiling =
        high == null ? 66_000 : Math.max(floor + 200, Math.ceilDiv(high, 100) * 100 + 100);
    List<String> radio = radioFrequencies(terms);
    return Optional.of(
        new AlertViews.Draft(
            withOwnAdvice(
                headline
                    + closestApproachText
                    + heights
                    + ". "
                    + describeAircraft("One", firstTrack, first, terms, config)
                    + ". "
                    + describeAircraft("The other", secondTrack, second, terms, config)
                    + ". "
                    + TrafficWarning.QUESTION
                    + (radio.isEmpty() ? "" : " Radio: " + String.join(", ", radio) + "."),
                situation,
                ownAdvice),
            TypedPosition.write(middle),
            PlaceText.describePosition(middle, terms).text().toString(),
            TypedHeight.flightLevel(floor / 100),
            TypedHeight.flightLevel(ceiling / 100)));
  }

  /**
   * Returns the aircraft's pressure altitude in feet. If it reports only a geometric height,
   * returns that height plus {@code marginFt}, which may be negative.
   */
  private static @Nullable Integer estimatedPressureHeightFt(Track track, int marginFt) {
    Integer geometricFt = track.geometricFt();
    if (track.pressureFt() != null || geometricFt == null) {
      return track.pressureFt();
    }
    return Math.clamp((long) geometricFt + marginFt, 0, 66_000);
  }

  /** Returns the radio frequencies listed in the terms. */
  static List<String> radioFrequencies(Optional<Terms> terms) {
    return terms.map(Terms::frequencies).orElse(List.of()).stream()
        .map(Frequency::describe)
        .toList();
  }

  private static @Nullable Integer minOrMaxIgnoringNull(
      @Nullable Integer one, @Nullable Integer other, boolean useMinimum) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return useMinimum ? Math.min(one, other) : Math.max(one, other);
  }

  private static String formatTime(long epochMicros) {
    return TIME_FORMAT.format(AircraftText.toInstant(epochMicros));
  }

  private static String describeAircraft(
      String fallbackName, Track track, Place place, Optional<Terms> terms, AlertConfig config) {
    return (config.callsigns() && track.callsign() != null ? track.callsign() : fallbackName)
        + " is at "
        + AircraftText.describeMotion(
            PlaceText.describePosition(ManoeuvreNoticeFinder.toPosition(place), terms).text(),
            track.pressureFt(),
            track.trackMillidegrees(),
            track.speedMilliknots())
        + (track.pressureFt() == null && track.geometricFt() != null
            ? ", geometric height " + track.geometricFt() + " ft"
            : "")
        + (track.isDoubtful() ? " (position doubtful)" : "")
        + (track.assessment().isSlow() ? " (position may be minutes old)" : "");
  }
}
