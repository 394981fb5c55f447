package hotline.console.todo;

import hotline.api.query.UnrecordedStatementApi;
import hotline.api.request.RecordRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.PartyState;
import hotline.api.view.SequencerState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.todo.TodoItem.Rank;
import hotline.console.todo.TodoItem.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Creates the to-do items for the line itself: the parties' statuses, offers, the node's warnings,
 * and this party's readiness.
 */
public final class LineItems {
  /** The session key that records that the officer heard no test sound when taking the watch. */
  public static final String SOUND_TEST_FAILED_SESSION_KEY = "deaf";

  /** How long an unacknowledged restoration of the line stays in the list: one shift. */
  private static final Duration RESTORED_ITEM_LIFETIME = Duration.ofHours(12);

  /** How long a statement may wait in the outbox before an item reports it. */
  private static final Duration OUTBOX_WAIT_MAX = Duration.ofSeconds(30);

  private static final String NOT_REACHABLE_CODE_PREFIX = "not-reachable-";
  private static final String LINE_CHECK_CODE_PREFIX = "line-check-";
  private static final String URGENT_ONLY_CODE = "urgent-only";

  /** Maps the code prefixes of warnings that have their own title to the page with the details. */
  private static final Map<String, String> PAGE_BY_WARNING_PREFIX =
      Map.ofEntries(
          Map.entry("silent-post", "/watch"),
          Map.entry("no-page", "/watch"),
          Map.entry("handover", "/watch"),
          Map.entry("feed", "/traffic"),
          Map.entry("conformance", "/traffic"),
          Map.entry("notices-outside", "/status#ou"),
          Map.entry("not-ordered", "/record"),
          Map.entry("sso-unavailable", "/record#rt"),
          Map.entry("sso-bypassed", "/record#rt"),
          Map.entry("former-stop", "/record#rt"),
          Map.entry("observer", "/terms"));

  private final PageContext page;
  private final List<TodoItem> items = new ArrayList<>();

  private LineItems(PageContext page) {
    this.page = page;
  }

  static List<TodoItem> of(PageContext page) {
    LineItems line = new LineItems(page);
    page.line().troubles().forEach(line::addWarningItem);
    if (page.api().urgentOnly().isPresent()) {
      line.addUrgentOnlyItem();
    } else {
      page.line().parties().forEach(line::addStatusItems);
      page.api().restorationOffers().offers().stream()
          .filter(PageContext::isOpen)
          .forEach(line::addOfferItem);
      line.addRecordItem();
      if (!page.isObserver()) {
        line.addReadinessItems();
        line.addFeedItem();
      }
    }
    return line.items;
  }

  /** Returns since when a party has been unreachable for a STOP, or empty if it is reachable. */
  public static Optional<Instant> unreachableSince(PageContext page, String party) {
    return warningStartTime(page, NOT_REACHABLE_CODE_PREFIX + party)
        .or(() -> warningStartTime(page, "no-address-" + party));
  }

  private static Optional<Instant> warningStartTime(PageContext page, String code) {
    return page.line().troubles().stream()
        .filter(each -> each.code().equals(code))
        .map(Views.Trouble::since)
        .findFirst();
  }

  /** Returns whether an item is the one that shows the warning with this code. */
  static boolean isItemForWarning(TodoItem item, String code) {
    return item.key().matches(Pattern.quote(keyPrefix(code)) + "-?\\d+");
  }

  private static String keyPrefix(String code) {
    return code.split("-", 2)[0] + ":" + code + "-";
  }

  private void addWarningItem(Views.Trouble nodeWarning) {
    String code = nodeWarning.code();
    if (code.startsWith(MessageItems.UNACKNOWLEDGED_CODE_PREFIX)
        || code.startsWith(UnrecordedStatementApi.WARNING_PREFIX)
        || code.equals(URGENT_ONLY_CODE)
        || UncheckedFlightItems.replacesWarning(page, code)) {
      return; // Another item reports this warning.
    }
    String key = keyPrefix(code) + nodeWarning.since().getEpochSecond();
    State state = nodeWarning.alarm() ? State.UNACCEPTED : State.QUIET;
    if (code.startsWith(NOT_REACHABLE_CODE_PREFIX)) {
      String party = code.substring(NOT_REACHABLE_CODE_PREFIX.length());
      Html title = page.text("todo.gone", Format.party(party));
      Html body = Template.of("todo/gone", page, "party", party);
      items.add(
          new TodoItem(key, Rank.DUE, "p2", state, title, body).withTime(nodeWarning.since()));
    } else if (code.startsWith(LINE_CHECK_CODE_PREFIX)) {
      Html body = Template.of("todo/test", page, "sentence", page.localise(nodeWarning.sentence()));
      items.add(
          new TodoItem(key, Rank.STANDING, "p2", state, page.text("todo.test.overdue"), body)
              .withTime(nodeWarning.since()));
    } else if (RecordRequest.CloseWarning.CODES.contains(code)) {
      // The full text names a file, which only an investigator needs. It begins with the party.
      String party = Format.party(nodeWarning.sentence().values().getFirst().toString());
      Html body =
          renderTextWithLink(page.text("todo.misconduct.why", party), "/record#rt", "todo.show");
      items.add(
          new TodoItem(key, Rank.STANDING, "p2", state, page.text("todo.misconduct", party), body)
              .withTime(nodeWarning.since()));
    } else {
      String topic =
          PAGE_BY_WARNING_PREFIX.keySet().stream()
              .filter(code::startsWith)
              .findAny()
              .orElse("other");
      Html body =
          renderTextWithLink(
              page.localise(nodeWarning.sentence()),
              PAGE_BY_WARNING_PREFIX.getOrDefault(topic, "/record#rt"),
              "todo.show");
      items.add(
          new TodoItem(key, Rank.STANDING, "p2", state, page.word("todo.warning", topic), body)
              .withTime(nodeWarning.since()));
    }
  }

