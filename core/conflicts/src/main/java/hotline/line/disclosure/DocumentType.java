package hotline.line.disclosure;

import hotline.line.base.Coded;

/** The types of signed document that nodes exchange outside the record (spec/format.md §8). */
public enum DocumentType implements Coded {
  /** A document that contains a {@link DetailRequest}. */
  DETAIL_REQUEST(1),
  /** A document that contains a {@link DetailAnswer}. */
  DETAIL_ANSWER(2),
  /** A document that contains an {@link InclusionPromise}. */
  PROMISE(3),
  /** A document that contains a {@link PartyFile}. */
  PARTY_FILE(4),
  /** A document that contains {@link Telemetry}. */
  TELEMETRY(5),
  /** A document that contains a {@link PositionBatch}. */
  POSITIONS(6),
  /** A document that contains an {@link EvidencePart}. */
  EVIDENCE_PART(7),
  /** A document that contains an {@link EvidenceReceipt}. */
  EVIDENCE_RECEIPT(8);

  private final int code;

  DocumentType(int code) {
    this.code = code;
  }

  @Override
  public int code() {
    return code;
  }
}
