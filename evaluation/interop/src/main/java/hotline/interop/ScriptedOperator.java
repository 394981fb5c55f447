package hotline.interop;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Works the peer through a shell command that reads one action from each line of its input. The
 * response to an action ends with the line {@code ok}, or with a line that begins {@code error}.
 */
final class ScriptedOperator implements PeerOperator {
  private static final int LINES_MAX = 10_000;
  private static final int QUOTED_ERROR_LENGTH_MAX = 300;

  /** Marks the end of the output. A real line contains no line feed. */
  private static final String END_OF_OUTPUT = "\n";

  private final String shellCommand;
  private final Duration timeout;
  private final List<String> alarms = new ArrayList<>();
  private RunningScript script;
  private String lastFinding = "";

  private record RunningScript(Process process, BlockingQueue<String> lines) {}

  private record ScriptResponse(boolean isOk, List<String> lines) {}

  ScriptedOperator(String shellCommand, Duration timeout) throws IOException {
    this.shellCommand = shellCommand;
    this.timeout = timeout;
    this.script = start(shellCommand);
  }

  private static RunningScript start(String shellCommand) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-c", shellCommand)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    RunningScript started = new RunningScript(process, new ArrayBlockingQueue<>(LINES_MAX));
    Thread.ofPlatform().daemon().name("output of the peer").start(() -> readOutput(started));
    return started;
  }

  private static void readOutput(RunningScript script) {
    try (BufferedReader reader = script.process().inputReader(StandardCharsets.UTF_8)) {
      String line = reader.readLine();
      while (line != null && script.lines().offer(line)) {
        line = reader.readLine();
      }
    } catch (IOException _) {
      // The script has been ended, which the marker below reports.
    }
    boolean _ = script.lines().offer(END_OF_OUTPUT);
  }

  @Override
  public boolean perform(String command, String instruction) throws IOException {
    return execute(command).isOk();
  }

  @Override
  public boolean confirms(String claim, Predicate<PeerScreen> check) throws IOException {
    PollingDeadline deadline = new PollingDeadline(timeout);
    do {
      if (check.test(new PeerScreen(execute("list").lines(), alarms, each -> lastFinding = each))) {
        return true;
      }
    } while (deadline.pause());
    return false;
  }

  @Override
  public String explainFailure() {
    return " " + lastFinding;
  }

  private ScriptResponse execute(String command) throws IOException {
    try {
      Writer input = script.process().outputWriter(StandardCharsets.UTF_8);
      input.write(command + "\n");
      input.flush();
    } catch (IOException e) {
      throw new IOException("The command of --script has ended.", e);
    }
    List<String> lines = new ArrayList<>();
    while (lines.size() < LINES_MAX && alarms.size() < LINES_MAX) {
      String line = nextLine(command);
      if (line.equals("ok") || line.startsWith("error")) {
        lastFinding =
            "The script printed " + PeerSession.quote(line, QUOTED_ERROR_LENGTH_MAX) + ".";
        return new ScriptResponse(line.equals("ok"), lines);
      }
      (line.startsWith("ALARM ") ? alarms : lines).add(line);
    }
    throw new IOException("The command of --script has printed more than " + LINES_MAX + " lines.");
  }

  private String nextLine(String command) throws IOException {
    String line;
    try {
      line = script.lines().poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("The test was interrupted.");
    }
    if (line == null) {
      throw new IOException("The script printed neither ok nor error after: " + command);
    }
    if (line.equals(END_OF_OUTPUT)) {
      throw new IOException("The command of --script has ended.");
    }
    return line;
  }

  @Override
  public void restart() throws IOException {
    close();
    script = start(shellCommand);
  }

  @Override
  public void close() {
    List<ProcessHandle> children = script.process().descendants().toList();
    children.forEach(ProcessHandle::destroyForcibly);
    // A shell exits when it has reaped its child, which has then released its port and its files.
    if (!children.isEmpty()) {
      awaitExit(Duration.ofSeconds(2));
    }
    script.process().destroyForcibly();
    awaitExit(timeout);
  }

  private void awaitExit(Duration limit) {
    try {
      boolean _ = script.process().waitFor(limit);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
