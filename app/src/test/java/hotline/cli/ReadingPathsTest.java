package hotline.cli;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.testkit.GateTest;
import hotline.text.Language;
import hotline.text.Sentence;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the README, and the two reading paths with which {@code docs/README.md} begins. */
class ReadingPathsTest {
  private static final String OFFICER = "The duty officer's path";
  private static final String ADMINISTRATOR = "The administrator's path";

  private static final Pattern PATH_ENTRY_PATTERN =
      Pattern.compile("(?m)^\\d+\\. \\[[^]]+]\\(([^)]+)\\)");

  private static final Pattern LINK_PATTERN = Pattern.compile("]\\(([^)]+)\\)");

  /** The card summarises the officer's job, which has the examples. */
  private static final String CARD = "docs/guide/card.md";

  /** Matches a picture, a block of commands or settings, or the wording of a worked example. */
  private static final Pattern EXAMPLE_PATTERN =
      Pattern.compile("(?m)^!\\[|^```|^    \\S|For example|HAWK\\d|RLF\\d|VIPER\\d");

  /** Matches the name of a control, which is set in italics and begins with a capital. */
  private static final Pattern CONTROL_PATTERN = Pattern.compile("(?<!\\*)\\*(\\p{Lu}[^*]*)\\*");

  private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("\\{[^}]*}");

  /** The key of a title of each kind of item that sounds as soon as it appears. */
  private static final Map<ItemKind, String> TITLE_KEYS =
      Map.ofEntries(
          entry(ItemKind.STOP, "message.kind.stop"),
          entry(ItemKind.DISTRESS, "message.kind.distress"),
          entry(ItemKind.WARNING, "message.kind.warning"),
          entry(ItemKind.QUESTION, "message.kind.query"),
          entry(ItemKind.KEEP_OUT_OVER, "keep-out.todo.ended"),
          entry(ItemKind.INCOMING_CALL, "call.from"),
          entry(ItemKind.PREDICTED_SEPARATION_LOSS, "todo.traffic.predicted"),
          entry(ItemKind.SEPARATION_LOSS, "todo.traffic.current"),
          entry(ItemKind.CONTACT_LOST, "todo.contact-lost"),
          entry(ItemKind.BACKSTOP, "backstop.title"),
          entry(ItemKind.REPORTED_ALERT, "positions.aircraft"),
          entry(ItemKind.REPORTED_CONTACT_LOST, "todo.contact-lost"),
          entry(ItemKind.PROXIMITY, "todo.area.own.predicted"),
          entry(ItemKind.PROXIMITY_CONTACT_LOST, "todo.contact-lost.area"),
          entry(ItemKind.CROSSING_TO_US, "boundary.title.stranger"),
          entry(ItemKind.CONFLICT, "todo.conflict.ours.brief"),
          entry(ItemKind.CONFLICT_BATCH, "todo.conflicts.new"),
          entry(ItemKind.OFF_PLAN_FLIGHT, "todo.off-plan.nonconforming"),
          entry(ItemKind.OWN_AIRCRAFT_LOST, "todo.aircraft.lost"),
          entry(ItemKind.OWN_AIRCRAFT_OFF_PLAN, "todo.own-aircraft"),
          entry(ItemKind.OWN_AIRCRAFT_IN_OTHER_LEVELS, "todo.aircraft.levels"),
          entry(ItemKind.OWN_AIRCRAFT_OFF_ARRANGEMENT, "todo.aircraft.breach"),
          entry(ItemKind.OWN_AIRCRAFT_ADVISORY, "todo.aircraft.advisory"),
          entry(ItemKind.OWN_AIRCRAFT_EMERGENCY, "todo.emergency"),
          entry(ItemKind.LATE_FLIGHT, "todo.late"),
          entry(ItemKind.FOLLOWED_FLIGHT, "follow.warned"),
          entry(ItemKind.STEP_NOT_RECORDED, "follow.failed"),
          entry(ItemKind.TAKE_OFF_DUE, "take-off.due"),
          entry(ItemKind.NOT_ACTIVATED, "take-off.inactive"),
          entry(ItemKind.OUT_OF_TIME_FLIGHT, "todo.out-of-time.early"),
          entry(ItemKind.OWN_CONFLICT, "todo.own-conflict"),
          entry(ItemKind.UNRELIABLE_TRAFFIC, "todo.unreliable"),
          entry(ItemKind.UNDECLARED_FLIGHT, "todo.undeclared"),
          entry(ItemKind.SUSPENSION, "todo.suspended"),
          entry(ItemKind.ANNOUNCED_SUSPENSION, "todo.will-suspend"),
          entry(ItemKind.RESTORATION, "todo.restored"),
          entry(ItemKind.OFFER, "todo.offer"),
          entry(ItemKind.UNRECORDED_SUSPENSION, "todo.unrecorded.suspended"),
          entry(ItemKind.UNRECORDED_QUESTION, "todo.unrecorded.query"),
          entry(ItemKind.UNRECORDED_ANSWER, "todo.unrecorded.answer"),
          entry(ItemKind.UNRECORDED_ENDED, "todo.unrecorded.withdrawn"),
          entry(ItemKind.URGENT_ONLY, "todo.urgent-only"),
          entry(ItemKind.RULE_FAILED, "todo.rule-failed"));

