package hotline.api.admin;

import hotline.api.RefusedException;
import hotline.api.auth.Role;
import hotline.api.auth.TokenScope;
import hotline.api.auth.Visitor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations behind a node's administration page. None of them changes a setting, so the page
 * cannot be used to make the node connect to another address.
 *
 * <p>Each change is durable and in the audit log when its method returns. The method throws {@link
 * RefusedException} if the input is invalid, if the visitor is not {@linkplain #isPermitted
 * permitted}, or if the change concerns the visitor's own account. Implementations are thread-safe.
 */
public interface Administration {
  /** Returns whether the setting {@code admin-page} is on. */
  boolean isEnabled();

  /**
   * Returns whether the page is enabled and the visitor is an administrator whose sign-in has not
   * expired. A one-time link is not sufficient, although it grants every {@code Right}.
   */
  default boolean isPermitted(Visitor visitor) {
    return isEnabled() && visitor.isSignedIn() && visitor.role() == Role.ADMINISTRATOR;
  }

  AdminViews.Installation installation();

  /**
   * Returns the latest results of the health checks without waiting. Starts a new run of the checks
   * if the results are missing or outdated.
   */
  AdminViews.CheckRun checks();

  /** Starts a run of the health checks in the background, unless one is in progress. */
  void startChecks();

  List<AdminViews.User> users() throws IOException;

  void addUser(Visitor visitor, String name, String officer, Role role, String password)
      throws IOException;

  void changeRole(Visitor visitor, String name, Role role) throws IOException;

  /** Sets a password, which ends the account's sessions. */
  void setPassword(Visitor visitor, String name, String password) throws IOException;

  /** Disables an account, which ends its sessions, or enables it again. */
  void setDisabled(Visitor visitor, String name, boolean disabled) throws IOException;

  void endSessions(Visitor visitor, String name) throws IOException;

  /** Makes an account require one-time codes, and returns the new TOTP secret in base32. */
  String requireCode(Visitor visitor, String name) throws IOException;

  void removeCode(Visitor visitor, String name) throws IOException;

  List<AdminViews.Token> tokens() throws IOException;

  /**
   * Creates a token and returns its secret, which cannot be obtained again.
   *
   * @param lifetime how long the token is valid, or null for no limit
   */
  String createToken(
      Visitor visitor, String name, List<TokenScope> scopes, @Nullable Duration lifetime)
      throws IOException;

  void revokeToken(Visitor visitor, String name) throws IOException;
}
