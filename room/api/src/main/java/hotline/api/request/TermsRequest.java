package hotline.api.request;

import hotline.api.request.InForm.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests that propose, sign, refuse or withdraw the terms of the line. */
public sealed interface TermsRequest extends Request {
  /** The maximum size of encoded terms, in bytes. */
  int ENCODED_TERMS_MAX_BYTES = 16_384;

  /**
   * Proposes and signs terms that are given in their canonical encoding.
   *
   * @param lapses the deadline for signing; null for none
   */
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared or hashed.
  @Operation(
      path = "/terms",
      summary = "Propose and sign terms that are given in their canonical encoding",
      right = Right.DECIDE,
      media = "application/cbor",
      bytesMax = ENCODED_TERMS_MAX_BYTES)
  record Propose(
      byte[] terms,
      @InQuery("Deadline for signing the terms, in any supported time format")
          @InForm(as = Quantity.FUTURE_TIME)
          @Nullable String lapses)
      implements TermsRequest {
    /** Creates a proposal of terms that has no deadline for signing. */
    public Propose(byte[] terms) {
      this(terms, null);
    }
  }

  /**
   * Proposes and signs new terms, which are given as edited clauses.
   *
   * @param after the hash of the terms on which the draft is based; null for whichever terms are in
   *     force, or for the first terms
   * @param clauses the changed clauses; all other clauses keep their values
   * @param hash the hash of the terms that the user previewed; null if there was no preview
   * @param lapses the deadline for signing; null for none
   */
  @Operation(
      path = "/terms/sheet",
      summary = "Propose and sign new terms, given as edited clauses",
      right = Right.DECIDE)
  record Sheet(
      @Nullable String after,
      List<SheetClause> clauses,
      @Nullable String hash,
      @InQuery("Deadline for signing the terms, in any supported time format")
          @InForm(as = Quantity.FUTURE_TIME)
          @Nullable String lapses)
      implements TermsRequest {
    /** Creates a proposal of terms that has no deadline for signing. */
    public Sheet(@Nullable String after, List<SheetClause> clauses, @Nullable String hash) {
      this(after, clauses, hash, null);
    }
  }

  /** One edited clause in a draft of the terms, given by its name and its new values. */
  record SheetClause(String name, List<String> values) {}

  /**
   * The actions that a party can take on proposed terms. {@code BEGIN} brings agreed terms into
   * force, and nodes send it automatically.
   */
  enum Verb {
    SIGN,
    REFUSE,
    WITHDRAW,
    BEGIN
  }

  /**
   * Signs, refuses or withdraws the proposed terms with the given hash, or brings them into force
   * once they are agreed.
   *
   * @param scope for a refusal, the part of the terms to which this party objects
   */
  @Operation(
      path = "/terms/{hash}/{verb}",
      summary = "Sign, refuse or withdraw proposed terms, or bring agreed terms into force",
      right = Right.DECIDE)
  record Decide(String hash, Verb verb, @Nullable String reason, @Nullable String scope)
      implements TermsRequest {
    /** Creates a decision on proposed terms that does not single out any part of them. */
    public Decide(String hash, Verb verb, @Nullable String reason) {
      this(hash, verb, reason, null);
    }
  }

  /**
   * Proposes an upgrade of the rules. The proposed terms equal the terms in force, except that they
   * name the newest rules version that every party supports.
   */
  @Operation(
      path = "/rules/propose",
      summary = "Propose and sign the terms in force with the newest rules version",
      right = Right.DECIDE)
  record ProposeRules() implements TermsRequest {}
}
