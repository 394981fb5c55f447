/**
 * Canonical CBOR, as defined by RFC 8949 §4.2.1, without floats, tags, indefinite lengths or
 * non-integer keys. Decoding returns a value or an error. No input can cause an exception, or an
 * allocation that is out of proportion to its length.
 *
 * <p><b>Hotline has its own CBOR codec.</b> Data that is hashed must have exactly one encoding. The
 * libraries that were evaluated write longer item headers than necessary, use indefinite lengths or
 * sort map keys as text.
 */
@NullMarked
package hotline.record.cbor;

import org.jspecify.annotations.NullMarked;
