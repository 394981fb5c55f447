package hotline.demo.stage;

import hotline.cli.Main;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Runs {@code hotline} in a child process, as a user would run it alongside the demo. */
public final class ChildProgram {
  private ChildProgram() {}

  /** The exit code and the combined standard output and error of a child process. */
  public record ProcessResult(int exitCode, String output) {
    /** Returns the result of a verifying command in one word. */
    public String describeVerdict() {
      return exitCode == 0 ? "valid" : "FAILS";
    }
  }

  /**
   * JVM flags for a process that runs for about a minute, too briefly to benefit from the
   * optimising compiler. The default young generation of a small machine would fill too often.
   */
  private static final List<String> SHORT_LIVED_JVM_FLAGS =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmn128m");

  /**
   * Returns the command that starts {@code mainClass} with this process's JVM, class path and AOT
   * cache. The caller appends the arguments.
   */
  public static List<String> launchCommand(Class<?> mainClass) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // ProcessHandle returns no arguments if the command line is longer than 4 KiB.
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(argument -> argument.startsWith("-XX:AOTCache=") || argument.startsWith("-Xlog:"))
        .forEach(command::add);
    command.addAll(SHORT_LIVED_JVM_FLAGS);
    command.addAll(
        List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
    String path = toAbsoluteClassPath(System.getProperty("java.class.path"));
    command.addAll(List.of("-cp", path, mainClass.getName()));
    return command;
  }

  /** Makes every entry of a class path absolute, so that it works in any working directory. */
  private static String toAbsoluteClassPath(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator, -1))
        .map(part -> Path.of(part).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Runs {@code hotline} and waits for it to exit. */
  public static ProcessResult run(String... args) {
    return runIn(Path.of(""), List.of(args));
  }

  /**
   * Runs {@code hotline} in a folder, without any {@code HOTLINE_} environment variables, and waits
   * for it to exit.
   */
  public static ProcessResult runIn(Path folder, List<String> args) {
    List<String> command = launchCommand(Main.class);
    command.addAll(args);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .directory(folder.toAbsolutePath().toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("HOTLINE_"));
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new ProcessResult(process.waitFor(), output);
    } catch (IOException e) {
      throw new DemoException("Cannot start a child process: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("The demo was interrupted.", e);
    }
  }
}
