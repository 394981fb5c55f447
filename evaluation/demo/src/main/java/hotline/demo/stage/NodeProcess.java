package hotline.demo.stage;

import hotline.cli.Main;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A node in a separate process. The node exits when its standard input closes, so it cannot outlive
 * this process, however this process ends.
 */
public final class NodeProcess implements Closeable {
  static final String READY_LINE_PREFIX = "ready ";
  private static final int STOP_TIMEOUT_S = 10;

  private final String party;
  private final Process process;
  private final URI address;

  private NodeProcess(String party, Process process, URI address) {
    this.party = party;
    this.process = process;
    this.address = address;
  }

  /**
   * Starts {@code hotline up} on a data folder that already has settings. The log is written next
   * to the folder.
   */
  public static NodeProcess start(String party, Path data) {
    return start(party, data, Main.class, "up", "--data", data.toString(), "--until-input-ends");
  }

  /** Starts a {@link DemoNode}, whose pages the guide page on the given port may frame. */
  public static NodeProcess startFramed(String party, Path data, int guidePort) {
    return start(party, data, DemoNode.class, data.toString(), Integer.toString(guidePort));
  }

  private static NodeProcess start(String party, Path data, Class<?> mainClass, String... args) {
    Path log = data.resolveSibling(party + ".log");
    List<String> command = ChildProgram.launchCommand(mainClass);
    command.addAll(List.of(args));
    try {
      Process process =
          new ProcessBuilder(command).redirectError(Redirect.to(log.toFile())).start();
      return awaitReady(party, process, log);
    } catch (IOException e) {
      throw new DemoException("Cannot start a node for %s: %s".formatted(party, e.getMessage()), e);
    }
  }

  private static NodeProcess awaitReady(String party, Process process, Path log)
      throws IOException {
    BufferedReader out =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith(READY_LINE_PREFIX)) {
        URI address = URI.create(line.substring(READY_LINE_PREFIX.length()).strip());
        // Discard further output, because a full pipe would block the node. Use a platform thread:
        // a virtual thread that reads a pipe would pin its carrier thread.
        var _ = Thread.ofPlatform().daemon().start(() -> out.lines().forEach(NodeProcess::discard));
        return new NodeProcess(party, process, address);
      }
    }
    process.destroyForcibly();
    throw new NodeStartException(party, log);
  }

  private static void discard(String line) {
    // The node also writes these lines to its own log.
  }

  /** Returns the address at which the node listens. */
  public URI address() {
    return address;
  }

  /** Asks the node to shut down, and kills it if it does not exit in time. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      if (!process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS);
      }
    } catch (IOException e) {
      process.destroyForcibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      process.destroyForcibly();
    }
  }

  @Override
  public String toString() {
    return party + " at " + address;
  }
}
