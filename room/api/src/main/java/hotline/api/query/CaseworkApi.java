package hotline.api.query;

import hotline.api.view.NoticeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Queries that support the work on incidents, breaches, cases and terms. */
public interface CaseworkApi {
  /**
   * Returns what the other parties have submitted and this party has not yet answered. The items
   * are grouped by kind, with the newest of each kind first.
   */
  @Query(
      value = "/waiting-items",
      summary =
          "Breach claims, incidents, cases, terms and accepted offers that wait for this party")
  List<WaitingItem> waitingItems();

  /** Returns the reference of the incident that this party has opened from a traffic alert. */
  @Query(
      value = "/alerts/{number}/incident",
      summary = "The reference of the incident opened from an alert",
      media = "text/plain")
  Optional<String> incidentForAlert(long number);

  /** Returns the reference of an incident of this party that refers to a message. */
  @Query(
      value = "/messages/{id}/incident",
      summary = "The reference of this party's incident about a message",
      media = "text/plain")
  Optional<String> incidentForMessage(String id);

  /** Returns each addressee's acknowledgement of a message. */
  @Query(
      value = "/messages/{id}/acknowledgements",
      summary = "Who acknowledged a message, and when")
  List<Acknowledgement> acknowledgements(String id);

  /** Describes this node's copy of the sealed file with this SHA-256 digest, if it has one. */
  @Query(value = "/sealed-files/{id}", summary = "Whether this node stores a sealed file")
  Optional<StoredFile> storedFile(String id);

  /**
   * Returns what the parties have declared about some flights, in the order of the record: every
   * accepted statement that arrived in the period, and each flight's latest version and state. Only
   * the node's own pages use this method.
   */
  List<FlightEvent> flightEvents(Set<String> entities, Instant from, Instant to);

  /**
   * A recorded statement about a flight.
   *
   * @param state the state that it reports, or {@code ACCEPTED} if it declares a version
   */
  record FlightEvent(long index, String entity, long version, NoticeStatus state, Instant signed) {}

  /** This node's copy of a sealed file. */
  record StoredFile(long bytes) {}

  /** The kinds of item that can wait for a party. */
  enum WaitingKind {
    BREACH,
    INCIDENT,
    CASE,
    TERMS,
    OFFER_ACCEPTED
  }

  /**
   * Something that another party has submitted and this party has not yet answered.
   *
   * @param id the id of the statement or, for terms, their hash
   * @param party the party that submitted it, or that accepted the offer
   * @param reference the reference of an incident or case, or the number of the terms; otherwise
   *     empty
   * @param subject the title or text that its author gave it; empty for terms
   * @param due the deadline for signing terms; null if there is none
   * @param seen whether a user of this node has marked it as seen
   */
  record WaitingItem(
      String id,
      WaitingKind kind,
      String party,
      String reference,
      String subject,
      @Nullable Instant due,
      boolean seen) {}

  /** One party's acknowledgement of a message. {@code officer} is empty if none was named. */
  record Acknowledgement(String party, String officer, Instant at) {}
}
