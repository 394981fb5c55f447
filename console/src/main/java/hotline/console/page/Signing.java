package hotline.console.page;

import hotline.node.api.IfRecordOpen;
import hotline.node.api.KeyApi;
import hotline.node.api.KeyRequest;
import hotline.node.api.LineApi;
import hotline.node.api.Pages;
import hotline.node.api.Reply;
import hotline.text.Sentence;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Whether statements from this browser are signed by its officer's own key as well as by the node;
 * if not, why not, and how it comes to that. The key itself never leaves the browser; the session
 * keeps its public half.
 */
public final class Signing {
  private static final String KEPT = "key";
  private static final String PAGE = "/watch";

  private final PageContext page;
  private final String kept;
  private final String hex;
  private final Optional<KeyApi.Key> known;

  public Signing(PageContext page) {
    this.page = page;
    this.kept = page.request().kept().getOrDefault(KEPT, "");
    this.hex = toHex(kept);
    this.known =
        kept.isEmpty()
            ? Optional.empty()
            : IfRecordOpen.list(() -> page.api().partyKeys().keys()).stream()
                .filter(each -> each.own() && each.key().equals(hex))
                .findFirst();
  }

  /** The public key that this browser has named, in Base64; empty if none. */
  public String key() {
    return kept;
  }

  public String hex() {
    return hex;
  }

  /** How statements are signed: {@code state} for keys.js, {@code sentence} for the officer. */
  public record Status(String state, Html sentence) {}

  public Status status() {
    String officer = page.visitor().officer();
    if (officer == null) {
      return inState("nobody");
    }
    if (page.visitor().lapsed()) {
      return inState("over");
    }
    if (kept.isEmpty()) {
      return inState("none");
    }
    if (known.isEmpty()) {
      boolean waits =
          IfRecordOpen.list(() -> page.api().partyKeys().keyRequests()).stream()
              .anyMatch(each -> each.key().equals(hex));
      return inState(waits ? "asked" : "unknown");
    }
    KeyApi.Key key = known.get();
    if (!officer.equals(key.officer())) {
      return new Status("unknown", page.text("signing.state.not-yours"));
    }
    if (key.counts() && !key.recorded()) {
      return new Status("asked", page.text("signing.state.unrecorded"));
    }
    return inState(key.counts() ? "own" : "revoked", key.id());
  }

  private Status inState(String state, Object... values) {
    return new Status(state, page.text("signing.state." + state, values));
  }

  /** Whether a key of this officer counts, wherever it is. */
  public boolean enrolled() {
    String officer = page.visitor().officer();
    return IfRecordOpen.list(() -> page.api().partyKeys().keys()).stream()
        .anyMatch(each -> each.own() && each.counts() && Objects.equals(each.officer(), officer));
  }

  /** The browser tells which key it holds; one that nobody knows yet is kept as a request. */
  public static FormAnswer act(LineApi api, Pages.Request request) {
    String officer = request.visitor().officer();
    if (officer == null || !request.visitor().signedIn()) {
      return new FormAnswer(
          FormResult.refused("not-signed-in", Sentence.of("signing.sign-in-first")), PAGE);
    }
    String key = request.field("key");
    String hex = toHex(key);
    boolean known =
        api.partyKeys().keys().stream().anyMatch(each -> each.own() && each.key().equals(hex));
    Reply said =
        known ? Reply.ok(Sentence.of("signing.known")) : api.say(new KeyRequest.Ask(officer, hex));
    return new FormAnswer(FormResult.of(said), PAGE, said.done() ? Map.of(KEPT, key) : Map.of());
  }

  private static String toHex(String base64) {
    try {
      return HexFormat.of().formatHex(Base64.getUrlDecoder().decode(base64));
    } catch (IllegalArgumentException not) {
      return "";
    }
  }
}
