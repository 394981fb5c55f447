package hotline.voice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.CallViews.CallChannel;
import hotline.api.view.CallViews.CallReception;
import hotline.api.view.CallViews.CallRecording;
import hotline.api.view.CallViews.VoiceCall;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import hotline.voice.recording.CallProof;
import hotline.voice.recording.CallSignals;
import hotline.voice.recording.OggOpusWriter;
import hotline.voice.recording.ReceptionAnalysis;
import hotline.voice.recording.RecordingStore;
import hotline.voice.recording.SealedStream;
import hotline.voice.recording.StoredCall;
import hotline.voice.stream.InvalidStreamException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds this party's current and past calls, and exports their recordings. The caller must check
 * the user's rights. This class is thread-safe.
 */
public final class CallArchive {
  /** How many of the newest recordings are examined at startup for an interrupted call. */
  private static final int RECORDINGS_CHECKED_AT_STARTUP_MAX = 20;

  private static final int CACHED_RECEPTIONS_MAX = 512;

  private final CallHost host;
  private final RecordingStore store;
  private final CallRegistry registry;

  /** The analyses of finished recordings, oldest first. The map is its own lock. */
  private final SequencedMap<StoredCall, List<CallReception>> receptions = new LinkedHashMap<>();

  /** Admits one analysis at a time, because it holds a whole recording in memory. */
  private final Object analysisLock = new Object();

  CallArchive(CallHost host, RecordingStore store, CallRegistry registry) {
    this.host = host;
    this.store = store;
    this.registry = registry;
  }

  /**
   * Loads the list of recordings from the disk, and registers the calls whose recording was
   * interrupted by a restart.
   */
  void load() throws IOException {
    store.load();
    for (RecordingStore.Folder each :
        store.folders().stream().limit(RECORDINGS_CHECKED_AT_STARTUP_MAX).toList().reversed()) {
      Optional<StoredCall> stored = readIfIntact(each.call());
      if (stored.isPresent() && !stored.get().finished()) {
        toTrackedCall(stored.get().decodeStatements())
            .ifPresent(call -> registry.addIfAbsent(call).restore(stored.get()));
      }
    }
    for (TrackedCall call : registry.calls()) {
      readIfIntact(call.id).ifPresent(call::restore);
    }
  }

  boolean hasRecordings() {
    return !store.folders().isEmpty();
  }

  /**
   * Reads a call's stored metadata. If the file is damaged, raises a warning and returns empty, so
   * that the call is shown without a recording.
   */
  private Optional<StoredCall> readIfIntact(StatementId id) {
    try {
      return store.read(id);
    } catch (IOException e) {
      host.setStorageWarning(
          Optional.of(Sentence.of("voice.warning.storage", String.valueOf(e.getMessage()))));
      return Optional.empty();
    }
  }

  private Optional<TrackedCall> toTrackedCall(List<Statement> statements) {
    return CallSignals.of(statements)
        .filter(each -> each.involves(host.identity().party()))
        .map(each -> new TrackedCall(host, each, false));
  }

  /**
   * Finds a call by its id. The calls in memory are searched first, then the recordings, and then
   * the node's messages.
   */
  public Optional<VoiceCall> find(StatementId id) {
    return registry
        .find(id)
        .or(() -> findRecorded(id))
        .or(() -> toTrackedCall(host.findMessageWithReplies(id)))
        .map(TrackedCall::toView);
  }

  private Optional<TrackedCall> findRecorded(StatementId id) {
    Optional<StoredCall> stored = readIfIntact(id);
    Optional<TrackedCall> call = stored.flatMap(each -> toTrackedCall(each.decodeStatements()));
    call.ifPresent(each -> each.restore(stored.orElseThrow()));
    return call;
  }

  /** Returns the calls that are in memory or have a recording, newest first. */
  public List<VoiceCall> latest(int limit) {
    return Stream.concat(
            registry.calls().stream().map(each -> each.id),
            store.folders().stream().limit(limit).map(RecordingStore.Folder::call))
        .distinct()
        .flatMap(id -> find(id).stream())
        .sorted(Comparator.comparing(VoiceCall::rang).reversed())
        .limit(limit)
        .toList();
  }

  /**
   * Returns how each party's speech was received, or an empty list if the call has no finished and
   * intact recording.
   */
  public List<CallReception> reception(StatementId id) {
    StoredCall stored = readIfIntact(id).filter(StoredCall::finished).orElse(null);
    if (stored == null) {
      return List.of();
    }
    List<CallReception> known = findReception(stored);
    if (known != null) {
      return known;
    }
    synchronized (analysisLock) {
      List<CallReception> result = findReception(stored);
      try {
        result = result != null ? result : analyse(stored, store.readStreams(id, stored));
      } catch (IOException e) {
        // Playing or exporting the recording reports the damage, so no speech is heard unmarked.
        return List.of();
      }
      synchronized (receptions) {
        receptions.put(stored, result);
        if (receptions.size() > CACHED_RECEPTIONS_MAX) {
          receptions.pollFirstEntry();
        }
      }
      return result;
    }
  }

  private @Nullable List<CallReception> findReception(StoredCall stored) {
    synchronized (receptions) {
      return receptions.get(stored);
    }
  }

