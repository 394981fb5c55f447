package hotline.voice;

import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import hotline.voice.recording.RecordingStore;
import hotline.voice.recording.StoredCall;
import hotline.voice.recording.StoredCall.StoredStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes the calls in progress to the disk, and deletes the recordings that have expired. If the
 * disk fails or is full, the call continues unrecorded, and both parties are notified.
 *
 * <p>One thread at a time may use this class.
 */
final class CallRecorder {
  private final CallHost host;
  private final RecordingStore store;
  private final Set<StatementId> callsWithFolder = new HashSet<>();

  /**
   * For each finished recording, the number of signalling statements that have been written to its
   * metadata file.
   */
  private final Map<StatementId, Integer> writtenStatementCounts = new HashMap<>();

  CallRecorder(CallHost host, RecordingStore store) {
    this.host = host;
    this.store = store;
  }

  /** Writes the new audio and metadata of each call. The list must contain all tracked calls. */
  void write(List<TrackedCall> calls) {
    for (TrackedCall call : calls) {
      try {
        write(call);
      } catch (IOException e) {
        call.conversation().ifPresent(Conversation::stopRecording);
        reportFailure(e);
      }
    }
    Set<StatementId> ids = new HashSet<>(calls.stream().map(each -> each.id).toList());
    callsWithFolder.retainAll(ids);
    writtenStatementCounts.keySet().retainAll(ids);
  }

  private void write(TrackedCall call) throws IOException {
    // Check whether the call is finished before draining its buffers. In the opposite order, audio
    // that arrived between the two steps would be missing from the finished recording.
    boolean finished = call.isFinished();
    Optional<Conversation> conversation = call.conversation();
    if (conversation.isPresent() && !writtenStatementCounts.containsKey(call.id)) {
      writeStreams(call, conversation.get().drainUnwritten());
    }
    List<Statement> statements = call.statements();
    if (finished
        && call.stored().isPresent()
        && writtenStatementCounts.getOrDefault(call.id, 0) != statements.size()) {
      call.setStored(store.update(call.id, each -> each.asFinished(statements, call.endReason())));
      writtenStatementCounts.put(call.id, statements.size());
      host.onCallChanged();
    }
  }

  private void writeStreams(TrackedCall call, List<Conversation.UnwrittenBytes> unwritten)
      throws IOException {
    if (!unwritten.isEmpty() && callsWithFolder.add(call.id)) {
      store.create(new RecordingStore.Folder(call.id, call.otherParty, host.now()));
      host.setStorageWarning(Optional.empty());
    }
    for (Conversation.UnwrittenBytes each : unwritten) {
      store.append(call.id, each.stream().party(), each.bytes());
    }
    // If recording has stopped, there are no new bytes, so the stored metadata of the streams is
    // reused.
    List<StoredStream> streams =
        unwritten.isEmpty()
            ? call.stored().map(StoredCall::streams).orElse(List.of())
            : unwritten.stream().map(Conversation.UnwrittenBytes::stream).toList();
    StoredCall description = call.toStoredCall(streams);
    if (!streams.isEmpty() && !call.stored().equals(Optional.of(description))) {
      store.write(call.id, description);
      call.setStored(description);
    }
  }

  /**
   * Deletes the recordings whose agreed retention period has passed, unless an open incident needs
   * them.
   */
  void deleteExpired(List<TrackedCall> calls) {
    for (RecordingStore.Folder folder : store.folders().reversed()) {
      Instant began = folder.began();
      if (began.isAfter(host.now().minus(Duration.ofDays(1)))) {
        // No recording is deleted within its first day. The loop runs from oldest to newest, so all
        // remaining recordings are too recent as well.
        return;
      }
      try {
        Optional<StoredCall> stored = store.read(folder.call());
        Instant ended = began.plusMillis(stored.map(TrackedCall::durationMs).orElse(0L));
        List<String> incidents = stored.map(StoredCall::incidents).orElse(List.of());
        if (host.mayDeleteRecording(began, ended, incidents)) {
          store.delete(folder.call());
          calls.stream()
              .filter(each -> each.id.equals(folder.call()))
              .forEach(each -> each.setStored(null));
          host.onCallChanged();
        }
      } catch (IOException e) {
        reportFailure(e);
      }
    }
  }

  void reportFailure(IOException failure) {
    host.setStorageWarning(
        Optional.of(Sentence.of("voice.warning.storage", String.valueOf(failure.getMessage()))));
  }
}
