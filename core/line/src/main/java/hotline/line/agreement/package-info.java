/**
 * The rules by which terms are proposed, signed and come into force. They turn statements into
 * effects. Terms must never come into force without the signature of every party.
 */
@NullMarked
package hotline.line.agreement;

import org.jspecify.annotations.NullMarked;
