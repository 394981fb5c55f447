/** Serves the files of the record to other nodes. */
@NullMarked
package hotline.node.record.serve;

import org.jspecify.annotations.NullMarked;
