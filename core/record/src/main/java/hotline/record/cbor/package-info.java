/**
 * Canonical CBOR, as defined by RFC 8949 §4.2.1, without floats, tags, indefinite lengths or
 * non-integer keys. Decoding returns a value or an error. No input can cause an exception, or an
 * allocation that is out of proportion to its length.
 */
@NullMarked
package hotline.record.cbor;

import org.jspecify.annotations.NullMarked;
