package hotline.demo.evaluation;

import hotline.casebook.Casebook;
import hotline.casebook.Drill;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.Table;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/**
 * The {@code hotline drill} command, in which the user takes the officer's part in a case of the
 * casebook.
 */
@Command(
    footer = "hotline drill 1",
    name = "drill",
    description = {
      "Lets you take the officer's part in a case of the casebook, at the real console, and shows"
          + " your response times.",
      "The drill runs in exercise mode on a separate line. The exit code is 1 if it ends early."
    })
public final class DrillCommand implements Callable<Integer> {
  private static final Duration PAUSE_PER_STEP = Duration.ofSeconds(5);

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "CASE",
      converter = CasebookCommand.CaseNumberConverter.class,
      description = "The case's number, as shown by hotline casebook.")
  private int caseNumber;

  @Option(
      names = "--json",
      description = "Print the times as JSON, and the narration to standard error.")
  private boolean json;

  @Override
  public Integer call() {
    CommandLine line = spec.commandLine();
    if (!Casebook.scenario(caseNumber).hasDrill()) {
      throw new ParameterException(
          line,
          "Case %d needs a live node, and a drill has none. Watch it: hotline casebook %d"
              .formatted(caseNumber, caseNumber));
    }
    Output output =
        new Output(json ? line.getErr() : line.getOut(), Output.isColourEnabled(System.getenv()));
    Drill.Result result;
    try {
      result = Drill.run(caseNumber, PAUSE_PER_STEP, output::printLine);
    } catch (UncheckedIOException e) {
      throw new FileException(Objects.requireNonNull(e.getCause()));
    }
    if (json) {
      line.getOut()
          .println(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(result));
      line.getOut().flush();
    } else {
      printResult(result, output);
    }
    return result.stopped() == null ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  private static void printResult(Drill.Result result, Output output) {
    output.printLine("");
    if (result.stopped() != null) {
      output.printLine(result.stopped(), Tone.CARE);
    }
    Table.of(result.timings())
        .column("TASK", Drill.Timing::task)
        .column("YOU", each -> Drill.formatSeconds(each.officerMs()))
        .column("ASSUMED IN THE CASE", each -> Drill.formatSeconds(each.assumedMs()))
        .print(output, "The drill ended before your first task.");
    output.printLine("");
    output.printLine("What happened then: " + result.then());
  }
}
