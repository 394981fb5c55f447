/**
 * Exports an incident's bundle from the record, and unpacks bundles from other parties. An export
 * is streamed, so neither its proofs nor its evidence are ever in memory as a whole.
 *
 * <p>A file name from an archive must never be used as a path, unpacking must not allocate more
 * than the archive's size, and an archive must have only one interpretation.
 */
@NullMarked
package hotline.node.bundle;

import org.jspecify.annotations.NullMarked;
