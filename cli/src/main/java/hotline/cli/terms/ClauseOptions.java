package hotline.cli.terms;

import hotline.api.query.ImportApi;
import hotline.cli.client.CommandEnvironment;
import hotline.cli.command.NodeOptions;
import hotline.cli.setup.GuestFiles;
import hotline.cli.setup.SheetEditor;
import hotline.line.sheet.LevelPattern;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.Terms;
import hotline.line.terms.ZoneFields;
import hotline.node.service.terms.DraftedLines;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that set clauses of the terms. */
final class ClauseOptions {
  @Option(
      names = "--zone",
      paramLabel = "NAME=TITLE=POSITION;POSITION;…",
      description =
          "A zone to add, with at least three corners. For minima of its own, append"
              + " them and their levels, as in \"=1 NM=500 ft=SFC to FL050\". May be repeated.")
  private List<String> zones = List.of();

  @Option(
      names = "--rvsm-approved",
      paramLabel = "yes|no",
      description =
          "Whether all the parties' aircraft have RVSM approval. If not, they need 2,000 ft above"
              + " FL290 (default in the first terms: no).")
  private @Nullable String rvsmApproved;

  @Option(
      names = "--levels",
      paramLabel = "PARTY=LEVELS[=ZONE]",
      description =
          "All levels of a party in a zone, or else in the whole area, such as \"north=FL300-310"
              + " FL360-370\". May be repeated.")
  private List<String> levels = List.of();

  @Option(
      names = "--levels-pattern",
      paramLabel = "PATTERN[=LEVELS[=ZONE]]",
      description =
          "Divides the levels between all parties: \"alternate\" gives them pairs of levels in"
              + " turn, and \"stacked\" puts one above the other (default: FL200-410, in the whole"
              + " area).")
  private @Nullable String levelsPattern;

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
          "Adds a value to a list, replacing any value with the same name. An agreed line may name"
              + " a GeoJSON or KML file in place of its positions. May be repeated.")
  private List<String> valuesToAdd = List.of();

  /** Builds the terms, reads the files that their lines name, and prints what to check. */
  static Terms buildTerms(SheetEditor edit, NodeOptions node) {
    var lines =
        new DraftedLines(positions ->
            Optional.of(positions)
                .filter(each -> each.matches("(?i).*\\.(geojson|json|kml|kmz)"))
                .map(name -> node.readFile(Path.of(name), ImportApi.IMPORT_BYTES_MAX)));
    Terms terms = edit.buildTerms(CommandEnvironment.current().clock().instant(), lines);
    node.printUnlessJson(
        output -> lines.notes().forEach(each -> output.printLine(each.toString())));
    return terms;
  }

  SheetEditor applyTo(SheetEditor edit) {
    return edit.add("zones", zones)
        .set(NonRvsmZone.FIELD, rvsmApproved)
        .add(ZoneFields.LEVELS, levels)
        .set(LevelPattern.FIELD, levelsPattern)
        .add("points", points)
        .add("observers", GuestFiles.observerClauseValues(observers))
        .add("witnesses", GuestFiles.witnessClauseValues(witnesses))
        .set(clausesToSet)
        .add(valuesToAdd);
  }
}
