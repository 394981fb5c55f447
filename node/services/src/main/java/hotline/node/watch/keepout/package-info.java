/**
 * Offers the keep-outs that currently obstruct to the parts of the node that check flights and
 * aircraft. It depends on nothing else in the node, so that every layer can use it. The package
 * {@code service.keepout} supplies its contents.
 */
@NullMarked
package hotline.node.watch.keepout;

import org.jspecify.annotations.NullMarked;
