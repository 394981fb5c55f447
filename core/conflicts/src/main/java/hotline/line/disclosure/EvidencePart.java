package hotline.line.disclosure;

import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.record.statement.StatementId;

/**
 * A part of a sealed file that its party hands over. See spec/format.md §10.
 *
 * @param disclosure the DISCLOSURE statement that records the file as handed over
 * @param data the bytes from {@code offset} on; empty to ask how many bytes the receiver has
 */
public record EvidencePart(StatementId disclosure, long offset, CborBytes data) {
  /** The size of the largest file that is sent over the line. */
  public static final int FILE_BYTES_MAX = 4 << 20;

  public static final int DATA_BYTES_MAX = 8_192;

  public static final RecordCodec<EvidencePart> CODEC =
      RecordCodec.of(
          key(1, "disclosure", Codecs.STATEMENT_ID, EvidencePart::disclosure),
          key(2, "offset", Codec.integer(0, FILE_BYTES_MAX), EvidencePart::offset),
          key(
              3,
              "data",
              Codec.bytes(0, DATA_BYTES_MAX).as(CborBytes::new, CborBytes::bytes),
              EvidencePart::data),
          EvidencePart::new);
}
