/**
 * The operations and views of the administration page. They are not published under {@code
 * /line/v1}, so that no API token can create an account or another token.
 */
@NullMarked
package hotline.api.admin;

import org.jspecify.annotations.NullMarked;
