package hotline.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.airspace.Datum;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPosition;
import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.MessagingViews.Delivery;
import hotline.api.view.traffic.SeparationMinima;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Query results that describe notices and their conflicts. See {@link Views} for the units. */
public final class FlightViews {
  private FlightViews() {}

  /** Formats a position for an input field, without rounding. */
  public static String toTypedPosition(Place place) {
    return TypedPosition.write(new Position(place.latNanodegrees(), place.lngNanodegrees()));
  }

  /** Formats a band's floor or ceiling for an input field, without rounding. */
  public static String toTypedHeight(Band band, long limit) {
    return TypedHeight.write(band.datum(), limit);
  }

  /** A position, with a description relative to the nearest reference point in the terms. */
  public record Place(
      long latNanodegrees,
      long lngNanodegrees,
      Sentence text,
      @Nullable String referencePoint,
      @Nullable Long bearingMillidegrees,
      @Nullable Long distanceMm) {
    /** Creates a place whose description needs no translation. */
    public Place(
        long latNanodegrees,
        long lngNanodegrees,
        String text,
        @Nullable String referencePoint,
        @Nullable Long bearingMillidegrees,
        @Nullable Long distanceMm) {
      this(
          latNanodegrees,
          lngNanodegrees,
          Sentence.verbatim(text),
          referencePoint,
          bearingMillidegrees,
          distanceMm);
    }

    public long distanceToMm(Place other) {
      return new Position(latNanodegrees, lngNanodegrees)
          .distanceMm(new Position(other.latNanodegrees, other.lngNanodegrees));
    }
  }

  /** A height band. Its {@code floor} and {@code ceiling} are in the unit of its datum. */
  public record Band(Datum datum, long floor, long ceiling, String text) {
    /** Returns whether the heights can be compared with flight levels without conversion. */
    public boolean atStandardPressure() {
      return datum == Datum.STANDARD_PRESSURE;
    }

    /** Returns whether the floor is the lowest height of its datum, which stands for the ground. */
    public boolean startsAtGround() {
      // The blocks of a broad sortie begin 1,000 m below the ellipsoid, which is below all land.
      return floor <= (datum == Datum.W84 ? -1_000_000 : datum.least());
    }

    /** Returns whether the ceiling is the highest height of its datum. */
    public boolean hasNoCeiling() {
      return ceiling == datum.most();
    }

    /**
     * Returns the ceiling or, if the band is one unit high and so declares one level, its floor.
     */
    public long highest() {
      return ceiling - floor == 1 ? floor : ceiling;
    }

    /** Converts a height in this band's unit to feet above its datum. */
    public double toFeet(long height) {
      return datum.isInFeet() ? height : height * 10.0 / Datum.TENTHS_OF_MM_PER_FOOT;
    }
  }

  /**
   * An exact volume of one of this party's flights, or one that another party has disclosed. {@code
   * path} is the aircraft's path in the text format that users enter.
   */
  public record Volume(
      int item,
      List<Long> outlineLatLngNanodegrees,
      @Nullable Long radiusMm,
      Band band,
      Instant start,
      Instant end,
      @Nullable List<String> path) {}

  /**
   * A recorded notice, including any of its exact volumes that this node knows.
   *
   * @param reference a short name for use in conversation, such as {@code N-0412}
   * @param covered for each party whose status has a condition, whether that condition allows this
   *     flight
   * @param startsInSeconds the time until the flight starts; negative once it has started
   * @param label the owner's private label, such as a call sign; null for another party's notice
   * @param release the third parties to which other parties may relay the notice
   * @param crossings the agreed boundary lines that the flight crosses and the corridors that it
   *     uses, as far as this node knows
   * @param seen if the aircraft has left its volumes, its position as reported by its party;
   *     otherwise null, and always null for a named token
   * @param broad the route and the squares, if this is one of this party's broad flights; {@code
   *     volumes} are then its blocks
   */
  public record Notice(
      String entity,
      String reference,
      String party,
      boolean own,
      int version,
      NoticeStatus state,
      String category,
      @Nullable String label,
      Band band,
      Instant start,
      Instant end,
      long startsInSeconds,
      boolean late,
      List<Covered> covered,
      List<Volume> volumes,
      List<String> cellTokens,
      int conflicts,
      List<Dispute> disputes,
      Delivery delivery,
      LineMode mode,
      List<String> release,
      List<Crossing> crossings,
      ConformanceViews.@Nullable Seen seen,
      @JsonInclude(JsonInclude.Include.NON_NULL) BroadViews.@Nullable BroadFlight broad,
      FlightStage phase) {
    /**
     * Returns the known volumes in which the aircraft flies, which for a broad flight are private.
     */
    public List<Volume> flownVolumes() {
      return broad == null || broad.privateVolumes().isEmpty() ? volumes : broad.privateVolumes();
    }
  }

