package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.console.Console;
import hotline.console.FakeLine;
import hotline.console.SampleMessages;
import hotline.console.Samples;
import hotline.text.Language;
import hotline.text.Languages;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the coded phrases: their completeness, their display in each language, and their approval
 * by interpreters.
 */
class PhrasesTest {
  private static final Phrases ENGLISH = Phrases.ENGLISH;

  private final FakeLine line = new FakeLine();
  private Console console = new Console(line);

  private String fetchHtml(String path, String language) {
    Pages.Request request =
        new Pages.Request(
            "GET",
            path,
            Map.of("show", List.of("all")),
            Map.of(),
            "token",
            Map.of(Pages.LANGUAGE_SESSION_KEY, language));
    return new String(console.renderPage(request).body(), StandardCharsets.UTF_8);
  }

  private static Phrases builtInPhrases(String code) {
    return new Phrases(Languages.BUILT_IN.get(code));
  }

  private static Phrases parsePhrases(String code, String file) {
    return new Phrases(
        Language.parse(code, "language.direction = ltr\nlanguage.plural = other\n" + file));
  }

  @Test
  void everyMessageKindAndAnswerHasPhrase() {
    for (String kind : Stream.of(MessageKind.values()).map(MessageKind::word).toList()) {
      assertThat(
              ENGLISH.keys().contains("message." + kind) && ENGLISH.keys().contains("kind." + kind))
          .as(kind)
          .isTrue();
    }
    for (AnswerWord word :
        Stream.of(MessageKind.values()).flatMap(kind -> kind.validAnswers().stream()).toList()) {
      assertThat(ENGLISH.keys().contains("answer." + word)).as(word.name()).isTrue();
    }
    for (String kind : List.of("STOP", "DISTRESS", "WARNING")) {
      // The code word itself appears untranslated in every language.
      Languages.BUILT_IN
          .codes()
          .forEach(language ->
              assertThat(builtInPhrases(language).phrase("message." + kind)).contains(kind));
    }
  }

  @Test
  void digestDependsOnKeyLanguageAndTranslation() {
    String file = "phrase.answer.ROGER = принято\nphrase.answer.WILCO = принято\n";
    Phrases phrases = parsePhrases("ru", file);
    String wording = phrases.wordingDigest("answer.ROGER");
    assertThat(parsePhrases("ru", file).wordingDigest("answer.ROGER")).isEqualTo(wording);
    assertThat(phrases.wordingDigest("answer.WILCO")).isNotEqualTo(wording);
    assertThat(parsePhrases("ar", file).wordingDigest("answer.ROGER")).isNotEqualTo(wording);
    assertThat(parsePhrases("ru", file.replace("принято", "понято")).wordingDigest("answer.ROGER"))
        .isNotEqualTo(wording);
  }

  /** The expected hash was computed from the files of release 0.1.0. */
  @Test
  void phraseDigestsMatchFirstRelease() {
    StringBuilder wordings = new StringBuilder();
    for (Phrases phrases : List.of(builtInPhrases("ru"), builtInPhrases("ar"))) {
      phrases.keys().forEach(key -> wordings.append(phrases.wordingDigest(key)));
    }
    assertThat(wordings.toString().hashCode()).isEqualTo(0xf45b04c3);
  }

  private Pages.Response submitApproval(Visitor visitor, String verb, List<String> wordings) {
    return console.renderPage(
        new Pages.Request(
            "POST",
            "/act/phrases",
            Map.of(),
            Map.of("do", List.of(verb), "wording", wordings),
            new byte[0],
            "token",
            Map.of(),
            visitor));
  }

  @Test
  void approvedPhrasesAreNoLongerMarkedUnreviewed() {
    line.addMessage(SampleMessages.incomingStop());
    String path = "/messages/" + Samples.statementId(94);
    Visitor irina = Visitor.of("Ирина", Role.INTERPRETER, false);
    Phrases russian = builtInPhrases("ru");
    List<String> all = russian.keys().stream().map(russian::wordingDigest).toList();
    assertThat(submitApproval(irina, "sign", all).status()).isEqualTo(303);
    assertThat(fetchHtml(path, "ru"))
        .as("the other texts")
        .containsOnlyOnce("unreviewed translation");
    StringBuilder reviewed = new StringBuilder("language.reviewed-by = a reviewer\n");
    russian
        .keys()
        .forEach(key -> reviewed.append("phrase." + key + " = " + russian.phrase(key) + "\n"));
    List<Language> offered =
        List.of(
            Language.ENGLISH,
            parsePhrases("ru", reviewed.toString()).language(),
            builtInPhrases("ar").language());
    console = new Console(line, new Languages(offered, List.of()));
    assertThat(fetchHtml(path, "ru"))
        .contains("немедленно прекратите")
        .doesNotContain("unreviewed");
    assertThat(fetchHtml("/phrases", "en")).contains("Ирина", "36 of 36 signed", "0 of 36 signed");
    assertThat(fetchHtml(path, "ar")).contains("unreviewed translation");
    assertThat(
            submitApproval(irina, "end", List.of(russian.wordingDigest("message.STOP"))).status())
        .isEqualTo(303);
    assertThat(fetchHtml(path, "ru")).contains("unreviewed translation");
  }

