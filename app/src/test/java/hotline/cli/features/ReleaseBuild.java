package hotline.cli.features;

import hotline.cli.Cli.CommandResult;
import hotline.testkit.Await;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * A release of Hotline, given by its {@code hotline.jar}. Each node runs in its own process. The
 * commands run in a separate class loader, which is much faster than a process for each.
 */
final class ReleaseBuild implements Build, Closeable {
  private final Path jar;
  private final URLClassLoader classLoader;

  ReleaseBuild(Path jar) throws IOException {
    this.jar = jar.toAbsolutePath();
    classLoader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
  }

  @Override
  public CommandResult run(List<String> arguments) throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    thread.setContextClassLoader(classLoader);
    try {
      Object args = arguments.toArray(String[]::new);
      Method factory =
          classLoader
              .loadClass("hotline.cli.Main")
              .getDeclaredMethod("commandLine", String[].class);
      factory.setAccessible(true);
      Object line = factory.invoke(null, args);
      StringWriter out = new StringWriter();
      StringWriter err = new StringWriter();
      line.getClass().getMethod("setOut", PrintWriter.class).invoke(line, new PrintWriter(out));
      line.getClass().getMethod("setErr", PrintWriter.class).invoke(line, new PrintWriter(err));
      Object code = line.getClass().getMethod("execute", String[].class).invoke(line, args);
      return new CommandResult((Integer) code, out.toString(), err.toString());
    } catch (ReflectiveOperationException e) {
      throw new IOException("cannot run the command line of " + jar, e);
    } finally {
      thread.setContextClassLoader(previous);
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws IOException with the node's output, if the node refuses to start
   */
  @Override
  public Closeable startNode(Path data) throws IOException {
    return startServer(data, "up");
  }

  /** Starts a command that runs a node on a data folder, and returns when it accepts requests. */
  Closeable startServer(Path data, String... arguments) throws IOException {
    Path log = Path.of(data + ".log");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", jar.toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--until-input-ends", "--data", data.toString()));
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Await.atMost(Duration.ofMinutes(3))
        .pollingEvery(Duration.ofMillis(50))
        .until(
            () ->
                !process.isAlive()
                    || Files.readString(log).lines().anyMatch(each -> each.startsWith("ready ")),
            "the start of the node in " + data);
    if (!process.isAlive()) {
      throw new IOException(Files.readString(log));
    }
    return () -> {
      process.getOutputStream().close();
      var _ = process.onExit().join();
    };
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public void close() throws IOException {
    classLoader.close();
  }
}
