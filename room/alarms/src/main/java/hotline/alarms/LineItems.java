package hotline.alarms;

import hotline.api.alarm.TodoSection;
import hotline.api.alarm.WarningKind;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.State;
import hotline.api.view.MessagingViews;
import hotline.api.view.OfferState;
import hotline.api.view.PartyState;
import hotline.api.view.SequencerState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates the to-do items for the line itself: the parties' statuses, offers, the record, and this
 * party's readiness.
 */
final class LineItems {

  /** How long an unacknowledged restoration of the line stays in the list: one shift. */
  private static final Duration RESTORED_ITEM_LIFETIME = Duration.ofHours(12);

  /** How long a statement may wait in the outbox before an item reports it. */
  private static final Duration OUTBOX_WAIT_MAX = Duration.ofSeconds(30);

  private final RuleContext context;
  private final List<TodoItem> items = new ArrayList<>();

  private LineItems(RuleContext context) {
    this.context = context;
  }

  static List<TodoItem> of(RuleContext context) {
    if (context.api().urgentOnly().isPresent()) {
      return List.of();
    }
    LineItems line = new LineItems(context);
    context.line().parties().forEach(line::addStatusItems);
    context.api().restorationOffers().offers().stream()
        .filter(offer -> offer.state() == OfferState.OPEN)
        .forEach(line::addOfferItem);
    line.addRecordItem();
    if (!isObserver(context.line())) {
      if (context.line().trial() == null) {
        line.addReadinessItems();
      }
      line.addFeedItem();
    }
    return line.items;
  }

  static boolean isObserver(Views.Line line) {
    return line.parties().stream().noneMatch(Views.PartyStatus::own);
  }

  private void addStatusItems(Views.PartyStatus party) {
    String name = TitleNames.party(party.party());
    List<TermsViews.ChannelWord> announced = suspensionsOf(party, false);
    announced.forEach(this::addAnnouncementItem);
    // The view of a party that has no status in effect shows the one that it has announced.
    boolean wholeLine =
        party.state() == PartyState.SUSPENDED
            && announced.stream().noneMatch(each -> each.statementId().equals(party.statementId()));
    boolean part = party.parts().stream().anyMatch(each -> each.state() == PartyState.SUSPENDED);
    if (wholeLine) {
      items.add(
          suspensionItem(party, party.statementId(), /* isWholeLine= */ true)
              .withRaised(party.said())
              .withTime(party.effective())
              .withStatement(party.statementId()));
    } else if (part) {
      // The last one in the record counts, because a start may be backdated.
      Optional<TermsViews.ChannelWord> latest =
          suspensionsOf(party, true).stream().reduce((_, later) -> later);
      String id = latest.map(TermsViews.ChannelWord::statementId).orElse(party.party());
      items.add(
          suspensionItem(party, id, /* isWholeLine= */ false)
              .withRaised(latest.map(TermsViews.ChannelWord::said).orElse(null)));
    }
    Instant restored = party.restored();
    if (!party.own()
        && restored != null
        && restored.plus(RESTORED_ITEM_LIFETIME).isAfter(context.now())) {
      Sentence title =
          Sentence.of(wholeLine || part ? "todo.restored.part" : "todo.restored", name);
      String key = "restored:" + party.party() + "-" + restored;
      items.add(TodoItem.of(ItemKind.RESTORATION, key, party, title).withTime(restored));
    }
  }

  /**
   * Returns the key of a suspension, which is the same before and after it is recorded, so that it
   * sounds only once. It changes when an announced suspension begins. Stored acknowledgements
   * contain these keys.
   */
  static String suspensionKey(@Nullable String statementId, boolean isWholeLine, boolean isLater) {
    return "suspended:" + statementId + (isWholeLine || isLater ? "-" + isLater : "");
  }

  private static TodoItem suspensionItem(
      Views.PartyStatus party, @Nullable String statementId, boolean isWholeLine) {
    String key = suspensionKey(statementId, isWholeLine, /* isLater= */ false);
    Sentence title =
        Sentence.of(
            isWholeLine ? "todo.suspended" : "todo.suspended.part",
            TitleNames.party(party.party()));
    TodoItem item = TodoItem.of(ItemKind.SUSPENSION, key, party, title).withParty(party.party());
    return party.own() ? item.withState(State.QUIET) : item;
  }

