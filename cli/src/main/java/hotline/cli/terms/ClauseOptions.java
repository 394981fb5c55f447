package hotline.cli.terms;

import hotline.cli.setup.GuestFiles;
import hotline.cli.setup.SheetEditor;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that set clauses of the terms. */
final class ClauseOptions {
  @Option(
      names = "--zone",
      paramLabel = "NAME=TITLE=POSITION;POSITION;…",
      description =
          "A zone to add, with at least three corners. For minima of its own, append"
              + " \"=1 NM=500 ft\" or \"=1 NM=500 ft=SFC to FL050\". May be repeated.")
  private List<String> zones = List.of();

  @Option(
      names = "--point",
      paramLabel = "NAME=TITLE=POSITION",
      description = "A named point to add. May be repeated.")
  private List<String> points = List.of();

  @Option(
      names = "--observer",
      paramLabel = "TITLE=FILE",
      description = "An observer to add, with its party file. May be repeated.")
  private List<String> observers = List.of();

  @Option(
      names = "--witness",
      paramLabel = "TITLE=FILE",
      description = "A witness to add, with its party file. May be repeated.")
  private List<String> witnesses = List.of();

  @Option(
      names = "--set",
      paramLabel = "CLAUSE=VALUE",
      description =
          "Sets any clause, by its name on the sheet. For a list, repeat the option for every"
              + " value.")
  private List<String> clausesToSet = List.of();

  @Option(
      names = "--add",
      paramLabel = "CLAUSE=VALUE",
      description =
          "Adds a value to a list, replacing any value with the same name. May be repeated.")
  private List<String> valuesToAdd = List.of();

  SheetEditor applyTo(SheetEditor edit) {
    return edit.add("zones", zones)
        .add("points", points)
        .add("observers", GuestFiles.observerClauseValues(observers))
        .add("witnesses", GuestFiles.witnessClauseValues(witnesses))
        .set(clausesToSet)
        .add(valuesToAdd);
  }
}