  private static List<CallReception> analyse(StoredCall stored, List<SealedStream> streams)
      throws IOException {
    try {
      return ReceptionAnalysis.of(
          CallSignals.of(stored.decodeStatements())
              .orElseThrow(() -> new IOException("the recording has no ring message")),
          streams);
    } catch (InvalidStreamException e) {
      throw new IOException("an audio stream is damaged", e);
    }
  }

  /**
   * Returns a call's proof file, which contains its signed messages and audio streams.
   *
   * @throws RefusedException if the call has no finished recording
   */
  public byte[] exportProof(StatementId id) throws IOException {
    StoredCall stored = requireFinishedRecording(id);
    // Sort the streams by party, so that both parties export the same bytes.
    List<SealedStream> streams =
        store.readStreams(id, stored).stream()
            .sorted(Comparator.comparing(each -> each.signer().party()))
            .toList();
    return new CallProof(stored.decodeStatements(), streams).encode();
  }

  /**
   * Returns a recording in Ogg Opus format, with a chapter for each passage that the listener did
   * not confirm in time.
   *
   * @param channel the index of one channel, or null for all
   * @throws RefusedException if the call has no finished recording, or no such channel
   */
  public byte[] exportAudio(StatementId id, @Nullable Integer channel) throws IOException {
    StoredCall stored = requireFinishedRecording(id);
    List<SealedStream> streams = store.readStreams(id, stored);
    List<CallChannel> channels =
        find(id).map(VoiceCall::recording).map(CallRecording::channels).orElse(List.of());
    if (channels.isEmpty() || (channel != null && (channel < 0 || channel >= channels.size()))) {
      throw new RefusedException(RefusalCodes.NO_RECORDING, Sentence.of("voice.refused.no-audio"));
    }
    List<List<byte[]>> packets = new ArrayList<>();
    List<String> comments = new ArrayList<>(List.of("TITLE=Hotline call " + id));
    for (CallChannel each : channel == null ? channels : List.of(channels.get(channel))) {
      byte[] stream =
          streams.stream()
              .filter(candidate -> candidate.signer().party().equals(each.party()))
              .findFirst()
              .orElseThrow()
              .bytes();
      comments.add("CHANNEL%d=%s, track %d".formatted(packets.size(), each.party(), each.track()));
      try {
        packets.add(OggOpusWriter.readTrack(stream, each.track()));
      } catch (InvalidStreamException e) {
        throw new IOException("the audio stream of " + each.party() + " is damaged", e);
      }
    }
    comments.addAll(
        chapters(analyse(stored, streams), channel == null ? null : channels.get(channel).party()));
    return OggOpusWriter.write(packets, comments);
  }

  /** Returns the comments that define the chapters of one speaker, or of both if it is null. */
  private static List<String> chapters(List<CallReception> receptions, @Nullable String speaker) {
    record Chapter(long startMs, String name) {}
    List<Chapter> chapters =
        receptions.stream()
            .filter(each -> speaker == null || each.speaker().equals(speaker))
            .flatMap(each ->
                each.doubtful().stream()
                    .map(passage ->
                        new Chapter(passage.fromMs(), ReceptionAnalysis.describe(each, passage))))
            .sorted(Comparator.comparingLong(Chapter::startMs))
            .toList();
    List<String> comments = new ArrayList<>();
    for (int i = 0; i < chapters.size(); i++) {
      Duration start = Duration.ofMillis(chapters.get(i).startMs());
      comments.add(
          String.format(
              Locale.ROOT,
              "CHAPTER%03d=%02d:%02d:%02d.%03d",
              i,
              start.toHours(),
              start.toMinutesPart(),
              start.toSecondsPart(),
              start.toMillisPart()));
      comments.add(String.format(Locale.ROOT, "CHAPTER%03dNAME=%s", i, chapters.get(i).name()));
    }
    return comments;
  }

  /**
   * Attaches a call to an incident, and returns false if it was already attached. While a call is
   * attached to any incident, its proof file does not change.
   *
   * @throws RefusedException if the call has no finished recording
   */
  public boolean addIncident(StatementId id, String incident) throws IOException {
    boolean isNew = !requireFinishedRecording(id).incidents().contains(incident);
    updateIncidents(
        id, all -> Stream.concat(all.stream(), Stream.of(incident)).distinct().toList());
    return isNew;
  }

  /** Detaches a call from an incident. */
  public void removeIncident(StatementId id, String incident) throws IOException {
    updateIncidents(id, all -> all.stream().filter(each -> !each.equals(incident)).toList());
  }

  private void updateIncidents(StatementId id, UnaryOperator<List<String>> change)
      throws IOException {
    StoredCall updated =
        store.update(id, each -> each.withIncidents(change.apply(each.incidents())));
    registry.find(id).ifPresent(call -> call.setStored(updated));
    host.onCallChanged();
  }

  private StoredCall requireFinishedRecording(StatementId id) throws IOException {
    return store
        .read(id)
        .filter(StoredCall::finished)
        .orElseThrow(() ->
            new RefusedException(
                RefusalCodes.NO_RECORDING, Sentence.of("voice.refused.no-recording")));
  }
}
