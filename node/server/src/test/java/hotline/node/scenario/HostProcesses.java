package hotline.node.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Starts and controls the machines of a host, each as a {@link MachineProcess}. */
public final class HostProcesses implements AutoCloseable {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final Path folder;
  private final Map<String, Process> processesByMachine = new TreeMap<>();

  /** The lines of standard output of each process. */
  private final Map<String, BlockingQueue<String>> outputLinesByMachine = new ConcurrentHashMap<>();

  /** For each machine, a function that modifies its process before it starts. */
  private final Map<String, UnaryOperator<ProcessBuilder>> processCustomisers = new TreeMap<>();

  /**
   * Creates a controller for machines whose data folders are in {@code folder}. Each data folder is
   * named after its machine.
   */
  HostProcesses(Path folder) {
    this.folder = folder;
  }

  /** Makes a machine use a simulated disk from its next start on. */
  public void useSimulatedDisk(String machine, UnaryOperator<ProcessBuilder> diskInstaller) {
    processCustomisers.put(machine, diskInstaller);
  }

  /** Returns whether the machine is running. A paused machine counts as running. */
  boolean isRunning(String machine) {
    return processesByMachine.containsKey(machine);
  }

  /** Returns the name of any running machine. */
  String anyRunningMachine() {
    return processesByMachine.keySet().iterator().next();
  }

  /** Starts or restarts machines, and waits until they are ready. */
  public void start(String... machines) throws IOException, InterruptedException {
    for (String machine : machines) {
      launch(machine);
    }
    for (String machine : machines) {
      assertThat(readOutputLine(machine)).as("machine " + machine).isEqualTo("READY");
    }
  }

  private void launch(String machine) throws IOException {
    ProcessBuilder builder =
        KillableHost.childLauncher()
            .newProcessBuilder(MachineProcess.class, folder.resolve(machine).toString());
    builder.command().add(1, GroupNetwork.hostsFileOption(folder, machine));
    Process process = processCustomisers.getOrDefault(machine, each -> each).apply(builder).start();
    processesByMachine.put(machine, process);
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    outputLinesByMachine.put(machine, lines);
    Thread _ =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              try (BufferedReader out = process.inputReader(StandardCharsets.US_ASCII)) {
                out.lines().forEach(lines::add);
              } catch (IOException | UncheckedIOException e) {
                // The process has exited. The line "GONE" below reports this to the test.
              }
              lines.add("GONE");
            });
  }

  private String readOutputLine(String machine) throws IOException, InterruptedException {
    BlockingQueue<String> lines = Objects.requireNonNull(outputLinesByMachine.get(machine));
    String line = lines.poll(RESPONSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    if (line == null) {
      throw new AssertionError("Machine " + machine + " is silent.\n" + dumpThreads(machine));
    }
    return line;
  }

  /** Returns each thread's stack and processor time, which tell a deadlock from a slow machine. */
  private String dumpThreads(String machine) throws IOException, InterruptedException {
    Path dump = folder.resolve(machine + "-threads.txt");
    Process jcmd =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                String.valueOf(Objects.requireNonNull(processesByMachine.get(machine)).pid()),
                "Thread.print")
            .redirectErrorStream(true)
            .redirectOutput(dump.toFile())
            .start();
    if (!jcmd.waitFor(RESPONSE_TIMEOUT)) {
      jcmd.destroyForcibly();
    }
    return Files.readString(dump);
  }

  /** Sends a command to a {@link MachineProcess} and returns its result. */
  String executeCommand(String machine, String command) throws IOException, InterruptedException {
    Process process = Objects.requireNonNull(processesByMachine.get(machine));
    process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
    process.getOutputStream().flush();
    String answer = readOutputLine(machine);
    assertThat(answer).as(command).startsWith("DONE ");
    return answer.substring("DONE ".length());
  }

  /**
   * Sends a STOP from the named machine, which must be the one that serves the officers, and
   * returns the STOP's id.
   */
  public String sendStop(String machine) throws IOException, InterruptedException {
    return executeCommand(machine, "stop");
  }

  /**
   * Waits until the API of the named machine, which must be the one that serves the officers,
   * returns all messages with the given ids.
   */
  public void awaitMessagesShown(String machine, List<String> messageIds) throws Exception {
    for (String each : messageIds) {
      Await.atMost(RESPONSE_TIMEOUT)
          .pollingEvery(POLL_INTERVAL)
          .until(
              () -> executeCommand(machine, "sees " + each).equals("true"),
              machine + " sees " + each);
    }
  }

  /** Kills a machine's process forcibly, without a clean shutdown. */
  public void kill(String machine) {
    Process process = Objects.requireNonNull(processesByMachine.remove(machine));
    process.destroyForcibly().onExit().join();
  }

  /**
   * Suspends or resumes a machine's process. The other machines receive nothing from it while it is
   * suspended.
   */
  public void setPaused(String machine, boolean paused) throws IOException, InterruptedException {
    setPaused(Objects.requireNonNull(processesByMachine.get(machine)), paused);
  }

  /** Suspends or resumes a process with SIGSTOP or SIGCONT. */
  public static void setPaused(Process process, boolean paused)
      throws IOException, InterruptedException {
    int status =
        new ProcessBuilder("kill", paused ? "-STOP" : "-CONT", String.valueOf(process.pid()))
            .start()
            .waitFor();
    if (status != 0) {
      throw new AssertionError("cannot send a signal to " + process);
    }
  }

  @Override
  public void close() {
    processesByMachine.values().forEach(each -> each.destroyForcibly().onExit().join());
  }
}
