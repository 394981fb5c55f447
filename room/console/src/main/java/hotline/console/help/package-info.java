/**
 * The pages under Help: the officer's guide and the card to print.
 *
 * <p>The English texts are written in {@code docs/guide}. The resources of this package are
 * generated copies of them, and their translations. {@code HelpPagesTest} regenerates the copies,
 * and checks that the translations have the same structure.
 */
@NullMarked
package hotline.console.help;

import org.jspecify.annotations.NullMarked;
