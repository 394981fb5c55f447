package hotline.node.officer;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Officer;
import hotline.testkit.GateTest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests the signing of statements that an officer triggers in the browser. Each action runs only
 * once, and its statements are signed either by both the officer's browser and the node, or by the
 * node alone.
 */
class SignedActionTest {
  private static final String ACTION_NAME = "a".repeat(22);
  private static final long NOW_US = 1_700_000_000_000_000L;
  private static final LineId LINE_ID = LineId.of(new byte[LineId.BYTES]);
  private static final Officer.Act STOP_STATEMENT_CONTENT =
      new Officer.Act(
          Kind.STOP.code(), Mode.LIVE, MessageBody.Message.withoutContent(Kind.STOP).content());

  private final SigningKey annaSigningKey = SigningKey.generate(new SecureRandom());
  private final SignedAction.OfficerKey annaOfficerKey =
      new SignedAction.OfficerKey("Anna", annaSigningKey.publicKey());
  private final SignedActions<String> actions = new SignedActions<>();
  private final AtomicInteger executionCount = new AtomicInteger();

  /**
   * Requests the officer's signature for one statement, as an action would. Returns "both" if the
   * statement is to carry the officer's signature as well as the node's, "node" if the node signs
   * alone, and the error message if the signature is rejected.
   */
  private String requestSignatureAndDescribeSigners(boolean isUrgent) {
    executionCount.incrementAndGet();
    try {
      Optional<Officer> officer =
          OfficerSigner.current()
              .orElseThrow()
              .sign(LINE_ID, STOP_STATEMENT_CONTENT, NOW_US, isUrgent);
      return officer
              .filter(each -> each.signedBy(annaSigningKey.publicKey(), STOP_STATEMENT_CONTENT))
              .isPresent()
          ? "both"
          : "node";
    } catch (OfficerSigner.InvalidSignatureException e) {
      return e.sentence().toString();
    }
  }

  private SignedAction<String> beginAction(boolean isUrgent) {
    return actions.startIfAbsent(
        ACTION_NAME, "/act/x", annaOfficerKey, () -> requestSignatureAndDescribeSigners(isUrgent));
  }

  @Test
  void validBrowserSignatureIsIncludedInTheStatement() throws Exception {
    SignedAction<String> action = beginAction(false);
    byte[] payload = action.awaitNextBytesToSign().orElseThrow();
    assertThat(action.supplySignatureAndAwaitNext(annaSigningKey.sign(payload))).isEmpty();
    assertThat(action.awaitResult()).isEqualTo("both");
  }

  @Test
  void signatureOverOtherContentIsRefused() throws Exception {
    SignedAction<String> action = beginAction(false);
    byte[] payload = action.awaitNextBytesToSign().orElseThrow();
    payload[payload.length - 1] ^= 1;
    assertThat(action.supplySignatureAndAwaitNext(annaSigningKey.sign(payload))).isEmpty();
    assertThat(action.awaitResult()).startsWith("Nothing was sent: this browser's signature");
  }

  @Test
  void malformedSignatureIsRefused() throws Exception {
    for (byte[] junk : new byte[][] {new byte[0], new byte[64], new byte[65]}) {
      SignedActions<String> fresh = new SignedActions<>();
      SignedAction<String> action =
          fresh.startIfAbsent(
              ACTION_NAME,
              "/act/x",
              annaOfficerKey,
              () -> requestSignatureAndDescribeSigners(false));
      assertThat(action.awaitNextBytesToSign()).isPresent();
      assertThat(action.supplySignatureAndAwaitNext(junk)).isEmpty();
      assertThat(action.awaitResult()).startsWith("Nothing was sent");
    }
  }

  @Test
  void anotherPersonsSignatureIsRefused() throws Exception {
    SignedAction<String> action = beginAction(false);
    byte[] payload = action.awaitNextBytesToSign().orElseThrow();
    assertThat(
            action.supplySignatureAndAwaitNext(
                SigningKey.generate(new SecureRandom()).sign(payload)))
        .isEmpty();
    assertThat(action.awaitResult()).startsWith("Nothing was sent");
  }

