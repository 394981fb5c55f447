package hotline.demo.stage;

/**
 * The CSS selectors of the console's elements at which captions point. {@code DemoBrowserTest}
 * fails if a caption's element is missing, out of view or says something else.
 */
public final class RoomElements {
  public static final String BOARD_PATH = "/flights";
  public static final String PLAN_PATH = "/plan";
  public static final String TERMS_PATH = "/terms";

  public static final String FILLED_BOARD = "#main .day-list:has(.board tbody tr)";

  /** The panel of the board that shows the selected flight. */
  public static final String SELECTED_FLIGHT = "#selected";

  public static final String PLAN_SUMMARY = "#plan [role=status]";
  public static final String PLAN_BUTTON = "#plan button";
  public static final String ARRANGED_CONFLICTS = "#todo-arranged";

  /** The form that proposes an arrangement by levels. */
  public static final String LEVELS_FORM = ".pane[aria-labelledby='al']";

  public static final String CHANGE_LEVEL_BUTTON = "#change [data-key=change-LEVEL] button";
  public static final String LEVELS_PICTURE = "#main .level-picture";
  public static final String LEVELS_FINDING = "#allocation";
  public static final String LEVELS_BUTTON = "#main [data-key=levels] button";
  public static final String CLOCK = "header .clock";
  public static final String MAP = "#map-pane";
  public static final String STRIP = "#strip-rows > li";
  public static final String SIDE_VIEW = "#side-view";
  public static final String ALARM_BANNER = ".alarm-banner";
  public static final String ALARM_BUTTON = ".alarm-banner button";
  public static final String STOP_BUTTON = "header .urgent button";
  public static final String CALL_BUTTON = "header .call-key";
  public static final String SUSPEND_BUTTON = "#suspend > summary";
  public static final String SUSPEND_NOW_BUTTON = "#suspend button";

  public static final String LIFT_BUTTON = "#main summary";
  public static final String CARD = "#todo .item";
  public static final String CARD_BUTTON = "#todo .item :is(button, summary)";
  public static final String CALL_CARD = "#todo .item[data-key^='call-']";
  public static final String REPORTED_ALERT_CARD = "#todo .item[data-key^='reported-']";

  /** The pane of a message's page that shows its answers and the stages of its delivery. */
  public static final String MESSAGE_PANE = "#said";

  private RoomElements() {}

  /** Returns the card, line or row of the banner whose key contains {@code keyPart}. */
  public static String card(String keyPart) {
    return ":is(#todo, #alarm-banner) :is(.item, .also)[data-key*='%s']".formatted(keyPart);
  }

  public static String messageCard(String id) {
    return card(":" + id);
  }

  /** Returns the address of the board with a flight selected. */
  public static String boardSelecting(String entity) {
    return "%s?select=flight:%s#flight-%s".formatted(BOARD_PATH, entity, entity);
  }

  /** Returns the address of the page that proposes an arrangement for a conflict. */
  public static String arrangementForm(String conflict) {
    return "/arrange/" + conflict;
  }

  /** Returns the card of a flight that is about to take off. */
  public static String takeOffCard(String entity) {
    return "#todo .item[data-key^='take-off-'][data-key*='%s']".formatted(entity);
  }

  /** Returns the card that selects the given object on the map. */
  public static String cardSelecting(String selectionKey) {
    return "#todo .item[data-select='%s']".formatted(selectionKey);
  }

  /** Returns the pane of the status page that shows a party's status. */
  public static String statusOf(String party) {
    return pane("p-" + party);
  }

  /** Returns the pane of an incident's page that shows a party's account. */
  public static String accountOf(String party) {
    return pane("v-" + party);
  }

  private static String pane(String headingId) {
    return ".pane[aria-labelledby='%s']".formatted(headingId);
  }
}
