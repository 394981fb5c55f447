package hotline.testkit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A stand-in for speech in tests of calls: eight short notes with pauses between them. Each note
 * has its own pitch, so it can be recognised after noise suppression and lossy coding, and its
 * delay can be measured. Samples are mono, and range from -1 to 1.
 */
public final class Melody {
  /** The rate of the samples that {@link #findNotes} analyses. */
  public static final int ANALYSIS_RATE_HZ = 8_000;

  public static final int NOTE_MS = 400;
  public static final int WAV_HEADER_BYTES = 44;

  /** The pitches, in the order in which they are played. None is a harmonic of another. */
  public static final List<Integer> PITCHES_HZ =
      List.of(500, 1_150, 700, 1_650, 850, 1_300, 600, 1_900);

  /**
   * A script that fetches the audio file at a URL, decodes it with the browser's own decoder, and
   * returns each channel in the encoding that {@link #decodeSamples} reads.
   */
  public static final String DECODE_AUDIO_SCRIPT =
      """
      async (url) => {
        const bytes = await (await fetch(url)).arrayBuffer();
        const audio = await new OfflineAudioContext(1, 1, 8000).decodeAudioData(bytes);
        return Array.from({ length: audio.numberOfChannels }, (_, channel) =>
          btoa(Array.from(new Uint8Array(audio.getChannelData(channel).buffer), (byte) => String.fromCharCode(byte)).join("")));
      }
      """;

  private static final int FILE_RATE_HZ = 48_000;
  private static final int PERIOD_MS = 700;
  private static final int FADE_MS = 5;
  private static final int WINDOW_MS = 20;
  private static final int STEP_MS = 2;
  private static final double AMPLITUDE_MIN = 0.005;

  /** The share of a window's energy that must be at one pitch. */
  private static final double PURITY_MIN = 0.5;

  /** Anything shorter is a click, not a note. */
  private static final int AUDIBLE_MS_MIN = 40;

  /**
   * A note that was found in a signal.
   *
   * @param audibleMs how long it sounded, not counting interruptions
   */
  public record Note(int pitchHz, int startMs, int audibleMs) {}

  private Melody() {}

  /** Writes a WAV file that contains the melody the given number of times. */
  public static Path writeWav(Path file, int repetitions) throws IOException {
    int periodSamples = FILE_RATE_HZ / 1_000 * PERIOD_MS;
    int count = repetitions * PITCHES_HZ.size() * periodSamples;
    ByteBuffer wav =
        ByteBuffer.allocate(WAV_HEADER_BYTES + 2 * count).order(ByteOrder.LITTLE_ENDIAN);
    wav.put("RIFF".getBytes(StandardCharsets.US_ASCII)).putInt(36 + 2 * count);
    wav.put("WAVEfmt ".getBytes(StandardCharsets.US_ASCII)).putInt(16);
    wav.putShort((short) 1).putShort((short) 1).putInt(FILE_RATE_HZ).putInt(2 * FILE_RATE_HZ);
    wav.putShort((short) 2).putShort((short) 16);
    wav.put("data".getBytes(StandardCharsets.US_ASCII)).putInt(2 * count);
    for (int i = 0; i < count; i++) {
      double ms = 1e3 * (i % periodSamples) / FILE_RATE_HZ;
      double envelope = Math.clamp(Math.min(ms, NOTE_MS - ms) / FADE_MS, 0, 1);
      int pitchHz = PITCHES_HZ.get(i / periodSamples % PITCHES_HZ.size());
      wav.putShort((short) (8_000 * envelope * Math.sin(2 * Math.PI * pitchHz * ms / 1e3)));
    }
    return Files.write(file, wav.array());
  }

  /** Decodes little-endian floats in Base64. */
  public static float[] decodeSamples(String base64) {
    var floats =
        ByteBuffer.wrap(Base64.getDecoder().decode(base64))
            .order(ByteOrder.LITTLE_ENDIAN)
            .asFloatBuffer();
    float[] samples = new float[floats.remaining()];
    floats.get(samples);
    return samples;
  }

  /** Returns the melody's notes that occur in a signal. An interrupted note counts once. */
  public static List<Note> findNotes(float[] samples) {
    int samplesPerMs = ANALYSIS_RATE_HZ / 1_000;
    List<Note> runs = new ArrayList<>();
    for (int ms = 0; (ms + WINDOW_MS) * samplesPerMs <= samples.length; ms += STEP_MS) {
      int pitchHz = dominantPitchHz(samples, ms * samplesPerMs, WINDOW_MS * samplesPerMs);
      if (pitchHz != 0) {
        append(runs, new Note(pitchHz, ms, STEP_MS));
      }
    }
    List<Note> notes = new ArrayList<>();
    runs.stream().filter(run -> run.audibleMs >= AUDIBLE_MS_MIN).forEach(run -> append(notes, run));
    return notes;
  }

  private static void append(List<Note> notes, Note next) {
    if (notes.isEmpty() || notes.getLast().pitchHz != next.pitchHz) {
      notes.add(next);
    } else {
      Note last = notes.removeLast();
      notes.add(new Note(last.pitchHz, last.startMs, last.audibleMs + next.audibleMs));
    }
  }

  /** Returns the pitch that fills a window, by Goertzel's algorithm, or 0 if there is none. */
  private static int dominantPitchHz(float[] samples, int start, int length) {
    double energy = 0;
    for (int i = start; i < start + length; i++) {
      energy += samples[i] * samples[i];
    }
    if (2 * energy / length < AMPLITUDE_MIN * AMPLITUDE_MIN) {
      return 0;
    }
    for (int pitchHz : PITCHES_HZ) {
      double coefficient = 2 * Math.cos(2 * Math.PI * pitchHz / ANALYSIS_RATE_HZ);
      double previous = 0;
      double beforePrevious = 0;
      for (int i = start; i < start + length; i++) {
        double current = samples[i] + coefficient * previous - beforePrevious;
        beforePrevious = previous;
        previous = current;
      }
      double power =
          previous * previous
              + beforePrevious * beforePrevious
              - coefficient * previous * beforePrevious;
      if (2 * power / length > PURITY_MIN * energy) {
        return pitchHz;
      }
    }
    return 0;
  }

  /** Returns whether a signal contains all notes of the melody in order, beginning with any. */
  public static boolean isIn(float[] samples) {
    int inOrder = 0;
    int previous = -1;
    for (Note note : findNotes(samples)) {
      int index = PITCHES_HZ.indexOf(note.pitchHz);
      inOrder = index == (previous + 1) % PITCHES_HZ.size() ? inOrder + 1 : 1;
      previous = index;
      if (inOrder == PITCHES_HZ.size()) {
        return true;
      }
    }
    return false;
  }
}
