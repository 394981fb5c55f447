/**
 * Signed, numbered and chained statements. Parsing untrusted bytes yields either a canonical
 * statement or an error code with a description. The caller decides which keys may sign for a
 * party. A signed statement is immutable.
 */
@NullMarked
package hotline.record.statement;

import org.jspecify.annotations.NullMarked;
