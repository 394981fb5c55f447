/**
 * The rules and state of declared flights and their disputes. This package never sees exact
 * volumes: the record holds only the extents, which every party may see.
 */
@NullMarked
package hotline.line.notice;

import org.jspecify.annotations.NullMarked;
