package hotline.api.page;

import hotline.api.Reply;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The signed-in user's own account, as the page {@code /account} shows it.
 *
 * @param name the account's name
 * @param usesSingleSignOn whether an identity provider manages the credentials
 * @param needsCode whether a one-time code must accompany the password
 * @param sessions the account's sessions, newest first
 * @param result the result of the form that the user has just submitted, or null
 */
public record OwnAccount(
    String name,
    boolean usesSingleSignOn,
    boolean needsCode,
    List<BrowserSession> sessions,
    @Nullable Reply result) {
  /**
   * The session of one browser.
   *
   * @param lastActivity when a form was last submitted while the sign-in was still valid
   * @param current whether this is the session that requested the page
   */
  public record BrowserSession(Instant openedAt, Instant lastActivity, boolean current) {}
}
