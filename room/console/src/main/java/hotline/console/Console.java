package hotline.console;

import hotline.api.RecordUnavailableException;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.access.Rights;
import hotline.api.admin.Administration;
import hotline.api.input.TypedInput;
import hotline.api.page.OwnAccount;
import hotline.api.page.Pages;
import hotline.api.page.SignInOptions;
import hotline.api.query.LineApi;
import hotline.api.query.Past;
import hotline.api.query.TodoApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.Right;
import hotline.api.view.Content;
import hotline.api.view.MessagingViews;
import hotline.atlas.BaseMap;
import hotline.console.admin.AdminForms;
import hotline.console.admin.AdminPages;
import hotline.console.layer.LayerPage;
import hotline.console.message.MessageList;
import hotline.console.page.Assets;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.Frame;
import hotline.console.page.Html;
import hotline.console.page.LineWarnings;
import hotline.console.page.PageContext;
import hotline.console.page.RouteResult;
import hotline.console.page.ScreenState;
import hotline.console.page.Template;
import hotline.console.page.Texts;
import hotline.console.todo.AlarmBanner;
import hotline.console.todo.TodoList;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The web console of one node: renders its pages and handles its forms, using only {@link LineApi}.
 *
 * <p>This class is thread-safe.
 */
public final class Console implements Pages {
  /** The first path segments of the pages that work while the node's record is unavailable. */
  private static final Set<String> URGENT_ONLY_MODE_PAGES =
      Set.of("messages", "keep-out", "calls", "paper", "sounding", "settings", "menu", "help");

  private static final String HTML_MEDIA_TYPE = "text/html; charset=utf-8";

  private final LineApi api;
  private final Assets assets;
  private final FormResult.RecentResults formResults = new FormResult.RecentResults();
  private final ScreenState screenState = new ScreenState();
  private final FormActionHandler formHandler;
  private final Languages languages;
  private final AdminPages adminPages;

  /** Creates a console with the built-in languages. */
  public Console(LineApi api) {
    this(api, Languages.BUILT_IN);
  }

  /** Creates a console with the given languages. */
  public Console(LineApi api, Languages languages) {
    this(api, languages, null);
  }

  /** Creates a console with the given languages and, optionally, the party's own base map. */
  public Console(LineApi api, Languages languages, @Nullable BaseMap baseMap) {
    this(api, languages, baseMap, null);
  }

  /** Creates a console that also has the administration pages, while they are switched on. */
  public Console(
      LineApi api,
      Languages languages,
      @Nullable BaseMap baseMap,
      @Nullable Administration administration) {
    this.adminPages = new AdminPages(administration);
    this.assets = new Assets(baseMap);
    this.languages = languages;
    this.api = api;
    this.formHandler = new FormActionHandler(api, screenState);
  }

  @Override
  public Response renderInLanguage(String code, Supplier<Response> page) {
    return Texts.withLanguage(languages, code, page);
  }

  private Response inLanguage(Request request, Supplier<Response> page) {
    return renderInLanguage(request.kept().getOrDefault(LANGUAGE_SESSION_KEY, ""), page);
  }

  @Override
  public Response renderPage(Request request) {
    boolean form = request.method().equals("POST");
    if (!form && request.path().startsWith(BASE_MAP_PATH)) {
      return assets.backdrop().serveOwnTile(request.path());
    }
    return inLanguage(
        request,
        () -> form ? handlePost(request) : renderPage(request, findStoredFormResult(request)));
  }

  @Override
  public Response renderAlarms(Request request, boolean fromMemory) {
    return inLanguage(
        request, () -> showAlarms(request, fromMemory ? api.fromMemory() : apiFor(request)));
  }

  /** Returns what the visitor may read. An unconfirmed account sees the node without its record. */
  private LineApi apiFor(Request request) {
    return request.visitor().unconfirmed() ? api.fromMemory() : api;
  }

