package hotline.node.api;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renders the pages. The web server has checked each request (Host, Origin, cookie, CSRF token,
 * sizes) and adds the security headers. Thread-safe.
 */
public interface Pages {
  /** The hash of the only inline script, which hears F8 from the first byte of a page. */
  String FIRST_SCRIPT = "sha256-c9zZOQE10S4hVZv3j1gc1RUUh4XZBr/kXiOHWwYDdNc=";

  /** The name under which a session keeps the code of its language. */
  String LANGUAGE = "language";

  /** Makes a page that has no session, and so no {@link Request}, in a language. */
  default Response inLanguage(String code, Supplier<Response> page) {
    return page.get();
  }

  /** Answers one request of a signed-in browser; an unknown path is a 404 page. */
  Response page(Request request);

  /**
   * The alarms alone, for the pages of a signed-in browser that are open: sent to them as soon as
   * something changes.
   */
  Response alarms(Request request);

  /**
   * A file that anyone may have and that never changes under its path (style sheets, script), by
   * its path with the leading slash; empty if there is none.
   */
  Optional<Response> asset(String path);

  /** The page shown where there is no session: how to get a new one-time link, and nothing else. */
  Response signedOut(CharSequence sentence);

  /**
   * The page behind a one-time link that a browser was led to by another site: a button that opens
   * the line's page by a POST.
   *
   * @param address where the button leads
   */
  Response link(String address);

  /**
   * The page where people sign in, at {@code /sign-in}: a form with the fields {@code name}, {@code
   * password} and {@code code}.
   *
   * @param sentence why it is shown
   */
  Response signIn(CharSequence sentence);

  /** The page for a form that the visitor may not send. Alarms stay visible. */
  Response refused(Request request, String code, CharSequence sentence);

  /**
   * Why a form is not taken from who sends it; empty if it is. Asked before the form is read: its
   * address alone says what it touches.
   */
  Optional<Rights.Denial> refusal(Request request);

  /**
   * One request.
   *
   * @param method {@code GET} or {@code POST}
   * @param path decoded, with the leading slash, without the query
   * @param form the fields of a POST; empty for a GET
   * @param csrf the token that every POST form of the answer has to carry as field {@code csrf}
   * @param upload the bytes of a file that was sent with the form; null: none
   * @param kept the values that earlier answers asked to keep with this session
   * @param visitor who asks
   */
  @SuppressWarnings("ArrayRecordComponent") // carried once, never compared
  record Request(
      String method,
      String path,
      Map<String, List<String>> query,
      Map<String, List<String>> form,
      byte @Nullable [] upload,
      String csrf,
      Map<String, String> kept,
      Visitor visitor) {
    /** A request to a node without officers. */
    public Request(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, List<String>> form,
        byte @Nullable [] upload,
        String csrf,
        Map<String, String> kept) {
      this(method, path, query, form, upload, csrf, kept, Visitor.ANYBODY);
    }

    /** Without a file. */
    public Request(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, List<String>> form,
        String csrf,
        Map<String, String> kept) {
      this(method, path, query, form, null, csrf, kept);
    }

    public Request {
      query = Map.copyOf(query);
      form = Map.copyOf(form);
      kept = Map.copyOf(kept);
    }

    /** The same, as if nothing had been typed. */
    public Request untyped() {
      return new Request(method, path, query, Map.of(), null, csrf, kept, visitor);
    }

    /** Another page for the same visitor: nothing was typed there. */
    public Request at(String page) {
      return at(page, Map.of(), null);
    }

    /** Another page for the same visitor, with a form's typed values. */
    public Request at(String page, Map<String, List<String>> typed, byte @Nullable [] file) {
      return new Request(method, page, Map.of(), typed, file, csrf, kept, visitor);
    }

    /** The first value of a form field, or the empty string. */
    public String field(String name) {
      return first(form, name);
    }

    /** The first value of a query parameter, or the empty string. */
    public String parameter(String name) {
      return first(query, name);
    }

    private static String first(Map<String, List<String>> values, String name) {
      List<String> all = values.getOrDefault(name, List.of());
      return all.isEmpty() ? "" : all.getFirst();
    }
  }

  /**
   * One answer.
   *
   * @param location where a 303 leads, a path of this node; null for none
   * @param keep small values to keep with the session (at most 8, of at most 64 characters)
   * @param afterSent run once the answer has been handed to the browser's connection: for claims
   *     that are true only then (that a message stands on a screen)
   */
  @SuppressWarnings("ArrayRecordComponent") // carried once, never compared
  record Response(
      int status,
      String mediaType,
      byte[] body,
      @Nullable String location,
      Map<String, String> keep,
      Runnable afterSent) {

    /** Refuses a redirect that leaves this node. */
    public Response {
      keep = Map.copyOf(keep);
      Objects.requireNonNull(afterSent);
      if (location != null
          && (!location.startsWith("/")
              || location.startsWith("//")
              || !location.chars().allMatch(c -> c > 0x20 && c < 0x7f && c != '\\'))) {
        throw new IllegalArgumentException("not a path of this node: " + location);
      }
    }

    /** A body and nothing else. */
    public static Response of(int status, String mediaType, byte[] body) {
      return new Response(status, mediaType, body, null, Map.of(), () -> {});
    }

    /** After a POST: see {@code location} (303). */
    public static Response see(String location, Map<String, String> keep) {
      return new Response(303, "text/plain", new byte[0], location, keep, () -> {});
    }
  }
}
