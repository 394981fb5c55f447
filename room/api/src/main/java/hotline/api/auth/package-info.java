/** Users, their roles, and the rights of each role. */
@NullMarked
package hotline.api.auth;

import org.jspecify.annotations.NullMarked;
