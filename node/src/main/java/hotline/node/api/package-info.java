/**
 * The node's API: requests in, views out. See {@link hotline.node.api.LineApi}. Decides no rule,
 * and knows no HTTP, HTML or disk.
 *
 * <p>It has enums of its own, so a rename inside the program cannot change released JSON.
 */
@NullMarked
package hotline.node.api;

import org.jspecify.annotations.NullMarked;
