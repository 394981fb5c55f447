package hotline.bench;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs South's node in a separate process, with the JVM options of this one. The process watches
 * for alarms as a screen does, reports the time at which each appears, and answers it.
 */
final class AlarmReceiverProcess implements AutoCloseable {
  private static final String READY_LINE = "ready";
  private static final String ALARM_LINE_PREFIX = "alarm ";

  private final Process process;
  private final BlockingQueue<String> outputLines = new LinkedBlockingQueue<>();

  /**
   * Stops South's node in this process and starts it in a child process. Returns when the node is
   * running.
   */
  AlarmReceiverProcess(LoopbackLine line, Path folder, boolean tls)
      throws IOException, InterruptedException {
    line.stopNode(LoopbackLine.SOUTH);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(
        List.of(
            "-cp",
            System.getProperty("java.class.path"),
            AlarmReceiverProcess.class.getName(),
            folder.toString(),
            "" + tls,
            "" + line.northAddress().getPort(),
            "" + line.address(LoopbackLine.SOUTH).getPort()));
    process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Thread _ =
        Thread.ofPlatform()
            .daemon()
            .start(() ->
                process
                    .inputReader()
                    .lines()
                    .filter(each -> each.equals(READY_LINE) || each.startsWith(ALARM_LINE_PREFIX))
                    .forEach(outputLines::add));
    String _ = awaitOutputLine();
  }

  /** Waits for the next alarm at South, and returns the wall-clock time at which it appeared. */
  Instant awaitAlarm() throws InterruptedException {
    return Instant.parse(awaitOutputLine().substring(ALARM_LINE_PREFIX.length()));
  }

  private String awaitOutputLine() throws InterruptedException {
    String report = outputLines.poll(60, TimeUnit.SECONDS);
    if (report == null) {
      close();
      throw new IllegalStateException("South has reported nothing for 60 s");
    }
    return report;
  }

  /**
   * Runs the child process: {@code AlarmReceiverProcess FOLDER TLS NORTH_PORT SOUTH_PORT}. It exits
   * with its parent.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
    var _ = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
    LoopbackLine line =
        LoopbackLine.attach(
            Path.of(args[0]),
            Boolean.parseBoolean(args[1]),
            Integer.parseInt(args[2]),
            Integer.parseInt(args[3]));
    line.startNode(LoopbackLine.SOUTH);
    LineApi south = line.node(LoopbackLine.SOUTH).api();
    System.out.println(READY_LINE);
    Set<String> answered = new HashSet<>();
    long seen = 0;
    while (true) {
      seen = south.awaitChange(seen, 100);
      for (MessagingViews.Message alarm : south.messages().alarms()) {
        if (answered.add(alarm.id())) {
          System.out.println(ALARM_LINE_PREFIX + Instant.now());
          LoopbackLine.requireDone(
              south.submit(new MessageRequest.Answer(alarm.id(), AnswerWord.WILCO, null)));
        }
      }
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
