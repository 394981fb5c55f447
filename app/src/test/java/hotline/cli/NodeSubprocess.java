package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.client.LineClient;
import hotline.testkit.ChildJvmLauncher;
import hotline.testkit.TestClock;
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
 * A node in a separate process ({@code hotline up}) that a test can kill, restart and pause. Faults
 * must be injected from one thread, but any number of threads may call its API.
 */
public final class NodeSubprocess implements Closeable {
  final String party;
  final Path dataDirectory;
  private final ProcessSetup processSetup;
  private @Nullable Process process;
  private URI address;

  /** The current run and its client, which are replaced together. */
  private volatile NodeRun currentRun;

  /** Customises the environment in which the node's processes run. */
  public interface ProcessSetup {
    /** Leaves the process unchanged. */
    ProcessSetup UNCHANGED = (_, _) -> {};

    /** Configures a process before it is started. */
    void configure(ProcessBuilder process, Path dataDirectory) throws IOException;
  }

  /** One run of the node, with its number and an API client. */
  record NodeRun(int runNumber, LineClient api) {}

  public NodeSubprocess(String party, Path dataDirectory, int port, ProcessSetup processSetup) {
    TestClock.requireRealTime("A node in a process of its own");
    this.party = party;
    this.processSetup = processSetup;
    this.dataDirectory = dataDirectory;
    this.address = URI.create("http://127.0.0.1:" + port);
    this.currentRun = new NodeRun(-1, LineClient.create(address, Optional.empty()));
  }

  NodeRun currentRun() {
    return currentRun;
  }

  /** Starts the node and waits until it is ready. */
  public void start() throws IOException {
    ProcessBuilder builder =
        hotlineProcessBuilder("up", "--data", dataDirectory.toString(), "--until-input-ends");
    Path log = dataDirectory.resolveSibling(party + ".log");
    builder.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    processSetup.configure(builder, dataDirectory);
    Process started = builder.start();
    process = started;
    BufferedReader out =
        new BufferedReader(new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8));
    String ready = out.readLine();
    assertThat(ready).as("see %s: %s", log, Files.readString(log)).startsWith("ready ");
    // Discard further output, because a full pipe would block the node.
    var _ =
        Thread.ofPlatform()
            .daemon()
            .start(() -> out.lines().forEach(NodeSubprocess::discardOutputLine));
    address = URI.create(ready.substring("ready ".length()).strip());
    connect(currentRun.runNumber() + 1);
  }

  /** Replaces the API client, because the node may have dropped the existing connections. */
  void reconnect() throws IOException {
    connect(currentRun.runNumber());
  }

  private void connect(int runNumber) throws IOException {
    NodeRun before = currentRun;
    Optional<String> token =
        Optional.of(Files.readString(dataDirectory.resolve("api.token")).strip());
    currentRun = new NodeRun(runNumber, LineClient.create(address, token));
    before.api().close();
  }

  private static void discardOutputLine(String line) {
    // The output is not needed.
  }

  /** Returns a process, not yet started, that runs {@code hotline} with the given arguments. */
  public static ProcessBuilder hotlineProcessBuilder(String... args) throws IOException {
    return ChildJvmLauncher.createWithAotCache(
            512, _ -> true, _ -> List.of(Main.class.getName(), "rehearse"))
        .newProcessBuilder(Main.class, args);
  }

  /** Kills the process with SIGKILL. */
  void kill() throws InterruptedException {
    int _ = runningProcess().destroyForcibly().waitFor();
  }

  /** Shuts the node down cleanly by closing its standard input. */
  void stop() throws IOException, InterruptedException {
    runningProcess().getOutputStream().close();
    int _ = runningProcess().waitFor();
  }

  /** Sends SIGTERM, and returns the exit code. */
  int terminate() throws IOException, InterruptedException {
    sendSignal("TERM");
    return runningProcess().waitFor();
  }

  /** Sends SIGHUP, without waiting for the reload. */
  void requestReload() throws IOException, InterruptedException {
    sendSignal("HUP");
  }

  /** Returns the total size of the node's live heap objects. */
  long heapBytes() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                String.valueOf(runningProcess().pid()),
                "GC.class_histogram")
            .start();
    String all = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(all).isZero();
    // The last line has the number of objects and their bytes: "Total 123456 12345678".
    String[] total = all.substring(all.lastIndexOf("Total")).strip().split(" +", -1);
    return Long.parseLong(total[2]);
  }

  /** Freezes the process with SIGSTOP. */
  void pause() throws IOException, InterruptedException {
    sendSignal("STOP");
  }

  void resume() throws IOException, InterruptedException {
    sendSignal("CONT");
  }

  private void sendSignal(String signal) throws IOException, InterruptedException {
    Process kill =
        new ProcessBuilder("kill", "-" + signal, String.valueOf(runningProcess().pid())).start();
    assertThat(kill.waitFor()).isZero();
  }

  private Process runningProcess() {
    return Objects.requireNonNull(process);
  }

  @Override
  public void close() {
    currentRun.api().close();
    if (process != null) {
      try {
        int _ = process.destroyForcibly().waitFor();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
