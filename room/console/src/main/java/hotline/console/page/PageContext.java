package hotline.console.page;

import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.query.LineView;
import hotline.api.query.Past;
import hotline.api.query.PermissionApi;
import hotline.api.request.Request;
import hotline.api.request.Right;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.Permissions;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.PositionViews;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything needed to render one request: the API, a snapshot of the line's summary, the submitted
 * values, and the result to display.
 *
 * @param view the present line, or the line as this node knew it at a past instant
 * @param result the result of the preceding form; null if there was none
 * @param hasAdminLinks whether the navigation offers the administration pages
 * @param cache the query results that the parts of this request's page share
 */
public record PageContext(
    LineApi api,
    LineView view,
    Views.Line line,
    Pages.Request request,
    @Nullable FormResult result,
    ScreenState screenState,
    boolean hasAdminLinks,
    QueryCache cache) {
  private static final String RETURN_PAGE_FIELD = "page";
  private static final int TRACKS_MAX = 5_000;
  private static final Pattern VALID_PATH_PATTERN = Pattern.compile("(/[A-Za-z0-9._~-]+)+");

  /** Returns a context for the present state of the line. */
  public static PageContext forPresent(
      LineApi api, Pages.Request request, @Nullable FormResult result, ScreenState state) {
    return new PageContext(
        api, api, api.line(), request, result, state, false, new QueryCache(api));
  }

  /** Returns a copy with another summary of the line. */
  public PageContext withLine(Views.Line summary) {
    return new PageContext(api, view, summary, request, result, screenState, hasAdminLinks, cache);
  }

  /** Returns a copy whose navigation does or does not offer the administration pages. */
  public PageContext withAdminLinks(boolean offered) {
    return new PageContext(api, view, line, request, result, screenState, offered, cache);
  }

  /** Returns a context for the same request at a past instant. */
  public PageContext asOf(Past past) {
    return new PageContext(
        api,
        past,
        asOf(line, past),
        request,
        null,
        screenState,
        hasAdminLinks,
        new QueryCache(past));
  }

  /** Returns the line's summary at a past instant. */
  private static Views.Line asOf(Views.Line line, Past past) {
    return new Views.Line(
        line.lineId(),
        line.name(),
        line.party(),
        line.node(),
        line.host(),
        line.mode(),
        past.at(),
        past.parties(),
        line.record(),
        new Views.Outbox(0, List.of()),
        null,
        null,
        0,
        List.of(),
        line.urgentProfile(),
        line.trial());
  }

  /** Returns whether this context shows a past instant, in which no action is possible. */
  public boolean isReplay() {
    return view instanceof Past;
  }

  /** Returns whether this node is an observer, which sees everything but cannot make statements. */
  public boolean isObserver() {
    return line.parties().stream().noneMatch(Views.PartyStatus::own);
  }

  /**
   * Returns the tracks and open alerts, live or at the replayed instant; empty if none are stored
   * for that instant.
   */
  public Optional<Past.Traffic> traffic() {
    return view instanceof Past then
        ? Optional.ofNullable(then.replay().traffic())
        : Optional.of(
            new Past.Traffic(now(), api.traffic().tracks(TRACKS_MAX), api.alerts().alerts(false)));
  }

  /** Returns the positions that other parties have reported, now or at the replayed instant. */
  public Optional<PositionViews.SharedTraffic> sharedTraffic() {
    return IfRecordOpen.queryOrEmpty(() ->
        isReplay()
            ? api.positions().pastSharedTraffic(now())
            : Optional.of(api.positions().sharedTraffic()));
  }

  public Visitor visitor() {
    return request.visitor();
  }

  /** Returns whether the page is read-only, so that no form is shown. */
  public boolean isReadOnly() {
    return isReplay() || isObserver();
  }

  /** Returns whether the visitor can use this right on this page. */
  public boolean may(Right right) {
    return !isReadOnly() && visitor().hasRight(right);
  }

  /**
   * Returns whether the page shows the forms that need this right. They are shown, disabled and
   * with the reason, if the visitor has lost the right through a lapse of the sign-in.
   */
  public boolean offers(Right right) {
    return may(right) || (!isReadOnly() && visitor().hasLost(right));
  }

  /** Returns what the node would accept from this party now. */
  public Permissions permissions() {
    return queryPermissions(PermissionApi::onLine, Permissions.NONE);
  }

  /** Returns what the node would accept about one flight. */
  public Permissions permissionsFor(String entity) {
    return queryPermissions(each -> each.forFlight(entity), Permissions.NONE);
  }

  /** Returns the parties that have left the line. */
  public List<String> departedParties() {
    return queryPermissions(PermissionApi::departedParties, List.of());
  }

  private <T> T queryPermissions(Function<PermissionApi, T> query, T withoutRecord) {
    return IfRecordOpen.queryOrEmpty(() -> Optional.of(query.apply(api.permissions())))
        .orElse(withoutRecord);
  }

  /** Returns the other parties of the line. */
  public List<Views.PartyStatus> otherParties() {
    return line.parties().stream().filter(party -> !party.own()).toList();
  }

  /** Returns whether a handover is pending at any of this party's posts. */
  public boolean hasPendingHandover() {
    return ownPosts().stream().anyMatch(each -> each.handingTo() != null);
  }

  /**
   * Returns whether a message has this node's mode. A message in another mode cannot be answered
   * here.
   */
  public boolean isInCurrentMode(MessagingViews.Message message) {
    return message.mode() == line.mode();
  }

  /**
   * Returns whether a message in this node's mode has a reply deadline, is unanswered, and does not
   * concern a conflict that is no longer open.
   */
  public boolean awaitsReply(MessagingViews.Message message) {
    return isInCurrentMode(message)
        && message.replyBy() != null
        && message.delivery().answered() == null
        && !concernsClosedConflict(message);
  }

  /**
   * Returns whether a message reports a conflict that this node has seen end, for example because
   * one of the flights has been moved. A conflict that this node does not know is not considered
   * closed, because the sender may know more than this node.
   */
  public boolean concernsClosedConflict(MessagingViews.Message message) {
    if (message.kind() != MessageKind.CONFLICT || !isInCurrentMode(message)) {
      return false;
    }
    List<FlightViews.Conflict> reported =
        IfRecordOpen.queryOrEmptyList(cache::allConflicts).stream()
            .filter(each ->
                message.notices().contains(each.ownReference())
                    && message.notices().contains(each.otherReference()))
            .toList();
    return !reported.isEmpty()
        && reported.stream()
            .allMatch(
                each -> each.state() == ConflictState.CLEARED || !each.overlapEnd().isAfter(now()));
  }

  /** Returns the URL of a notice, preserving the replayed instant. */
  public String noticeUrl(String entity) {
    return "/notices/" + entity + replayQueryString();
  }

  /** Returns the URL of a message, preserving the replayed instant. */
  public String messageUrl(String id) {
    return "/messages/" + id + replayQueryString();
  }

  /** Returns the URL for a path that has no query string, preserving the replayed instant. */
  public String urlFor(String path) {
    return path + replayQueryString();
  }

  private String replayQueryString() {
    return isReplay() ? "?at=" + now() : "";
  }

  /** Returns the text with this key in {@code text/en.properties}, in this session's language. */
  public Html text(String key, Object... values) {
    return localise(Sentence.of(key, values));
  }

  /** Renders a {@link Sentence}, or any value that one can contain, in this session's language. */
  public Html localise(@Nullable Object value) {
    return value == null ? Html.empty() : Texts.toHtml(value, this::time);
  }

  /** Returns the label of a constant. See {@link Sentence#displayNameOf}. */
  public Html word(String prefix, Object constant) {
    return localise(Sentence.displayNameOf(prefix, constant));
  }

  /**
   * Returns the parts of a language text that are separated by vertical bars, such as a table's
   * column headings.
   */
  public List<String> textColumns(String key) {
    return Texts.language().textAsList(key);
  }

  /** Formats a time as {@code 14:02:07Z}, with its date if it is not today. */
  public Html time(Instant instant) {
    return Format.time(instant, now());
  }

  /** Describes a position as in {@code 314° true 12 NM from Bern}, or else by its coordinates. */
  public Sentence describePosition(long latNanodegrees, long lngNanodegrees) {
    return api.fieldReader().placeReader().describePosition(latNanodegrees, lngNanodegrees);
  }

  public Instant now() {
    return line.now();
  }

  /**
   * Returns the current and future notices, soonest first. Officers rarely end a notice explicitly,
   * so one that was never activated is omitted after its end time. An activated one is included
   * until it is ended.
   */
  public Stream<FlightViews.Notice> upcomingNotices() {
    return cache.liveNotices().stream()
        .filter(notice -> notice.state() != NoticeStatus.ACCEPTED || notice.end().isAfter(now()));
  }

  /** Returns a list from the current terms, or an empty list if there are no terms. */
  public <T> List<T> fromCurrentTerms(Function<TermsViews.Terms, List<T>> list) {
    return IfRecordOpen.queryOrEmptyList(() -> view.terms().currentTerms()).stream()
        .findFirst()
        .map(list)
        .orElse(List.of());
  }

  /** Returns a notice that a message names; empty if it is unknown or the record is closed. */
  public Optional<FlightViews.Notice> findNotice(String entity) {
    return IfRecordOpen.queryOrEmpty(() -> view.notices().notice(entity));
  }

  /** Returns the keep-outs in effect, newest first. A replay has none. */
  public List<KeepOutViews.KeepOut> keepOuts() {
    return visitor().unconfirmed()
        ? cache.keepOuts().stream().map(KeepOutViews.KeepOut::withoutEffect).toList()
        : cache.keepOuts();
  }

  /** Returns the keep-out with this id, if it is in effect. */
  public Optional<KeepOutViews.KeepOut> findKeepOut(String id) {
    return keepOuts().stream().filter(each -> each.id().equals(id)).findFirst();
  }

  /** Returns the conflicts that have not ended. */
  public Stream<FlightViews.Conflict> activeConflicts() {
    return cache.openConflicts().stream().filter(one -> one.overlapEnd().isAfter(now()));
  }

  /** Returns a value from the submitted form or, if there is none, from the query string. */
  public String submittedValue(String name) {
    return request.form().isEmpty() ? request.queryParameter(name) : request.formField(name);
  }

  /** Returns whether a refused form is being redisplayed. */
  public boolean isRedisplayingForm() {
    return result != null && !result.isSuccessful() && !request.form().isEmpty();
  }

  /**
   * Returns the path of the page from which a form was submitted, or {@code /} if it is invalid.
   */
  public static String originPageOf(Pages.Request form) {
    String page = form.formField(RETURN_PAGE_FIELD);
    return VALID_PATH_PATTERN.matcher(page).matches() ? page : "/";
  }

  /**
   * Returns the form for a request type; {@code path} supplies the operation's path variables in
   * order.
   */
  public Form form(Class<? extends Request> type, Object... path) {
    return Form.of(this, type, path);
  }

  /** Returns this party's posts. */
  public List<MessagingViews.Watch> ownPosts() {
    return api.watches().watch().stream()
        .filter(post -> post.party().equals(line.party()))
        .toList();
  }

  /** Returns whether a party has this post and no other, so that its name adds nothing. */
  public boolean isOnlyPost(String party, String post) {
    return api.watches().watch().stream()
        .filter(each -> each.party().equals(party))
        .map(MessagingViews.Watch::post)
        .toList()
        .equals(List.of(post));
  }

  /**
   * Returns this screen's post: the one whose watch was taken in this session, or else the first
   * staffed post, or else the first post.
   */
  public Optional<MessagingViews.Watch> currentPost() {
    List<MessagingViews.Watch> own = ownPosts();
    String here = request.kept().getOrDefault("post", "");
    return own.stream()
        .filter(post -> post.post().equals(here))
        .findFirst()
        .or(() -> own.stream().filter(post -> post.officer() != null).findFirst())
        .or(() -> own.stream().findFirst());
  }

  /** Returns whether the user took a post's watch in this session, or is its signed-in officer. */
  public boolean holdsWatch(MessagingViews.Watch post) {
    return post.post().equals(request.kept().get("post"))
        || (post.officer() != null && post.officer().equals(visitor().officer()));
  }

  /**
   * Renders a party's badge (colour, shape and letter), with its name if {@code withName} is true.
   */
  public Html partyBadge(String party, boolean withName) {
    String css = ("pt " + partyStyleCode(party)).strip();
    return new Template(
        "inline/party", Map.of("name", Format.party(party), "css", css, "word", withName));
  }

  /**
   * Returns {@code n} for the line's first party, {@code s} for the second, and the empty string
   * for any other.
   */
  public String partyStyleCode(String party) {
    List<String> names = line.parties().stream().map(Views.PartyStatus::party).distinct().toList();
    return switch (names.indexOf(party)) {
      case 0 -> "n";
      case 1 -> "s";
      default -> "";
    };
  }

  /** Returns whether this node runs a trial, and therefore has no other party. */
  public boolean isTrial() {
    return line.trial() != null;
  }

  /** Returns whether the other party receives urgent messages only. */
  public boolean hasUrgentProfile() {
    return line.urgentProfile() != null;
  }

  /** Returns whether the given party receives urgent messages only. */
  public boolean hasUrgentProfile(String party) {
    return line.urgentProfile() != null && line.urgentProfile().party().equals(party);
  }
}
