package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.auth.Visitor;
import hotline.api.query.LineApi;
import hotline.node.base.RequestMemory;
import hotline.node.officer.SignedAction;
import hotline.node.officer.SignedActions;
import hotline.node.web.auth.Sessions;
import hotline.node.web.http.Problem;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.record.signature.PublicKey;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles forms that are signed with an officer's key in the browser; see docs/reference/api.md.
 * Each submission is identified by its {@code draft} field, and takes effect only once, even if a
 * step of the signing exchange is lost or repeated.
 */
public final class SignedForms {
  private final LineApi line;

  public SignedForms(LineApi line) {
    this.line = line;
  }

  /**
   * The response that asks the script in the officer's browser for a signature.
   *
   * @param sign the bytes to sign in base64url, or null if nothing more needs signing
   */
  record SigningChallenge(@Nullable String sign) {}

  /**
   * Handles a submitted form. If the form names an officer's key, returns the first request for a
   * signature; otherwise returns the result of the form's action.
   */
  WebResponse handleForm(
      WebRequest request,
      Sessions.Session session,
      Visitor visitor,
      Map<String, List<String>> fields,
      Supplier<WebResponse> action) {
    String name = PageRoutes.singleFieldValue(fields, "draft");
    if (!SignedActions.isValidActionName(name)) {
      return action.get();
    }
    boolean hasKey = fields.containsKey("with");
    SignedAction.OfficerKey key =
        hasKey
            ? findEnrolledOfficerKey(visitor, PageRoutes.singleFieldValue(fields, "with"))
            : null;
    SignedAction<WebResponse> signedAction =
        session
            .recentSignedActions()
            .startIfAbsent(name, request.path(), key, RequestMemory.carriedInto(action));
    if (!signedAction.formUrl().equals(request.path())) {
      throw Problem.newException(
          409, RefusalCodes.DRAFT_OF_ANOTHER_FORM, "Reload the page and try again.");
    }
    try {
      return hasKey
          ? challengeResponse(signedAction.awaitNextBytesToSign())
          : signedAction.awaitResult();
    } catch (InterruptedException e) {
      throw shuttingDownException();
    }
  }

  /** Accepts a signature from the officer's browser, and returns the next bytes to sign, if any. */
  WebResponse acceptSignature(Sessions.Session session, Map<String, List<String>> fields) {
    SignedAction<WebResponse> signedAction =
        session
            .recentSignedActions()
            .find(PageRoutes.singleFieldValue(fields, "draft"))
            .orElseThrow(() ->
                Problem.newException(
                    404, RefusalCodes.DRAFT_UNKNOWN, "No form is waiting for this signature."));
    try {
      return challengeResponse(
          signedAction.supplySignatureAndAwaitNext(
              decodeBase64Url(PageRoutes.singleFieldValue(fields, "signature"))));
    } catch (InterruptedException e) {
      throw shuttingDownException();
    }
  }

  private static Problem.ProblemException shuttingDownException() {
    Thread.currentThread().interrupt();
    return Problem.newException(503, RefusalCodes.STOPPING, "The node is shutting down.");
  }

  private static WebResponse challengeResponse(Optional<byte[]> bytesToSign) {
    return WebResponse.json(
        200,
        new SigningChallenge(
            bytesToSign.map(Base64.getUrlEncoder().withoutPadding()::encodeToString).orElse(null)));
  }

  /**
   * Returns the given key if the record shows it as enrolled for the signed-in officer, or null.
   */
  private SignedAction.@Nullable OfficerKey findEnrolledOfficerKey(
      Visitor visitor, String encodedKey) {
    String officer = visitor.officer();
    if (officer == null || !visitor.maySignWithOwnKey()) {
      return null;
    }
    byte[] key = decodeBase64Url(encodedKey);
    return PublicKey.decode(key)
        .filter(_ -> line.isEnrolledOfficerKey(officer, HexFormat.of().formatHex(key)))
        .map(each -> new SignedAction.OfficerKey(officer, each))
        .orElse(null);
  }

  private static byte[] decodeBase64Url(String base64) {
    try {
      return base64.length() > 128 ? new byte[0] : Base64.getUrlDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }
}
