/**
 * Checks a flight before it is declared, and returns its exact conflicts and a conflict-free
 * alternative. A check sends planning enquiries, but never declares or changes a notice. It must
 * never report a flight as free while a party does not answer.
 */
@NullMarked
package hotline.node.service.check;

import org.jspecify.annotations.NullMarked;
