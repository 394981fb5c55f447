/**
 * Presents the terms as a set of editable fields (a sheet), which a user fills in through TOML, a
 * web form or JSON. The result is new terms, or an error for each invalid field. An unchanged field
 * must keep its exact encoding. An existing title that contains an equals sign is preserved, but
 * such a title cannot be entered.
 */
@NullMarked
package hotline.line.sheet;

import org.jspecify.annotations.NullMarked;