  /** Returns the context of a whole page. An unconfirmed account sees the parties' statuses too. */
  private PageContext contextFor(LineApi source, Request request, @Nullable FormResult result) {
    PageContext page = PageContext.forPresent(source, request, result, screenState);
    return request.visitor().unconfirmed() ? page.withLine(api.line()) : page;
  }

  private Response showAlarms(Request request, LineApi source) {
    PageContext page = PageContext.forPresent(source, request.forPage("/todo"), null, screenState);
    TodoList list = TodoList.of(page, TodoApi.Patience.BRIEF).keepingAdvice();
    Html alarms = Html.concat(AlarmBanner.of(page, list).render(page), list.render(page));
    return respondAndReportDisplayed(
        page, 200, alarms.renderDocument(), list.newlyDisplayedMessageIds(false));
  }

  private @Nullable FormResult findStoredFormResult(Request request) {
    return formResults.get(request.queryParameter("said")).orElse(null);
  }

  /**
   * Handles a POST. A successful one redirects to a page (303). A refused one (422) or a preview
   * (200) redisplays its form.
   */
  private Response handlePost(Request request) {
    if (request.path().equals("/act/check")) {
      return htmlResponse(
          200,
          formHandler
              .renderValidation(PageContext.forPresent(apiFor(request), request, null, screenState))
              .renderDocument());
    }
    FormResponse answer =
        adminPages.serves(request.path())
            ? adminPages.handleForm(request)
            : formHandler.handleForm(request);
    if (AdminForms.findSecret(answer.result()).isPresent()) {
      return renderPage(request.forPage(answer.page()), answer.result());
    }
    // In a trial there is nothing to correct, and F8 must not call for the telephone.
    if (!answer.result().isSuccessful() && !answer.result().code().equals(RefusalCodes.TRIAL)) {
      Response redisplayed =
          renderPage(requestForRedisplay(request, answer.page()), answer.result());
      int status = answer.result().isPreview() ? 200 : 422;
      return new Response(
          status,
          redisplayed.mediaType(),
          redisplayed.content(),
          null,
          Map.of(),
          redisplayed.afterSent());
    }
    if (request.path().equals(LayerPage.CREATE_ACTION)) {
      // The result contains a secret, so it is shown only in this response.
      return renderPage(request.forPage(LayerPage.PATH), answer.result());
    }
    String key = formResults.put(answer.result());
    String join = answer.page().contains("?") ? "&" : "?";
    return Response.redirect(answer.page() + join + "said=" + key, answer.sessionUpdates());
  }

  /** Returns a request for the form's page, with the submitted values and the uploaded file. */
  private static Request requestForRedisplay(Request request, String page) {
    return request.forPage(page, request.form(), request.upload());
  }