  /**
   * Adds the item for a closed record. It sounds after a failure, but not while the node is
   * starting.
   */
  private void addUrgentOnlyItem() {
    Instant since = warningStartTime(page, URGENT_ONLY_CODE).orElse(null);
    State state = since == null ? State.QUIET : State.UNACCEPTED;
    Html body = Template.of("todo/urgentOnly", page);
    items.add(
        new TodoItem(
                URGENT_ONLY_CODE + ":" + Objects.toString(since, ""),
                Rank.STANDING,
                "p2",
                state,
                page.text("todo.urgent-only"),
                body)
            .withTime(since));
  }

  /**
   * Returns whether a status takes effect in the future. One that is effective from its signing has
   * already begun, even if the party's clock is ahead of this node's.
   */
  private boolean takesEffectLater(Views.PartyStatus party) {
    Instant effective = party.effective();
    return effective != null && effective.isAfter(page.now()) && !effective.equals(party.said());
  }

  private void addStatusItems(Views.PartyStatus party) {
    String name = Format.party(party.party());
    Html body = Template.of("todo/status", page, "party", party);
    State state = party.own() ? State.QUIET : State.UNACCEPTED;
    boolean wholeLine = party.state() == PartyState.SUSPENDED;
    if (wholeLine) {
      boolean later = takesEffectLater(party);
      Html title = page.text(later ? "todo.will-suspend" : "todo.suspended", name);
      String key = "suspended:" + party.statementId() + "-" + later;
      items.add(
          new TodoItem(key, later ? Rank.DUE : Rank.STANDING, "p2", state, title, body)
              .withTime(party.effective())
              .withStatement(party.statementId()));
    } else if (party.parts().stream().anyMatch(part -> part.state() == PartyState.SUSPENDED)) {
      Html title = page.text("todo.suspended.part", name);
      items.add(
          new TodoItem(
              "suspended:" + latestSuspensionId(party), Rank.STANDING, "p2", state, title, body));
    }
    Instant restored = party.restored();
    if (!party.own()
        && restored != null
        && restored.plus(RESTORED_ITEM_LIFETIME).isAfter(page.now())) {
      boolean partly =
          wholeLine
              || party.parts().stream().anyMatch(part -> part.state() == PartyState.SUSPENDED);
      Html title = page.text(partly ? "todo.restored.part" : "todo.restored", name);
      addUnlessAcknowledged(
          new TodoItem(
                  "restored:" + party.party() + "-" + restored,
                  Rank.STANDING,
                  "p3",
                  state,
                  title,
                  body)
              .withTime(restored));
    }
  }

  /**
   * Returns the ID of the party's last suspension in the record. Its start is not compared, because
   * it may be backdated or come from a clock that was set back.
   */
  private String latestSuspensionId(Views.PartyStatus party) {
    return page.api().partyStatus().statusDeclarations().stream()
        .filter(word ->
            word.party().equals(party.party())
                && word.counts()
                && word.state() == PartyState.SUSPENDED)
        .reduce((_, later) -> later)
        .map(TermsViews.ChannelWord::statementId)
        .orElse(party.party());
  }

  private void addOfferItem(Views.Offer openOffer) {
    boolean asksUs =
        !openOffer.own()
            && openOffer.answers().stream()
                .noneMatch(each -> each.party().equals(page.line().party()));
    String key = "offer:" + openOffer.id();
    String name = Format.party(openOffer.party());
    TodoItem item =
        asksUs
            ? new TodoItem(
                key,
                Rank.DUE,
                "p2",
                State.UNACCEPTED,
                page.text("todo.offer", name),
                Template.of("todo/offer", page, "offer", openOffer))
            : new TodoItem(
                    key,
                    Rank.DUE,
                    "p3",
                    State.QUIET,
                    page.text("todo.offer.waits", name),
                    renderTextWithLink(Format.userText(openOffer.words()), "/status", "todo.show"))
                .inSection(TodoSection.WAITING);
    items.add(item.withTime(openOffer.lapses()).withStatement(openOffer.id()));
  }

