package hotline.record.cbor;

/** The CBOR null value. */
public enum CborNull implements CborValue {
  NULL
}
