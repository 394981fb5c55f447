package hotline.console.watch;

import hotline.api.RefusedException;
import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.EncounterViews.EncounterFinding;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.console.message.MessageText;
import hotline.console.page.ConditionFields;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.present.KeepOutPhrases;
import hotline.console.todo.ItemCard;
import hotline.text.BadInput;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Selects what an officer who takes over must know first. */
public final class Briefing {
  private static final int ENCOUNTERS_PER_QUERY = 1_000;
  private static final int ENCOUNTERS_MAX = 5_000;
  private static final int MESSAGES_MAX = 200;

  /** As in the log of encounters, a foot of height counts as five feet across. */
  private static final double MM_ACROSS_PER_FOOT_OF_HEIGHT = 5 * 304.8;

  /** The kinds of encounter, beginning with the worst. */
  private enum Gravity {
    SEPARATION_LOST,
    COLLISION_COURSE,
    AREA_ENTERED,
    SOUNDED,
    SILENT
  }

  private Briefing() {}

  /** Returns our aircraft that have taken off, and have been neither seen to land nor released. */
  public static List<StripRow> aircraftInTheAir(PageContext page) {
    return StripRow.listFor(page).stream()
        .filter(row ->
            switch (row.strip().state()) {
              case AIRBORNE -> true;
              case NOT_SEEN -> !row.strip().released();
              case EXPECTED -> row.concerns().contains(StripRow.Concern.NOT_YET_SEEN);
              case LANDED -> false;
            })
        .toList();
  }

  /** Returns whether an item is a STOP, a DISTRESS or a keep-out of any party. */
  public static boolean isInForce(TodoItem item) {
    return item.kind() == ItemKind.KEEP_OUT
        || (item.subject() instanceof Message message
            && message.kind().isInEffectUntilLifted()
            && message.understood().lifted() == null);
  }

  /**
   * Returns what an item says besides its title. It has no buttons, because it stands in a form.
   */
  public static Html textOf(PageContext page, TodoItem item) {
    return switch (item.subject()) {
      case Message message when item.flood() == null ->
          new Template(
              "message/content",
              Map.of(
                  "page",
                  page,
                  "message",
                  message,
                  "words",
                  new MessageText(page, message).freeText()));
      case KeepOutViews.KeepOut keepOut ->
          page.localise(KeepOutPhrases.inOneLine(keepOut.area(), page.now()));
      case FlightViews.Conflict _ -> ItemCard.conflictSummary(page, item);
      case Views.Trouble warning -> page.localise(warning.sentence());
      case HealthCheck check -> page.localise(check.problem());
      case Views.Offer offer -> Format.userText(offer.words());
      case Views.PartyStatus party
          when party.parts().isEmpty() && ConditionFields.hasOwnText(party) ->
          Format.userText(party.words());
      case TermsViews.ChannelWord status -> Format.userText(status.words());
      case WaitingItem waiting -> Format.userText(waiting.subject());
      case null, default -> Html.empty();
    };
  }

  /** Returns the page that shows an item in full, which for most kinds is the to-do list. */
  public static String addressOf(PageContext page, TodoItem item) {
    if (item.subject() instanceof Message message) {
      return page.messageUrl(message.id());
    }
    String selection = ItemCard.selectionKey(item);
    return selection == null ? "/todo" : "/?view=map&select=" + selection;
  }

  /** Returns the latest DISTRESS of any party since {@code from}. */
  public static Optional<Message> latestDistress(PageContext page, Instant from) {
    return page.api().messages().messages(MESSAGES_MAX).stream()
        .filter(each -> each.kind() == MessageKind.DISTRESS && page.isInCurrentMode(each))
        .filter(each -> !each.signed().isBefore(from))
        .max(Comparator.comparing(Message::signed));
  }

  /**
   * Returns the logged encounters of our aircraft and airspace since {@code from}, or empty if the
   * log cannot be read.
   */
  public static Optional<List<LoggedEncounter>> encountersSince(PageContext page, Instant from) {
    List<LoggedEncounter> all = new ArrayList<>();
    try {
      for (int offset = 0;
          offset == all.size() && offset < ENCOUNTERS_MAX;
          offset += ENCOUNTERS_PER_QUERY) {
        all.addAll(
            page.api()
                .encounters()
                .encounterLog(
                    from.truncatedTo(ChronoUnit.SECONDS).toString(),
                    "",
                    "",
                    true,
                    "",
                    offset,
                    ENCOUNTERS_PER_QUERY)
                .encounters());
      }
    } catch (BadInput | RefusedException _) {
      return Optional.empty();
    }
    return Optional.of(all);
  }

  /** Returns the gravest encounter and, among equally grave ones, the closest. */
  public static Optional<LoggedEncounter> worstOf(List<LoggedEncounter> encounters) {
    return encounters.stream()
        .min(Comparator.comparing(Briefing::gravityOf).thenComparingDouble(Briefing::missMm));
  }

  private static Gravity gravityOf(LoggedEncounter encounter) {
    boolean isInfringed = encounter.findings().contains(EncounterFinding.INFRINGED);
    if (encounter.alarms() == 0) {
      return Gravity.SILENT;
    }
    if (isInfringed && encounter.area() == null) {
      return Gravity.SEPARATION_LOST;
    }
    if (encounter.findings().contains(EncounterFinding.COLLISION_COURSE)) {
      return Gravity.COLLISION_COURSE;
    }
    return isInfringed ? Gravity.AREA_ENTERED : Gravity.SOUNDED;
  }

  private static double missMm(LoggedEncounter encounter) {
    Long acrossMm = encounter.closestMm();
    Integer feet = encounter.closestFt();
    return acrossMm == null
        ? Double.MAX_VALUE
        : Math.hypot((double) acrossMm, feet == null ? 0 : feet * MM_ACROSS_PER_FOOT_OF_HEIGHT);
  }
}
