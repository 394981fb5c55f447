/**
 * Reads positions from the columns of a table. Day plans, lists of points and tracks all use it, so
 * that a notation means the same in each. Whatever could be a part of a coordinate is either read,
 * or refuses its row.
 *
 * <p>The tracks of the newest version of a bundle depend on this package. Once that version is
 * released, a change of what it reads requires a new one.
 */
@NullMarked
package hotline.airspace.table;

import org.jspecify.annotations.NullMarked;
