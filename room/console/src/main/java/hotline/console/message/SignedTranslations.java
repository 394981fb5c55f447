package hotline.console.message;

import hotline.api.input.CeilingEstimate;
import hotline.api.page.Pages;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.Understood;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** The interpreters' signed translations of a message's free text. */
public final class SignedTranslations {
  private SignedTranslations() {}

  /** Returns each party's latest translation into each language. */
  public static Collection<Understood.Translated> latestTranslations(
      MessagingViews.Message message) {
    Map<String, Understood.Translated> latest = new LinkedHashMap<>();
    message.understood().translations().stream()
        .filter(each -> CeilingEstimate.parse(each.text()).isEmpty())
        .forEach(each -> latest.put(each.party() + " " + each.language(), each));
    return latest.values();
  }

  /**
   * Reads the translation form. A translation is a message of its own, which is signed, recorded
   * and visible to all parties.
   */
  public static MessageRequest.Send readTranslationForm(Pages.Request form, String message) {
    return MessageRequest.Send.translation(
        message, form.formField("words"), form.formField("into"));
  }
}
