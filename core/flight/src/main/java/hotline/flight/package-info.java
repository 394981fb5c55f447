/**
 * The model of a party's own flight: where it flies, what it declares, and how both change when it
 * is moved or late. A node only stores, asks and signs, so the study and the tests can use this
 * model without a node.
 *
 * <p>The route of a broad flight is secret. {@code ArchitectureTest} fails if code that answers
 * another party can reach it.
 */
@NullMarked
package hotline.flight;

import org.jspecify.annotations.NullMarked;
