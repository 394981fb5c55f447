package hotline.record.statement;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import hotline.record.merkle.Hash;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The signed header of a statement.
 *
 * @param line the only line on which the statement is valid
 * @param chain the chain that the statement belongs to, which identifies its party and node
 * @param sequence its number in the chain, from 0 to 2⁵³ − 1
 * @param previous the preceding statement in the chain; null for the first
 * @param basis the prefix of the record that the signer had verified; null if none, and in the
 *     urgent lane
 * @param terms the SHA-256 hash of the terms in force for the signer; null if none, and in the
 *     urgent lane
 * @param mode whether the statement is live, an exercise or a test
 * @param kind the code of the statement's kind; kinds other than BEGIN and WITHDRAW are defined by
 *     the application
 * @param timeUs the time of signing by the signer's clock, in µs since 1970 UTC, up to the year
 *     9999
 */
public record Header(
    LineId line,
    Chain chain,
    long sequence,
    @Nullable StatementId previous,
    @Nullable Basis basis,
    @Nullable Hash terms,
    Mode mode,
    int kind,
    long timeUs) {
  /** The version of the format that this program writes, and the only one it reads. */
  public static final int FORMAT_VERSION = 1;

  /** The kind that opens a chain. */
  public static final int BEGIN = 1;

  /** The kind that replaces a statement that has not been ordered yet. */
  public static final int WITHDRAW = 2;

  /** The largest sequence number, chosen so that a double represents it exactly. */
  public static final long SEQUENCE_MAX = (1L << 53) - 1;

  /** The latest valid time, 9999-12-31T23:59:59.999999Z. The sum of two times cannot overflow. */
  public static final long TIME_US_MAX = 253_402_300_799_999_999L;

  private static final int ENCODED_FIELD_COUNT = 13;

  public Header {
    require(sequence >= 0 && sequence <= SEQUENCE_MAX, "sequence must be from 0 to 2^53 - 1");
    require(kind >= 0, "kind must not be negative");
    require(timeUs >= 0 && timeUs <= TIME_US_MAX, "timeUs must be in the years 1970 to 9999");
    require(
        chain.lane() == Lane.ROUTINE || (basis == null && terms == null),
        "an urgent statement must have neither basis nor terms");
  }

  CborArray toCbor() {
    return CborArray.builder()
        .add(FORMAT_VERSION)
        .add(line.bytes())
        .add(chain.party())
        .add(chain.node())
        .add(chain.incarnation().bytes())
        .add(chain.lane().code())
        .add(sequence)
        .addOrNull(Optional.ofNullable(previous), id -> CborValue.of(id.bytes()))
        .addOrNull(
            Optional.ofNullable(basis),
            known -> CborArray.builder().add(known.size()).add(known.root().bytes()).build())
        .addOrNull(Optional.ofNullable(terms), hash -> CborValue.of(hash.bytes()))
        .add(mode.code())
        .add(kind)
        .add(timeUs)
        .build();
  }

  static Header read(Field field) {
    return field.tuple(ENCODED_FIELD_COUNT, Header::read);
  }

  private static Header read(Fields fields) {
    fields.integer(0, FORMAT_VERSION, FORMAT_VERSION);
    return new Header(
        LineId.of(fields.bytes(1, LineId.BYTES)),
        new Chain(
            fields.name(2),
            fields.name(3),
            Incarnation.of(fields.bytes(4, Incarnation.BYTES)),
            Lane.ofCode(fields.integer(5, 0, 1)).orElseThrow()),
        fields.integer(6, 0, SEQUENCE_MAX),
        fields.nullable(7, id -> StatementId.of(id.bytes(StatementId.BYTES))).orElse(null),
        fields.nullable(8, Header::readBasis).orElse(null),
        fields.nullable(9, hash -> Hash.of(hash.bytes(Hash.LENGTH))).orElse(null),
        Mode.ofCode(fields.integer(10, 0, 2)).orElseThrow(),
        fields.small(11, 0, Integer.MAX_VALUE),
        fields.integer(12, 0, TIME_US_MAX));
  }

  private static Basis readBasis(Field field) {
    return field.tuple(
        2,
        fields ->
            new Basis(fields.integer(0, 0, Long.MAX_VALUE), Hash.of(fields.bytes(1, Hash.LENGTH))));
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
