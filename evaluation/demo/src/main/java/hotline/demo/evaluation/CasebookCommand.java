package hotline.demo.evaluation;

import hotline.casebook.CaseNarrator;
import hotline.casebook.Casebook;
import hotline.casebook.Casebook.Result;
import hotline.casebook.Casebook.Verdict;
import hotline.casebook.play.ScenarioListener;
import hotline.casebook.play.ScenarioResult;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The {@code hotline casebook} command, which replays historic failures of real hotlines on this
 * one.
 */
@Command(
    footer = "hotline casebook 4",
    name = "casebook",
    description = {
      "Replays historic failures of real hotlines on two nodes, and shows the results.",
      "The exit code is 1 if any check of a case fails."
    })
public final class CasebookCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "CASE",
      converter = CaseNumberConverter.class,
      description = "The number of one case to play at reading speed, with both web pages open.")
  private @Nullable Integer caseNumber;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Also play with a lost message, a sleeping officer, a failed node and a clock that is"
              + " wrong by 90 s. The seed determines the details.")
  private @Nullable Long seed;

  @Option(names = "--fast", description = "Play the case without pauses and without web pages.")
  private boolean fast;

  @Option(names = "--json", description = "Print JSON, for use by programs.")
  private boolean json;

  /** Parses and validates a case number. */
  static final class CaseNumberConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String typed) {
      int number = typed.matches("[0-9]{1,2}") ? Integer.parseInt(typed) : 0;
      if (number < 1 || number > Casebook.CASE_COUNT) {
        throw new TypeConversionException(
            "there is no case “%s”. Give a number from 1 to %d."
                .formatted(typed, Casebook.CASE_COUNT));
      }
      return number;
    }
  }

  @Override
  public Integer call() {
    Output output =
        new Output(spec.commandLine().getOut(), Output.isColourEnabled(System.getenv()));
    List<Result> results =
        caseNumber != null && seed == null && !json
            ? narrateCase(caseNumber, output)
            : playCases(output);
    boolean allPassed = results.stream().noneMatch(each -> each.verdict() == Verdict.NOT_HELD);
    return allPassed ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  private List<Result> narrateCase(int number, Output output) {
    CaseNarrator.Pace slow =
        Output.isOnTerminal() ? CaseNarrator.Pace.ATTENDED : CaseNarrator.Pace.READING;
    try {
      return List.of(
          CaseNarrator.playAndNarrate(
              number, fast ? CaseNarrator.Pace.AT_ONCE : slow, output::printLine));
    } catch (UncheckedIOException e) {
      throw new FileException(Objects.requireNonNull(e.getCause()));
    }
  }

  private List<Result> playCases(Output output) {
    List<Result> results = new ArrayList<>();
    int[] numbers =
        caseNumber == null
            ? IntStream.rangeClosed(1, Casebook.CASE_COUNT).toArray()
            : new int[] {caseNumber};
    for (int number : numbers) {
      results.add(
          seed == null
              ? Casebook.play(number, ScenarioListener.NO_OP)
              : Casebook.playAllVariations(number, seed));
      if (!json) {
        printResult(results.getLast(), output);
      }
    }
    if (json) {
      spec.commandLine()
          .getOut()
          .println(
              JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(results));
      spec.commandLine().getOut().flush();
    } else {
      output.printLine("");
      output.printLine("Times are simulated, and the officers' reaction times are assumed.");
      output.printLine(
          "To watch one case: hotline casebook 4. To take the officer's part: hotline drill 1.");
    }
    return results;
  }

  private static void printResult(Result result, Output output) {
    Tone tone =
        switch (result.verdict()) {
          case HELD -> Tone.GOOD;
          case RECORDED_ONLY -> Tone.CARE;
          case NOT_HELD -> Tone.BAD;
        };
    output.printLine(
        "%2d  %-32s%s".formatted(result.number(), result.story().title(), result.verdict().label()),
        tone);
    for (ScenarioResult outcome : result.outcomes()) {
      String variation =
          result.outcomes().size() == 1 ? "" : "%-20s".formatted(outcome.variation().description());
      output.printLine("    " + variation + outcome.measured());
      outcome.failed().forEach(claim -> output.printLine("    NOT HELD: " + claim, Tone.BAD));
    }
    if (result.verdict() == Verdict.RECORDED_ONLY) {
      output.printLine("    " + result.story().remains());
    }
  }
}
