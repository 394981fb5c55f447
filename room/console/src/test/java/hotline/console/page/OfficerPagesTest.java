package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.access.Rights;
import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.console.Console;
import hotline.console.FakeLine;
import hotline.console.SampleMessages;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the pages as signed-in users see them, and the role that each form requires. */
class OfficerPagesTest {
  private final FakeLine line = new FakeLine();
  private final Console console = new Console(line);

  private Pages.Response sendRequest(
      String method, String path, Visitor visitor, Map<String, List<String>> form) {
    return console.renderPage(
        new Pages.Request(method, path, Map.of(), form, new byte[0], "token", Map.of(), visitor));
  }

  private String fetchPage(String path, Visitor visitor) {
    return new String(sendRequest("GET", path, visitor, Map.of()).body(), StandardCharsets.UTF_8);
  }

  private Optional<String> denialCode(String action, Visitor visitor) {
    return console
        .findDenial(
            new Pages.Request(
                "POST", action, Map.of(), Map.of(), new byte[0], "token", Map.of(), visitor))
        .map(Rights.Denial::code);
  }

  @GateTest
  @Test
  void everyPageShowsWhoIsSignedIn() {
    assertThat(fetchPage("/settings", Visitor.ANYBODY))
        .contains("Sign-in is off: anyone here can act for North");
    assertThat(fetchPage("/", Visitor.LINK)).contains("nobody is signed in", "href=\"/sign-in\"");
    assertThat(fetchPage("/", Visitor.of("Anna", Role.OFFICER, false)))
        .contains("Anna", ", officer", "action=\"/sign-out\"");
    assertThat(fetchPage("/", Visitor.of("Anna", Role.OFFICER, true)))
        .contains("Session expired: sign in", "value=\"STOP\"", "id=\"todo\"");
  }

  @Test
  void viewerCannotActOnAlarmsAndSendsNoDisplayReceipt() {
    line.addMessage(SampleMessages.incomingStop());
    Visitor viewer = Visitor.of("Vera", Role.VIEWER, false);
    assertThat(fetchPage("/", viewer))
        .contains("cannot send STOP")
        .doesNotContain("/act/urgent", "/accept");
    sendRequest("GET", "/", viewer, Map.of()).afterSent().run();
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("Displayed["));
    sendRequest("GET", "/", Visitor.of("Anna", Role.OFFICER, true), Map.of()).afterSent().run();
    assertThat(line.receivedRequests)
        .as("an officer whose sign-in has expired")
        .anyMatch(call -> call.startsWith("Displayed["));
  }

  /** Users must not be able to fill in a form that the node would refuse for their role. */
  @GateTest
  @Test
  void formIsDisabledWithAReasonIfTheRoleMayNotUseIt() {
    Pattern form = Pattern.compile("<form[^>]* action=\"(/act/[^\"]+)\"");
    for (Role role : Role.values()) {
      Visitor visitor = Visitor.of("Anna", role, false);
      for (String path : List.of("/", "/status", "/terms", "/watch", "/notices/new", "/traffic")) {
        assertThat(form.matcher(fetchPage(path, visitor)).results().map(each -> each.group(1)))
            .as(role + " " + path)
            .allMatch(action -> denialCode(action, visitor).isEmpty());
      }
    }
    assertThat(fetchPage("/status", Visitor.of("Vera", Role.VIEWER, false)))
        .contains("<fieldset disabled", "Your role (viewer) does not allow this.")
        .doesNotContain("action=\"/act/status\"");
    assertThat(fetchPage("/status", Visitor.of("Chief", Role.SUPERVISOR, false)))
        .contains("action=\"/act/status\"")
        .doesNotContain("Your role (");
    assertThat(fetchPage("/status", Visitor.of("Chief", Role.SUPERVISOR, true)))
        .contains("Your session has expired. Sign in to do this.");
  }

  @Test
  void untrustedOfficerNameIsEscaped() {
    String page = fetchPage("/watch", Visitor.of("<b>\u202eAnna&\"", Role.OFFICER, false));
    assertThat(page).contains("&lt;b&gt;").doesNotContain("<b>\u202eAnna");
  }

  @Test
  void signedInOfficerCannotTakeTheWatchUnderAnotherName() {
    Visitor anna = Visitor.of("Anna", Role.OFFICER, false);
    assertThat(fetchPage("/watch", anna)).doesNotContain("name=\"officer\"");
    Pages.Response taken =
        sendRequest("POST", "/act/watch/ops/take", anna, Map.of("officer", List.of("Mallory")));
    assertThat(taken.status()).isEqualTo(303);
    assertThat(line.receivedRequests.getLast()).contains("Anna").doesNotContain("Mallory");
  }

  @Test
  void onlyTheOfficerOnWatchOrASupervisorCanHandOver() {
    String form = "/act/watch/ops/handover";
    Visitor otherOfficer = Visitor.of("Nobody at all", Role.OFFICER, false);
    assertThat(denialCode(form, otherOfficer)).contains("not-your-watch");
    assertThat(fetchPage("/watch", otherOfficer))
        .contains("Another officer has the watch at this post.")
        .doesNotContain(form);
    String holder = String.valueOf(line.watch().getFirst().officer());
    assertThat(denialCode(form, Visitor.of(holder, Role.OFFICER, false))).isEmpty();
    assertThat(denialCode(form, Visitor.of("Chief", Role.SUPERVISOR, false))).isEmpty();
  }

  private String fetchHomePage(Map<String, String> session) {
    Pages.Request request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", session);
    return new String(console.renderPage(request).body(), StandardCharsets.UTF_8);
  }

  @Test
  void failedSoundTestIsShownForThatSession() {
    Pages.Response taken =
        sendRequest(
            "POST",
            "/act/watch/ops/take",
            Visitor.ANYBODY,
            Map.of("officer", List.of("Anna"), "sound", List.of("no")));
    assertThat(taken.status()).as("the watch is taken despite the failed test").isEqualTo(303);
    assertThat(fetchHomePage(taken.keep())).contains("The alarm test was not heard on this screen");
    assertThat(fetchHomePage(Map.of())).doesNotContain("The alarm test was not heard");
    assertThat(fetchPage("/watch", Visitor.ANYBODY)).contains("data-sound-test");
  }

  @Test
  void refusalPageStillShowsTheAlarms() {
    Pages.Request request =
        new Pages.Request(
            "POST",
            "/act/status",
            Map.of(),
            Map.of("words", List.of("x")),
            new byte[0],
            "token",
            Map.of(),
            Visitor.of("Anna", Role.OFFICER, true));
    Pages.Response refusal =
        console.renderRefusalPage(request, "sign-in-over", "Your sign-in is over.");
    assertThat(refusal.status()).isEqualTo(403);
    assertThat(new String(refusal.body(), StandardCharsets.UTF_8))
        .contains("Your sign-in is over.", "id=\"todo\"", "value=\"STOP\"");
    assertThat(line.receivedRequests).isEmpty();
  }

  @Test
  void signInPageIsSelfContained() {
    String page = new String(console.renderSignInPage("Wrong <i>").body(), StandardCharsets.UTF_8);
    assertThat(page)
        .contains("name=\"password\"", "name=\"code\"", "action=\"/sign-in\"", "Wrong &lt;i&gt;")
        .doesNotContain(" style=", " onclick", "http://", "https://");
  }
}
