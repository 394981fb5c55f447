/**
 * Users, their roles, and the rights of each role.
 *
 * <p><b>Idleness does not disarm the watch.</b> A quiet hour is the normal state of a hotline, so
 * it must not take away the answer to a STOP. The officer on watch retains an officer's rights, and
 * every other user retains the responses to an alarm. The sign-in's total age still ends both,
 * which limits what a forgotten desk can commit the party to. Activity does not revive an idle
 * sign-in, because anybody at that desk could then regain a supervisor's rights.
 */
@NullMarked
package hotline.api.auth;

import org.jspecify.annotations.NullMarked;
