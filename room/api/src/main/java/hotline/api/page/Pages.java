package hotline.api.page;

import hotline.api.access.Rights;
import hotline.api.auth.Visitor;
import hotline.api.request.Request;
import hotline.api.view.Content;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Renders the web pages. The web server validates each request first (Host, Origin, cookie, CSRF
 * token and sizes), and adds the security headers to the response.
 *
 * <p>Implementations are thread-safe.
 */
public interface Pages {
  /**
   * The Content-Security-Policy hash of the pages' only inline script. That script captures the
   * STOP key (F8) while a page is still loading.
   */
  String INLINE_SCRIPT_CSP_HASH = "sha256-c9zZOQE10S4hVZv3j1gc1RUUh4XZBr/kXiOHWwYDdNc=";

  /** The beginning of the paths of the shipped backdrop's tiles, which are assets. */
  String ATLAS_PATH = "/assets/atlas/";

  /** The beginning of the paths of a party's own map tiles, which need a session. */
  String BASE_MAP_PATH = "/base-map/";

  /** The session key under which the language code is stored. */
  String LANGUAGE_SESSION_KEY = "language";

  /**
   * Renders a page in the language with the given code. It is used for pages that are shown without
   * a session, such as the sign-in page, where the language cannot be read from a {@link Request}.
   */
  default Response renderInLanguage(String code, Supplier<Response> page) {
    return page.get();
  }

  /**
   * Returns the port on 127.0.0.1 whose pages may show these pages in a frame. The console returns
   * empty, which forbids all framing. Only the pages of the demo and of drills return a port.
   */
  default OptionalInt framingLoopbackPort() {
    return OptionalInt.empty();
  }

  /** Handles one request from a signed-in browser. An unknown path gives a 404 page. */
  Response renderPage(Request request);

  /**
   * Renders only the alarm section of a page. The server pushes this fragment to open pages
   * whenever something changes.
   *
   * @param fromMemory whether to read only {@link hotline.api.query.LineApi#fromMemory}
   */
  Response renderAlarms(Request request, boolean fromMemory);

  /**
   * Returns a public, immutable asset, such as a style sheet or a script, or empty if there is
   * none.
   *
   * @param path the asset's path, with the leading slash
   */
  Optional<Response> findAsset(String path);

  /**
   * Renders the page for a browser that has no session. The page only explains how to get a new
   * one-time link.
   */
  Response renderSignedOutPage(CharSequence message);

  /**
   * Renders the page for a one-time link that was followed from another site. It has a button that
   * opens the console with a POST.
   *
   * @param address the target of the button
   */
  Response renderLinkPage(String address);

  /**
   * Renders the page at {@code /sign-in}: a form with the fields {@code name}, {@code password} and
   * {@code code}.
   *
   * @param message the reason why the user must sign in
   */
  Response renderSignInPage(CharSequence message);

  /** Renders the sign-in page of a node with single sign-on. */
  default Response renderSignInPage(CharSequence message, SignInOptions options) {
    return renderSignInPage(message);
  }

  /**
   * Renders the sign-in page for a browser that has a session. The page has the usual frame, so
   * alarms, STOP and a call continue.
   *
   * @param options the options of single sign-on, or null if it is not configured
   */
  default Response renderSignInAgainPage(
      Request request, int status, CharSequence message, @Nullable SignInOptions options) {
    Response page = renderSignInPage(message);
    return Response.of(status, page.mediaType(), page.body());
  }

  /**
   * Renders the page at {@link SignInOptions#DONE_PATH}. It is shown in the separate window that a
   * live page opens for the identity provider, and closes that window.
   */
  default Response renderSignedInPage() {
    return renderContinuePage("/");
  }

  /**
   * Renders the page that is shown while the browser proceeds from the identity provider's response
   * to {@code address}. It has a link to that address.
   */
  default Response renderContinuePage(String address) {
    return renderLinkPage(address);
  }

  /**
   * Renders the page at {@code /account}. Its forms are posted to the same path. The field {@code
   * form} is either {@code sessions}, or {@code password} with the fields {@code password}, {@code
   * code}, {@code new} and {@code again}.
   */
  default Response renderAccountPage(Request request, OwnAccount account) {
    return renderPage(request);
  }

  /**
   * Renders the error page that is shown when a user submits a form without permission. Alarms
   * remain visible on that page.
   */
  Response renderRefusalPage(Request request, String code, CharSequence message);

