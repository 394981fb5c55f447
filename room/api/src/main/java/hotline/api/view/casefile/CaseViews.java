package hotline.api.view.casefile;

import hotline.api.view.FlightViews;
import hotline.api.view.LineMode;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Query results that describe incidents, and the items that incidents share with working group
 * cases. Each item names the party that submitted it, because the parties' versions are never
 * merged. See {@link Views} for the units.
 */
public final class CaseViews {
  private CaseViews() {}

  /**
   * The origin of a statement: who signed it, when, and where it is in the record.
   *
   * @param id the id of the statement
   * @param said when the statement was signed, by the signer's clock
   * @param received when this node received the statement; null if that time was lost
   * @param index the index of the statement's entry in the record
   * @param confirmed whether the entry is confirmed, so that proof of its recording is available
   */
  public record By(
      String id,
      String party,
      boolean own,
      Instant said,
      @Nullable Instant received,
      long index,
      boolean confirmed,
      LineMode mode) {}

  /**
   * The summary of an incident, for lists.
   *
   * @param reference a short identifier that begins with {@code I-} and is the same at every node
   * @param overdue the number of overdue action items
   * @param closed whether every party has closed the incident
   */
  public record IncidentLine(
      String reference,
      By by,
      String title,
      Instant from,
      Instant to,
      int exhibits,
      int facts,
      int overdue,
      boolean closed) {}

  /**
   * An incident with all its details.
   *
   * @param accounts each party's latest account of the incident; accounts are never merged
   * @param exhibits the evidence and claims that the parties have submitted, in the order of the
   *     record
   * @param agreed the facts that all parties have signed
   * @param differing the facts that are only proposed, or were vetoed or retracted
   * @param dues the action items that are assigned to the parties
   * @param refers the notices (by reference) and other statements (by id) that the incident
   *     concerns
   */
  public record Incident(
      String reference,
      By by,
      String title,
      Instant from,
      Instant to,
      FlightViews.@Nullable Place place,
      FlightViews.@Nullable Band band,
      List<Account> accounts,
      List<Exhibit> exhibits,
      List<Motion> agreed,
      List<Motion> differing,
      List<Motion> findings,
      List<Due> dues,
      List<String> refers,
      Closings closings) {}

  /**
   * Which parties have closed an incident or case.
   *
   * @param closed whether all parties have closed it; nothing can then be added until a party
   *     reopens it
   * @param by the parties that have closed it since the last item was added
   * @param said every statement that closed or reopened it, oldest first
   */
  public record Closings(boolean closed, List<String> by, List<Closing> said) {}

  /**
   * A statement in which one party closes or reopens an incident or case. {@code words} is the
   * party's note.
   */
  public record Closing(By by, ClosingStep step, String words, @Nullable String seat) {}

  /**
   * A party's account of an incident. {@code words} is the text of the account, or null if the
   * party has not given one.
   */
  public record Account(String party, boolean own, @Nullable By by, @Nullable String words) {}

  /**
   * An item that a party has submitted as evidence or as a claim.
   *
   * @param what a description of the item
   * @param digest for an evidence file, its SHA-256 digest
   * @param sealedAt when the party signed the entry that first recorded the hash of the content
   * @param holds for a disclosed volume, whether it matches the commitment in its notice; null for
   *     other items
   * @param why the reason why a disclosed volume does not match its commitment
   * @param views each other party's assessment of the item
   */
  public record Exhibit(
      By by,
      ExhibitSort sort,
      Sentence what,
      @Nullable Instant from,
      @Nullable Instant to,
      @Nullable String digest,
      @Nullable Long bytes,
      @Nullable Instant sealedAt,
      @Nullable DisclosureCheck holds,
      @Nullable Sentence why,
      FlightViews.@Nullable Volume volume,
      ExhibitState state,
      List<View> views,
      boolean mayAssess) {}

  /** A party's assessment of evidence or a claim that another party has submitted. */
  public record View(
      String party, boolean own, AssessmentWord word, String reason, @Nullable By by) {}

  /**
   * A text that the parties are asked to sign: a fact, a finding, a proposal or minutes.
   *
   * @param needed the parties that must sign
   * @param narrows the earlier motion that this one replaces, or null
   * @param next for minutes, the time of the working group's next meeting
   */
  public record Motion(
      By by,
      MotionSort sort,
      String words,
      MotionState state,
      List<Signature> signatures,
      List<String> needed,
      List<Veto> vetoes,
      @Nullable String narrows,
      @Nullable Instant next,
      boolean maySign) {}

  /**
   * A party's signature on a motion. {@code dissent} is an optional note of the points on which the
   * signer disagrees.
   */
  public record Signature(By by, @Nullable String dissent, @Nullable String seat) {}

  /**
   * A party's veto of a motion, with the part to which it objects ({@code scope}) and its reason.
   */
  public record Veto(By by, String scope, String reason, @Nullable String seat) {}

  /**
   * An action item that is assigned to a party, with a deadline. {@code done} is null until that
   * party reports that the item is complete.
   */
  public record Due(
      By by,
      String party,
      String words,
      Instant due,
      @Nullable By done,
      @Nullable String doneWords,
      boolean overdue) {}

  /**
   * The incident or working group case to which an item, such as a piece of evidence, belongs.
   *
   * @param sort whether it is an incident or a case; {@code NONE} if the item belongs to neither
   * @param reference the reference of the incident or case; null if there is none
   */
  public record Filed(FileSort sort, @Nullable String reference) {}
}