  private void addRecordItem() {
    Views.Line line = page.line();
    boolean reached =
        List.of(SequencerState.RUNNING, SequencerState.REACHED).contains(line.record().sequencer());
    boolean stuck =
        line.outbox().statements().stream()
            .anyMatch(each -> each.signed().plus(OUTBOX_WAIT_MAX).isBefore(page.now()));
    if (!reached || stuck) {
      Html body =
          renderTextWithLink(
              page.text("todo.record.why", line.outbox().waiting()), "/record", "todo.show");
      items.add(
          new TodoItem(
              "record:", Rank.STANDING, "p2", State.QUIET, page.text("todo.record"), body));
    }
  }

  private void addReadinessItems() {
    List<MessagingViews.Watch> posts = page.ownPosts();
    if (posts.isEmpty()) {
      addSetupItem(
          "todo.no-terms",
          renderTextWithLink(page.text("todo.no-terms.why"), "/terms", "todo.show"));
    } else if (posts.stream().allMatch(post -> post.officer() == null)) {
      addSetupItem(
          "todo.no-watch",
          renderTextWithLink(page.text("todo.no-watch.why"), "/watch", "todo.take-watch"));
    }
    if (!posts.isEmpty()) {
      page.line().parties().stream()
          .filter(party -> party.state() == PartyState.UNKNOWN)
          .forEach(this::addMissingStatusItem);
    }
    if (page.request().kept().getOrDefault(SOUND_TEST_FAILED_SESSION_KEY, "").equals("yes")) {
      addSetupItem(
          "todo.deaf", renderTextWithLink(page.text("todo.deaf.why"), "/watch", "todo.take-watch"));
    }
    List<String> untested =
        page.otherParties().stream()
            .filter(party -> party.tested() == null)
            .map(Views.PartyStatus::party)
            .filter(party -> warningStartTime(page, LINE_CHECK_CODE_PREFIX + party).isEmpty())
            .map(Format::party)
            .toList();
    if (!untested.isEmpty()) {
      Html body = Template.of("todo/test", page, "sentence", page.text("todo.test.why"));
      items.add(
          new TodoItem(
              "untested:",
              Rank.LATER,
              "p3",
              State.QUIET,
              page.text("todo.test.never", untested),
              body));
    }
  }

  /** Adds the item for a party that has stated no status, because silence does not mean "open". */
  private void addMissingStatusItem(Views.PartyStatus party) {
    if (party.own()) {
      addSetupItem(
          "todo.no-status",
          renderTextWithLink(page.text("todo.no-status.why"), "/status#fs", "todo.no-status.set"));
    } else {
      Html title = page.text("todo.no-status.other", Format.party(party.party()));
      Html body = page.text("todo.no-status.other.why");
      items.add(
          new TodoItem("no-status:" + party.party(), Rank.LATER, "p3", State.QUIET, title, body)
              .inSection(TodoSection.WAITING));
    }
  }

  /**
   * Adds an item if no feed is running. If none is configured, the item can be dismissed, after
   * which "Nothing to do" notes that traffic is not monitored.
   */
  private void addFeedItem() {
    List<TrafficViews.Feed> feeds = page.api().traffic().feeds();
    Html body = renderTextWithLink(page.text("todo.no-feed.why"), "/traffic", "todo.show");
    if (feeds.isEmpty()) {
      addUnlessAcknowledged(
          new TodoItem(
              "no-feed:", Rank.LATER, "p3", State.UNSEEN, page.text("todo.no-feed"), body));
    } else if (feeds.stream().noneMatch(feed -> feed.state() == FeedState.RUNNING)) {
      addSetupItem("todo.no-feed", body);
    }
  }

  private void addSetupItem(String title, Html body) {
    items.add(
        new TodoItem(title + ":", Rank.LATER, "p3", State.QUIET, page.text(title), body)
            .inSection(TodoSection.ACT_NOW));
  }

  /** Adds an informational item, unless an officer has already acknowledged it. */
  private void addUnlessAcknowledged(TodoItem item) {
    if (!page.acknowledgedItems().contains(item.key())) {
      items.add(item);
    }
  }

  private Html renderTextWithLink(Html sentence, String address, String label) {
    return new Template(
        "todo/link", Map.of("sentence", sentence, "address", address, "label", page.text(label)));
  }
}
