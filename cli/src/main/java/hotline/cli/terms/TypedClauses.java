package hotline.cli.terms;

import hotline.cli.setup.GuestFiles;
import hotline.cli.setup.SheetEdit;
import java.util.List;
import picocli.CommandLine.Option;

/** Clauses of terms, as typed. */
final class TypedClauses {
  @Option(
      names = "--zone",
      paramLabel = "NAME=TITLE=POSITION;POSITION;…",
      description = "Three corners or more; repeat.")
  private List<String> zones = List.of();

  @Option(names = "--point", paramLabel = "NAME=TITLE=POSITION", description = "Repeat.")
  private List<String> points = List.of();

  @Option(
      names = "--observer",
      paramLabel = "TITLE=FILE",
      description = "One more, by its party file; repeat.")
  private List<String> observers = List.of();

  @Option(
      names = "--witness",
      paramLabel = "TITLE=FILE",
      description = "One more, by its party file; repeat.")
  private List<String> witnesses = List.of();

  @Option(
      names = "--set",
      paramLabel = "CLAUSE=VALUE",
      description = "Any clause, by its name on the sheet; of a list, all its values; repeat.")
  private List<String> set = List.of();

  @Option(
      names = "--add",
      paramLabel = "CLAUSE=VALUE",
      description = "One more value of a list; replaces one of the same name; repeat.")
  private List<String> add = List.of();

  SheetEdit fill(SheetEdit edit) {
    return edit.add("zones", zones)
        .add("points", points)
        .add("observers", GuestFiles.observers(observers))
        .add("witnesses", GuestFiles.witnesses(witnesses))
        .set(set)
        .add(add);
  }
}
