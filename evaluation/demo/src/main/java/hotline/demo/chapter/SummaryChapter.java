package hotline.demo.chapter;

import hotline.api.view.Views;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The last chapter, which summarises the record and suggests commands for exploring further. */
public final class SummaryChapter implements Chapter {
  private static final Pattern SHELL_SAFE_PATTERN = Pattern.compile("[\\w./:@%+=,-]+");

  private final EndState endState;
  private final Path bundle;

  /**
   * Creates the chapter.
   *
   * @param bundle the incident's bundle, which is retained as long as the parties' data
   */
  public SummaryChapter(EndState endState, Path bundle) {
    this.endState = endState;
    this.bundle = bundle;
  }

  /** What happens to the nodes and their data when the demo ends. */
  public enum EndState {
    /** Both nodes continue to run until Ctrl-C. */
    NODES_STAY,
    /** The parties' data remains in the folder given with {@code --keep}. */
    DATA_STAY,
    /** The nodes are stopped and their data is deleted when the demo ends. */
    NOTHING_STAYS
  }

  @Override
  public String title() {
    return "Summary";
  }

  @Override
  public void perform(DemoContext demo) {
    awaitRecordConfirmed(demo);
    List<Views.Entry> entries = WholeRecord.readAllEntries(demo.north());
    Map<String, Map<String, Long>> kinds =
        entries.stream()
            .collect(
                Collectors.groupingBy(
                    Views.Entry::kind,
                    TreeMap::new,
                    Collectors.groupingBy(Views.Entry::party, Collectors.counting())));
    Table table = new Table("statement", "North", "South");
    kinds.forEach((kind, counts) ->
        table.addRow(
            kind,
            QuantityText.formatCount(counts.getOrDefault(DemoNames.NORTH, 0L)),
            QuantityText.formatCount(counts.getOrDefault(DemoNames.SOUTH, 0L))));
    demo.narrate(
        "The record has %s entries, %s confirmed by both:"
            .formatted(
                QuantityText.formatCount(entries.size()),
                QuantityText.formatCount(entries.stream().filter(Views.Entry::confirmed).count())));
    demo.printTable(table);
    long refused = entries.stream().filter(each -> !each.code().equals("ok")).count();
    demo.addDetail(
        QuantityText.formatCount(refused, "statement")
            + " refused by a rule; refusals are recorded too.");
    for (CaseViews.IncidentLine incident : demo.north().client().incidents().allIncidents()) {
      demo.narrate(
          "Incident %s: %s submitted, %s agreed."
              .formatted(
                  incident.reference(),
                  QuantityText.formatCount(incident.exhibits(), "exhibit"),
                  QuantityText.formatCount(incident.facts(), "fact")));
    }
    for (WorkingGroupViews.CaseLine group : demo.north().client().workingGroup().cases()) {
      demo.narrate(
          "Case %s: %s agreed, %s open."
              .formatted(
                  group.reference(),
                  QuantityText.formatCount(group.agreed(), "proposal"),
                  group.open()));
    }
    printSuggestions(demo);
  }

  /** Waits until both nodes have the same record and all of it is confirmed. */
  static void awaitRecordConfirmed(DemoContext demo) {
    demo.north()
        .await(
            "both records are the same and confirmed",
            () -> {
              Views.RecordState north = demo.north().client().line().record();
              Views.RecordState south = demo.south().client().line().record();
              return north.size() == south.size()
                  && north.confirmedSize() == north.size()
                  && north.root().equals(south.root());
            });
  }

  private void printSuggestions(DemoContext demo) {
    String north = shellQuote(demo.north().dataFolder());
    String south = shellQuote(demo.south().dataFolder());
    String verifyBundle = "proof verify " + shellQuote(bundle) + " --data " + north;
    switch (endState) {
      case NODES_STAY -> {
        demo.narrate("To explore further while the nodes are running:");
        for (String command :
            List.of(
                "status show --data " + north,
                "conflict list --all --data " + south,
                "message list --data " + north,
                "record show --data " + south,
                "record verify " + south,
                "page --data " + north)) {
          demo.addDetail("./hotline " + command);
        }
        if (Files.exists(bundle)) {
          demo.addDetail("./hotline " + verifyBundle);
        }
      }
      case DATA_STAY -> {
        demo.commentary().printLine("");
        demo.commentary().printLine("To explore the saved data:");
        demo.commentary().printLine("  ./hotline record verify " + north);
        if (Files.exists(bundle)) {
          demo.commentary().printLine("  ./hotline " + verifyBundle);
        }
        demo.commentary().printLine("  ./hotline up --data " + north);
        demo.commentary().printLine("  ./hotline up --data " + south);
      }
      case NOTHING_STAYS ->
          demo.narrate(
              "To explore further, run the demo in a terminal, where the nodes stay up, or with"
                  + " --keep DIR.");
    }
  }

  /** Quotes a path, if necessary, so that a shell treats it as one word. */
  private static String shellQuote(Path path) {
    String text = path.toString();
    return SHELL_SAFE_PATTERN.matcher(text).matches()
        ? text
        : "'" + text.replace("'", "'\\''") + "'";
  }

  /** The state of both nodes at the same record size. */
  private record NodeComparison(
      Views.RecordState north, Views.RecordState south, boolean statisticsAreEqual) {
    boolean recordsAreEqual() {
      return north.root().equals(south.root()) && north.outcomesRoot().equals(south.outcomesRoot());
    }
  }

  /**
   * Reads the state of both nodes, or returns empty if their sizes differ or change meanwhile. A
   * late receipt or a page view can still add an entry.
   */
  private static Optional<NodeComparison> compareNodes(DemoContext demo) {
    long northSize = demo.north().client().line().record().size();
    long southSize = demo.south().client().line().record().size();
    boolean statistics =
        demo.north()
            .client()
            .lineStatistics()
            .statistics()
            .equals(demo.south().client().lineStatistics().statistics());
    Views.RecordState south = demo.south().client().line().record();
    Views.RecordState north = demo.north().client().line().record();
    boolean sameSize =
        northSize == north.size()
            && southSize == south.size()
            && northSize == southSize
            && north.outcomesSize() == north.size()
            && south.outcomesSize() == south.size();
    return sameSize ? Optional.of(new NodeComparison(north, south, statistics)) : Optional.empty();
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    NodeComparison comparison =
        demo.north().await("both records have the same size", () -> compareNodes(demo));
    checks.recordCheck(
        comparison.recordsAreEqual(),
        "both parties hold the same record and the same outcomes, root "
            + QuantityText.shortId(comparison.north().root()));
    checks.recordCheck(
        comparison.statisticsAreEqual(),
        "both nodes report the same statistics: answer times, late notices and breaches");
  }
}