  @Test
  void approvalNeedsASignedInUserAndCurrentWordings() {
    Visitor irina = Visitor.of("Irina", Role.INTERPRETER, false);
    List<String> stop = List.of(builtInPhrases("ru").wordingDigest("message.STOP"));
    assertThat(submitApproval(Visitor.ANYBODY, "sign", stop).status()).isEqualTo(422);
    assertThat(submitApproval(irina, "sign", List.of()).status()).isEqualTo(422);
    assertThat(submitApproval(irina, "sign", List.of(stop.getFirst(), "00")).status())
        .isEqualTo(422);
    assertThat(line.reviews).isEmpty();
    assertThat(fetchHtml("/phrases", "en")).doesNotContain("/act/phrases", "type=\"checkbox\"");
  }

  @Test
  void unreviewedTranslationIsLabelledAndShownWithOriginal() {
    line.addMessage(SampleMessages.incomingStop());
    String page = fetchHtml("/messages/" + Samples.statementId(94), "ru");
    assertThat(page)
        .contains("<div class=\"translation\">")
        .contains("передаёт STOP: немедленно прекратите", "непроверенный перевод")
        .contains("unreviewed translation", "понял, выполняем", "WILCO");
    assertThat(fetchHtml("/messages/" + Samples.statementId(94), "en"))
        .doesNotContain("translation");
    assertThat(fetchHtml("/messages/" + Samples.statementId(94), "xx"))
        .doesNotContain("translation");
  }

  @Test
  void todoListShowsPhrasesInTheReadersLanguage() {
    line.addMessage(SampleMessages.incomingStop());
    String page = fetchHtml("/", "ru");
    String strip = page.substring(page.indexOf("id=\"alarm-banner\""), page.indexOf("<main"));
    assertThat(strip).contains("<span class=\"tr-line\">", "передаёт STOP").contains("/accept");
    assertThat(page).containsOnlyOnce("непроверенный перевод");
    assertThat(fetchHtml("/", "ar"))
        .contains("<span class=\"tr-line\">", "lang=\"ar\" dir=\"rtl\"");
    assertThat(fetchHtml("/", "en")).doesNotContain("tr-line");
  }

  @Test
  void freeTextIsNeverTranslatedAndItsLanguageIsNamed() {
    String page = fetchHtml("/messages", "ar");
    assertThat(page)
        .contains("<span lang=\"ru\"><bdi dir=\"auto\" class=\"wrap-ok said\">Дозаправка")
        .contains("الكلمات أعلاه باللغة <bdi dir=\"ltr\">ru</bdi>")
        .contains("يفيد بأن إشعارين متعارضان", "<bdi dir=\"ltr\">N-0412</bdi>");
  }

  @Test
  void noticeAndConflictsAreDescribedInTheReadersLanguage() {
    assertThat(fetchHtml("/notices/N-0412", "ru"))
        .contains("Уведомление <bdi dir=\"ltr\">N-0412</bdi>", "Конфликт", "Сместиться должна");
  }

  @Test
  void languageFormStoresChoiceInSession() {
    Pages.Request form =
        new Pages.Request(
            "POST", "/act/language", Map.of(), Map.of("language", List.of("ar")), "t", Map.of());
    assertThat(console.renderPage(form).keep()).isEqualTo(Map.of(Pages.LANGUAGE_SESSION_KEY, "ar"));
    Pages.Request wrong =
        new Pages.Request(
            "POST", "/act/language", Map.of(), Map.of("language", List.of("<b>")), "t", Map.of());
    assertThat(console.renderPage(wrong).status()).isEqualTo(422);
    assertThat(fetchHtml("/watch", "ar")).containsPattern("lang=\"ar\"\\s*aria-pressed=\"true\"");
  }

  @Test
  void untrustedTextIsEscapedInEveryLanguage() {
    String untrusted = "</p><img src=x>\u202e";
    MessagingViews.Message message =
        Samples.message(7, "WARNING", "south", Samples.NOW, 4, untrusted);
    line.addMessage(message);
    for (String language : Languages.BUILT_IN.codes()) {
      assertThat(fetchHtml("/", language)).doesNotContain("<img", "\u202e");
    }
  }
}