  @GateTest
  @Test
  void urgentStatementIsSentDespiteInvalidOrMissingSignature() throws Exception {
    SignedAction<String> badlySigned = beginAction(true);
    Optional<byte[]> _ = badlySigned.awaitNextBytesToSign();
    assertThat(badlySigned.supplySignatureAndAwaitNext(new byte[64])).isEmpty();
    assertThat(badlySigned.awaitResult()).isEqualTo("node");
    SignedAction<String> unsigned =
        actions.startIfAbsent(
            "b".repeat(22),
            "/act/x",
            annaOfficerKey,
            () -> requestSignatureAndDescribeSigners(true));
    // An urgent statement must be sent after a timeout even if the browser supplies no signature
    // and never asks for the result.
    while (unsigned.awaitNextBytesToSign().isPresent()) {
      Thread.onSpinWait();
    }
    assertThat(executionCount).hasValue(2);
    assertThat(unsigned.supplySignatureAndAwaitNext(new byte[64]))
        .as("a signature after the timeout")
        .isEmpty();
    assertThat(unsigned.awaitResult()).isEqualTo("node");
  }

  @Test
  void requestingTheResultStopsWaitingForASignature() throws Exception {
    SignedAction<String> action = beginAction(false);
    assertThat(action.awaitNextBytesToSign()).isPresent();
    assertThat(action.awaitResult()).isEqualTo("node");
    assertThat(action.supplySignatureAndAwaitNext(new byte[64])).isEmpty();
    assertThat(action.awaitResult()).isEqualTo("node");
  }

  @Test
  void actionWithTheSameNameRunsOnce() throws Exception {
    SignedAction<String> first = beginAction(true);
    SignedAction<String> again =
        actions.startIfAbsent(
            ACTION_NAME, "/act/x", null, () -> requestSignatureAndDescribeSigners(true));
    assertThat(again).isSameAs(first);
    assertThat(again.awaitResult()).isEqualTo("node");
    assertThat(beginAction(true).awaitResult()).isEqualTo("node");
    assertThat(executionCount).hasValue(1);
  }

  @Test
  void statementsOfOneActionAreSignedInSequence() throws Exception {
    SignedAction<String> action =
        actions.startIfAbsent(
            ACTION_NAME,
            "/act/x",
            annaOfficerKey,
            () ->
                requestSignatureAndDescribeSigners(false)
                    + " "
                    + requestSignatureAndDescribeSigners(false));
    byte[] first = action.awaitNextBytesToSign().orElseThrow();
    byte[] second = action.supplySignatureAndAwaitNext(annaSigningKey.sign(first)).orElseThrow();
    assertThat(Arrays.equals(first, second)).as("each statement has its own nonce").isFalse();
    assertThat(action.supplySignatureAndAwaitNext(annaSigningKey.sign(second))).isEmpty();
    assertThat(action.awaitResult()).isEqualTo("both both");
  }

  @Test
  void withoutAnOfficerKeyTheNodeSignsAloneImmediately() throws Exception {
    SignedAction<String> action =
        actions.startIfAbsent(
            ACTION_NAME, "/act/x", null, () -> requestSignatureAndDescribeSigners(false));
    assertThat(action.awaitNextBytesToSign()).isEmpty();
    assertThat(action.awaitResult()).isEqualTo("node");
  }

  @Test
  void oldestActionIsEvictedAndCompletesWithoutOfficerSignatureWhenTooManyArePending()
      throws Exception {
    SignedAction<String> oldest = beginAction(false);
    assertThat(oldest.awaitNextBytesToSign()).isPresent();
    for (int i = 0; i < SignedActions.RETAINED_ACTIONS_MAX; i++) {
      SignedAction<String> next =
          actions.startIfAbsent(
              ("" + i).repeat(22),
              "/act/x",
              annaOfficerKey,
              () -> requestSignatureAndDescribeSigners(false));
      assertThat(next.awaitNextBytesToSign()).isPresent();
    }
    assertThat(actions.find(ACTION_NAME)).isEmpty();
    assertThat(oldest.awaitResult()).isEqualTo("node");
  }

  @Test
  void actionNameMustHaveTheFixedFormat() {
    assertThat(SignedActions.isValidActionName(ACTION_NAME)).isTrue();
    for (String invalid : new String[] {"", "a".repeat(21), "a".repeat(23), "é".repeat(22)}) {
      assertThat(SignedActions.isValidActionName(invalid)).as(invalid).isFalse();
    }
  }
}