  /** Whether the condition attached to one party's status allows a flight, with an explanation. */
  public record Covered(String party, boolean covered, Sentence why) {}

  /** A party's recorded dispute of a notice. */
  public record Dispute(String party, Instant said, DisputeGround ground, String reason) {}

  /** One period in which two flights conflict. Sorties often meet on the way out and back. */
  public record ConflictPeriod(Instant start, Instant end) {
    /** How much earlier a meeting may begin before it is worse. Volumes are often cut anew. */
    private static final Duration EARLIER_MAX = Duration.ofMinutes(2);

    /** How much later a meeting may end before it is a new one. */
    private static final Duration LATER_MAX = Duration.ofMinutes(15);

    /**
     * Returns whether the meetings after an amendment are those before it, apart from a delay or a
     * longer stay. A meeting that fills the pause between two earlier ones is new.
     */
    public static boolean areCoveredBy(List<ConflictPeriod> after, List<ConflictPeriod> before) {
      return after.stream()
          .allMatch(each ->
              before.stream().anyMatch(each::continues)
                  && IntStream.range(1, before.size())
                      .noneMatch(i -> each.fills(before.get(i - 1).end, before.get(i).start)));
    }

    private boolean continues(ConflictPeriod earlier) {
      return !start.isBefore(earlier.start.minus(EARLIER_MAX))
          && !end.isAfter(earlier.end.plus(LATER_MAX));
    }

    private boolean fills(Instant from, Instant until) {
      return until.isAfter(from.plus(EARLIER_MAX)) && !start.isAfter(from) && !end.isBefore(until);
    }
  }

  /**
   * What names a notice in a list.
   *
   * @param name its label if it belongs to this party and has one; otherwise its reference
   */
  public record NoticeHeading(String name, NoticeStatus state, Instant start) {}

