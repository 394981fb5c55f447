package hotline.demo.evaluation;

import hotline.cli.command.ExitCode;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.Table;
import hotline.simulator.SimulationReport;
import hotline.simulator.Simulator;
import hotline.text.json.JsonMappers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The {@code hotline simulate} command, which runs deterministic, single-threaded simulations of
 * whole lines under faults.
 */
@Command(
    footer = "hotline simulate --for 60s",
    name = "simulate",
    description = {
      "Simulates lines whose machines, disks, clocks and networks fail, and checks the line's"
          + " guarantees.",
      "The exit code is 1 if a guarantee was violated, or if some kind of fault never occurred."
    })
public final class SimulateCommand implements Callable<Integer> {
  private static final JsonMapper JSON_MAPPER =
      JsonMappers.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

  @Spec private CommandSpec spec;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      defaultValue = "60s",
      converter = DurationConverter.class,
      description =
          "How long to run, such as 90s, 10m or 2h (default: ${DEFAULT-VALUE}). At least two seeds"
              + " are run, which together contain every kind of fault.")
  private Duration runDuration = Duration.ofMinutes(1);

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "The first seed; further runs use consecutive seeds (default: ${DEFAULT-VALUE}).")
  private long firstSeed;

  @Option(
      names = "--only",
      paramLabel = "SEED",
      description = "Run only this seed, to reproduce its result.")
  private @Nullable Long singleSeed;

  @Option(names = "--json", description = "Print JSON, for use by programs.")
  private boolean json;

  /** Parses a duration in seconds, minutes or hours. */
  static final class DurationConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String typed) {
      if (!typed.matches("[1-9][0-9]{0,5}[smh]")) {
        throw new TypeConversionException(
            "expected a duration such as 90s, 10m or 2h, not “" + typed + "”");
      }
      long count = Long.parseLong(typed.substring(0, typed.length() - 1));
      return switch (typed.charAt(typed.length() - 1)) {
        case 'h' -> Duration.ofHours(count);
        case 'm' -> Duration.ofMinutes(count);
        default -> Duration.ofSeconds(count);
      };
    }
  }

  @Override
  public Integer call() {
    Output output =
        new Output(spec.commandLine().getOut(), Output.isColourEnabled(System.getenv()));
    Long one = singleSeed;
    SimulationReport report =
        one == null ? Simulator.runSeedsFor(runDuration, firstSeed) : Simulator.runSingleSeed(one);
    if (json) {
      spec.commandLine().getOut().println(JSON_MAPPER.writeValueAsString(report));
    } else {
      printReport(output, report);
    }
    return report.passed() ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  private static void printReport(Output output, SimulationReport report) {
    Table table = new Table("SEEDS", "SIMULATED", "STATEMENTS", "VIOLATIONS");
    table.addRow(
        String.valueOf(report.seeds()),
        formatDuration(report.simulatedSeconds()),
        String.valueOf(report.statements()),
        String.valueOf(report.violations().size()));
    output.printTable(table, "");
    Table faults = new Table("FAULT", "TIMES");
    report.faults().forEach((words, count) -> faults.addRow(words, String.valueOf(count)));
    output.printTable(faults, "");
    report.violations().forEach(each -> output.printLine(each, Tone.BAD));
    Optional.ofNullable(report.failedSeed())
        .ifPresent(failed ->
            output.printLine("To repeat it: hotline simulate --only " + failed, Tone.BAD));
    if (!report.missing().isEmpty()) {
      output.printLine(
          "These faults never occurred, so they were not tested: "
              + String.join(", ", report.missing())
              + ".",
          Tone.CARE);
    }
  }

  private static String formatDuration(long seconds) {
    return "%d h %02d min %02d s".formatted(seconds / 3600, seconds / 60 % 60, seconds % 60);
  }
}
