package hotline.console.admin;

import hotline.api.RefusalCodes;
import hotline.api.access.Rights;
import hotline.api.admin.Administration;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.RouteResult;
import hotline.console.page.Template;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Routes the administration pages and their forms, and admits only a signed-in administrator. While
 * the pages are switched off, their paths are unknown to the console. This class is thread-safe.
 */
public final class AdminPages {
  static final String NODE_PATH = "/admin";
  static final String ACCOUNTS_PATH = "/admin/accounts";
  static final String TOKENS_PATH = "/admin/tokens";

  private static final Map<String, String> TITLE_KEYS_BY_PATH =
      Map.of(
          NODE_PATH, "admin.node.title",
          ACCOUNTS_PATH, "admin.users.title",
          TOKENS_PATH, "admin.tokens.title");

  private final @Nullable Administration administration;

  /** Creates the pages. They remain switched off if {@code administration} is null. */
  public AdminPages(@Nullable Administration administration) {
    this.administration = administration;
  }

  /** Returns whether the path is that of an administration page, and the pages are switched on. */
  public boolean serves(String path) {
    return administration != null
        && administration.isEnabled()
        && TITLE_KEYS_BY_PATH.containsKey(path);
  }

  public boolean isPermitted(Visitor visitor) {
    return administration != null && administration.isPermitted(visitor);
  }

  /** Returns the reason why the visitor may not submit the pages' forms, or empty if they may. */
  public Optional<Rights.Denial> findDenial(Visitor visitor) {
    String code = visitor.lapsed() ? RefusalCodes.SIGN_IN_OVER : RefusalCodes.NOT_YOUR_ROLE;
    return isPermitted(visitor)
        ? Optional.empty()
        : Optional.of(new Rights.Denial(code, Sentence.of("admin.denied")));
  }

  /** Handles a form that was posted to a path that this class {@link #serves}. */
  public FormResponse handleForm(Pages.Request form) {
    return findDenial(form.visitor())
        .map(denial -> new FormResponse(FormResult.refused(denial.code(), denial.sentence()), "/"))
        .orElseGet(() -> AdminForms.handle(Objects.requireNonNull(administration), form));
  }

  /** Returns the page at a path that this class {@link #serves}, or a page that refuses access. */
  public RouteResult.Page findPage(PageContext page) {
    String path = page.request().path();
    Html title = page.text(Objects.requireNonNull(TITLE_KEYS_BY_PATH.get(path)));
    return new RouteResult.Page(title, NODE_PATH, renderMain(page, path));
  }

  private Html renderMain(PageContext page, String path) {
    if (administration == null || !isPermitted(page.visitor())) {
      return Template.of("admin/unavailable", page, "reason", Sentence.of("admin.denied"));
    }
    try {
      return switch (path) {
        case ACCOUNTS_PATH -> Template.of("admin/accounts", page, "users", administration.users());
        case TOKENS_PATH -> Template.of("admin/tokens", page, "tokens", administration.tokens());
        default ->
            new Template(
                "admin/node",
                Map.of(
                    "page", page,
                    "installation", administration.installation(),
                    "run", administration.checks()));
      };
    } catch (IOException e) {
      return Template.of(
          "admin/unavailable", page, "reason", Sentence.of("admin.disk", Sentence.from(e)));
    }
  }
}
