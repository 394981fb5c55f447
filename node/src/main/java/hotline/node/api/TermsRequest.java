package hotline.node.api;

import hotline.node.api.InForm.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests on terms. */
public sealed interface TermsRequest extends Request {
  /** The most bytes of terms. */
  int BYTES_MAX = 16_384;

  /**
   * Proposes terms from their canonical bytes; this party signs them by that.
   *
   * @param lapses who signs later comes too late; null: no such time
   */
  @SuppressWarnings("ArrayRecordComponent") // carried once, never compared
  @Operation(
      path = "/terms",
      does = "Propose terms from their canonical bytes; proposing signs them",
      right = Right.DECIDE,
      media = "application/cbor",
      bytesMax = BYTES_MAX)
  record Propose(
      byte[] terms,
      @InQuery("until when they can be signed, as typed") @InForm(as = Quantity.FUTURE_TIME)
          @Nullable String lapses)
      implements TermsRequest {
    /** Without a time. */
    public Propose(byte[] terms) {
      this(terms, null);
    }
  }

  /**
   * Proposes the terms of a filled sheet; this party signs it by that.
   *
   * @param after the hash of the terms it was drafted from, as its sheet said; null: whatever is in
   *     force, or the first terms
   * @param clauses the changed clauses; the others stay as the sheet has them
   * @param hash of the previewed terms; null without a preview
   * @param lapses who signs later comes too late; null: no such time
   */
  @Operation(
      path = "/terms/sheet",
      does = "Propose the terms of a filled sheet; proposing signs them",
      right = Right.DECIDE)
  record Sheet(
      @Nullable String after,
      List<SheetClause> clauses,
      @Nullable String hash,
      @InQuery("until when they can be signed, as typed") @InForm(as = Quantity.FUTURE_TIME)
          @Nullable String lapses)
      implements TermsRequest {
    /** Without a time. */
    public Sheet(@Nullable String after, List<SheetClause> clauses, @Nullable String hash) {
      this(after, clauses, hash, null);
    }
  }

  /** One clause by its name, with its values. */
  record SheetClause(String name, List<String> values) {}

  /** The decisions on proposed terms. Nodes send BEGIN by themselves. */
  enum Verb {
    SIGN,
    REFUSE,
    WITHDRAW,
    BEGIN
  }

  /**
   * Signs, refuses, withdraws or begins proposed terms by their hash.
   *
   * @param scope of a refusal: the part of the terms that it is about
   */
  @Operation(path = "/terms/{hash}/{verb}", does = "Decide on proposed terms", right = Right.DECIDE)
  record Decide(String hash, Verb verb, @Nullable String reason, @Nullable String scope)
      implements TermsRequest {
    /** About no part of them. */
    public Decide(String hash, Verb verb, @Nullable String reason) {
      this(hash, verb, reason, null);
    }
  }

  /** Proposes the terms in force with the newest rules that every party's program knows. */
  @Operation(
      path = "/rules/propose",
      does = "Propose the terms in force with the newest rules; proposing signs them",
      right = Right.DECIDE)
  record ProposeRules() implements TermsRequest {}
}
