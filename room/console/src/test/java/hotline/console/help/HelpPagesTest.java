package hotline.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.console.Console;
import hotline.console.FakeLine;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import hotline.text.Language;
import hotline.text.Languages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.Emphasis;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the pages under Help follow the manual, in every built-in language. */
class HelpPagesTest {
  /** Matches the keys and signal words that a translation must not change. */
  private static final Pattern FIXED_WORD_PATTERN =
      Pattern.compile("F[2-9]|WILCO|UNABLE|ROGER|STANDBY|AFFIRM|NEGATIVE|DISTRESS|TCAS");

  static Stream<Arguments> translations() {
    return Languages.BUILT_IN.codes().stream()
        .filter(code -> !code.equals(HelpPage.ENGLISH))
        .flatMap(code ->
            Stream.of(Arguments.of(HelpPage.GUIDE, code), Arguments.of(HelpPage.CARD, code)));
  }

  @ParameterizedTest
  @ValueSource(strings = {HelpPage.GUIDE, HelpPage.CARD})
  void englishTextIsThatOfTheManual(String name) throws IOException {
    String manual = Files.readString(ProjectRoot.resolve("docs/guide/" + name + ".md"));
    Path copy =
        ProjectRoot.resolve(
            "room/console/src/main/resources/hotline/console/help/" + name + ".en.md");
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.writeString(copy, manual);
    }
    assertThat(Files.readString(copy))
        .as("run with -Dhotline.golden=write, and apply the same changes to the translations")
        .isEqualTo(manual);
  }

  @ParameterizedTest
  @MethodSource("translations")
  void translationHasTheStructureOfTheEnglishText(String name, String code) {
    HelpPage translation = HelpPage.load(name, code);
    assertThat(translation.language()).isEqualTo(code);
    assertThat(outline(translation.document()))
        .containsExactlyElementsOf(outline(HelpPage.load(name, HelpPage.ENGLISH).document()));
  }

  private static Stream<Node> descendantsOf(Node parent) {
    return HelpPage.childrenOf(parent).stream()
        .flatMap(node -> Stream.concat(Stream.of(node), descendantsOf(node)));
  }

  /** Describes each block and cell by what no translation may change: markup, links and keys. */
  private static List<String> outline(Node document) {
    return descendantsOf(document)
        .filter(node -> node instanceof Block || node instanceof CustomNode)
        .map(node ->
            node.getClass().getSimpleName()
                + descendantsOf(node).flatMap(HelpPagesTest::fixedPartsOf).sorted().toList())
        .toList();
  }

  private static Stream<String> fixedPartsOf(Node node) {
    return switch (node) {
      case Text text ->
          FIXED_WORD_PATTERN.matcher(text.getLiteral()).results().map(MatchResult::group);
      case Code code -> Stream.of("Code " + code.getLiteral());
      case Link link -> Stream.of("Link " + link.getDestination());
      case Image image -> Stream.of("Image " + image.getDestination());
      case SoftLineBreak _ -> Stream.empty();
      default -> Stream.of(node.getClass().getSimpleName());
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {HelpPage.GUIDE, HelpPage.CARD})
  void pageHasOnlyMarkupThatTheTemplatesRender(String name) {
    assertThat(descendantsOf(HelpPage.load(name, HelpPage.ENGLISH).document()))
        .map(node -> node.getClass().getSimpleName())
        .allMatch(kind ->
            kind.matches(
                "Heading|Paragraph|(Ordered|Bullet)List|ListItem|Table.*|Image|Link|Code|Text"
                    + "|(Strong)?Emphasis|SoftLineBreak"));
  }

  @Test
  void outlineNoticesAMissingStepAndAnotherKey() {
    List<String> english = outline(HelpPage.parse("1. Press **F2**.\n2. Act."));
    assertThat(outline(HelpPage.parse("1. Basın: **F2**.\n2. Yapın."))).isEqualTo(english);
    assertThat(outline(HelpPage.parse("1. Press **F2**."))).isNotEqualTo(english);
    assertThat(outline(HelpPage.parse("1. Press **F8**.\n2. Act."))).isNotEqualTo(english);
  }

  @ParameterizedTest
  @MethodSource("translations")
  void translationNamesTheControlsAsThePagesDo(String name, String code) {
    Language language = Languages.BUILT_IN.get(code);
    List<Node> english = HelpPage.childrenOf(HelpPage.load(name, HelpPage.ENGLISH).document());
    List<Node> translated = HelpPage.childrenOf(HelpPage.load(name, code).document());
    List<String> wrong = new ArrayList<>();
    int count = 0;
    for (int i = 0; i < Math.min(english.size(), translated.size()); i++) {
      for (String label : labelsIn(english.get(i))) {
        List<String> onPages =
            Language.ENGLISH.keys().stream()
                .filter(key -> Language.ENGLISH.text(key).replace(" …", "").equals(label))
                .map(key -> language.text(key).replace(" …", ""))
                .toList();
        count += onPages.isEmpty() ? 0 : 1;
        if (!onPages.isEmpty()
            && labelsIn(translated.get(i)).stream().noneMatch(onPages::contains)) {
          wrong.add(label + " should be one of " + onPages);
        }
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(count).isGreaterThan(10);
  }

  private static List<String> labelsIn(Node block) {
    return descendantsOf(block)
        .filter(Emphasis.class::isInstance)
        .map(HelpPage::plainTextOf)
        .toList();
  }

  @GateTest
  @Test
  void allMarkupIsRenderedAndEveryAnchorExists() {
    for (String code : Languages.BUILT_IN.codes()) {
      for (String path : List.of("/help", "/help/card")) {
        String article = fetch(path, code).replaceAll("(?s).*<article(.*)</article>.*", "$1");
        assertThat(article.replaceAll("<[^>]*>|&#39;", "")).doesNotContainPattern("[*`\\[\\]|#<⟦]");
        Pattern.compile("href=\"#([^\"]*)")
            .matcher(article)
            .results()
            .forEach(link -> assertThat(article).contains(" id=\"" + link.group(1) + "\""));
      }
    }
    assertThat(fetch("/help", "en"))
        .contains("<a href=\"/help/card\">a card to print</a>.", "<td><strong>F8</strong></td>")
        .contains("<cite>The air picture</cite> explains");
  }

  @Test
  void guideShowsItsPicturesInEveryLanguage() {
    for (String code : Languages.BUILT_IN.codes()) {
      assertThat(fetch("/help", code))
          .containsPattern("<img src=\"/assets/\\w+/help/watch.png")
          .containsPattern("<img src=\"/assets/\\w+/help/stop.png");
    }
  }

  @Test
  void onlyTranslationsAreMarkedAsModelWritten() {
    for (String path : List.of("/help", "/help/card")) {
      assertThat(fetch(path, "en")).doesNotContain("help-origin");
      assertThat(fetch(path, "ar"))
          .contains("نموذج لغوي", "A language model wrote", "lang=\"ar\" dir=\"rtl\">\n");
    }
    assertThat(HelpPage.load(HelpPage.GUIDE, "fr").language()).isEqualTo("en");
  }

  @Test
  void watchPageLoadsNothingOfHelp() {
    assertThat(fetch("/help", "en")).contains("/help.css");
    assertThat(fetch("/", "en")).doesNotContain("/help.css");
  }

  private static String fetch(String path, String code) {
    Map<String, String> session = Map.of(Pages.LANGUAGE_SESSION_KEY, code);
    Pages.Response response =
        new Console(new FakeLine())
            .renderPage(new Pages.Request("GET", path, Map.of(), Map.of(), "token", session));
    assertThat(response.status()).isEqualTo(200);
    return new String(response.body(), StandardCharsets.UTF_8);
  }
}
