package hotline.console.page;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.KeyApi;
import hotline.api.query.LineApi;
import hotline.api.request.KeyRequest;
import hotline.text.Sentence;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Determines whether statements from this browser are signed with the officer's personal key as
 * well as by the node and, if not, why not. The private key never leaves the browser; the session
 * stores the public key.
 */
public final class OfficerKeySigning {
  private static final String PUBLIC_KEY_SESSION_ATTRIBUTE = "key";
  private static final String WATCH_PAGE_PATH = "/watch";

  private final PageContext page;
  private final String publicKey;
  private final String publicKeyHex;
  private final Optional<KeyApi.Key> enrolledKey;

  public OfficerKeySigning(PageContext page) {
    this.page = page;
    this.publicKey = page.request().kept().getOrDefault(PUBLIC_KEY_SESSION_ATTRIBUTE, "");
    this.publicKeyHex = toHex(publicKey);
    this.enrolledKey =
        publicKey.isEmpty()
            ? Optional.empty()
            : IfRecordOpen.queryOrEmptyList(() -> page.api().partyKeys().keys()).stream()
                .filter(each -> each.own() && each.key().equals(publicKeyHex))
                .findFirst();
  }

  /** Returns the public key that this browser has reported, in Base64, or the empty string. */
  public String publicKeyBase64() {
    return publicKey;
  }

  public String publicKeyHex() {
    return publicKeyHex;
  }

  /**
   * How statements are signed: {@code state} is for {@code keys.js}, and {@code sentence} for the
   * officer.
   */
  public record Status(String state, Html sentence) {}

  public Status status() {
    String officer = page.visitor().officer();
    if (officer == null) {
      return statusFor("nobody");
    }
    if (!page.visitor().maySignWithOwnKey()) {
      return statusFor("over");
    }
    if (publicKey.isEmpty()) {
      return statusFor("none");
    }
    if (enrolledKey.isEmpty()) {
      boolean enrolmentPending =
          IfRecordOpen.queryOrEmptyList(() -> page.api().partyKeys().keyRequests()).stream()
              .anyMatch(each -> each.key().equals(publicKeyHex));
      return statusFor(enrolmentPending ? "asked" : "unknown");
    }
    KeyApi.Key key = enrolledKey.get();
    if (!officer.equals(key.officer())) {
      return new Status("unknown", page.text("signing.state.not-yours"));
    }
    if (key.counts() && !key.recorded()) {
      return new Status("asked", page.text("signing.state.unrecorded"));
    }
    return statusFor(key.counts() ? "own" : "revoked", key.id());
  }

  private Status statusFor(String state, Object... values) {
    return new Status(state, page.text("signing.state." + state, values));
  }

  /** Returns whether this officer has a valid key, in this browser or any other. */
  public boolean isEnrolled() {
    String officer = page.visitor().officer();
    return IfRecordOpen.queryOrEmptyList(() -> page.api().partyKeys().keys()).stream()
        .anyMatch(each -> each.own() && each.counts() && Objects.equals(each.officer(), officer));
  }

  /**
   * Stores the key that the browser reports in the session, and requests its enrolment if it is
   * new.
   */
  public static FormResponse registerBrowserKey(LineApi api, Pages.Request request) {
    String officer = request.visitor().officer();
    if (officer == null || !request.visitor().isActiveOrOnWatch()) {
      return new FormResponse(
          FormResult.refused(RefusalCodes.NOT_SIGNED_IN, Sentence.of("signing.sign-in-first")),
          WATCH_PAGE_PATH);
    }
    String key = request.formField("key");
    String publicKeyHex = toHex(key);
    boolean isKnown =
        api.partyKeys().keys().stream()
            .anyMatch(each -> each.own() && each.key().equals(publicKeyHex));
    Reply reply =
        isKnown
            ? Reply.ok(Sentence.of("signing.known"))
            : api.submit(new KeyRequest.Ask(officer, publicKeyHex));
    return new FormResponse(
        FormResult.of(reply),
        WATCH_PAGE_PATH,
        reply.done() ? Map.of(PUBLIC_KEY_SESSION_ATTRIBUTE, key) : Map.of());
  }

  private static String toHex(String base64) {
    try {
      return HexFormat.of().formatHex(Base64.getUrlDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      return "";
    }
  }
}
