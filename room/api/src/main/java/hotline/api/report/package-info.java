/** The wording of the report of a day, which its page, its workbook and its command share. */
@NullMarked
package hotline.api.report;

import org.jspecify.annotations.NullMarked;
