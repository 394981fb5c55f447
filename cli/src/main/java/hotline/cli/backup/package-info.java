/**
 * The {@code hotline backup} and {@code hotline restore} commands. A backup changes none of the
 * node's data. A restore treats its input as untrusted and never overwrites a file.
 */
@NullMarked
package hotline.cli.backup;

import org.jspecify.annotations.NullMarked;
