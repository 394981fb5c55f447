/**
 * Reads positions from the columns of a table. Day plans, lists of points and tracks all use it, so
 * that a notation means the same in each. Whatever could be a part of a coordinate is either read,
 * or refuses its row.
 *
 * <p>The tracks of bundles depend on this package from version 5 on. Once the newest version is
 * released, a change of what the package reads requires a new one. {@link
 * hotline.airspace.table.TableSample#asInVersion5} switches to the reading of version 5.
 */
@NullMarked
package hotline.airspace.table;

import org.jspecify.annotations.NullMarked;
