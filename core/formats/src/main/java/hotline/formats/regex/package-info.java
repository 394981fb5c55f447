/** Assembles the long regular expressions of the text parsers from named parts. */
@NullMarked
package hotline.formats.regex;

import org.jspecify.annotations.NullMarked;
