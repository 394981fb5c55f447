package hotline.cli;

import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.OwnAccount;
import hotline.api.page.Pages;
import hotline.api.page.SignInOptions;
import hotline.console.Console;
import hotline.testkit.InBrowser;
import hotline.text.Language;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no untranslated English remains on any page. A generated language file replaces the
 * English letters with a Cyrillic one. The test then opens every linked page of two real nodes and
 * submits every form.
 */
@InBrowser
class PseudoLanguageTest {
  private static final String PSEUDO_LANGUAGE_CODE = "qps";
  private static final String TIME_RANGE_OPTIONS =
      "--start 2026-01-22T10:00Z --end 2026-01-22T10:10Z";

  /** Words that need no translation: names of towns or chosen by the parties, and units. */
  private static final Set<String> EXEMPT_WORDS =
      Set.of(
          "hotline north south east zurich dornbirn oberriet duty delegate patrol transit root english ft kt km mm en ru ar tr qps"
              .split(" "));

  /** Maps each untranslated word to the place where it was first found. */
  private final Map<String, String> untranslatedWords = new TreeMap<>();

  @TempDir private Path folder;

  @Test
  void allPagesAndFormResponsesAreTranslated() throws IOException {
    Languages languages = createPseudoLanguage();
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      Console north = new Console(line.startNode(line.northData).api(), languages);
      Console south = new Console(line.startNode(line.southData).api(), languages);
      line.agreeOnFirstTerms();
      createSampleItems(line.northData, line.southData);
      crawlPages(south);
      List<String> forms = crawlPages(north);
      assertThat(forms).hasSizeGreaterThan(30);
      for (String typed : List.of("", "ъ")) {
        forms.forEach(form -> submitForm(north, form, typed));
      }
      submit(line.northData, "status suspend ъ");
      line.stopNode(line.southData);
      submit(line.northData, "stop ъ");
      crawlPages(north);
      Sentence reason = Sentence.of("access.no-session");
      collectUntranslatedWords(
          "sign-in",
          north.renderInLanguage(PSEUDO_LANGUAGE_CODE, () -> north.renderSignInPage(reason)));
      collectUntranslatedWordsOfSingleSignOn(north);
      collectUntranslatedWords(
          "signed out",
          north.renderInLanguage(PSEUDO_LANGUAGE_CODE, () -> north.renderSignedOutPage(reason)));
      collectUntranslatedWords(
          "link",
          north.renderInLanguage(PSEUDO_LANGUAGE_CODE, () -> north.renderLinkPage("/open")));
    }
    untranslatedWords.values().stream().distinct().forEach(System.err::println);
    assertThat(untranslatedWords.values().stream().distinct()).as("English on pages").isEmpty();
  }

  private void collectUntranslatedWordsOfSingleSignOn(Console console) {
    Sentence reason = Sentence.of("sso.failure.no-role");
    SignInOptions options = new SignInOptions(true, true);
    collectUntranslatedWords(
        "single sign-on",
        console.renderInLanguage(
            PSEUDO_LANGUAGE_CODE, () -> console.renderSignInPage(reason, options)));
    collectUntranslatedWords(
        "continue",
        console.renderInLanguage(PSEUDO_LANGUAGE_CODE, () -> console.renderContinuePage("/a")));
    Map<String, String> session = Map.of(Pages.LANGUAGE_SESSION_KEY, PSEUDO_LANGUAGE_CODE);
    var request = new Pages.Request("GET", "/account", Map.of(), Map.of(), "ъ", session);
    for (boolean flag : new boolean[] {false, true}) {
      var browser = new OwnAccount.BrowserSession(Instant.now(), Instant.now(), flag);
      var account = new OwnAccount("ъ", flag, true, List.of(browser, browser), null);
      collectUntranslatedWords("account", console.renderAccountPage(request, account));
    }
  }

  private Languages createPseudoLanguage() throws IOException {
    Pattern letters = Pattern.compile("\\{[a-z]+}|[A-Z]{2,}|([A-Za-z])");
    List<String> lines = new ArrayList<>();
    for (String key : Language.ENGLISH.keys()) {
      String text = Language.ENGLISH.text(key);
      if (!key.startsWith("language.")) {
        text = letters.matcher(text).replaceAll(each -> each.group(1) == null ? "$0" : "ж");
      }
      lines.add(key + " = " + text);
    }
    Files.write(folder.resolve(PSEUDO_LANGUAGE_CODE + ".properties"), lines);
    Languages languages =
        new Languages(List.of(Language.ENGLISH), List.of()).withLanguagesFrom(folder);
    assertThat(languages.problems()).isEmpty();
    return languages;
  }

  /** Creates one item of each kind, without using any English text. */
  private static void createSampleItems(Path north, Path south) {
    for (Path party : List.of(north, south)) {
      submit(party, "watch take duty ъ");
      submit(
          party,
          "notice declare --category transit --label ъ --floor FL310 --ceiling FL330",
          "--start +10 --end +40 --radius 5NM --at",
          singleArgument("47.3 N 9.5 E"));
      submit(party, "stop ъ");
      submit(party, "message send query ъ --language ru --at", singleArgument("47.3 N 9.5 E"));
      String incident = submit(party, "incident open", TIME_RANGE_OPTIONS, "ъ ъ");
      submit(party, "incident fact", incident, "ъ");
      submit(party, "group open ъ --seat delegate --agenda ъ");
    }
    submit(south, "breach claim north --clause 15", TIME_RANGE_OPTIONS, "ъ");
    submit(south, "status offer --only patrol:east ъ");
    submit(south, "status suspend --zone east --category transit ъ");
    int size = runForJson(south, "record show").size();
    awaitJson(north, "record show", entries -> entries.size() >= size);
  }

  /** Opens every page that is reachable by links, and returns one form of each kind. */
  private List<String> crawlPages(Console console) {
    List<String> addresses = new ArrayList<>(List.of("/", "/nowhere", "/?at=" + Instant.now()));
    Map<String, String> forms = new LinkedHashMap<>();
    for (int i = 0; i < addresses.size(); i++) {
      String page = fetchPage(console, addresses.get(i));
      for (MatchResult link : findAllMatches("<a [^>]*href=\"(/[^\"#?]*)", page)) {
        if (!addresses.contains(link.group(1))) {
          addresses.add(link.group(1));
        }
      }
      for (MatchResult form :
          findAllMatches("<form [^>]*action=\"(/act/[^\"]*)\".*?</form>", page)) {
        forms.putIfAbsent(form.group(1).replaceAll("[0-9a-f]{16,}", ""), form.group());
      }
    }
    assertThat(addresses).contains("/paper", "/terms/draft", "/record", "/notices/new");
    return List.copyOf(forms.values());
  }

  private String fetchPage(Console console, String address) {
    Map<String, List<String>> query = new HashMap<>();
    findAllMatches("[?&](\\w+)=([^&#]*)", address)
        .forEach(each -> query.put(each.group(1), List.of(each.group(2))));
    return collectUntranslatedWords(
        address,
        console.renderPage(
            pseudoLanguageRequest("GET", address.split("[?#]", -1)[0], query, Map.of())));
  }

  /**
   * Submits a form with the first value of each field, or with {@code typed} where a field has no
   * value.
   */
  private void submitForm(Console console, String form, String typed) {
    Map<String, List<String>> fields = new HashMap<>();
    for (MatchResult field :
        findAllMatches("<(?:input|button|textarea)[^>]*>|<select.*?</select>", form)) {
      String value = attributeValue("value", field.group());
      fields.putIfAbsent(
          attributeValue("name", field.group()), List.of(value.isEmpty() ? typed : value));
    }
    String action = attributeValue("action", form);
    Pages.Response response =
        console.renderPage(pseudoLanguageRequest("POST", action, Map.of(), fields));
    collectUntranslatedWords(action, response);
    if (response.location() != null) {
      fetchPage(console, response.location());
    }
  }

  private static Pages.Request pseudoLanguageRequest(
      String method, String path, Map<String, List<String>> query, Map<String, List<String>> form) {
    return new Pages.Request(
        method, path, query, form, "0", Map.of(Pages.LANGUAGE_SESSION_KEY, PSEUDO_LANGUAGE_CODE));
  }

  /**
   * Collects the English words that are visible on a page. Codes, radio spelling, the syntax of
   * typed values and the signed text of messages are exempt from translation.
   */
  private String collectUntranslatedWords(String address, Pages.Response response) {
    if (!response.mediaType().startsWith("text/html")) {
      return "";
    }
    String page = new String(response.body(), StandardCharsets.UTF_8);
    String visible =
        page.replaceAll("(?s)<(code|kbd|textarea|script|q)\\b.*?</\\1>", "")
            .replaceAll("(?s)<(p|bdi) (lang=\"en\"|translate=\"no\").*?</\\1>", "")
            // A party's own language has no translation of the manual, and the page says so.
            .replaceAll("(?s)<article class=\"(guide|card)\" lang=\"en\".*?</article>", "")
            .replaceAll("(?s)<details class=\"codes\".*?</details>", "")
            .replaceAll("&#?\\w+;|\\{\\w+}|Test line|\\.stick|LIFTED: [^<]*|NAME = [^<]*", " ")
            // The signed wording of an arrangement is shown as it is, and marked as English.
            .replaceAll("(?<=<span lang=\"en\">)<bdi[^>]*>ARRANGEMENT[^<]*", "")
            // These keywords of the clause on shared positions are typed alike in every language.
            .replaceAll("3000 ft = pause|“(always|pause|continue)”", " ")
            // The node signs the title and account of an incident that it opens from a message.
            .replaceAll("This incident concerns [^<]*|[A-Z]+ from \\w+ at ", " ");
    for (MatchResult text :
        findAllMatches(
            "(?<=>)[^<]+|(?<= (?:title|aria-label|placeholder|alt|data-k)=\")[^\"]+", visible)) {
      for (MatchResult word :
          findAllMatches("(?<![\\w+/=-])[A-Za-z][a-z]+(?![\\w+/=-])", text.group())) {
        String lower = word.group().toLowerCase(Locale.ROOT);
        if (!EXEMPT_WORDS.contains(lower) && !lower.matches("[a-f]{4,}")) {
          untranslatedWords.putIfAbsent(lower, address + ": " + text.group().strip());
        }
      }
    }
    return page;
  }

  private static String attributeValue(String name, String markup) {
    return findAllMatches("\\s" + name + "=\"([^\"]*)\"", markup).stream()
        .map(each -> each.group(1))
        .findFirst()
        .orElse("");
  }

  private static List<MatchResult> findAllMatches(String pattern, String text) {
    return Pattern.compile(pattern, Pattern.DOTALL).matcher(text).results().toList();
  }
}
