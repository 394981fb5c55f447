package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.client.LineClient;
import hotline.testkit.ChildJava;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node as a process of its own ({@code hotline up}), which can be killed and started again, and
 * paused. The faults come from one thread, the calls from many.
 */
public final class RealNode implements Closeable {
  final String party;
  final Path data;
  private final World world;
  private @Nullable Process process;
  private URI address;

  /** Which start this is, and how it is asked: replaced as a whole. */
  private volatile Life life;

  /** What its processes run on. */
  public interface World {
    /** Nothing but this machine. */
    World PLAIN = (_, _) -> {};

    /** Puts a process under it that is not started. */
    void under(ProcessBuilder process, Path data) throws IOException;
  }

  /** One start of it. */
  record Life(int run, LineClient api) {}

  public RealNode(String party, Path data, int port, World world) {
    this.party = party;
    this.world = world;
    this.data = data;
    this.address = URI.create("http://127.0.0.1:" + port);
    this.life = new Life(-1, LineClient.of(address, Optional.empty()));
  }

  Life life() {
    return life;
  }

  /** Starts it and waits until it answers. */
  public void start() throws IOException {
    ProcessBuilder builder = hotline("up", "--data", data.toString(), "--until-input-ends");
    Path log = data.resolveSibling(party + ".log");
    builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    world.under(builder, data);
    Process started = builder.start();
    process = started;
    BufferedReader out =
        new BufferedReader(new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8));
    String ready = out.readLine();
    assertThat(ready).as("see %s: %s", log, Files.readString(log)).startsWith("ready ");
    // What else it prints is nobody's here, but a full pipe would stop it.
    var _ = Thread.ofPlatform().daemon().start(() -> out.lines().forEach(RealNode::leave));
    address = URI.create(ready.substring("ready ".length()).strip());
    connect(life.run() + 1);
  }

  /** From now on by new connections; of old ones nobody knows whether the node still has them. */
  void connectAgain() throws IOException {
    connect(life.run());
  }

  private void connect(int run) throws IOException {
    Life before = life;
    Optional<String> token = Optional.of(Files.readString(data.resolve("api.token")).strip());
    life = new Life(run, LineClient.of(address, token));
    before.api().close();
  }

  private static void leave(String line) {
    // Nobody asked.
  }

  /** {@code hotline} with these words, as a process that is not started. */
  public static ProcessBuilder hotline(String... words) throws IOException {
    return ChildJava.trained(512, _ -> true, _ -> List.of(Main.class.getName(), "rehearse"))
        .process(Main.class, words);
  }

  /** Without warning. */
  void kill() throws InterruptedException {
    int _ = running().destroyForcibly().waitFor();
  }

  /** In order: its input ends. */
  void stop() throws IOException, InterruptedException {
    running().getOutputStream().close();
    int _ = running().waitFor();
  }

  /** By SIGTERM; its exit code. */
  int terminate() throws IOException, InterruptedException {
    signal("TERM");
    return running().waitFor();
  }

  /** By SIGHUP; returns before it is done. */
  void reload() throws IOException, InterruptedException {
    signal("HUP");
  }

  /** What the objects that it still uses take. */
  long heapBytes() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                String.valueOf(running().pid()),
                "GC.class_histogram")
            .start();
    String all = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(all).isZero();
    // "Total       123456       12345678": how many, and their bytes.
    String[] total = all.substring(all.lastIndexOf("Total")).strip().split(" +", -1);
    return Long.parseLong(total[2]);
  }

  /** It stands still, and does not know it. */
  void pause() throws IOException, InterruptedException {
    signal("STOP");
  }

  void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  private void signal(String signal) throws IOException, InterruptedException {
    Process kill =
        new ProcessBuilder("kill", "-" + signal, String.valueOf(running().pid())).start();
    assertThat(kill.waitFor()).isZero();
  }

  private Process running() {
    return Objects.requireNonNull(process);
  }

  @Override
  public void close() {
    life.api().close();
    if (process != null) {
      try {
        int _ = process.destroyForcibly().waitFor();
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
