package hotline.line.status;

import hotline.line.body.Activity;
import hotline.line.terms.Terms;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Read-only view of each party's statuses and of the offers. */
public interface Statuses {
  /** Returns a party's last status for the whole line, even if it starts in the future. */
  Optional<ChannelStatus> latestStatus(String party);

  /** Returns a party's status for the whole line at the given time. */
  Optional<ChannelStatus> statusAt(String party, long timeUs);

  /**
   * Returns the party's status that applies to all the given flights at the given time. For an
   * empty list, this is equivalent to {@link #statusAt(String, long)}.
   *
   * @param terms the terms that define the zones
   */
  Optional<ChannelStatus> statusAt(
      String party, long timeUs, List<Activity> activities, Terms terms);

  /**
   * Returns a party's current status for the whole line. Unlike {@link #statusAt(String, long)},
   * this method applies a status with immediate effect as soon as it is recorded, even if the
   * party's clock is ahead of the reader's.
   *
   * @param nowUs the time by the reader's clock, in µs since 1970 UTC
   */
  Optional<ChannelStatus> currentStatus(String party, long nowUs);

  /**
   * Returns the party's current status that applies to all the given flights. See {@link
   * #currentStatus(String, long)}.
   */
  Optional<ChannelStatus> currentStatus(
      String party, long nowUs, List<Activity> activities, Terms terms);

  /**
   * Returns all of a party's current statuses, including those limited to a zone or category. See
   * {@link #currentStatus(String, long)}.
   */
  List<ChannelStatus> statusesInEffectNow(String party, long nowUs);

  /**
   * Returns whether the party has scheduled a status whose start time has been reached, but has not
   * signed any statement since that time. Until it does, the record does not show that the status
   * has begun by the party's own clock.
   */
  boolean hasAnnouncedStatusAwaitingOwnStatement(String party, long timeUs);

  /**
   * Returns all of a party's statuses that are in effect at the given time, including those limited
   * to a zone or category, oldest first. A later status overrides an earlier one where their scopes
   * overlap.
   */
  List<ChannelStatus> statusesInEffectAt(String party, long timeUs);

  /**
   * Returns all retained statuses of a party, oldest first, including those that start in the
   * future.
   */
  List<ChannelStatus> statusesDeclaredBy(String party);

  /**
   * Returns whether the party has suspended the whole line at the given time. Returns false if it
   * has declared no status.
   */
  boolean isSuspended(String party, long timeUs);

  /**
   * Returns the latest {@value StatusRules#CONTRADICTIONS_PER_PARTY_MAX} contradictions between a
   * party's own statuses, in the order in which they were found.
   */
  List<Contradiction> contradictoryStatusesOf(String party);

  /**
   * Returns the index from which the present suspensions have blocked a party's flight, or empty if
   * they do not block it.
   */
  OptionalLong blockedSinceIndex(String signer, long timeUs, Activity flight, Terms terms);

  /**
   * Returns the suspensions that block a party's statement about the given flights. The result is
   * empty if the statement is not blocked. Only a suspension of the whole line blocks a statement
   * about no flight.
   */
  List<ChannelStatus> blockingSuspensions(
      String signer, long timeUs, List<Activity> flights, Terms terms);

  /** Returns how many of the flights that a party could declare are blocked by suspensions. */
  BlockedFlights blockedFlights(String signer, long timeUs, Terms terms);

  /** The flights that suspensions block. */
  enum BlockedFlights {
    NONE,
    /** The answer depends on the zone and category of the flight. */
    SOME,
    ALL
  }

  /** Returns the offer with the given id. */
  Optional<Offer> offer(StatementId id);

  /** Returns the open and the recently ended offers, oldest first. */
  List<Offer> offers();

  /**
   * Returns the parties that must accept an offer for it to become binding. Any of them can end the
   * offer by refusing it. They are the parties that the terms list for offers, other than the
   * offering party. If that leaves none, all other parties are required.
   */
  List<String> partiesRequiredToAccept(Offer offer, Terms terms);

  /**
   * Returns a status change that applies to the given flight and was recorded at index {@code
   * fromIndex} or later, ignoring changes by {@code excludedParty}.
   *
   * @param terms the terms that define the zones
   */
  Optional<StatusChange> findStatusChangeSince(
      long fromIndex, String excludedParty, Activity activity, Terms terms);

  /**
   * The party and entry index of a statement that changed a status, directly or by accepting an
   * offer.
   */
  record StatusChange(String party, long index) {}
}
