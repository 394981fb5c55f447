package hotline.api.page;

/**
 * The options that the sign-in page shows on a node with single sign-on.
 *
 * @param preferLocal whether the form for local accounts is open, because the provider is failing
 *     or the user has just used that form
 * @param offerProviderSignOut whether the page links to {@link #PROVIDER_SIGN_OUT_PATH}
 */
public record SignInOptions(boolean preferLocal, boolean offerProviderSignOut) {
  /** The path that sends the browser to the identity provider to sign in. */
  public static final String START_PATH = "/sign-in/sso";

  /** The path that sends the browser to the identity provider to sign out there. */
  public static final String PROVIDER_SIGN_OUT_PATH = "/sign-out/sso";

  /** The path at which a single sign-on ends if the browser already had a session. */
  public static final String DONE_PATH = "/sign-in/done";

  public SignInOptions preferringLocal() {
    return new SignInOptions(true, offerProviderSignOut);
  }
}
