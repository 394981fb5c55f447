package hotline.voice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.CallConnection;
import hotline.text.Sentence;
import hotline.voice.stream.OpusPacket;
import java.time.Duration;
import java.util.List;

/**
 * Connects one browser page to a participant's {@link Seat} in a call. This class is thread-safe.
 */
final class SeatConnection implements CallConnection {
  private static final long PACKET_NUMBER_MAX = 0xffff_ffffL;

  final Seat seat;
  private final Conversation conversation;
  private final PlaybackBuffer playback;
  private volatile long nextSequence;

  SeatConnection(
      Conversation conversation, Seat seat, PlaybackBuffer playback, long firstSequence) {
    this.conversation = conversation;
    this.seat = seat;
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
    return packets.stream().filter(each -> !each.own() || each.track() != seat.track).toList();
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
