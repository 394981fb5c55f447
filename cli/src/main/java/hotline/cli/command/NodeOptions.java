package hotline.cli.command;

import hotline.api.BuildInfo;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.request.Request;
import hotline.api.view.Content;
import hotline.cli.client.FileException;
import hotline.cli.client.LineClient;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.node.base.TextFiles;
import hotline.node.config.NodeConfig;
import hotline.node.store.StoredFiles;
import hotline.node.tls.ClientTls;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/**
 * The options that select the node with which a command communicates, and the format of its output.
 */
public final class NodeOptions {
  /** The file in a party's data folder that contains the URL of its node's API. */
  static final String ADDRESS_FILE = "api.url";

  /** The file in a party's data folder that contains the API token. */
  public static final String TOKEN_FILE = "api.token";

  private static final long FILE_BYTES_MAX = 1 << 20;

  /** The release that the node runs, if it is not the release of this command. */
  private @Nullable String otherRelease;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--node",
      paramLabel = "URL",
      defaultValue = "${env:HOTLINE_NODE}",
      description = "The URL of the node (or HOTLINE_NODE).")
  private @Nullable URI nodeUri;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "${env:HOTLINE_DATA}",
      description =
          "The node's data folder, from which its address and token are read (or HOTLINE_DATA).")
  private @Nullable Path data;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      defaultValue = "${env:HOTLINE_TOKEN_FILE}",
      description = "The file with the API token (or HOTLINE_TOKEN_FILE; default: DIR/api.token).")
  private @Nullable Path tokenFile;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      defaultValue = "${env:HOTLINE_CA}",
      description = "The node's CA certificate (or HOTLINE_CA; default: DIR/tls/ca.crt).")
  private @Nullable Path caCertificateFile;

  @Option(names = "--json", description = "Print JSON, for use by programs.")
  private boolean jsonOutput;

  /** Queries the node, prints the result and returns the exit code. */
  public <T> int queryAndPrint(Function<LineClient, T> action, BiConsumer<Output, T> print) {
    return withClient(line -> {
      T answer = action.apply(line);
      print(answer, print);
      return ExitCode.SUCCESS;
    });
  }

  /**
   * Runs an action that uses the node and produces its own output, and returns its exit code. If it
   * fails on a node of another release, that is named as the likely cause.
   */
  public int withClient(ClientAction action) {
    int code = ExitCode.REFUSED;
    try (LineClient line = openClient()) {
      code = action.run(line);
      return code;
    } catch (IOException e) {
      throw new FileException(e);
    } finally {
      if (code != ExitCode.SUCCESS && otherRelease != null) {
        new Output(command.commandLine().getErr(), false)
            .printLine(
                "The node runs %s, and this command is from Hotline %s. That may be why it has failed, so use the node's own release."
                    .formatted(otherRelease, BuildInfo.CURRENT.version()));
      }
    }
  }

  /** Works like {@link #withClient}, but prints a refusal with its code instead of throwing it. */
  public int withClientPrintingRefusal(ClientAction action) {
    try {
      return withClient(action);
    } catch (RefusedException e) {
      return printRefusal(e.code(), e.reply().sentence().toString());
    }
  }

  /** An action that uses a node and returns an exit code. */
  public interface ClientAction {
    int run(LineClient line) throws IOException;
  }

  /** Prints a refusal to standard error, and returns the corresponding exit code. */
  public int printRefusal(String code, String sentence) {
    new Output(command.commandLine().getErr(), false)
        .printLine("refused (" + code + "): " + sentence, Tone.BAD);
    return ExitCode.REFUSED;
  }

  /** Submits a request, prints the reply and returns the exit code. */
  public int submit(Request request) {
    return submit(_ -> request);
  }

  /**
   * Builds a request from data that the node supplies, submits it, prints the reply and returns the
   * exit code.
   */
  public int submit(Function<LineClient, Request> request) {
    return submit(request, (_, reply) -> printIdAndIndex(reply));
  }

  /**
   * Submits a request like {@link #submit(Function)}, and prints the details of a successful reply
   * with {@code printDetails}.
   */
  public int submit(Function<LineClient, Request> request, BiConsumer<Output, Reply> printDetails) {
    return withClient(line -> {
      Reply reply = buildAndSubmit(line, request);
      if (jsonOutput) {
        writer().println(formatJson(reply));
      } else if (reply.done()) {
        output().printLine(reply.sentence().toString());
        printDetails.accept(output(), reply);
      } else {
        return printRefusal(reply.code(), reply.sentence().toString());
      }
      return reply.done() ? ExitCode.SUCCESS : ExitCode.REFUSED;
    });
  }

  private static Reply buildAndSubmit(LineClient line, Function<LineClient, Request> request) {
    try {
      return line.submit(request.apply(line));
    } catch (RefusedException e) {
      return e.reply();
    }
  }

  /** Prints additional output for people. Does nothing with {@code --json}. */
  public void printUnlessJson(Consumer<Output> print) {
    if (!jsonOutput) {
      print.accept(output());
    }
  }

  /**
   * Prints the supplied text to standard error every two seconds, until the result is closed. It
   * prints nothing with {@code --json}.
   */
  public ProgressTicker showProgress(Supplier<String> progress) {
    return new ProgressTicker(ProgressTicker.INTERVAL, progress, this::printProgress);
  }

  /** Prints one line of progress to standard error, unless {@code --json} was given. */
  public void printProgress(String text) {
    if (!jsonOutput) {
      new Output(command.commandLine().getErr(), false).printLine(text, Tone.ASIDE);
    }
  }

  private void printIdAndIndex(Reply reply) {
    if (reply.id() != null) {
      String entryText = reply.index() == null ? "" : ", entry " + reply.index() + " of the record";
      output().printLine("id " + reply.id() + entryText, Tone.ASIDE);
    }
  }

  /**
   * Prints {@code answer} as JSON if {@code --json} was given, and with {@code print} otherwise.
   */
  public <T> void print(T answer, BiConsumer<Output, T> print) {
    if (jsonOutput) {
      writer().println(formatJson(answer));
      writer().flush();
    } else {
      print.accept(output(), answer);
    }
  }

  public Output output() {
    return new Output(writer(), Output.isColourEnabled(System.getenv()));
  }

  private PrintWriter writer() {
    return command.commandLine().getOut();
  }

  private LineClient openClient() {
    URI address = resolveNodeAddress();
    return LineClient.create(address, readToken(), apiTlsContext(address), this::onNodeRelease);
  }

  private void onNodeRelease(Optional<String> release) {
    if (!release.equals(Optional.of(BuildInfo.CURRENT.version()))) {
      otherRelease = release.map(name -> "Hotline " + name).orElse("an earlier release");
    }
  }

  private static String formatJson(@Nullable Object value) {
    return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value);
  }

  /** Returns a context that trusts only the party's own node, if the address uses HTTPS. */
  private Optional<SSLContext> apiTlsContext(URI address) {
    if (!"https".equals(address.getScheme())) {
      return Optional.empty();
    }
    if (caCertificateFile == null && data == null) {
      throw usageError(
          "No CA certificate is known for " + address + ". Give --data DIR, or --ca FILE.");
    }
    try {
      return Optional.of(
          caCertificateFile == null
              ? ClientTls.contextTrustingOwnNode(dataFolder())
              : ClientTls.contextTrustingAuthority(caCertificateFile));
    } catch (IOException e) {
      throw new FileException(e);
    }
  }

  /**
   * Resolves the location of a record. The API address of the node of {@code --data} resolves to
   * that data folder, because the API serves the record only to its own party. Any other location
   * is returned unchanged.
   */
  public String resolveRecordLocation(String location) {
    if (data == null || !Files.exists(data.resolve(ADDRESS_FILE))) {
      return location;
    }
    String ownAddress = readText(data.resolve(ADDRESS_FILE), "is the node of this folder running?");
    return location.replaceAll("/+$", "").equals(ownAddress) ? data.toString() : location;
  }

  /**
   * Returns a context with this party's client certificate, for connecting to a peer port over
   * HTTPS.
   */
  public Optional<SSLContext> peerTlsContext(String location) {
    if (!location.startsWith("https://") || data == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(ClientTls.contextForNode(data));
    } catch (IOException e) {
      throw new FileException(e);
    }
  }

  private URI resolveNodeAddress() {
    URI address = nodeUri;
    if (address == null && data != null) {
      address =
          URI.create(readText(data.resolve(ADDRESS_FILE), "is the node of this folder running?"));
    }
    if (address == null) {
      throw usageError(
          "No node is specified. Give --node URL, or --data DIR, or set HOTLINE_NODE.");
    }
    if (!"http".equals(address.getScheme()) && !"https".equals(address.getScheme())) {
      throw usageError(
          "--node expects an address such as http://127.0.0.1:8080, not " + address + ".");
    }
    return address;
  }

  private Optional<String> readToken() {
    if (tokenFile != null) {
      return Optional.of(readText(tokenFile, "give the file that holds the token."));
    }
    return data == null
        ? Optional.empty()
        : Optional.of(readText(data.resolve(TOKEN_FILE), "is this the node's data folder?"));
  }

  /**
   * Runs an operation on the party's data folder, whether or not its node is running, and prints
   * the result.
   */
  public <T> int runOnFolder(
      NodeSettings settings, FolderOperation<T> work, BiConsumer<Output, T> print) {
    return runOnConfig(settings, config -> work.apply(PartyFolder.open(config)), print);
  }

  /** Runs an operation on a data folder that may have no keys yet, without creating any. */
  public <T> int runOnConfig(
      NodeSettings settings, ConfigOperation<T> work, BiConsumer<Output, T> print) {
    Path folder = dataFolder();
    try {
      print(work.apply(settings.loadConfig(folder)), print);
      return ExitCode.SUCCESS;
    } catch (IllegalArgumentException e) {
      throw usageError(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.FOLDER, StoredFiles.describeFileError(e));
    }
  }

  /** An operation on a data folder. */
  public interface FolderOperation<T> {
    T apply(PartyFolder folder) throws IOException;
  }

  /** An operation on the settings of a node. */
  public interface ConfigOperation<T> {
    T apply(NodeConfig config) throws IOException;
  }

  /** Writes a file that the user specified, replacing any existing file. */
  public void writeFile(Path file, byte[] bytes) {
    try {
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new FileException(file, e);
    }
  }

  /** Creates a file that the user specified and prints a confirmation. Never overwrites a file. */
  public int writeNewFile(Path file, byte[] bytes) {
    return writeNewFile(file, Content.of(bytes));
  }

  /** Acts like {@link #writeNewFile(Path, byte[])}, and deletes a file that stays incomplete. */
  public int writeNewFile(Path file, Content content) {
    try {
      OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
      try (out) {
        content.writeTo(out);
      } catch (IOException | RuntimeException e) {
        Files.deleteIfExists(file);
        throw e;
      }
    } catch (FileAlreadyExistsException e) {
      throw new RefusedException(
          RefusalCodes.EXISTS, file + " already exists; give another name with --out FILE.");
    } catch (IOException e) {
      throw new FileException(file, e);
    }
    print(
        new WrittenFile(file.toString(), content.length()),
        (output, written) ->
            output.printLine(
                "wrote "
                    + written.file()
                    + ", "
                    + QuantityText.formatCount(written.bytes(), "byte")));
    return ExitCode.SUCCESS;
  }

  /** The JSON output that describes a written file. */
  public record WrittenFile(String file, long bytes) {}

  private static String readText(Path file, String hint) {
    try {
      return TextFiles.read(file).strip();
    } catch (NoSuchFileException e) {
      throw new FileException("There is no " + file + ": " + hint);
    } catch (IOException e) {
      throw new FileException(file, e);
    }
  }

  /** Returns the party's data folder, or throws a usage error if none was given. */
  public Path dataFolder() {
    if (data == null) {
      throw usageError("No party is specified. Give its data folder with --data DIR.");
    }
    return data;
  }

  /**
   * Returns a file in the data folder. If no folder was given, throws a usage error that offers
   * {@code flag} as the alternative.
   */
  public Path dataFile(String name, String flag) {
    if (data == null) {
      throw usageError("Give " + flag + ", or the party's data folder with --data DIR.");
    }
    return data.resolve(name);
  }

  /** Reads a file that the user specified, of at most 1 MiB. */
  public byte[] readFile(Path file) {
    return readFile(file, FILE_BYTES_MAX);
  }

  /** Reads a file that the user specified, of at most {@code bytesMax} bytes. */
  public byte[] readFile(Path file, long bytesMax) {
    try {
      if (Files.size(file) > bytesMax) {
        throw new FileException(
            "%s is too large. This command reads at most %s."
                .formatted(
                    file, bytesMax >= 1 << 20 ? (bytesMax >> 20) + " MiB" : bytesMax + " bytes"));
      }
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new FileException(file, e);
    }
  }

  public ParameterException usageError(String sentence) {
    return new ParameterException(command.commandLine(), sentence);
  }
}
