package hotline.line.rule;

import hotline.record.cbor.CborArray;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A Java record that is hashed into the digest of an entry's outcome (spec/format.md §6). Its
 * components are encoded in the order of their declaration, so adding, removing or moving a
 * component changes the format.
 */
public interface Digested {
  /**
   * Specifies the name that identifies a type of effect. The name is the first item of the effect's
   * encoding.
   */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface Tag {
    String value();
  }

  /**
   * Marks a record component that is left out when the record is hashed into an outcome's digest.
   */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  @interface Omitted {}

  /** Returns the canonical encoding of this record, which is hashed into the outcome's digest. */
  default CborArray encoded() {
    return DigestLayout.of(getClass()).write(this);
  }
}
