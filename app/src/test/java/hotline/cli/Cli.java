package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code hotline} commands in the test's own process, and captures their output. */
public final class Cli {
  private static final Pattern ARGUMENT_PATTERN = Pattern.compile("\"([^\"]*)\"|(\\S+)");

  private Cli() {}

  /** The exit code and output of a command. */
  public record CommandResult(int code, String out, String err) {
    JsonNode outputAsJson() {
      return JsonMapper.shared().readTree(out);
    }
  }

  /** A single argument that contains spaces. */
  public record SingleArgument(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  /** A group of arguments, in the form that {@link #run} accepts. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  public record ArgumentGroup(Object... arguments) {}

  public static SingleArgument singleArgument(String text) {
    return new SingleArgument(text);
  }

  /** Runs a command. Strings are split at spaces, and any other object is a single argument. */
  public static CommandResult run(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] commandArguments =
        Arrays.stream(arguments).flatMap(Cli::flattenArgument).toArray(String[]::new);
    CommandLine parser =
        Main.commandLine(commandArguments)
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true));
    int code =
        LineNodes.running().commandEnvironment().call(() -> parser.execute(commandArguments));
    return new CommandResult(code, out.toString(), err.toString());
  }

  private static Stream<String> flattenArgument(Object argument) {
    return switch (argument) {
      case String line -> Stream.of(line.split(" "));
      case ArgumentGroup(Object[] arguments) ->
          Arrays.stream(arguments).flatMap(Cli::flattenArgument);
      default -> Stream.of(argument.toString());
    };
  }

  /** Splits a command line into arguments, respecting double quotes as a shell does. */
  static String[] splitCommandLine(String line) {
    return ARGUMENT_PATTERN
        .matcher(line)
        .results()
        .map(argument -> argument.group(1) == null ? argument.group(2) : argument.group(1))
        .toArray(String[]::new);
  }

  /** Runs a command, and asserts that it succeeds. */
  public static CommandResult runSuccessfully(Object... arguments) {
    CommandResult result = run(arguments);
    assertThat(result.code()).as("%s%n%s", result.out(), result.err()).isEqualTo(ExitCode.SUCCESS);
    return result;
  }

  /** Runs a command, and asserts that it is refused and prints nothing to standard output. */
  public static CommandResult runExpectingRefusal(Object... arguments) {
    CommandResult result = run(arguments);
    assertThat(result.code()).as("%s%n%s", result.out(), result.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(result.out()).isEmpty();
    return result;
  }
}
