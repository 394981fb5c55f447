package hotline.console.page;

import hotline.node.api.IfRecordOpen;
import hotline.node.api.LineApi;
import hotline.node.api.LineView;
import hotline.node.api.NoticeStatus;
import hotline.node.api.OfferState;
import hotline.node.api.Pages;
import hotline.node.api.Past;
import hotline.node.api.Request;
import hotline.node.api.Right;
import hotline.node.api.TermsViews;
import hotline.node.api.Views;
import hotline.node.api.Visitor;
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
 * One request on its way to a page: the state of the line once, the typed values, and the sentence
 * to show.
 *
 * @param view the line as it is, or as this node knew it
 * @param result the result of the form before; null if there was none
 */
public record PageContext(
    LineApi api,
    LineView view,
    Views.Line line,
    Pages.Request request,
    @Nullable FormResult result,
    AcceptedItems accepted) {
  private static final String PAGE = "page";
  private static final int TRACKS_MAX = 5_000;
  private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._~-]+)+");

  /** A context for the present state of the line. */
  public static PageContext now(
      LineApi api, Pages.Request request, @Nullable FormResult result, AcceptedItems accepted) {
    return new PageContext(api, api, api.line(), request, result, accepted);
  }

  /** The same request, of the line as this node knew it. */
  public PageContext then(Past past) {
    return new PageContext(api, past, then(line, past), request, null, accepted);
  }

  /** The same line, as a node knew it then. */
  private static Views.Line then(Views.Line line, Past past) {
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
        List.of());
  }

  /** Whether this is of the past: nothing can be said from there. */
  public boolean past() {
    return view instanceof Past;
  }

  /**
   * Whether this node's party is none of the line's: it sees all, and everything it says is
   * refused.
   */
  public boolean observer() {
    return line.parties().stream().noneMatch(Views.PartyStatus::own);
  }

  /** Tracks and open alerts, live or of the replayed time; empty if none were kept then. */
  public Optional<Past.Traffic> traffic() {
    return view instanceof Past then
        ? Optional.ofNullable(then.replay().traffic())
        : Optional.of(
            new Past.Traffic(now(), api.traffic().tracks(TRACKS_MAX), api.alerts().alerts(false)));
  }

  /** The caller. */
  public Visitor visitor() {
    return request.visitor();
  }

  /** Whether nothing can be said from here, so that no form is shown. */
  public boolean silent() {
    return past() || observer();
  }

  /** Whether the visitor can use this right on this page. */
  public boolean may(Right right) {
    return !silent() && visitor().may(right);
  }

  /** The other parties of the line. */
  public List<Views.PartyStatus> others() {
    return line.parties().stream().filter(party -> !party.own()).toList();
  }

  /** Whether an offer can still be answered. */
  public static boolean isOpen(Views.Offer offer) {
    return offer.state() == OfferState.OPEN;
  }

  /** Whether a watch of this party is handed over and not taken yet. */
  public boolean handsOver() {
    return ownPosts().stream().anyMatch(each -> each.handingTo() != null);
  }

  /** Whether a message is of this node's mode; another one cannot be answered here. */
  public boolean isMeant(Views.Message message) {
    return message.mode() == line.mode();
  }

  /** Whether a message of this node's mode still waits for an answer. */
  public boolean awaitsReply(Views.Message message) {
    return isMeant(message) && message.replyBy() != null && message.delivery().answered() == null;
  }

  /** The address of a notice, then as now. */
  public String notice(String entity) {
    return "/notices/" + entity + at();
  }

  /** The address of a message, then as now. */
  public String message(String id) {
    return "/messages/" + id + at();
  }

  /** An address of this node without a query, then as now. */
  public String to(String path) {
    return path + at();
  }

  private String at() {
    return past() ? "?at=" + now() : "";
  }

  /** A sentence of {@code text/en.properties}, in the language that this screen reads. */
  public Html text(String key, Object... values) {
    return say(Sentence.of(key, values));
  }

  /** A sentence of the node, or any value that a sentence can hold, in this screen's language. */
  public Html say(@Nullable Object value) {
    return value == null ? Html.none() : Texts.html(value, this::time);
  }

  /** The word for a constant: see {@link Sentence#word}. */
  public Html word(String prefix, Object constant) {
    return say(Sentence.word(prefix, constant));
  }

  /** The words that stand between bars in one sentence: the columns of a table. */
  public List<String> words(String key) {
    return Texts.language().columns(key);
  }

  /** {@code 14:02:07Z}, with the day if that is not today. */
  public Html time(Instant at) {
    return Format.time(at, now());
  }

  public Instant now() {
    return line.now();
  }

  /**
   * Notices that fly or are to come, soonest first. Few are ended when their time is over; one that
   * was said to fly counts until it is.
   */
  public Stream<Views.Notice> coming() {
    return view.notices().notices(false).stream()
        .filter(notice -> notice.state() != NoticeStatus.ACCEPTED || notice.end().isAfter(now()));
  }

  /** A list that the current terms have; empty if there are no terms. */
  public <T> List<T> ofTerms(Function<TermsViews.Terms, List<T>> list) {
    return IfRecordOpen.list(() -> view.terms().currentTerms()).stream()
        .findFirst()
        .map(list)
        .orElse(List.of());
  }

  /** Returns a notice that a message names; empty if it is unknown or the record is closed. */
  public Optional<Views.Notice> findNotice(String entity) {
    return IfRecordOpen.find(() -> view.notices().notice(entity));
  }

  /** Conflicts that are not over. */
  public Stream<Views.Conflict> conflicts() {
    return view.conflicts().conflicts(false).stream()
        .filter(one -> one.overlapEnd().isAfter(now()));
  }

  /** A typed value: from a refused form, or from the address. */
  public String typed(String name) {
    return request.form().isEmpty() ? request.parameter(name) : request.field(name);
  }

  /** Whether a refused form is being shown again. */
  public boolean refused() {
    return result != null && !result.done() && !request.form().isEmpty();
  }

  /** The page with a form, as the form says. */
  public static String pageOf(Pages.Request form) {
    String page = form.field(PAGE);
    return PATH.matcher(page).matches() ? page : "/";
  }

  /** The form of a request; {@code path} fills the braces of the operation's path, in order. */
  public Form form(Class<? extends Request> type, Object... path) {
    return Form.of(this, type, path);
  }

  /** The posts of this party. */
  public List<Views.Watch> ownPosts() {
    return api.watches().watch().stream()
        .filter(post -> post.party().equals(line.party()))
        .toList();
  }

  /**
   * Where this screen stands: the post taken here, else the first that someone has the watch of.
   */
  public Optional<Views.Watch> post() {
    List<Views.Watch> own = ownPosts();
    String here = request.kept().getOrDefault("post", "");
    return own.stream()
        .filter(post -> post.post().equals(here))
        .findFirst()
        .or(() -> own.stream().filter(post -> post.officer() != null).findFirst())
        .or(() -> own.stream().findFirst());
  }

  /** The sign of a party: hue, shape and letter; the word where it is asked for. */
  public Html tag(String party, boolean word) {
    String css = ("pt " + side(party)).strip();
    return new Template(
        "inline/party", Map.of("name", Format.party(party), "css", css, "word", word));
  }

  /** {@code n} for the first party of the line, {@code s} for the second, nothing for others. */
  public String side(String party) {
    List<String> names = line.parties().stream().map(Views.PartyStatus::party).distinct().toList();
    return switch (names.indexOf(party)) {
      case 0 -> "n";
      case 1 -> "s";
      default -> "";
    };
  }
}
