package hotline.voice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.statement.StatementId;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.ShortBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the export of a recording as Ogg Opus. */
class OggExportTest {
  private static final int SAMPLE_RATE_HZ = 48_000;

  @TempDir Path folder;

  @Test
  void lateJoinersChannelBeginsWithSilenceAndContainsEveryPacket() throws IOException {
    TestLine line = new TestLine(folder);
    StatementId id = line.connect();
    line.north.join(id, "Ann");
    line.runSeconds(1);
    TestLine.Speaker bo = line.south.join(id, "Bo");
    line.run(Duration.ofMillis(600));
    line.hangUp(id);

    List<byte[]> packets = readOggPackets(line.north.switchboard.archive().exportAudio(id, 1));
    assertThat(new String(packets.get(1), StandardCharsets.UTF_8)).contains("south, track 0");
    int silence = packets.size() - 2 - bo.sentPacketCount;
    assertThat(silence).isBetween(50, 65);
    for (int i = 0; i < bo.sentPacketCount; i++) {
      assertThat(packets.get(2 + silence + i)).isEqualTo(TestLine.opusPacket(i));
    }
  }

  /**
   * Sends tones that {@code opusenc} has encoded through a call, and checks the exported recording
   * with {@code opusinfo} and {@code opusdec}.
   */
  @Test
  @LongTest
  @RealTime
  void opusToolsAcceptTheExportAndFindEachSpeakerOnAChannel() throws Exception {
    TestLine line = new TestLine(folder);
    StatementId id = line.connect();
    List<byte[]> low = encodeTone(440);
    List<byte[]> high = encodeTone(1_000);
    line.north.join(id, "Ann").packetSource = low::get;
    line.south.join(id, "Bo").packetSource = high::get;
    line.runSeconds(2);
    line.hangUp(id);

    Files.write(folder.resolve("one.opus"), line.south.switchboard.archive().exportAudio(id, 0));
    Files.write(
        folder.resolve("call.opus"), line.south.switchboard.archive().exportAudio(id, null));
    assertThat(runCommand("opusinfo one.opus")).contains("Channels: 1").doesNotContain("WARNING");
    assertThat(runCommand("opusinfo call.opus"))
        .contains("Channels: 2", "Playback length: 0m:02.")
        .doesNotContain("WARNING");
    runCommand("opusdec --quiet --no-dither --rate 48000 call.opus call.raw");
    ShortBuffer samples =
        ByteBuffer.wrap(Files.readAllBytes(folder.resolve("call.raw")))
            .order(ByteOrder.nativeOrder())
            .asShortBuffer();
    assertThat(measureFrequencyHz(samples, 0)).isBetween(435, 445);
    assertThat(measureFrequencyHz(samples, 1)).isBetween(995, 1_005);
  }

  /**
   * Measures the frequency of the tone in one channel of stereo samples, by counting its rising
   * zero crossings during one second.
   */
  private static int measureFrequencyHz(ShortBuffer samples, int channel) {
    int crossings = 0;
    for (int i = SAMPLE_RATE_HZ / 2; i < SAMPLE_RATE_HZ * 3 / 2; i++) {
      if (samples.get(2 * i + channel) < 0 && samples.get(2 * i + 2 + channel) >= 0) {
        crossings++;
      }
    }
    return crossings;
  }

  private List<byte[]> encodeTone(int frequencyHz) throws Exception {
    ByteBuffer pcm =
        ByteBuffer.allocate(3 * SAMPLE_RATE_HZ * Short.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; pcm.hasRemaining(); i++) {
      pcm.putShort((short) (12_000 * Math.sin(2 * Math.PI * frequencyHz * i / SAMPLE_RATE_HZ)));
    }
    Files.write(folder.resolve("tone.raw"), pcm.array());
    runCommand("opusenc --quiet --raw --raw-chan 1 --hard-cbr --bitrate 24 tone.raw tone.opus");
    List<byte[]> packets = readOggPackets(Files.readAllBytes(folder.resolve("tone.opus")));
    return packets.subList(2, packets.size());
  }

  private String runCommand(String command) throws Exception {
    Process process =
        new ProcessBuilder(command.split(" "))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  /** Splits an Ogg file into its packets (RFC 3533, section 6). */
  private static List<byte[]> readOggPackets(byte[] file) {
    List<byte[]> packets = new ArrayList<>();
    ByteArrayOutputStream packet = new ByteArrayOutputStream();
    for (int page = 0; page < file.length; ) {
      assertThat(new String(file, page, 4, StandardCharsets.US_ASCII)).isEqualTo("OggS");
      int segmentCount = file[page + 26] & 0xff;
      int position = page + 27 + segmentCount;
      for (int i = 0; i < segmentCount; i++) {
        int length = file[page + 27 + i] & 0xff;
        packet.write(file, position, length);
        position += length;
        if (length < 255) {
          packets.add(packet.toByteArray());
          packet.reset();
        }
      }
      page = position;
    }
    return packets;
  }
}
