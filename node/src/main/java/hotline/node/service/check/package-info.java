/**
 * Checks a flight before it is declared. A typed flight enters; its exact conflicts and a free
 * alternative leave. A check sends planning enquiries, and never declares or changes a notice. It
 * must never report a flight as free while a party does not answer.
 */
@NullMarked
package hotline.node.service.check;

import org.jspecify.annotations.NullMarked;
