package hotline.console.todo;

import hotline.api.page.AlarmList;
import hotline.api.page.Pages;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.view.OpenItems;
import hotline.api.view.TermsViews.ChannelWord;
import hotline.api.view.Views;
import hotline.console.page.AcknowledgedItems;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.text.Languages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives pagers the sounding items of the same {@link TodoList} that the screens show. A new kind of
 * item is therefore paged without further code, under the topic {@code OTHER}. Reading the list
 * here does not report any message as displayed.
 *
 * <p>This class is thread-safe.
 */
public final class TodoAlarms implements AlarmList {
  private static final Pages.Request LIST_REQUEST =
      new Pages.Request("GET", "/todo", Map.of(), Map.of(), "", Map.of());

  private static final String OFF_PLAN_KEY_PREFIX = "off-plan-";
  private static final String SUSPENSION_KEY_PREFIX = "suspended:";
  private static final List<String> FAULT_KEY_PREFIXES =
      List.of("health:", "urgent-only:", "fault:");

  private final LineApi api;
  private final Languages languages;
  private final AcknowledgedItems acknowledgedItems;

  public TodoAlarms(LineApi api, Languages languages, AcknowledgedItems acknowledgedItems) {
    this.api = api;
    this.languages = languages;
    this.acknowledgedItems = acknowledgedItems;
  }

  @Override
  public List<Item> soundingItems(String languageCode) {
    return Texts.withLanguage(
        languages,
        languageCode,
        () -> {
          PageContext page = PageContext.forPresent(api, LIST_REQUEST, null, acknowledgedItems);
          return TodoList.of(page).items().stream()
              .filter(item -> item.state() == TodoItem.State.UNACCEPTED && !hasStateInApi(item))
              .map(item -> classify(page, item, languageCode))
              .toList();
        });
  }

  @Override
  public Optional<Acknowledgement> findAcknowledgement(String key) {
    return acknowledgedItems.find(key);
  }

  /**
   * Returns whether the item's alarm is also available from the node's API. Pagers read such alarms
   * from the API, so this list omits them.
   */
  private static boolean hasStateInApi(TodoItem item) {
    OpenItems.Flood flood = item.flood();
    return item.incomingMessage() != null
        || (flood != null && !flood.own())
        || item.isRing()
        || item.key().startsWith(FlightItems.ALERT_KEY_PREFIX)
        || item.key().startsWith(ProximityItems.KEY_PREFIX);
  }

  private Item classify(PageContext page, TodoItem item, String languageCode) {
    String key = item.key();
    Html description = item.title();
    Topic topic = Topic.OTHER;
    String party = null;
    if (item.isConflict()) {
      topic = Topic.CONFLICT;
    } else if (key.startsWith(OFF_PLAN_KEY_PREFIX)) {
      topic = Topic.OFF_PLAN;
      party = item.groupKey().substring(OFF_PLAN_KEY_PREFIX.length());
    } else if (key.startsWith(SUSPENSION_KEY_PREFIX)) {
      party = findSuspendingParty(page, key.substring(SUSPENSION_KEY_PREFIX.length()));
      topic = party == null ? Topic.OTHER : Topic.SUSPENSION;
    } else if (FAULT_KEY_PREFIXES.stream().anyMatch(key::startsWith)) {
      topic = Topic.FAULT;
    } else {
      for (Views.Trouble warning : page.line().troubles()) {
        if (LineItems.isItemForWarning(item, warning.code())) {
          topic = Topic.FAULT;
          description = page.localise(warning.sentence());
        }
      }
    }
    Html chosen = description;
    return new Item(
        key, topic, party, () -> Texts.withLanguage(languages, languageCode, chosen::toPlainText));
  }

  /**
   * Returns the party that signed a suspension, or null if it is unknown. {@code keyPart} is the
   * part of a to-do item's key that begins with the id of the suspending statement.
   */
  private static @Nullable String findSuspendingParty(PageContext page, String keyPart) {
    // Query the unrecorded statements first, so that one that is recorded between the two queries
    // is not missed.
    Stream<String> unrecorded =
        IfRecordOpen.queryOrEmptyList(() -> page.api().unrecordedStatements().unrecorded()).stream()
            .filter(each -> keyPart.startsWith(each.id()))
            .map(Unrecorded::party);
    Stream<String> recorded =
        IfRecordOpen.queryOrEmptyList(() -> page.api().partyStatus().statusDeclarations()).stream()
            .filter(each -> keyPart.startsWith(each.statementId()))
            .map(ChannelWord::party);
    return Stream.concat(recorded, unrecorded).findFirst().orElse(null);
  }
}
