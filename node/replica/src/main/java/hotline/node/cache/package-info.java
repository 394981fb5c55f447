/**
 * Manages the files in the data folder's {@code cache/} directory: snapshots of the state, and the
 * index of statement ids. They are all derived from the record, so losing one only costs time. A
 * file is used only if this party signed it for this record and under the same cache version.
 */
@NullMarked
package hotline.node.cache;

import org.jspecify.annotations.NullMarked;
