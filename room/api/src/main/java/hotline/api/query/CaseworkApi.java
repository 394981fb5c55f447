package hotline.api.query;

import hotline.api.view.NoticeStatus;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.EvidenceViews.RecordedTraffic;
import hotline.api.view.casefile.EvidenceViews.TrackReading;
import hotline.api.view.casefile.EvidenceViews.WithheldFiles;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Queries that support the work on incidents, breaches, cases and terms. */
public interface CaseworkApi {
  /**
   * Returns what awaits this party's signature, vote or answer, and the unseen outcomes of its own
   * proposals. The items are grouped by kind, with the newest of each kind first.
   */
  @Query(
      value = "/waiting-items",
      summary = "What waits for this party, and the unseen outcomes of its own proposals")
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

  /** Describes this node's intact copy of the sealed file with this SHA-256 digest, if any. */
  @Query(value = "/sealed-files/{id}", summary = "Whether this node stores a sealed file")
  Optional<StoredFile> storedFile(String id);

  /**
   * Returns the aircraft that this node recorded at the time and place of an incident.
   *
   * @throws java.io.UncheckedIOException if the recorded traffic cannot be read
   */
  @Query(
      value = "/incidents/{id}/tracks",
      summary = "The tracks that this node recorded at the time and place of an incident")
  Optional<RecordedTraffic> recordedTraffic(
      String id,
      @QueryParameter("The start of the period, instead of the incident's") @Nullable String from,
      @QueryParameter("The place, instead of the incident's") @Nullable String position);

  /** Returns the transfers of an incident's sealed files, in both directions. */
  @Query(
      value = "/incidents/{id}/transfers",
      summary = "The transfers of an incident's sealed files over the line")
  List<EvidenceTransfer> evidenceTransfers(String id);

  /** Returns the files that an incident's bundle leaves out because they were not handed over. */
  @Query(
      value = "/incidents/{id}/withheld-files",
      summary = "This party's files of an incident that were not handed over")
  Optional<WithheldFiles> withheldFiles(String id);

  /**
   * Reads the track in a file. Only the node's own pages use this method.
   *
   * @param isTrack whether the file is said to be a track
   * @return empty if the file neither is said to be a track nor has the form of one
   */
  Optional<TrackReading> readTrack(byte[] file, boolean isTrack);

  /**
   * Acts like {@link #readTrack} on the stored file that a statement seals or hands over. Only the
   * node's own pages use this method.
   *
   * @throws java.io.UncheckedIOException if the file cannot be read, or is damaged
   */
  Optional<TrackReading> sealedTrack(String item);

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
    OFFER_ACCEPTED,
    /** An offer to restore the line that was refused, or that lapsed without an answer. */
    OFFER_FAILED
  }

  /**
   * What a waiting item asks of this party or, from {@code AGREED} on, the outcome that it reports.
   */
  enum WaitingStep {
    /** The first answer to a claim, an incident, a case or proposed terms. */
    ANSWER,
    /** The answer to a breach claim for which this party has asked for time. */
    PROMISED_ANSWER,
    FACT,
    FINDING,
    PROPOSAL,
    MINUTES,
    ASSESSMENT,
    POSITION,
    TASK,
    CLOSING,
    AGREED,
    /** Every party has signed a finding, and another party has added a dissent. */
    DISSENTED,
    VETOED,
    LAPSED,
    OVERTAKEN,
    DISPUTED,
    /** Another party has given its account, or has neither accepted nor disputed a breach claim. */
    ANSWERED,
    /** The file was closed while a text of this party lacked a signature. */
    UNSIGNED,
    /** A breach claim was narrowed after this party had answered it. */
    NARROWED,
    DONE,
    REOPENED,
    /** Another party has declined to sign a finding of this party. */
    DECLINED;

    /** Returns whether the item needs no answer, and therefore ends when it is seen. */
    public boolean isOutcome() {
      return compareTo(AGREED) >= 0;
    }
  }

  /**
   * Something that awaits this party's answer, or the outcome of its own proposal.
   *
   * @param id the id of the statement or, for terms, a hash
   * @param party the party that submitted it, or that caused the outcome
   * @param reference the reference of an incident or case, or the number of the terms; otherwise
   *     empty
   * @param subject the title or text that its author gave it; empty for terms
   * @param due the deadline; null if there is none
   * @param seen whether a user of this node has marked it as seen
   */
  record WaitingItem(
      String id,
      WaitingKind kind,
      String party,
      String reference,
      String subject,
      @Nullable Instant due,
      boolean seen,
      WaitingStep step) {}

  /** One party's acknowledgement of a message. {@code officer} is empty if none was named. */
  record Acknowledgement(String party, String officer, Instant at) {}
}
