package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.TermsViews;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an observer's pages show everything but offer no form that would make a statement. */
class ObserverTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @GateTest
  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/status",
        "/terms",
        "/notices/N-0412",
        "/notices/S-0287",
        "/messages/94",
        "/incidents",
        "/incidents/I-KQWM",
        "/breaches",
        "/group",
        "/group/W-TRBD",
        "/third",
        "/plan",
        "/watch"
      })
  void noPageOffersAFormThatMakesAStatement(String address) {
    line.addOffer(Samples.offer());
    line.addMessage(SampleMessages.incomingStop());
    String at = address.replace("/94", "/" + Samples.statementId(94));
    assertThat(screen.fetchHtml(at))
        .contains("method=\"post\"")
        .doesNotContain("Observer: read-only");
    line.becomeObserver();
    screen.assertSelfContained(at);
    // The language form is allowed, because it makes no statement.
    String page =
        screen.fetchHtml(at).replace("<form method=\"post\" action=\"/act/language\"", "<form");
    assertThat(page)
        .contains("Observer: read-only")
        .doesNotContain("method=\"post\"", "/notices/new", "/messages/new", "/terms/draft");
  }

  @Test
  void joiningPartyCanSignTheTermsThatAdmitIt() {
    FakeLine joined =
        new FakeLine() {
          @Override
          public synchronized List<TermsViews.Terms> currentTerms() {
            return List.of(
                SampleChannel.termsAdmitting(super.currentTerms().getLast(), line().party()));
          }
        };
    joined.becomeObserver();
    ConsoleClient newcomer = new ConsoleClient(joined);
    newcomer.assertSelfContained("/terms");
    assertThat(newcomer.fetchHtml("/terms"))
        .contains(
            "action=\"/act/terms/" + Samples.statementId(109) + "/sign\"", "Sign terms 8", "Geneva")
        .doesNotContain("Refuse terms", "/terms/draft");
  }

  @Test
  void noticePageShowsThatItsPartyHasLeft() {
    assertThat(screen.fetchHtml("/notices/S-0287")).doesNotContain("has left the line");
    line.parties.removeIf(each -> each.party().equals("south"));
    assertThat(screen.fetchHtml("/notices/S-0287")).contains("has left the line");
  }
}
