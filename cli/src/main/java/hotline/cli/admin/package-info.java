/**
 * Supplies the administration page of {@code hotline up} from the node's data folder. It belongs to
 * this module because it shares the checks of {@code hotline check}.
 */
@NullMarked
package hotline.cli.admin;

import org.jspecify.annotations.NullMarked;
