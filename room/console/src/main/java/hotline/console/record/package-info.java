/** The pages for the record, offline transfer and the paper forms. */
@NullMarked
package hotline.console.record;

import org.jspecify.annotations.NullMarked;
