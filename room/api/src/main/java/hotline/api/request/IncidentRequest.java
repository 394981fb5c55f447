package hotline.api.request;

import hotline.api.request.InForm.Quantity;
import hotline.api.view.casefile.SealedSort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests that open an incident, or add accounts, evidence and findings to one. */
public sealed interface IncidentRequest extends Request {
  /** The maximum size, in bytes, of an evidence file that a node stores. */
  int SEALED_FILE_MAX_BYTES = 64 << 20;

  @Operation(
      path = "/incidents",
      summary = "Open an incident, with this party's first account",
      right = Right.INVESTIGATE)
  record Open(
      @InForm(as = Quantity.WORDS) String title,
      @InForm(as = Quantity.EVENT_TIME) String from,
      @InForm(as = Quantity.END) String to,
      @InForm(as = Quantity.PLACE) @Nullable String position,
      @InForm(as = Quantity.FLOOR) @Nullable String floor,
      @Nullable String ceiling,
      @InForm(as = Quantity.WORDS) String words,
      List<String> refers)
      implements IncidentRequest {}

  /**
   * Opens an incident about a traffic alert or an urgent message; exactly one must be given. The
   * node refers to the messages of that period, and seals the tracks that it has recorded. If this
   * party has already opened such an incident, the reply names it and nothing is signed.
   */
  @Operation(
      path = "/incidents/from",
      summary = "Open an incident from an alert or an urgent message, with its tracks and messages",
      right = Right.REPORT)
  record OpenFrom(@Nullable Long alert, @Nullable String message) implements IncidentRequest {}

  @Operation(
      path = "/incidents/{incident}/account",
      summary = "Replace this party's account of an incident",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Account(String incident, @InForm(as = Quantity.WORDS) String words)
      implements IncidentRequest {}

  /**
   * Seals an evidence file by adding its length and SHA-256 digest to the record, so that it cannot
   * be changed unnoticed later. The content is not sent.
   */
  @Operation(
      path = "/evidence",
      summary = "Seal a file by recording its SHA-256 digest; the content is not sent",
      right = Right.INVESTIGATE)
  record Seal(
      SealedSort sort,
      @InForm(as = Quantity.WORDS) String title,
      @InForm(as = Quantity.SHA256) String sha256,
      @InForm(code = "length-malformed") long bytes,
      @InForm(as = Quantity.EVENT_TIME) @Nullable String from,
      @InForm(as = Quantity.END) @Nullable String to,
      @Nullable String incident)
      implements IncidentRequest {}

  /**
   * Uploads the content of an evidence file whose digest any party has recorded. This node stores
   * the content, so that it can include the file in bundles.
   */
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared or hashed.
  @Operation(
      path = "/evidence/bytes",
      summary =
          "Store the content of a sealed file (at most 64 MiB) on this node, for use in bundles",
      right = Right.INVESTIGATE,
      bytesMax = SEALED_FILE_MAX_BYTES,
      guests = true)
  record KeepSealed(byte[] bytes) implements IncidentRequest {}

  @Operation(
      path = "/incidents/{incident}/disclosures",
      summary = "Disclose a sealed file, or one exact volume of one of this party's notices",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Disclose(
      String incident,
      @Nullable String notice,
      @InForm(max = 999_999_999) @Nullable Long version,
      @Nullable Integer item,
      @Nullable String evidence)
      implements IncidentRequest {}

  /**
   * Seals the recorded track of each aircraft as a file of an incident. Nothing is handed over.
   * {@code from} and {@code position} select the tracks as they do in the query that lists them.
   *
   * @param to the end of the period, so that no more is sealed than that query has shown
   */
  @Operation(
      path = "/incidents/{incident}/tracks",
      summary = "Seal tracks that this node recorded as evidence of an incident",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record AttachTracks(
      String incident,
      @InForm(lines = true) List<String> aircraft,
      @Nullable String from,
      @Nullable String to,
      @Nullable String position)
      implements IncidentRequest {}

  /** Records sealed files of this party as handed over, and sends them to another party. */
  @Operation(
      path = "/incidents/{incident}/transfers",
      summary = "Hand sealed files over to a party, and send them over the line",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record HandOver(String incident, List<String> evidence, String party)
      implements IncidentRequest {}

  /** Stops sending a file. The record still shows it as handed over. */
  @Operation(
      path = "/incidents/{incident}/cancel-transfer",
      summary = "Stop sending a sealed file to a party",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record CancelTransfer(String incident, String evidence, String party)
      implements IncidentRequest {}

  /** Deletes this node's copy of a file that another party has sent. Its seal stays recorded. */
  @Operation(
      path = "/incidents/{incident}/delete-received",
      summary = "Delete a file that another party has sent, to make room for others",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record DeleteReceived(String incident, String evidence) implements IncidentRequest {}

  @Operation(
      path = "/items/{item}/decline",
      summary = "Decline to sign a finding; it stays open, and can still be signed",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Decline(String item, @InForm(as = Quantity.WORDS) String reason)
      implements IncidentRequest {}

  /**
   * Records this party's claim about a past or future event. The claim need not belong to an
   * incident.
   */
  @Operation(
      path = "/claims",
      summary =
          "Record this party's claim about a past or future event, optionally as part of an"
              + " incident",
      right = Right.INVESTIGATE)
  record Claim(
      @Nullable String incident,
      @InForm(as = Quantity.WORDS) String words,
      @InForm(as = Quantity.EVENT_TIME) String from,
      @InForm(as = Quantity.END) String to,
      @InForm(as = Quantity.PLACE) @Nullable String position,
      @Nullable String narrows)
      implements IncidentRequest {}

  @Operation(
      path = "/incidents/{incident}/attach",
      summary = "Attach one of this party's unattached items to an incident",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Attach(String incident, String item) implements IncidentRequest {}

  /**
   * Seals signed requests for exact volumes and their answers as evidence of an incident. Exactly
   * one of {@code notice} and {@code exchange} must be given.
   *
   * @param notice a notice of any party, all of whose exchanges are attached
   * @param exchange the digest of one exchange, or a prefix of it
   */
  @Operation(
      path = "/incidents/{incident}/exchanges",
      summary = "Attach signed exchanges of exact volumes to an incident",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record AttachExchanges(String incident, @Nullable String notice, @Nullable String exchange)
      implements IncidentRequest {}

  @Operation(
      path = "/incidents/{incident}/findings",
      summary = "Propose and sign a finding",
      right = Right.INVESTIGATE,
      inCase = Right.GROUP)
  record Finding(String incident, @InForm(as = Quantity.WORDS) String words, List<String> refers)
      implements IncidentRequest {}
}
