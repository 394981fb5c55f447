package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingStep;
import hotline.api.query.LineApi;
import hotline.api.request.BreachRequest;
import hotline.api.request.CaseRequest;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.Request;
import hotline.api.request.WaitingItemRequest;
import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.BreachStep;
import hotline.api.view.casefile.BreachWord;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests, on two real nodes, which steps of the other party raise an item. */
@GateTest
class AwaitedAnswersTest {
  private static final String FROM = "2026-01-22T10:00Z";
  private static final String TO = "2026-01-22T10:10Z";
  private static TwoNodes line;
  private final LineApi north = line.north();
  private final LineApi south = line.south();

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterAll
  static void stop() throws IOException {
    line.close();
  }

  @BeforeEach
  void markAllAsSeen() {
    for (LineApi party : List.of(north, south)) {
      party.casework().waitingItems().stream()
          .filter(each -> !each.seen())
          .forEach(
              each -> assertSucceeded(party.submit(new WaitingItemRequest.MarkSeen(each.id()))));
    }
  }

  /** Submits a request, and waits until both nodes have applied it. */
  private String submit(LineApi party, Request request) {
    String id = Objects.requireNonNull(assertSucceeded(party.submit(request)).id());
    line.awaitAllEntriesConfirmedAtSouth();
    return id;
  }

  private static List<WaitingStep> unseen(LineApi party) {
    return party.casework().waitingItems().stream()
        .filter(each -> !each.seen())
        .map(WaitingItem::step)
        .toList();
  }

  private String incident() {
    String id =
        submit(
            north,
            new IncidentRequest.Open("Pass", FROM, TO, null, null, null, "Close.", List.of()));
    submit(south, new IncidentRequest.Account(id, "Not close."));
    return id;
  }

  private String groupCase() {
    return submit(
        north, new CaseRequest.Open("Night", List.of("Lights", "Hours"), List.of(), "chair"));
  }

  private String breach() {
    return submit(
        north,
        new BreachRequest.Claim(SOUTH, 15, null, null, FROM, TO, null, null, null, null, "Late."));
  }

  @Test
  void openerLearnsOfTheOtherAccount() {
    incident();
    assertThat(unseen(north)).containsExactly(WaitingStep.ANSWERED);
  }

  @Test
  void findingAfterOurClosingAwaitsUs() {
    String file = incident();
    submit(south, new FileRequest.Close(file, "", null));
    submit(north, new IncidentRequest.Finding(file, "No risk.", List.of()));
    assertThat(unseen(south)).contains(WaitingStep.FINDING);
  }

  @Test
  void retractedFindingAwaitsNobody() {
    String file = incident();
    String finding = submit(north, new IncidentRequest.Finding(file, "No risk.", List.of()));
    submit(north, new FileRequest.Retract(finding, "Wrong."));
    assertThat(unseen(south)).isEmpty();
  }

  @Test
  void authorLearnsThatTheFileClosedWithItsFindingUnsigned() {
    String file = incident();
    submit(north, new IncidentRequest.Finding(file, "No risk.", List.of()));
    submit(north, new FileRequest.Close(file, "", null));
    markAllAsSeen();
    submit(south, new FileRequest.Close(file, "", null));
    assertThat(unseen(north)).containsExactly(WaitingStep.UNSIGNED);
  }

  @Test
  void reopeningIsReported() {
    String file = incident();
    submit(north, new FileRequest.Close(file, "", null));
    submit(south, new FileRequest.Close(file, "", null));
    submit(north, new FileRequest.Reopen(file, "New data.", null));
    assertThat(unseen(south)).contains(WaitingStep.REOPENED);
  }

  @Test
  void openTaskOutlivesTheClosing() {
    String file = incident();
    submit(
        north,
        new FileRequest.Due(
            file, SOUTH, "Brief the crews.", TwoNodes.START.plusSeconds(86_400).toString()));
    submit(north, new FileRequest.Close(file, "", null));
    submit(south, new FileRequest.Close(file, "", null));
    assertThat(unseen(south)).contains(WaitingStep.TASK);
  }

  @Test
  void disputedExhibitIsReported() {
    String file = incident();
    String claim =
        submit(north, new IncidentRequest.Claim(file, "We turned.", FROM, TO, null, null));
    assertThat(unseen(south)).contains(WaitingStep.ASSESSMENT);
    submit(south, new FileRequest.Assess(claim, AssessmentWord.DISPUTES, "No."));
    assertThat(unseen(north)).contains(WaitingStep.DISPUTED);
  }

  @Test
  void disputedAccountIsReported() {
    String file = incident();
    String account = submit(north, new IncidentRequest.Account(file, "Very close."));
    submit(south, new FileRequest.Assess(account, AssessmentWord.DISPUTES, "No."));
    assertThat(unseen(north)).contains(WaitingStep.DISPUTED);
  }

  @Test
  void exhibitAwaitsTheOpener() {
    String file = incident();
    submit(south, new IncidentRequest.Claim(file, "We turned.", FROM, TO, null, null));
    assertThat(unseen(north)).contains(WaitingStep.ASSESSMENT);
  }

  @Test
  void vetoOfAProposalIsReported() {
    String file = groupCase();
    String text = submit(north, new CaseRequest.Propose(file, "Lights on.", null, null, "chair"));
    submit(south, new FileRequest.Veto(text, "All", "No.", "envoy"));
    assertThat(unseen(north)).contains(WaitingStep.VETOED);
  }

  @Test
  void minutesAwaitOurSignature() {
    String file = groupCase();
    submit(south, new CaseRequest.Minutes(file, "Met.", null, "envoy"));
    assertThat(unseen(north)).contains(WaitingStep.MINUTES);
  }

  @Test
  void factInACaseAwaitsOurSignature() {
    String file = groupCase();
    submit(south, new FileRequest.Fact(file, "It was dark.", List.of()));
    assertThat(unseen(north)).contains(WaitingStep.FACT);
  }

  @Test
  void positionAwaitsOurs() {
    String file = groupCase();
    submit(south, new CaseRequest.Position(file, 1, "On.", "envoy"));
    assertThat(unseen(north)).contains(WaitingStep.POSITION);
  }

  @Test
  void withdrawnClaimAwaitsNobody() {
    submit(north, new BreachRequest.FollowUp(breach(), BreachStep.WITHDRAWN, "Wrong."));
    assertThat(unseen(south)).isEmpty();
  }

  @Test
  void claimNarrowedAfterOurDisputeIsReported() {
    String claim = breach();
    submit(south, new BreachRequest.Answer(claim, BreachWord.DISPUTES, null, "On time."));
    submit(
        north, new BreachRequest.FollowUp(claim, BreachStep.NARROWED, "Only the second flight."));
    assertThat(unseen(south)).containsExactly(WaitingStep.NARROWED);
  }
}