  @Test
  void readmeAndPathsKeepTheirLimits() {
    assertThat(countWords(List.of("README.md"))).as("README").isLessThanOrEqualTo(700);
    assertThat(countWords(pagesOf(OFFICER, PATH_ENTRY_PATTERN)))
        .as(OFFICER)
        .isLessThanOrEqualTo(4_200);
    assertThat(countWords(pagesOf(ADMINISTRATOR, PATH_ENTRY_PATTERN)))
        .as(ADMINISTRATOR)
        .isLessThanOrEqualTo(9_500);
  }

  @ParameterizedTest
  @ValueSource(strings = {OFFICER, ADMINISTRATOR})
  void everyPageHasAnExampleOrAPicture(String path) {
    assertThat(pagesOf(path, LINK_PATTERN))
        .filteredOn(page -> !page.equals(CARD))
        .filteredOn(page -> !EXAMPLE_PATTERN.matcher(DocsTest.readPage(page)).find())
        .isEmpty();
  }

  @GateTest
  @Test
  void officersPagesNameOnlyControlsThatExist() {
    List<String> texts =
        Language.ENGLISH.keys().stream()
            .map(key -> Language.ENGLISH.text(key).replaceFirst(" ?…$", ""))
            .toList();
    List<String> controls =
        pagesOf(OFFICER, LINK_PATTERN).stream()
            .flatMap(page -> CONTROL_PATTERN.matcher(DocsTest.readPage(page)).results())
            .map(each -> each.group(1))
            .distinct()
            .toList();
    assertThat(controls).hasSizeGreaterThan(50);
    assertThat(controls)
        .filteredOn(control -> !control.matches("WILCO|UNABLE|ROGER|AFFIRM|NEGATIVE"))
        .filteredOn(control -> texts.stream().noneMatch(text -> isInstanceOf(control, text)))
        .isEmpty();
  }

  @Test
  void everyItemThatSoundsAndEveryLossIsExplained() {
    assertThat(ItemKind.values())
        .filteredOn(kind -> TodoItem.of(kind, "", null, Sentence.of("todo.title")).sounds())
        .containsExactlyInAnyOrderElementsOf(TITLE_KEYS.keySet());
    String page = DocsTest.readPage("docs/guide/sounds.md").replace('\'', '’');
    assertThat(Language.ENGLISH.keys())
        .containsAll(TITLE_KEYS.values())
        .filteredOn(key -> TITLE_KEYS.containsValue(key) || key.startsWith("frame.loss."))
        .filteredOn(key -> !patternOf(Language.ENGLISH.text(key)).matcher(page).find())
        .isEmpty();
  }

  /**
   * Returns whether a label matches a text with placeholders. The fixed words must make up a third
   * of the label, because a text that is mostly placeholders would match any label.
   */
  private static boolean isInstanceOf(String label, String text) {
    int fixedLength = PLACEHOLDER_PATTERN.matcher(text).replaceAll("").length();
    return fixedLength * 3 >= label.length() && patternOf(text).matcher(label).matches();
  }

  /** Returns a pattern for a text, whose placeholders match any words within one table cell. */
  private static Pattern patternOf(String text) {
    return Pattern.compile(
        Arrays.stream(PLACEHOLDER_PATTERN.split(text, -1))
            .map(Pattern::quote)
            .collect(Collectors.joining("[^|\\n]{1,40}")));
  }

  /** Returns the pages that the links of one kind name in a path's section of the index. */
  private static List<String> pagesOf(String path, Pattern link) {
    String index = DocsTest.readPage("docs/README.md");
    assertThat(index).contains("\n## " + path + "\n");
    String section = index.split("\n## " + path + "\n", 2)[1].split("\n## ", 2)[0];
    List<String> pages =
        link.matcher(section).results().map(each -> "docs/" + each.group(1)).toList();
    assertThat(pages).isNotEmpty();
    return pages;
  }

  /** Counts words as {@code wc -w} does, so markup that stands alone counts too. */
  private static long countWords(List<String> pages) {
    Pattern word = Pattern.compile("\\S+");
    return pages.stream()
        .mapToLong(page -> word.matcher(DocsTest.readPage(page)).results().count())
        .sum();
  }
}
