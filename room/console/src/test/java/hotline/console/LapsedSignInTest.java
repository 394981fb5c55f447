package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.access.Rights;
import hotline.api.alarm.WarningKind;
import hotline.api.auth.Role;
import hotline.api.auth.SignIn;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.api.page.SignInOptions;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a user can do and sees once the sign-in is idle or has expired. */
@GateTest
class LapsedSignInTest {
  private static final String ON_WATCH = "M. Okafor";
  private static final String SIGN_IN_LINK =
      "<a href=\"/sign-in\">Your session has expired. Sign in to do this.</a>";

  private final FakeLine line = new FakeLine();
  private final Console console = new Console(line);
  private final MessagingViews.Message stop = SampleMessages.incomingStop();

  @BeforeEach
  void receiveStop() {
    line.addMessage(stop);
  }

  private Visitor visitor(String name, Role role, SignIn.State state) {
    SignIn signIn = new SignIn(state, Samples.NOW, Samples.NOW.plusSeconds(3_600), Instant.MAX);
    return Rights.consideringWatch(Visitor.of(name, role, signIn), line);
  }

  private static Pages.Request request(
      String method, String path, Visitor visitor, Map<String, List<String>> form) {
    return new Pages.Request(method, path, Map.of(), form, null, "token", Map.of(), visitor);
  }

  private String fetch(String path, Visitor visitor) {
    return textOf(console.renderPage(request("GET", path, visitor, Map.of())));
  }

