package hotline.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.AnswerWord;
import hotline.api.view.DisputeGround;
import hotline.api.view.EntryVerdict;
import hotline.api.view.LineMode;
import hotline.api.view.LineSort;
import hotline.api.view.NoticeStatus;
import hotline.api.view.OfferState;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.BreachStep;
import hotline.api.view.casefile.BreachWord;
import hotline.api.view.casefile.ClosingStep;
import hotline.api.view.casefile.MotionState;
import hotline.api.view.casefile.RelayState;
import hotline.api.view.casefile.SealedSort;
import hotline.api.view.traffic.AdviceEffect;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.TrackState;
import hotline.line.Verdict;
import hotline.line.agreement.ProposalEnd;
import hotline.line.body.BreachBody;
import hotline.line.body.ChannelState;
import hotline.line.body.IncidentBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.ThirdPartyBody;
import hotline.line.body.Word;
import hotline.line.casefile.Closing;
import hotline.line.casefile.Motion;
import hotline.line.status.Offer;
import hotline.line.terms.AgreedLine;
import hotline.record.statement.Mode;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.HeightBasis;
import hotline.traffic.watch.Situation;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that each enum of the API contains every constant of the corresponding internal enum. The
 * node's services convert between the two by name.
 */
class ApiEnumsTest {
  @Test
  void apiEnumsContainEveryInternalConstant() {
    assertApiEnumContainsAllInternalNames(PartyState.values(), ChannelState.values());
    assertApiEnumContainsAllInternalNames(IncidentBody.Sort.values(), SealedSort.values());
    assertApiEnumContainsAllInternalNames(LineMode.values(), Mode.values());
    assertApiEnumContainsAllInternalNames(NoticeStatus.values(), NoticeState.values());
    assertApiEnumContainsAllInternalNames(DisputeGround.values(), NoticeBody.Ground.values());
    assertApiEnumContainsAllInternalNames(AnswerWord.values(), Word.values());
    assertApiEnumContainsAllInternalNames(OfferState.values(), Offer.Ending.values());
    assertApiEnumContainsAllInternalNames(EntryVerdict.values(), Verdict.values());
    assertApiEnumContainsAllInternalNames(TermsState.values(), ProposalEnd.Ending.values());
    assertApiEnumContainsAllInternalNames(LineSort.values(), AgreedLine.Sort.values());
    assertApiEnumContainsAllInternalNames(BreachWord.values(), BreachBody.Reply.values());
    assertApiEnumContainsAllInternalNames(BreachStep.values(), BreachBody.Step.values());
    assertApiEnumContainsAllInternalNames(ClosingStep.values(), Closing.Step.values());
    assertApiEnumContainsAllInternalNames(AssessmentWord.values(), IncidentBody.View.values());
    assertApiEnumContainsAllInternalNames(MotionState.values(), Motion.State.values());
    assertApiEnumContainsAllInternalNames(RelayState.values(), ThirdPartyBody.Step.values());
    assertApiEnumContainsAllInternalNames(TrackState.values(), Track.State.values());
    assertApiEnumContainsAllInternalNames(TrackDoubt.values(), Doubt.values());
    assertApiEnumContainsAllInternalNames(AlertState.values(), Situation.State.values());
    assertApiEnumContainsAllInternalNames(AlertHeights.values(), HeightBasis.values());
    assertApiEnumContainsAllInternalNames(AdviceEffect.values(), Advice.Effect.values());
  }

  private static void assertApiEnumContainsAllInternalNames(
      Enum<?>[] apiConstants, Enum<?>[] internalConstants) {
    assertThat(apiConstants)
        .extracting(Enum::name)
        .containsAll(Stream.of(internalConstants).map(Enum::name).toList());
  }
}
