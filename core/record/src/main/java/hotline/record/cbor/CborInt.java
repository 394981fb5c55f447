package hotline.record.cbor;

/**
 * A CBOR integer that fits into 64 bits.
 *
 * @param value from −2⁶³ to 2⁶³ − 1; the larger integers of CBOR are not supported
 */
public record CborInt(long value) implements CborValue {}
