/**
 * Implements the administration page's operations on the node's data folder. This package belongs
 * to this module because it shares the checks of {@code hotline check}.
 */
@NullMarked
package hotline.cli.admin;

import org.jspecify.annotations.NullMarked;
