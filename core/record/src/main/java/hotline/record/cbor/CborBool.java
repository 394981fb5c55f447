package hotline.record.cbor;

/** A CBOR boolean. */
public enum CborBool implements CborValue {
  FALSE,
  TRUE
}
