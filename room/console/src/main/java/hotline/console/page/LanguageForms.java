package hotline.console.page;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.ReviewRequest;
import hotline.text.Sentence;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Handles the forms that select a language and approve its translations of coded phrases. */
public final class LanguageForms {
  private static final String PHRASES_PAGE_PATH = "/phrases";

  private LanguageForms() {}

  /** Stores the selected language in the session, and returns to the page with the form. */
  public static FormResponse selectLanguage(Pages.Request form) {
    String code = form.formField(Pages.LANGUAGE_SESSION_KEY);
    String page = PageContext.originPageOf(form);
    if (!Texts.languages().codes().contains(code)) {
      return refusalResponse(RefusalCodes.LANGUAGE_UNKNOWN, "languages.unknown", page);
    }
    FormResult chosen = FormResult.of(Reply.ok(Sentence.of("languages.chosen")));
    return new FormResponse(chosen, page, Map.of(Pages.LANGUAGE_SESSION_KEY, code));
  }

  /**
   * Approves the selected translations, or withdraws the approval. The form is refused if a
   * translation has changed since it was displayed.
   */
  public static FormResponse reviewTranslations(LineApi api, Pages.Request form) {
    String officer = form.visitor().officer();
    if (officer == null || !form.visitor().isSignedIn()) {
      return refusalResponse(
          RefusalCodes.NOT_SIGNED_IN, "phrases.not-signed-in", PHRASES_PAGE_PATH);
    }
    List<String> ticked = form.form().getOrDefault("wording", List.of());
    if (ticked.isEmpty()) {
      return refusalResponse(
          RefusalCodes.NOTHING_TICKED, "phrases.nothing-ticked", PHRASES_PAGE_PATH);
    }
    Set<String> wordings = new HashSet<>();
    for (Phrases phrases : Phrases.translations()) {
      phrases.keys().forEach(key -> wordings.add(phrases.wordingDigest(key)));
    }
    if (!wordings.containsAll(ticked)) {
      return refusalResponse(RefusalCodes.WORDING_CHANGED, "phrases.changed", PHRASES_PAGE_PATH);
    }
    boolean signs = form.formField("do").equals("sign");
    return FormResponse.of(
        api.submit(new ReviewRequest.Sign(ticked, signs, officer)),
        PHRASES_PAGE_PATH,
        PHRASES_PAGE_PATH);
  }

  private static FormResponse refusalResponse(String code, String key, String page) {
    return new FormResponse(FormResult.refused(code, Sentence.of(key)), page);
  }
}
