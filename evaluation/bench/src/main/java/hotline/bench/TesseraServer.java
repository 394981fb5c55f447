package hotline.bench;

import hotline.record.note.NoteSigner;
import hotline.record.note.VerifierKey;
import hotline.record.signature.SigningKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.stream.Stream;

/**
 * Runs the Tessera transparency log server on loopback with POSIX storage, for comparison with
 * Hotline. It can also run Tessera's load generator, {@code hammer}.
 */
final class TesseraServer implements AutoCloseable {
  private static final String GO_MODULE_PREFIX = "github.com/transparency-dev/tessera/";

  final int port = LoopbackLine.freePort();
  private final Path programFolder;
  private final Path checkpointFile;
  private final VerifierKey verifierKey;
  private final Process server;

  /**
   * Starts a new Tessera log in {@code folder}. Any missing Tessera executable is first installed
   * into {@code programFolder} with Go.
   */
  TesseraServer(Path programFolder, Path folder) throws IOException, InterruptedException {
    this.programFolder = programFolder.toAbsolutePath();
    installProgram("cmd/conformance/", "posix");
    installProgram("internal/", "hammer");
    checkpointFile = folder.resolve("checkpoint");
    SigningKey secret = SigningKey.generate(new SecureRandom());
    verifierKey = NoteSigner.log("bench", secret).verifierKey();
    byte[] typedSeed =
        ByteBuffer.allocate(1 + SigningKey.SEED_BYTES).put((byte) 1).put(secret.seed()).array();
    ProcessBuilder command =
        programCommand("posix", "--storage_dir=" + folder, "--listen=127.0.0.1:" + port);
    command
        .environment()
        .put(
            "LOG_PRIVATE_KEY",
            "PRIVATE+KEY+bench+%08x+%s"
                .formatted(verifierKey.id(), Base64.getEncoder().encodeToString(typedSeed)));
    server = command.start();
    LoopbackLine.await(() -> Files.exists(checkpointFile));
  }

  private void installProgram(String path, String name) throws IOException, InterruptedException {
    ProcessBuilder go =
        new ProcessBuilder("go", "install", GO_MODULE_PREFIX + path + name + "@latest");
    go.environment().put("GOBIN", programFolder.toString());
    if (!Files.exists(programFolder.resolve(name)) && go.inheritIO().start().waitFor() != 0) {
      throw new IOException("Go could not install " + name + ". Its error is above.");
    }
  }

  private ProcessBuilder programCommand(String name, String... flags) {
    return new ProcessBuilder(
            Stream.concat(Stream.of(programFolder.resolve(name).toString()), Stream.of(flags))
                .toList())
        .redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  /**
   * Runs Tessera's load generator, and returns the number of entries per second that the log
   * accepts. The rate is measured between two checkpoints about {@code seconds} apart.
   */
  double measureRateWithHammer(int writers, int seconds) throws IOException, InterruptedException {
    Process hammer =
        programCommand(
                "hammer",
                "--log_url=http://127.0.0.1:" + port,
                "--log_public_key=" + verifierKey,
                "--num_writers=" + writers,
                "--leaf_min_size=" + Writers.ENTRY_BYTES,
                "--max_write_ops=200000",
                "--dup_chance=0",
                "--num_readers_random=0",
                "--num_readers_full=0",
                "--show_ui=false",
                "--max_runtime=" + (seconds + 60) + "s")
            .start();
    try {
      // Skip the start-up of the load generator, which writes nothing in its first second.
      Thread.sleep(Duration.ofSeconds(2));
      long first = awaitLogGrowth();
      long startNs = System.nanoTime();
      Thread.sleep(Duration.ofSeconds(seconds));
      return (awaitLogGrowth() - first) * 1e9 / (System.nanoTime() - startNs);
    } finally {
      hammer.destroyForcibly();
    }
  }

  ProcessHandle process() {
    return server.toHandle();
  }

  private long awaitLogGrowth() {
    long before = logSize();
    LoopbackLine.await(() -> logSize() > before);
    return logSize();
  }

  private long logSize() {
    try {
      return Long.parseLong(Files.readAllLines(checkpointFile).get(1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    server.destroyForcibly().onExit().join();
  }
}
