package hotline.console.admin;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.admin.Administration;
import hotline.api.auth.Role;
import hotline.api.auth.TokenScope;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.console.page.FieldFeedback;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles the forms of the administration pages. Each is posted to its own page, with its action in
 * the field {@code do}. These forms contain passwords, so they are not posted under {@code /act}:
 * the console's scripts send the fields of {@code /act} forms to the node while the user types, and
 * store them in the browser.
 */
public final class AdminForms {
  /** The lifetimes that the form offers for a token, in days. */
  public static final List<String> LIFETIME_DAYS = List.of("7", "30", "90", "365");

  private static final String SECRET_NOTE = "secret";

  private final Administration administration;
  private final Pages.Request form;
  private final Visitor visitor;

  private AdminForms(Administration administration, Pages.Request form) {
    this.administration = administration;
    this.form = form;
    this.visitor = form.visitor();
  }

  static FormResponse handle(Administration administration, Pages.Request form) {
    FormResult result;
    try {
      result = new AdminForms(administration, form).perform();
    } catch (RefusedException e) {
      result = FormResult.of(e.reply());
    } catch (IOException e) {
      result = FormResult.refused(RefusalCodes.FOLDER, Sentence.of("admin.disk", Sentence.from(e)));
    }
    return new FormResponse(result, form.path());
  }

  /**
   * Returns the new secret in a form's result, if it has one. Such a result must be shown in the
   * response to the form, and never be stored, because stored results can be opened by any user.
   */
  public static Optional<String> findSecret(@Nullable FormResult result) {
    return Optional.ofNullable(result)
        .filter(FormResult::isSuccessful)
        .map(each -> each.notes().get(SECRET_NOTE))
        .map(note -> note.text().toString());
  }

  private FormResult perform() throws IOException {
    return switch (form.path() + " " + form.formField("do")) {
      case AdminPages.NODE_PATH + " check" -> {
        administration.startChecks();
        yield success(Sentence.of("admin.checks.started"));
      }
      case AdminPages.ACCOUNTS_PATH + " add" -> addUser();
      case AdminPages.TOKENS_PATH + " create" -> createToken();
      case AdminPages.TOKENS_PATH + " revoke" -> {
        administration.revokeToken(visitor, form.formField("token"));
        yield success(Sentence.of("admin.token.revoked", form.formField("token")));
      }
      default -> changeUser(form.formField("account"));
    };
  }

  private FormResult addUser() throws IOException {
    String name = form.formField("name").strip();
    String officer = form.formField("officer").strip();
    administration.addUser(
        visitor, name, officer.isEmpty() ? name : officer, readRole(), readPassword());
    return success(Sentence.of("admin.user.added", name));
  }

  private FormResult changeUser(String name) throws IOException {
    Sentence changed = Sentence.of("admin.user.changed", name);
    switch (form.path().equals(AdminPages.ACCOUNTS_PATH) ? form.formField("do") : "") {
      case "role" -> administration.changeRole(visitor, name, readRole());
      case "password" -> administration.setPassword(visitor, name, readPassword());
      case "disable" -> administration.setDisabled(visitor, name, true);
      case "enable" -> administration.setDisabled(visitor, name, false);
      case "sign-out" -> administration.endSessions(visitor, name);
      case "no-code" -> administration.removeCode(visitor, name);
      case "code" -> {
        return successWithSecret(changed, administration.requireCode(visitor, name));
      }
      default -> throw unknownForm();
    }
    return success(changed);
  }

  private FormResult createToken() throws IOException {
    String name = form.formField("name").strip();
    List<TokenScope> scopes =
        form.form().getOrDefault("scope", List.of()).stream()
            .map(word -> TokenScope.of(word).orElseThrow(AdminForms::unknownForm))
            .toList();
    String days = form.formField("days");
    if (!days.equals("never") && !LIFETIME_DAYS.contains(days)) {
      throw unknownForm();
    }
    Duration lifetime = days.equals("never") ? null : Duration.ofDays(Long.parseLong(days));
    return successWithSecret(
        Sentence.of("admin.token.created", name),
        administration.createToken(visitor, name, scopes, lifetime));
  }

  private Role readRole() {
    return Role.of(form.formField("role")).orElseThrow(AdminForms::unknownForm);
  }

  private String readPassword() {
    if (!form.formField("password").equals(form.formField("again"))) {
      throw new RefusedException(RefusalCodes.PASSWORD, Sentence.of("admin.user.passwords-differ"));
    }
    return form.formField("password");
  }

  private static FormResult success(Sentence message) {
    return FormResult.of(Reply.ok(message));
  }

  private static FormResult successWithSecret(Sentence message, String secret) {
    return new FormResult(
        Reply.ok(message),
        Map.of(SECRET_NOTE, new FieldFeedback.Note(Sentence.verbatim(secret), false)),
        null);
  }

  private static RefusedException unknownForm() {
    return new RefusedException(RefusalCodes.UNKNOWN, Sentence.of("access.old-form"));
  }
}
