/** The pages for declaring, previewing, importing, moving and reading back notices. */
@NullMarked
package hotline.console.notice;

import org.jspecify.annotations.NullMarked;
