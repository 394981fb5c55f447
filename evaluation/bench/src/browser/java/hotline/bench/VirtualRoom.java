package hotline.bench;

import hotline.testkit.Melody;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A private PulseAudio server in which two parties' microphones and loudspeakers are channels of
 * one device. Recording that device gives mouth and ear on one clock, so the measured delay
 * includes the browsers' capture, echo cancellation and playback.
 */
final class VirtualRoom implements AutoCloseable {
  /** The channel of North's microphone. */
  static final int MOUTH = 0;

  /** The channel of South's loudspeaker. */
  static final int EAR = 1;

  private static final int CHANNELS = 4;
  private static final String CHANNEL_MAP = "aux0,aux1,aux2,aux3";

  private final Path folder;
  private final List<Process> processes = new ArrayList<>();

  VirtualRoom(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    Path socket = folder.resolve("socket");
    Path script =
        Files.write(
            folder.resolve("room.pa"),
            List.of(
                "load-module module-null-sink sink_name=room rate=48000 channels=4 channel_map="
                    + CHANNEL_MAP,
                sink("mouth", MOUTH),
                source("north_microphone", MOUTH),
                sink("south_loudspeaker", EAR),
                sink("north_loudspeaker", 2),
                source("south_microphone", 3),
                "load-module module-native-protocol-unix auth-anonymous=1 socket=" + socket));
    start(command("pulseaudio", "-n", "--daemonize=no", "--exit-idle-time=-1", "-F", script));
    LoopbackLine.await(() -> Files.exists(socket));
  }

  private static String sink(String name, int channel) {
    return "load-module module-remap-sink master=room sink_name=" + name + remapping(channel);
  }

  private static String source(String name, int channel) {
    return "load-module module-remap-source master=room.monitor source_name="
        + name
        + remapping(channel);
  }

  private static String remapping(int channel) {
    return " channels=1 channel_map=mono remix=no master_channel_map=aux" + channel;
  }

  /** Returns the environment in which a program uses a party's microphone and loudspeaker. */
  Map<String, String> environmentOf(String party) {
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.put("PULSE_SERVER", "unix:" + folder.resolve("socket"));
    environment.put("PULSE_SOURCE", party + "_microphone");
    environment.put("PULSE_SINK", party + "_loudspeaker");
    return environment;
  }

  private ProcessBuilder command(Object... words) {
    ProcessBuilder builder =
        new ProcessBuilder(List.of(words).stream().map(Object::toString).toList())
            .redirectError(Redirect.DISCARD)
            .redirectOutput(Redirect.DISCARD);
    builder.environment().put("PULSE_SERVER", "unix:" + folder.resolve("socket"));
    for (String name : List.of("PULSE_RUNTIME_PATH", "PULSE_STATE_PATH", "XDG_CONFIG_HOME")) {
      builder.environment().put(name, folder.toString());
    }
    return builder;
  }

  private Process start(ProcessBuilder builder) throws IOException {
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  /** Starts recording the room. */
  Process startRecording() throws IOException {
    return start(
        command(
                "parec",
                "--device=room.monitor",
                "--format=float32le",
                "--rate=" + Melody.ANALYSIS_RATE_HZ,
                "--channels=" + CHANNELS,
                "--channel-map=" + CHANNEL_MAP,
                "--latency-msec=100")
            .redirectOutput(folder.resolve("room.raw").toFile()));
  }

  /** Starts playing a sound file into North's microphone. */
  Process speak(Path wav) throws IOException {
    return start(command("paplay", "--device=mouth", "--latency-msec=200", wav));
  }

  /** Returns how much has been recorded so far. */
  long recordedMs() throws IOException {
    long frames = Files.size(folder.resolve("room.raw")) / Float.BYTES / CHANNELS;
    return frames * 1_000 / Melody.ANALYSIS_RATE_HZ;
  }

  float[] readChannel(int channel) throws IOException {
    FloatBuffer all =
        ByteBuffer.wrap(Files.readAllBytes(folder.resolve("room.raw")))
            .order(ByteOrder.LITTLE_ENDIAN)
            .asFloatBuffer();
    float[] samples = new float[all.remaining() / CHANNELS];
    for (int i = 0; i < samples.length; i++) {
      samples[i] = all.get(i * CHANNELS + channel);
    }
    return samples;
  }

  @Override
  public void close() {
    for (Process process : processes.reversed()) {
      process.destroyForcibly().onExit().join();
    }
  }
}