  private void addAnnouncementItem(TermsViews.ChannelWord suspension) {
    boolean wholeLine = UnrecordedItems.isWholeLine(suspension);
    TodoItem item =
        TodoItem.of(
                ItemKind.ANNOUNCED_SUSPENSION,
                suspensionKey(suspension.statementId(), wholeLine, /* isLater= */ true),
                suspension,
                Sentence.of(
                    wholeLine ? "todo.will-suspend" : "todo.will-suspend.part",
                    TitleNames.party(suspension.party())))
            .withParty(suspension.party())
            .withRaised(suspension.said())
            .withTime(suspension.effective())
            .withStatement(suspension.statementId());
    items.add(suspension.own() ? item.withState(State.QUIET) : item);
  }

  /** Returns the party's suspensions that are in effect, or else those that it has announced. */
  private List<TermsViews.ChannelWord> suspensionsOf(Views.PartyStatus party, boolean inEffect) {
    return context.api().partyStatus().statusDeclarations().stream()
        .filter(each -> each.party().equals(party.party()) && each.counts() == inEffect)
        .filter(each -> each.state() == PartyState.SUSPENDED)
        .toList();
  }

  private void addOfferItem(Views.Offer offer) {
    boolean asksUs =
        !offer.own()
            && offer.answers().stream()
                .noneMatch(each -> each.party().equals(context.line().party()));
    String key = "offer:" + offer.id();
    String name = TitleNames.party(offer.party());
    TodoItem item =
        asksUs
            ? TodoItem.of(ItemKind.OFFER, key, offer, Sentence.of("todo.offer", name))
            : TodoItem.of(ItemKind.WAITING_OFFER, key, offer, Sentence.of("todo.offer.waits", name))
                .inSection(TodoSection.WAITING);
    items.add(item.withTime(offer.lapses()).withStatement(offer.id()));
  }

  private void addRecordItem() {
    Views.Line line = context.line();
    boolean reached =
        List.of(SequencerState.RUNNING, SequencerState.REACHED).contains(line.record().sequencer());
    boolean stuck =
        line.outbox().statements().stream()
            .anyMatch(each -> each.signed().plus(OUTBOX_WAIT_MAX).isBefore(context.now()));
    if (!reached || stuck) {
      items.add(
          TodoItem.of(
              ItemKind.RECORD_STALLED, "record:", line.outbox(), Sentence.of("todo.record")));
    }
  }

  private void addReadinessItems() {
    List<MessagingViews.Watch> posts =
        context.api().watches().watch().stream()
            .filter(post -> post.party().equals(context.line().party()))
            .toList();
    if (posts.isEmpty()) {
      addSetupItem(ItemKind.NO_TERMS, "todo.no-terms");
    } else {
      if (posts.stream().allMatch(post -> post.officer() == null)) {
        addSetupItem(ItemKind.NO_WATCH, "todo.no-watch");
      }
      context.line().parties().stream()
          .filter(party ->
              party.state() == PartyState.UNKNOWN && context.line().urgentProfile() == null)
          .forEach(this::addMissingStatusItem);
    }
    List<String> untested =
        context.otherParties().stream()
            .filter(party -> party.tested() == null)
            .map(Views.PartyStatus::party)
            .filter(
                party -> context.findWarning(WarningKind.LINE_CHECK_OVERDUE.about(party)).isEmpty())
            .map(TitleNames::party)
            .toList();
    if (!untested.isEmpty()) {
      items.add(
          TodoItem.of(
              ItemKind.LINE_UNTESTED, "untested:", null, Sentence.of("todo.test.never", untested)));
    }
  }

  /** Adds the item for a party that has stated no status, because silence does not mean "open". */
  private void addMissingStatusItem(Views.PartyStatus party) {
    if (party.own()) {
      addSetupItem(ItemKind.NO_OWN_STATUS, "todo.no-status");
    } else {
      Sentence title = Sentence.of("todo.no-status.other", TitleNames.party(party.party()));
      items.add(
          TodoItem.of(ItemKind.NO_OTHER_STATUS, "no-status:" + party.party(), null, title)
              .inSection(TodoSection.WAITING));
    }
  }

  /**
   * Adds an item if no feed is running. If none is configured, the item can be dismissed, after
   * which "Nothing to do" notes that traffic is not monitored.
   */
  private void addFeedItem() {
    List<TrafficViews.Feed> feeds = context.api().traffic().feeds();
    if (feeds.isEmpty()) {
      items.add(
          TodoItem.of(ItemKind.NO_FEED_CONFIGURED, "no-feed:", null, Sentence.of("todo.no-feed")));
    } else if (feeds.stream().noneMatch(feed -> feed.state() == FeedState.RUNNING)) {
      addSetupItem(ItemKind.NO_FEED_RUNNING, "todo.no-feed-running");
    }
  }

  private void addSetupItem(ItemKind kind, String titleKey) {
    items.add(
        TodoItem.of(kind, titleKey + ":", null, Sentence.of(titleKey))
            .inSection(TodoSection.ACT_NOW));
  }
}