  /**
   * Returns the reason why the user may not submit the form in this request, or empty if it is
   * allowed. This method is called before the form is processed, so it identifies the affected item
   * from the URL path alone.
   */
  Optional<Rights.Denial> findDenial(Request request);

  /**
   * An HTTP request for a page.
   *
   * @param method {@code GET} or {@code POST}
   * @param path the decoded path, with the leading slash and without the query string
   * @param form the fields of a POST; empty for a GET
   * @param csrf the token that every POST form in the response must include as the field {@code
   *     csrf}
   * @param upload the content of a file that was uploaded with the form, or null
   * @param kept the values that earlier responses stored in this session
   * @param visitor the caller
   */
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared or hashed.
  record Request(
      String method,
      String path,
      Map<String, List<String>> query,
      Map<String, List<String>> form,
      byte @Nullable [] upload,
      String csrf,
      Map<String, String> kept,
      Visitor visitor) {
    /**
     * Creates a request. The constructor is written out in full because other modules would not see
     * the {@code @Nullable} annotation of {@code upload} on a compact constructor.
     */
    public Request(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, List<String>> form,
        byte @Nullable [] upload,
        String csrf,
        Map<String, String> kept,
        Visitor visitor) {
      this.method = method;
      this.path = path;
      this.query = Map.copyOf(query);
      this.form = Map.copyOf(form);
      this.upload = upload;
      this.csrf = csrf;
      this.kept = Map.copyOf(kept);
      this.visitor = visitor;
    }

    /** Creates a request to a node that has no user accounts. */
    public Request(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, List<String>> form,
        byte @Nullable [] upload,
        String csrf,
        Map<String, String> session) {
      this(method, path, query, form, upload, csrf, session, Visitor.ANYBODY);
    }

    /** Creates a request without an upload, to a node that has no user accounts. */
    public Request(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, List<String>> form,
        String csrf,
        Map<String, String> session) {
      this(method, path, query, form, null, csrf, session);
    }

    /** Returns a copy without the form fields and the upload. */
    public Request withoutForm() {
      return new Request(method, path, query, Map.of(), null, csrf, kept, visitor);
    }

    /** Returns a request by the same visitor for another page, without form fields. */
    public Request forPage(String page) {
      return forPage(page, Map.of(), null);
    }

    /**
     * Returns a request by the same visitor for another page, with the given form fields and
     * upload.
     */
    public Request forPage(
        String page, Map<String, List<String>> formFields, byte @Nullable [] file) {
      return new Request(method, page, Map.of(), formFields, file, csrf, kept, visitor);
    }

    /** Returns the first value of a form field, or the empty string. */
    public String formField(String name) {
      return firstValue(form, name);
    }

    /** Returns the first value of a query parameter, or the empty string. */
    public String queryParameter(String name) {
      return firstValue(query, name);
    }

    private static String firstValue(Map<String, List<String>> values, String name) {
      List<String> all = values.getOrDefault(name, List.of());
      return all.isEmpty() ? "" : all.getFirst();
    }
  }

  /**
   * An HTTP response.
   *
   * @param location the target of a 303 redirect, which must be a path on this node; null for none
   * @param keep values to store in the session (at most 8, of at most 64 characters each)
   * @param afterSent an action to run after the response has been written to the connection, such
   *     as reporting that a message has been displayed
   */
  record Response(
      int status,
      String mediaType,
      Content content,
      @Nullable String location,
      Map<String, String> keep,
      Runnable afterSent) {

    /** Rejects a redirect to anywhere but this node. */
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

    /** Returns a response with a body, and no redirect or session changes. */
    public static Response of(int status, String mediaType, byte[] body) {
      return of(status, mediaType, Content.of(body));
    }

    /** Returns a response whose body may be too large for memory. */
    public static Response of(int status, String mediaType, Content content) {
      return new Response(status, mediaType, content, null, Map.of(), () -> {});
    }

    /** Returns the body of a response that is known to be small, such as a page. */
    public byte[] body() {
      return content.toByteArray();
    }

    /** Returns a 303 redirect to {@code location}, for use after a POST. */
    public static Response redirect(String location, Map<String, String> sessionUpdates) {
      return new Response(
          303, "text/plain", Content.of(new byte[0]), location, sessionUpdates, () -> {});
    }
  }
}
