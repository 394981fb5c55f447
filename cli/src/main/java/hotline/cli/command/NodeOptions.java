package hotline.cli.command;

import hotline.cli.client.FileException;
import hotline.cli.client.LineClient;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.node.api.RefusedException;
import hotline.node.api.Reply;
import hotline.node.api.Request;
import hotline.node.base.TextFiles;
import hotline.node.config.NodeConfig;
import hotline.node.store.StoredFiles;
import hotline.node.tls.ClientTls;
import java.io.IOException;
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
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Which node a command talks to, and how it prints the answer. */
public final class NodeOptions {
  /** The file in a party's data folder that says where its node listens. */
  static final String ADDRESS_FILE = "api.url";

  /** The file in a party's data folder with the token of its API. */
  static final String TOKEN_FILE = "api.token";

  private static final long FILE_BYTES_MAX = 1 << 20;

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--node",
      paramLabel = "URL",
      defaultValue = "${env:HOTLINE_NODE}",
      description = "The node to talk to (or HOTLINE_NODE).")
  private @Nullable URI node;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "${env:HOTLINE_DATA}",
      description =
          "The node's data folder: its address and token are read there (or HOTLINE_DATA).")
  private @Nullable Path data;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      defaultValue = "${env:HOTLINE_TOKEN_FILE}",
      description = "The API's token, if not DIR/api.token (or HOTLINE_TOKEN_FILE).")
  private @Nullable Path tokenFile;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      defaultValue = "${env:HOTLINE_CA}",
      description = "The node's TLS authority, if not DIR/tls/ca.crt (or HOTLINE_CA).")
  private @Nullable Path authority;

  @Option(names = "--json", description = "Answer with JSON, for programs.")
  private boolean json;

  /** Asks the node and prints its answer. */
  public <T> int show(Function<LineClient, T> question, BiConsumer<Output, T> print) {
    try (LineClient line = open()) {
      T answer = question.apply(line);
      print(answer, print);
      return ExitCode.DONE;
    }
  }

  /** Asks the node something whose answer is more than words; the exit code. */
  public int ask(Question question) {
    try (LineClient line = open()) {
      return question.ask(line);
    } catch (IOException unreadable) {
      throw new FileException(unreadable);
    }
  }

  /** As {@link #ask}; a refusal is printed with its code. */
  public int attempt(Question question) {
    try {
      return ask(question);
    } catch (RefusedException refused) {
      return refused(refused.code(), refused.reply().sentence().toString());
    }
  }

  /** Asks a node something; the exit code. */
  public interface Question {
    int ask(LineClient line) throws IOException;
  }

  /** Prints a refusal; its exit code. */
  public int refused(String code, String sentence) {
    new Output(command.commandLine().getErr(), false)
        .line("refused (" + code + "): " + sentence, Tone.BAD);
    return ExitCode.REFUSED;
  }

  /** Sends a request, and prints the reply. */
  public int say(Request request) {
    return say(_ -> request);
  }

  /** Sends a request that needs a look-up first, and prints the reply. */
  public int say(Function<LineClient, Request> request) {
    try (LineClient line = open()) {
      Reply reply = reply(line, request);
      if (json) {
        writer().println(JSON.writeValueAsString(reply));
      } else if (reply.done()) {
        output().line(reply.sentence().toString());
        printPlace(reply);
      } else {
        return refused(reply.code(), reply.sentence().toString());
      }
      return reply.done() ? ExitCode.DONE : ExitCode.REFUSED;
    }
  }

  private static Reply reply(LineClient line, Function<LineClient, Request> request) {
    try {
      return line.say(request.apply(line));
    } catch (RefusedException refused) {
      return refused.reply();
    }
  }

  /** Prints something beside the answer, for people alone. */
  public void beside(Consumer<Output> print) {
    if (!json) {
      print.accept(output());
    }
  }

  private void printPlace(Reply reply) {
    if (reply.id() != null) {
      String place = reply.index() == null ? "" : ", entry " + reply.index() + " of the record";
      output().line("id " + reply.id() + place, Tone.ASIDE);
    }
  }

  /** Prints {@code answer} as JSON or by {@code print}. */
  public <T> void print(T answer, BiConsumer<Output, T> print) {
    if (json) {
      writer().println(JSON.writeValueAsString(answer));
      writer().flush();
    } else {
      print.accept(output(), answer);
    }
  }

  public Output output() {
    return new Output(writer(), Output.terminalWantsColour(System.getenv()));
  }

  private PrintWriter writer() {
    return command.commandLine().getOut();
  }

  private LineClient open() {
    URI address = address();
    return LineClient.of(address, token(), tls(address));
  }

  /** For {@code https}, trusts the party's authority alone. */
  private Optional<SSLContext> tls(URI address) {
    if (!"https".equals(address.getScheme())) {
      return Optional.empty();
    }
    Path file = authority;
    if (file == null && data != null) {
      file = ClientTls.authorityIn(data);
    }
    if (file == null) {
      throw usage("Whom to believe at " + address + "? Give --data DIR, or --ca FILE.");
    }
    try {
      return Optional.of(ClientTls.trusting(file));
    } catch (IOException unusable) {
      throw new FileException(unusable);
    }
  }

  /**
   * Where a record lies that was named by a folder or an address: of the node of {@code --data}, in
   * that folder, as the node shows it only to its own party.
   */
  public String recordAt(String place) {
    if (data == null || !Files.exists(data.resolve(ADDRESS_FILE))) {
      return place;
    }
    String own = read(data.resolve(ADDRESS_FILE), "is the node of this folder running?");
    return place.replaceAll("/+$", "").equals(own) ? data.toString() : place;
  }

  /** This party's client certificate, for a peer port. */
  public Optional<SSLContext> peerTls(String place) {
    if (!place.startsWith("https://") || data == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(ClientTls.ofNode(data));
    } catch (IOException unusable) {
      throw new FileException(unusable);
    }
  }

  private URI address() {
    URI address = node;
    if (address == null && data != null) {
      address = URI.create(read(data.resolve(ADDRESS_FILE), "is the node of this folder running?"));
    }
    if (address == null) {
      throw usage("Which node? Give --node URL, or --data DIR, or set HOTLINE_NODE.");
    }
    if (!"http".equals(address.getScheme()) && !"https".equals(address.getScheme())) {
      throw usage("--node wants an address such as http://127.0.0.1:8080, not " + address + ".");
    }
    return address;
  }

  private Optional<String> token() {
    if (tokenFile != null) {
      return Optional.of(read(tokenFile, "give the file that holds the token."));
    }
    return data == null
        ? Optional.empty()
        : Optional.of(read(data.resolve(TOKEN_FILE), "is this the node's data folder?"));
  }

  /** Works on the party's data folder, whether its node runs or not, and prints the result. */
  public <T> int onFolder(NodeSettings settings, OnFolder<T> work, BiConsumer<Output, T> print) {
    return beforeKeys(settings, config -> work.apply(PartyFolder.open(config)), print);
  }

  /** Works on a data folder that may have no keys yet, and makes none. */
  public <T> int beforeKeys(NodeSettings settings, OnConfig<T> work, BiConsumer<Output, T> print) {
    Path folder = dataFolder();
    try {
      print(work.apply(settings.complete(folder)), print);
      return ExitCode.DONE;
    } catch (IllegalArgumentException wrong) {
      throw usage(String.valueOf(wrong.getMessage()));
    } catch (IOException refused) {
      throw new RefusedException("folder", StoredFiles.sentence(refused));
    }
  }

  /** Work on a data folder. */
  public interface OnFolder<T> {
    T apply(PartyFolder folder) throws IOException;
  }

  /** Work on the settings of a node. */
  public interface OnConfig<T> {
    T apply(NodeConfig config) throws IOException;
  }

  /** Writes a file that a person named. */
  public void write(Path file, byte[] bytes) {
    try {
      Files.write(file, bytes);
    } catch (IOException unwritable) {
      throw new FileException(file, unwritable);
    }
  }

  /** Writes a new file that a person named, and says so; nothing is written over. */
  public int wrote(Path file, byte[] bytes) {
    try {
      Files.write(file, bytes, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException there) {
      throw new RefusedException(
          "exists", file + " is there already; give another name with --out FILE.");
    } catch (IOException unwritable) {
      throw new FileException(file, unwritable);
    }
    print(
        new Written(file.toString(), bytes.length),
        (output, written) ->
            output.line(
                "wrote " + written.file() + ", " + QuantityText.count(written.bytes(), "byte")));
    return ExitCode.DONE;
  }

  /** A file that was written: with {@code --json}, as it is. */
  public record Written(String file, long bytes) {}

  private static String read(Path file, String hint) {
    try {
      return TextFiles.read(file).strip();
    } catch (NoSuchFileException missing) {
      throw new FileException("There is no " + file + ": " + hint);
    } catch (IOException unreadable) {
      throw new FileException(file, unreadable);
    }
  }

  /** The party's data folder, or the usage error that asks for it. */
  public Path dataFolder() {
    if (data == null) {
      throw usage("Which party? Give its data folder with --data DIR.");
    }
    return data;
  }

  /** A file of the data folder, or the usage error that says which flag stands for it. */
  public Path dataFile(String name, String flag) {
    if (data == null) {
      throw usage("Give " + flag + ", or the party's data folder with --data DIR.");
    }
    return data.resolve(name);
  }

  /** All of a file that a person named; files of this program are never larger than 1 MiB. */
  public byte[] bytes(Path file) {
    return bytes(file, FILE_BYTES_MAX);
  }

  /** All of a file that a person named, which may be as long as this. */
  public byte[] bytes(Path file, long bytesMax) {
    try {
      if (Files.size(file) > bytesMax) {
        throw new FileException(file + " is too large to be a file of this program.");
      }
      return Files.readAllBytes(file);
    } catch (IOException unreadable) {
      throw new FileException(file, unreadable);
    }
  }

  public ParameterException usage(String sentence) {
    return new ParameterException(command.commandLine(), sentence);
  }
}
