package hotline.voice.stream;

import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.EndReason;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the items of one stream in order, and tracks the resulting participants, duration and end
 * reason. The sender, the receiver and the offline verifier all apply these same rules.
 */
public final class StreamContents {
  /** The maximum number of people of one party who are on a call at the same time. */
  public static final int TRACKS_MAX = 4;

  /**
   * The maximum size of a stream. It is chosen so that both streams of a call fit into an
   * incident's evidence file, which is limited to 64 MiB.
   */
  public static final int STREAM_BYTES_MAX = 30 << 20;

  /** The maximum number of times that people of one party join one call. */
  private static final int JOINS_MAX = 32;

  private final String party;
  private final List<CallParticipant> participants = new ArrayList<>();

  /** For each track, the index of its current participant, or -1 if nobody uses the track. */
  private final int[] participantIndexByTrack = new int[TRACKS_MAX];

  private final long[] audioEndMsByTrack = new long[TRACKS_MAX];
  private long length;
  private long durationMs;
  private boolean recording = true;
  private @Nullable EndReason endReason;

  public StreamContents(String party) {
    this.party = party;
    Arrays.fill(participantIndexByTrack, -1);
  }

  /** Returns an independent copy, so that a batch can be validated without changing this object. */
  StreamContents copy() {
    StreamContents copy = new StreamContents(party);
    copy.participants.addAll(participants);
    System.arraycopy(participantIndexByTrack, 0, copy.participantIndexByTrack, 0, TRACKS_MAX);
    System.arraycopy(audioEndMsByTrack, 0, copy.audioEndMsByTrack, 0, TRACKS_MAX);
    copy.length = length;
    copy.durationMs = durationMs;
    copy.recording = recording;
    copy.endReason = endReason;
    return copy;
  }

  /**
   * Parses the name of an end reason. An unknown name is treated as a hang-up, and so is {@link
   * EndReason#OLDER_NODE}, which occurs only in stored calls.
   */
  public static EndReason parseEndReason(String word) {
    return Arrays.stream(EndReason.values())
        .filter(each -> each != EndReason.OLDER_NODE && each.word().equals(word))
        .findFirst()
        .orElse(EndReason.HUNG_UP);
  }

  /**
   * Validates the next item of the stream, and updates the participants, duration and end reason.
   */
  public void add(StreamItem item) throws InvalidStreamException {
    require(endReason == null, "an item follows the end of the stream");
    require(length + item.size() <= STREAM_BYTES_MAX, "the audio stream is too long");
    require(item.track() < TRACKS_MAX, "an item has an invalid track");
    switch (item.type()) {
      case StreamItem.AUDIO -> addAudio(item);
      case StreamItem.PRESENCE -> addPresence(item);
      case StreamItem.RECEIPT ->
          require(
              StreamSeal.decode(item.body()).isPresent(),
              "a receipt in the audio stream is malformed");
      case StreamItem.END ->
          endReason = parseEndReason(new String(item.body(), StandardCharsets.US_ASCII));
      case StreamItem.RECORDING -> recording &= Arrays.equals(item.body(), new byte[] {1});
      default -> {}
    }
    length += item.size();
    durationMs = Math.max(durationMs, item.timeMs());
  }

  private void addAudio(StreamItem item) throws InvalidStreamException {
    require(OpusPacket.isAllowed(item.body()), "a packet is not 20 ms of mono Opus");
    require(
        participantIndexByTrack[item.track()] >= 0,
        "a participant sends audio without having joined");
    require(item.timeMs() >= audioEndMsByTrack[item.track()], "the packets of a track overlap");
    audioEndMsByTrack[item.track()] = item.timeMs() + OpusPacket.DURATION_MS;
  }

  private void addPresence(StreamItem item) throws InvalidStreamException {
    int index = participantIndexByTrack[item.track()];
    if (item.body().length == 0) {
      require(index >= 0, "a participant leaves without having joined");
      CallParticipant person = participants.get(index);
      participants.set(
          index,
          new CallParticipant(
              party,
              person.track(),
              person.post(),
              person.officer(),
              person.role(),
              person.joinedMs(),
              item.timeMs()));
      participantIndexByTrack[item.track()] = -1;
      return;
    }
    String[] fields = new String(item.body(), StandardCharsets.UTF_8).split("\n", 3);
    require(index < 0 && fields.length == 3, "a join item is malformed, or its track is in use");
    require(allowsAnotherJoin(), "too many people have joined the call");
    participantIndexByTrack[item.track()] = participants.size();
    participants.add(
        new CallParticipant(
            party,
            item.track(),
            sanitise(fields[0]),
            sanitise(fields[2]),
            sanitise(fields[1]),
            item.timeMs(),
            null));
  }

  /**
   * Replaces the characters that could corrupt the display in a terminal or a browser (control
   * characters, line separators and direction overrides) with question marks.
   */
  private static String sanitise(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]", "?");
  }

  private static void require(boolean condition, String violation) throws InvalidStreamException {
    if (!condition) {
      throw new InvalidStreamException(violation);
    }
  }

  public boolean allowsAnotherJoin() {
    return participants.size() < JOINS_MAX;
  }

  public List<CallParticipant> participants() {
    return List.copyOf(participants);
  }

  /** Returns the tracks that contain audio. */
  public List<Integer> audioTracks() {
    return IntStream.range(0, TRACKS_MAX).filter(i -> audioEndMsByTrack[i] > 0).boxed().toList();
  }

  /**
   * Returns the time at which a track's audio ends so far, which is the earliest timestamp allowed
   * for its next packet.
   */
  public long audioEndMs(int track) {
    return audioEndMsByTrack[track];
  }

  public long length() {
    return length;
  }

  public long durationMs() {
    return durationMs;
  }

  /** Returns false once the party has stated that its node no longer records the call. */
  public boolean isRecording() {
    return recording;
  }

  /** Returns the reason in the stream's last item, or empty if the stream has not ended. */
  public Optional<EndReason> endReason() {
    return Optional.ofNullable(endReason);
  }
}
