package hotline.node.record.host;

import hotline.node.record.LocalRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds the sequencer's log from the record. This is needed if the log was lost, or is older
 * than a record that was copied from another party.
 */
final class SequencerLogRebuild {
  private static final Logger LOG = LoggerFactory.getLogger(SequencerLogRebuild.class);
  private static final int ENTRIES_PER_BATCH = 256;

  private SequencerLogRebuild() {}

  /**
   * Resubmits the published entries that are missing from the sequencer's log. No other submissions
   * are admitted yet, so each entry receives its original index and is compared with the stored
   * entry there. If the entries do not follow on from the sequencer's log, that log remains shorter
   * than the record.
   */
  static void resubmitMissingEntries(LocalRecord record, PeerCheckedSequencer sequencer) {
    long from = record.size();
    long end = record.entries().publishedSize();
    if (from >= end) {
      return;
    }
    try {
      while (record.size() < end) {
        int count = (int) Math.min(ENTRIES_PER_BATCH, end - record.size());
        resubmitBatch(record.entries().entries(record.size(), count), sequencer);
      }
      LOG.atWarn()
          .addKeyValue("from", from)
          .addKeyValue("to", end)
          .log("the sequencer's log was missing or out of date, and was rebuilt from the record");
    } catch (IOException | CompletionException e) {
      LOG.atError().setCause(e).log("the record does not continue the sequencer's log");
    }
  }

  private static void resubmitBatch(List<byte[]> entries, PeerCheckedSequencer sequencer)
      throws IOException {
    List<CompletableFuture<byte[]>> answers = new ArrayList<>();
    for (byte[] entry : entries) {
      answers.add(sequencer.resubmit(entry));
    }
    for (CompletableFuture<byte[]> answer : answers) {
      if (RecordMachine.decodeResult(answer.join())
          instanceof RecordMachine.Placement.NotPlaced(String code, String sentence)) {
        throw new IOException(code + ": " + sentence);
      }
    }
  }
}