  /** Renders a page, and begins again without the record if a part of the page finds it closed. */
  private Response renderPage(Request request, @Nullable FormResult result) {
    try {
      return renderPage(request, result, apiFor(request));
    } catch (RuntimeException e) {
      // The template engine wraps the exception once for each enclosing template.
      if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
          .noneMatch(RecordUnavailableException.class::isInstance)) {
        throw e;
      }
      return renderPage(request, result, api.fromMemory());
    }
  }

  private Response renderPage(Request request, @Nullable FormResult result, LineApi source) {
    PageContext context =
        contextFor(source, request, result)
            .withAdminLinks(adminPages.isPermitted(request.visitor()));
    if (adminPages.serves(request.path())) {
      return renderInFrame(
          context, context.hasAdminLinks() ? 200 : 403, adminPages.findPage(context));
    }
    List<String> path = List.of(request.path().substring(1).split("/", -1));
    if (context.api().urgentOnly().isPresent()
        && !URGENT_ONLY_MODE_PAGES.contains(path.getFirst())) {
      Html main = Template.of("watch/urgentOnly", context);
      return renderInFrame(
          context,
          200,
          new RouteResult.Page(context.text("urgent-only.title"), "", main)
              .withFrameSettings(Frame::withAutoReload)
              .withDisplayedMessages(MessageList.of(context).newlyDisplayedIds()));
    }
    return request.queryParameter("at").isEmpty()
        ? renderLivePage(context)
        : renderReplayPage(context);
  }

  private Response renderLivePage(PageContext page) {
    return switch (new Routes(page, assets).resolveRequestPath().orElse(null)) {
      case null -> renderNotFound(page);
      case RouteResult.Page found -> renderInFrame(page, 200, found);
      case RouteResult.Download file -> Response.of(200, file.mediaType(), file.content());
      case RouteResult.RefusedDownload no ->
          Response.of(
              409,
              HTML_MEDIA_TYPE,
              renderPage(page.request().forPage(no.page()), no.result()).body());
    };
  }

  /**
   * Renders the page as of a past instant. The top bar, the alarms and the STOP button remain live.
   */
  private Response renderReplayPage(PageContext page) {
    Optional<Instant> at = TypedInput.tryParsePast(page.request().queryParameter("at"), page.now());
    if (at.isEmpty()) {
      FormResult result =
          FormResult.refused(RefusalCodes.INSTANT_MALFORMED, Sentence.of("replay.examples"));
      Html main = Template.of("page/replay", page);
      return renderInFrame(
          PageContext.forPresent(page.api(), page.request(), result, screenState),
          422,
          new RouteResult.Page(page.text("replay.title"), "/replay", main));
    }
    Past past = page.api().viewAsOf(at.get().truncatedTo(ChronoUnit.SECONDS));
    PageContext then = page.asOf(past);
    return switch (new Routes(then, assets).resolveRequestPath().orElse(null)) {
      case RouteResult.Page found -> {
        Html banner = Template.of("record/replaying", then, "past", past);
        Html title = page.text("replay.of", found.title());
        yield renderInFrame(
            page,
            200,
            new RouteResult.Page(title, found.menuPath(), found.main())
                .withFrameSettings(frame -> frame.withReplayBanner(banner)));
      }
      case RouteResult.Download file -> Response.of(200, file.mediaType(), file.content());
      case null, default -> renderNotFound(page);
    };
  }

  private Response renderInFrame(PageContext page, int status, RouteResult.Page found) {
    TodoList list = TodoList.of(page);
    AlarmBanner banner = AlarmBanner.of(page, list);
    Frame frame =
        new Frame(page, assets)
            .withAlarmBanner(banner.render(page), banner.title(page))
            .withLosses(
                LineWarnings.lossesOf(TodoList.readListing(page, TodoApi.Patience.LONG).items()));
    String html = found.frameSettings().apply(frame).renderPage(found, list.render(page));
    if (!page.request().queryParameter("at").isEmpty()) {
      return htmlResponse(status, html);
    }
    List<String> listed = list.newlyDisplayedMessageIds(found.menuPath().equals("/"));
    return respondAndReportDisplayed(
        page,
        status,
        html,
        Stream.concat(listed.stream(), found.displayedMessageIds().stream()).distinct().toList());
  }

  private static Response htmlResponse(int status, String page) {
    return Response.of(status, HTML_MEDIA_TYPE, page.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns a response that, once it has been sent, reports the messages in {@code shown} as
   * displayed at this screen's post.
   */
  private Response respondAndReportDisplayed(
      PageContext context, int status, String page, List<String> shown) {
    String post = context.currentPost().map(MessagingViews.Watch::post).orElse("");
    Runnable after =
        // A message counts as displayed only if the user can acknowledge it.
        shown.isEmpty() || post.isEmpty() || !context.visitor().hasRight(Right.URGENT)
            ? () -> {}
            : () ->
                shown.forEach(message -> api.submit(new MessageRequest.Displayed(message, post)));
    byte[] body = page.getBytes(StandardCharsets.UTF_8);
    return new Response(status, HTML_MEDIA_TYPE, Content.of(body), null, Map.of(), after);
  }

  private Response renderNotFound(PageContext page) {
    RouteResult.Page missing =
        new RouteResult.Page(page.text("missing.title"), "", Template.of("missing", page));
    return renderInFrame(page, 404, missing);
  }

  @Override
  public Optional<Response> findAsset(String path) {
    return assets.findResponse(path);
  }

  @Override
  public Response renderSignedOutPage(CharSequence sentence) {
    return renderSignedOutPage(
        401, Texts.plainText("entrance.signed-out"), "signedOut", Map.of("why", sentence));
  }

  @Override
  public Response renderLinkPage(String address) {
    Map<String, Object> values = Map.of("party", api.line().party(), "address", address);
    return renderSignedOutPage(200, Texts.plainText("entrance.open"), "link", values);
  }

  @Override
  public Response renderSignInPage(CharSequence sentence) {
    Map<String, Object> values = Map.of("line", api.line(), "why", sentence);
    return renderSignedOutPage(200, Texts.plainText("entrance.sign-in"), "signIn", values);
  }

  @Override
  public Response renderSignInPage(CharSequence sentence, SignInOptions options) {
    Map<String, Object> values = Map.of("line", api.line(), "why", sentence, "options", options);
    return renderSignedOutPage(200, Texts.plainText("entrance.sign-in"), "signIn", values);
  }

  @Override
  public Response renderSignInAgainPage(
      Request request, int status, CharSequence message, @Nullable SignInOptions options) {
    return inLanguage(
        request,
        () -> {
          PageContext page = contextFor(apiFor(request), request, null);
          Map<String, Object> values = new HashMap<>(Map.of("page", page, "why", message));
          if (options != null) {
            values.put("options", options);
          }
          Html main = new Template("entrance/signInAgain", values);
          return renderInFrame(
              page,
              status,
              new RouteResult.Page(page.text("entrance.sign-in"), "/settings", main)
                  .withFrameSettings(frame -> frame.withScript("modules/sign-in.js")));
        });
  }

  @Override
  public Response renderSignedInPage() {
    Html main = new Template("entrance/signedIn", Map.of());
    return htmlResponse(
        200,
        Frame.renderWithoutFrame(
            assets, Texts.plainText("entrance.signed-in"), main, "modules/sign-in.js"));
  }

  @Override
  public Response renderContinuePage(String address) {
    return renderSignedOutPage(
        200, Texts.plainText("entrance.signing-in"), "continue", Map.of("address", address));
  }

  @Override
  public Response renderAccountPage(Request request, OwnAccount account) {
    Reply reply = account.result();
    FormResult result = reply == null ? null : FormResult.of(reply);
    return inLanguage(
        request,
        () -> {
          PageContext page = PageContext.forPresent(apiFor(request), request, result, screenState);
          Html main = Template.of("entrance/account", page, "account", account);
          return renderInFrame(
              page,
              reply == null || reply.done() ? 200 : 422,
              new RouteResult.Page(page.text("account.title"), "/settings", main));
        });
  }

  /** Renders a page for a browser without a session. */
  private Response renderSignedOutPage(
      int status, String title, String name, Map<String, Object> values) {
    Html main = new Template("entrance/" + name, values);
    return htmlResponse(status, Frame.renderWithoutFrame(assets, title, main));
  }

  @Override
  public Response renderRefusalPage(Request request, String code, CharSequence sentence) {
    Response shown =
        inLanguage(
            request, () -> renderPage(request.forPage("/"), FormResult.refused(code, sentence)));
    return Response.of(403, HTML_MEDIA_TYPE, shown.body());
  }

  @Override
  public Optional<Rights.Denial> findDenial(Request request) {
    if (adminPages.serves(request.path())) {
      return adminPages.findDenial(request.visitor());
    }
    return Rights.findDenial(
        request.visitor(), Rights.AttemptedAction.fromUnreadForm(request.path()), api);
  }
}