  /**
   * Two notices of different parties whose volumes overlap, or may overlap.
   *
   * @param certainty {@code EXACT}, or {@code POSSIBLE} if this node does not know the other
   *     party's exact volumes; a possible conflict is never treated as clear
   * @param horizontalMm the distance between the two flight paths at their closest approach; null
   *     if unknown
   * @param toMove the party whose notice was recorded later, and which must therefore move. After
   *     its answer, only an amendment that makes the conflict worse changes this.
   * @param counterMessageId if that party answered UNABLE, the id of the CONFLICT message that asks
   *     the other party to move instead; otherwise null
   * @param unresolvable whether both parties have answered UNABLE
   * @param minima the minima that apply between the two flights; null for a possible conflict and
   *     for one that an earlier release found
   * @param marginsOnly whether the two paths keep the minima even if either aircraft is early or
   *     late by its buffer in time
   * @param quiet whether the conflict does not sound: it is a matter of margins, no party has
   *     answered UNABLE, and neither aircraft is known to have left its path
   * @param arrangement the latest arrangement that was answered AFFIRM, even if it has ended
   * @param proposal a later proposal, if there is one
   * @param meetings the separate periods of the overlap, in order; never empty
   * @param answered whether {@code toMove} has answered the request to move
   * @param onlyOursOnGround whether the other party's flight is active, and this party's has not
   *     left
   * @param justAccepted whether an officer of this party has just made a change in flight whose
   *     answer showed this conflict in full
   */
  public record Conflict(
      String reference,
      String ownEntity,
      String ownReference,
      String otherEntity,
      String otherReference,
      String otherParty,
      Certainty certainty,
      ConflictState state,
      String toMove,
      Instant overlapStart,
      Instant overlapEnd,
      Band overlapBand,
      @Nullable Place place,
      @Nullable Instant closestAt,
      @Nullable Long horizontalMm,
      @Nullable Long verticalFeet,
      @Nullable String messageId,
      boolean toBeAnsweredHere,
      @Nullable String counterMessageId,
      Boolean unresolvable,
      @Nullable SeparationMinima minima,
      Boolean marginsOnly,
      Boolean quiet,
      @Nullable Arrangement arrangement,
      @Nullable Arrangement proposal,
      List<ConflictPeriod> meetings,
      Boolean answered,
      Boolean onlyOursOnGround,
      Boolean justAccepted) {
    /** Treats the overlap as the only meeting if no meetings are known. */
    public Conflict {
      meetings =
          meetings.isEmpty() ? List.of(new ConflictPeriod(overlapStart, overlapEnd)) : meetings;
    }

    /** Returns the first meeting that has not ended, or else the last one. */
    public ConflictPeriod nextMeeting(Instant now) {
      return meetings.stream()
          .filter(each -> each.end().isAfter(now))
          .findFirst()
          .orElse(meetings.getLast());
    }

    /** Returns whether an arrangement is in effect. The conflict is then silent, but not clear. */
    public boolean arranged() {
      return arrangement != null && arrangement.state() == ArrangementState.AGREED;
    }

    /** Returns whether this party's aircraft is seen to break an arrangement that is in effect. */
    public boolean breachesArrangement() {
      return arrangement != null && arrangement.breachedSince() != null;
    }

    /** Returns whether the other party has proposed an arrangement that can be agreed now. */
    public boolean awaitsOurAgreement() {
      return proposal != null
          && proposal.state() == ArrangementState.PROPOSED
          && proposal.proposedBy().equals(otherParty);
    }

    /** Returns whether this party has been asked to move, and has not answered. */
    public boolean asksThisPartyToMove() {
      return toBeAnsweredHere || (offersMoveToThisParty() && counterMessageId != null);
    }

    /** Returns the short name, which is the same for both parties. See {@link ConflictName}. */
    public String name() {
      return ConflictName.of(ownReference, otherReference);
    }

    /** Returns whether the two paths are known to keep the minima when flown exactly on time. */
    public boolean pathsKeepMinima() {
      return minima != null
          && horizontalMm != null
          && verticalFeet != null
          && (horizontalMm >= minima.horizontalMm() || verticalFeet >= minima.verticalFeet());
    }

    /** Returns whether the two paths pass much closer than in an earlier form of this conflict. */
    public boolean isMuchCloserThan(Conflict earlier) {
      return Minima.isMuchCloser(shareOfMinima(), earlier.shareOfMinima());
    }

    /** Returns the closest approach as a share of the minima, which is 0 without two paths. */
    private double shareOfMinima() {
      return minima == null || horizontalMm == null || verticalFeet == null
          ? 0
          : new Minima(minima.horizontalMm(), minima.verticalFeet())
              .share((double) horizontalMm, (double) verticalFeet);
    }

    /** Returns whether a user's text is this conflict's name or its reference, in any case. */
    public boolean isNamed(String typed) {
      return typed.strip().equalsIgnoreCase(name()) || typed.strip().equalsIgnoreCase(reference);
    }

    /**
     * Returns whether the other party has answered that it cannot move its flight, and this party
     * has not yet decided whether to move its own.
     */
    public boolean offersMoveToThisParty() {
      return state == ConflictState.UNABLE
          && !unresolvable
          && !arranged()
          && toMove.equals(otherParty);
    }

    /**
     * Returns whether this party is offered a move although it is not asked for one, because the
     * flight that has to move is already active.
     */
    public boolean offersMoveOnGround() {
      return onlyOursOnGround
          && state == ConflictState.OPEN
          && !answered
          && !arranged()
          && toMove.equals(otherParty);
    }

    /**
     * Returns the id of the CONFLICT message that asks this party to move or, if there is none, the
     * id of the conflict's first CONFLICT message.
     */
    public @Nullable String conflictMessageIdForThisParty() {
      return counterMessageId != null && toMove.equals(otherParty) ? counterMessageId : messageId;
    }
  }

  /**
   * A disclosure of exact volumes, as logged by this node.
   *
   * @param direction {@code GIVEN} if this party disclosed volumes to {@code peer}, or {@code
   *     RECEIVED} if {@code peer} disclosed them to this party
   * @param opened the number of volumes that were disclosed
   * @param withheld the number of notices for which nothing was disclosed
   */
  public record Disclosure(
      Instant at,
      DisclosureDirection direction,
      String peer,
      String onBehalfOf,
      int opened,
      int withheld,
      String requestDigest) {}
}
