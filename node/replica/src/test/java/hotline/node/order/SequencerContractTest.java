package hotline.node.order;

import static hotline.node.order.RatisSequencerTest.entryBytes;
import static hotline.node.order.RatisSequencerTest.submit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the contract of {@link Sequencer} against both Ratis and {@link DirectSequencer}. */
class SequencerContractTest {
  @TempDir Path folder;

  @GateTest
  @ParameterizedTest
  @ValueSource(strings = {"ratis", "direct"})
  void continuesItsLogAfterARestart(String sequencerKind) throws IOException {
    try (Sequencer sequencer = startSequencer(sequencerKind, new ListMachine())) {
      assertThat(submit(sequencer, 1)).isEqualTo(0);
      assertThat(submit(sequencer, 2)).isEqualTo(1);
    }
    ListMachine machine = new ListMachine();
    try (Sequencer sequencer = startSequencer(sequencerKind, machine)) {
      assertThat(submit(sequencer, 3)).isEqualTo(2);
    }
    assertThat(machine.entries()).containsExactly(entryBytes(1), entryBytes(2), entryBytes(3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ratis", "direct"})
  void stopsAndStartsWithoutApplyingTwice(String sequencerKind) throws IOException {
    ListMachine machine = new ListMachine();
    try (Sequencer sequencer = startSequencer(sequencerKind, machine)) {
      assertThat(submit(sequencer, 1)).isEqualTo(0);
      sequencer.stop();
      assertThat(sequencer.isRunning()).isFalse();
      assertThatThrownBy(() -> sequencer.submit(entryBytes(9), null).join())
          .hasCauseInstanceOf(NotOrderedException.class)
          .extracting(RatisSequencerTest::failureReason)
          .isEqualTo(NotOrderedException.Reason.STOPPED);
      sequencer.start();
      assertThat(submit(sequencer, 2)).isEqualTo(1);
    }
    assertThat(machine.entries()).containsExactly(entryBytes(1), entryBytes(2));
  }

  @GateTest
  @ParameterizedTest
  @ValueSource(strings = {"ratis", "direct"})
  void entriesFromOneThreadAreAppliedInSubmissionOrderWithTheirHints(String sequencerKind)
      throws IOException {
    ListMachine machine = new ListMachine();
    try (Sequencer sequencer = startSequencer(sequencerKind, machine)) {
      List<CompletableFuture<byte[]>> answers = new ArrayList<>();
      for (int i = 0; i < 1000; i++) {
        answers.add(sequencer.submit(entryBytes(i), i));
      }
      for (int i = 0; i < 1000; i++) {
        assertThat(ByteBuffer.wrap(answers.get(i).join()).getInt()).isEqualTo(i);
        assertThat(machine.submissionHints().get(i)).isEqualTo(i);
      }
    }
  }

  private Sequencer startSequencer(String sequencerKind, ListMachine machine) throws IOException {
    Sequencer sequencer =
        sequencerKind.equals("ratis")
            ? RatisSequencer.of(folder, machine)
            : new DirectSequencer(folder, machine);
    sequencer.start();
    return sequencer;
  }
}
