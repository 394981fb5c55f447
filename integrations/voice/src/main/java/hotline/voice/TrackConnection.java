package hotline.voice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.CallConnection;
import hotline.text.Sentence;
import hotline.voice.stream.OpusPacket;
import java.time.Duration;
import java.util.List;

/**
 * Connects one browser page to a participant's audio track in a call. This class is thread-safe.
 */
final class TrackConnection implements CallConnection {
  private static final long PACKET_NUMBER_MAX = 0xffff_ffffL;

  final ParticipantTrack participant;
  private final Conversation conversation;
  private final PlaybackBuffer playback;
  private volatile long nextSequence;

  TrackConnection(
      Conversation conversation,
      ParticipantTrack participant,
      PlaybackBuffer playback,
      long firstSequence) {
    this.conversation = conversation;
    this.participant = participant;
    this.playback = playback;
    nextSequence = firstSequence;
  }

  @Override
  public void send(long number, byte[] opus) {
    if (number < 0 || number > PACKET_NUMBER_MAX || !OpusPacket.isAllowed(opus)) {
      throw new RefusedException(RefusalCodes.MALFORMED, Sentence.of("voice.refused.packet"));
    }
    conversation.addSpeech(this, number, opus.clone());
  }

  @Override
  public void reportPlayed(int track, long played, long skipped) {
    conversation.addPlayedReport(this, track, played, skipped);
  }

  @Override
  public List<Packet> receive(Duration timeout) throws InterruptedException {
    List<Packet> packets = playback.readFrom(nextSequence, timeout);
    if (!packets.isEmpty()) {
      nextSequence = packets.getLast().sequence() + 1;
    }
    return packets.stream()
        .filter(each -> !each.own() || each.track() != participant.track)
        .toList();
  }

  @Override
  public Status status() {
    return conversation.statusOf(this);
  }

  @Override
  public void close() {
    conversation.disconnect(this);
  }
}
