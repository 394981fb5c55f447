/**
 * Basic values that the other packages of this module use: ids, rules versions, and the codecs of
 * common fields. This package does not depend on statement bodies or terms.
 */
@NullMarked
package hotline.line.base;

import org.jspecify.annotations.NullMarked;