  private static String textOf(Pages.Response response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  /** Returns the names of the sample actions that the visitor may perform. */
  private List<String> permittedActions(Visitor visitor) {
    String routine =
        line.messages(100).stream().filter(each -> !each.urgent()).findFirst().orElseThrow().id();
    return Stream.of(
            "stop stop -",
            "acknowledge messages/" + stop.id() + "/accept -",
            "answer messages/" + stop.id() + "/answer -",
            "lift messages/7/lift -",
            "warning messages warning",
            "traffic-warning alerts/7/warn -",
            "routine-answer messages/" + routine + "/answer -",
            "unknown-answer messages/7/answer -",
            "text messages TEXT",
            "find-move notices/7/find-shift -",
            "hand-over watch/ops/handover -",
            "hand-over-another watch/other/handover -",
            "sign-terms terms/sheet/check -",
            "suspend status -")
        .map(row -> row.split(" ", -1))
        .filter(row -> {
          var action =
              new Rights.AttemptedAction(
                  List.of(row[1].split("/", -1)), name -> name.equals("kind") ? row[2] : "");
          return Rights.findDenial(visitor, action, line).isEmpty();
        })
        .map(row -> row[0])
        .toList();
  }

  @Test
  void idleUserOnWatchRetainsExactlyADutyOfficersRights() {
    List<String> officers = permittedActions(visitor(ON_WATCH, Role.OFFICER, SignIn.State.ACTIVE));
    assertThat(officers).contains("answer", "find-move", "hand-over").doesNotContain("sign-terms");
    for (Role role : List.of(Role.OFFICER, Role.SUPERVISOR)) {
      assertThat(permittedActions(visitor(ON_WATCH, role, SignIn.State.IDLE))).isEqualTo(officers);
    }
    assertThat(permittedActions(visitor(ON_WATCH, Role.VIEWER, SignIn.State.IDLE))).isEmpty();
  }

  @Test
  void otherIdleUserCanStillRespondToAlarms() {
    assertThat(permittedActions(visitor("Anna", Role.SUPERVISOR, SignIn.State.IDLE)))
        .containsExactly("stop", "acknowledge", "answer", "lift", "warning", "traffic-warning");
    assertThat(permittedActions(visitor("Irina", Role.INTERPRETER, SignIn.State.IDLE))).isEmpty();
  }

  @Test
  void totalAgeEndsTheseRightsEvenOnWatch() {
    assertThat(permittedActions(visitor(ON_WATCH, Role.SUPERVISOR, SignIn.State.EXPIRED)))
        .containsExactly("stop", "acknowledge");
  }

  @Test
  void watchOfAnotherPartysOfficerWithTheSameNameGrantsNothing() {
    String namesake =
        line.watch().stream()
            .filter(each -> !each.party().equals(line.line().party()) && each.officer() != null)
            .map(each -> String.valueOf(each.officer()))
            .findFirst()
            .orElseThrow();
    assertThat(permittedActions(visitor(namesake, Role.OFFICER, SignIn.State.IDLE)))
        .doesNotContain("text");
  }

  @Test
  void messageFormOfAnIdleUserSendsAWarningButNoText() {
    Visitor idle = visitor("Anna", Role.OFFICER, SignIn.State.IDLE);
    assertThat(fetch("/messages/new", idle))
        .contains("action=\"/act/messages\"", "only STOP, DISTRESS and WARNING");
    Pages.Request text =
        request(
            "POST",
            "/act/messages",
            idle,
            Map.of("kind", List.of("TEXT"), "text", List.of("Hello")));
    assertThat(textOf(console.renderPage(text))).contains("nothing was sent");
    assertThat(line.receivedRequests).noneMatch(each -> each.startsWith("Send"));

    Pages.Request warning =
        request("POST", "/act/messages", idle, Map.of("kind", List.of("WARNING")));
    assertThat(console.findDenial(warning)).isEmpty();
    assertThat(console.renderPage(warning).status()).isEqualTo(303);
  }

  @Test
  void formOfALapsedUserIgnoresATypedName() {
    Visitor expired = visitor("Anna", Role.OFFICER, SignIn.State.EXPIRED);
    var form = Map.of("post", List.of("ops"), "officer", List.of("Boris"));
    var _ =
        console.renderPage(
            request("POST", "/act/messages/" + stop.id() + "/accept", expired, form));
    assertThat(line.receivedRequests.getLast()).contains("officer=Anna]");
  }

  @Test
  void unavailableActionRemainsOnItsCardAndSaysWhy() {
    line.nextTakeOffs.put(line.conflicts.getFirst().ownEntity(), Samples.NOW.plusSeconds(300));
    var form = Map.of("post", List.of("ops"));
    var _ =
        console.renderPage(
            request("POST", "/act/messages/" + stop.id() + "/accept", Visitor.ANYBODY, form));
    String answerForm = "action=\"/act/messages/" + stop.id() + "/answer\"";

    assertThat(listOf(visitor(ON_WATCH, Role.OFFICER, SignIn.State.IDLE)))
        .contains(answerForm, "/find-shift")
        .doesNotContain(SIGN_IN_LINK);
    assertThat(listOf(visitor("Anna", Role.OFFICER, SignIn.State.IDLE)))
        .contains(answerForm, "Find a move", SIGN_IN_LINK)
        .doesNotContain("/find-shift");
    assertThat(listOf(visitor(ON_WATCH, Role.OFFICER, SignIn.State.EXPIRED)))
        .contains("value=\"WILCO\"", SIGN_IN_LINK)
        .doesNotContain(answerForm);
  }

  private String listBeforeLapse(String name, Role role, int idleInS, int expiresInS) {
    SignIn.State state = idleInS > 0 ? SignIn.State.ACTIVE : SignIn.State.IDLE;
    SignIn signIn =
        new SignIn(
            state,
            Samples.NOW.plusSeconds(idleInS),
            Samples.NOW.plusSeconds(expiresInS),
            Instant.MAX);
    return listOf(Rights.consideringWatch(Visitor.of(name, role, signIn), line));
  }

  @Test
  void lapseThatWithdrawsRightsIsAnnouncedTenMinutesAhead() {
    String idling = "will soon lose some rights";
    String expiring = "Your session is about to expire";
    String button = "Sign in again";
    assertThat(listBeforeLapse("Anna", Role.OFFICER, 601, 9_000)).doesNotContain(button);
    assertThat(listBeforeLapse("Anna", Role.OFFICER, 600, 9_000)).contains(idling, button);
    assertThat(listBeforeLapse(ON_WATCH, Role.SUPERVISOR, 600, 9_000)).contains(idling);
    assertThat(listBeforeLapse(ON_WATCH, Role.OFFICER, 600, 9_000)).doesNotContain(button);
    assertThat(listBeforeLapse(ON_WATCH, Role.OFFICER, -1, 601)).doesNotContain(button);
    assertThat(listBeforeLapse(ON_WATCH, Role.OFFICER, -1, 600)).contains(expiring, button);
    assertThat(listBeforeLapse("Anna", Role.VIEWER, 600, 600)).doesNotContain(button);
  }

  @Test
  void expiryRemainsOnTheListOfTheOfficerOnWatchOnly() {
    String expired = "you cannot answer a STOP";
    assertThat(listOf(visitor(ON_WATCH, Role.OFFICER, SignIn.State.EXPIRED))).contains(expired);
    assertThat(listOf(visitor("Anna", Role.OFFICER, SignIn.State.EXPIRED))).doesNotContain(expired);
  }

  @Test
  void finalEndIsAnnouncedToEveryScreenWithoutAPromiseOfAlarms() {
    Instant end = Samples.NOW.plusSeconds(3_600);
    var expired = new SignIn(SignIn.State.EXPIRED, Instant.EPOCH, Instant.EPOCH, end);
    for (Visitor each :
        List.of(
            Visitor.ofLink(end),
            Visitor.of(ON_WATCH, Role.OFFICER, expired),
            Visitor.of("Anna", Role.VIEWER, expired))) {
      assertThat(listOf(each))
          .contains("session is ending", "shows no alarms")
          .doesNotContain("keep working");
    }
    assertThat(listOf(Visitor.ofLink(end.plusSeconds(1)))).doesNotContain("session is ending");
  }

  @Test
  void silentPostIsNotToldToCallItsOwnOfficer() {
    String post =
        line.watches().watch().stream()
            .filter(each -> ON_WATCH.equals(each.officer()))
            .findFirst()
            .orElseThrow()
            .post();
    line.warnings.add(
        new Views.Trouble(
            Samples.NOW,
            WarningKind.SILENT_POST.about(post),
            Sentence.of("post.silent", post, ON_WATCH)));
    assertThat(fetch("/todo", visitor(ON_WATCH, Role.OFFICER, SignIn.State.ACTIVE)))
        .contains("its sound is off")
        .doesNotContain("who has the watch there");
    for (Role role : List.of(Role.VIEWER, Role.OFFICER)) {
      assertThat(fetch("/todo", visitor("Anna", role, SignIn.State.ACTIVE)))
          .contains("who has the watch there");
    }
  }

  private String listOf(Visitor visitor) {
    return textOf(console.renderAlarms(request("GET", "/events", visitor, Map.of()), false));
  }

  @Test
  void signInPageOfASessionShowsTheAlarmsAndStop() {
    Visitor expired = visitor("Anna", Role.OFFICER, SignIn.State.EXPIRED);
    Pages.Response page =
        console.renderSignInAgainPage(
            request("GET", "/sign-in", expired, Map.of()),
            200,
            "Why",
            new SignInOptions(false, false));
    assertThat(textOf(page))
        .contains(
            "alarm-banner\" data-state",
            "value=\"STOP\"",
            "name=\"password\"",
            "target=\"_blank\"");
  }
}
