package hotline.cli.demo;

import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.node.api.CaseViews;
import hotline.node.api.Views;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Counts the entries of the record, and says how to look further. */
final class SummaryChapter implements Chapter {
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:@%+=,-]+");

  private final Afterwards afterwards;
  private final Path bundle;

  /**
   * The last chapter.
   *
   * @param bundle of the incident, kept as long as the parties' data
   */
  SummaryChapter(Afterwards afterwards, Path bundle) {
    this.afterwards = afterwards;
    this.bundle = bundle;
  }

  /** The pages or files that remain after the demo. */
  enum Afterwards {
    /** Both nodes, until Ctrl-C. */
    NODES_STAY,
    /** The parties' data, in a folder that was asked for. */
    DATA_STAY,
    /** Nothing. */
    NOTHING_STAYS
  }

  @Override
  public String title() {
    return "Summary";
  }

  @Override
  public void play(DemoContext demo) {
    awaitReceipts(demo);
    List<Views.Entry> entries = WholeRecord.entries(demo.north());
    Map<String, Map<String, Long>> kinds =
        entries.stream()
            .collect(
                Collectors.groupingBy(
                    Views.Entry::kind,
                    TreeMap::new,
                    Collectors.groupingBy(Views.Entry::party, Collectors.counting())));
    Table table = new Table("said", "North", "South");
    kinds.forEach((kind, counts) ->
        table.row(
            kind,
            QuantityText.count(counts.getOrDefault(DemoNames.NORTH, 0L)),
            QuantityText.count(counts.getOrDefault(DemoNames.SOUTH, 0L))));
    demo.say(
        "The record has %s entries, %s confirmed by both:"
            .formatted(
                QuantityText.count(entries.size()),
                QuantityText.count(entries.stream().filter(Views.Entry::confirmed).count())));
    demo.table(table);
    long refused = entries.stream().filter(each -> !each.code().equals("ok")).count();
    demo.more(QuantityText.count(refused, "statement") + " refused by a rule, on the record.");
    CaseViews.IncidentLine incident = demo.north().line().incidents().allIncidents().getFirst();
    CaseViews.CaseLine group = demo.north().line().workingGroup().cases().getFirst();
    demo.say(
        "Incident %s: %s brought forward, %s agreed. Case %s: %s agreed, %s open."
            .formatted(
                incident.reference(),
                QuantityText.count(incident.exhibits(), "thing"),
                QuantityText.count(incident.facts(), "fact"),
                group.reference(),
                QuantityText.count(group.agreed(), "proposal"),
                group.open()));
    lookFurther(demo, incident.reference(), group.reference());
  }

  /** Waits until both nodes have the same record and all of it has its receipt. */
  static void awaitReceipts(DemoContext demo) {
    Polling.until(
        "both records are the same and confirmed",
        () -> {
          Views.RecordState north = demo.north().line().line().record();
          Views.RecordState south = demo.south().line().line().record();
          return north.size() == south.size()
              && north.confirmedSize() == north.size()
              && north.root().equals(south.root());
        });
  }

  private void lookFurther(DemoContext demo, String incident, String group) {
    String north = asTyped(demo.north().data());
    String south = asTyped(demo.south().data());
    String verifyBundle = "proof verify " + asTyped(bundle) + " --data " + north;
    switch (afterwards) {
      case NODES_STAY -> {
        demo.say("To look further, while the nodes are up:");
        for (String command :
            List.of(
                "status show --data " + north,
                "conflict list --all --data " + south,
                "message list --data " + north,
                "record show --data " + south,
                "record verify " + south,
                "incident show --data %s %s".formatted(south, incident),
                verifyBundle,
                "page --data " + north)) {
          demo.more("./hotline " + command);
        }
        demo.more(
            "Of the page: /incidents/%s has both accounts, /group/%s the working group."
                .formatted(incident, group));
      }
      case DATA_STAY -> {
        demo.commentary().plain("");
        demo.commentary().plain("To look further at what is kept:");
        demo.commentary().plain("  ./hotline record verify " + north);
        demo.commentary().plain("  ./hotline " + verifyBundle);
        demo.commentary().plain("  ./hotline up --data " + north);
        demo.commentary().plain("  ./hotline up --data " + south);
      }
      case NOTHING_STAYS ->
          demo.say(
              "To look further, run this in a terminal (the nodes stay up) or with --keep DIR.");
    }
  }

  /** A path as a shell takes it for one word. */
  private static String asTyped(Path path) {
    String text = path.toString();
    return PLAIN_WORD.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  /** The views of both nodes at one size of the record. */
  private record Both(
      Views.RecordState north, Views.RecordState south, boolean statisticsAreEqual) {
    boolean recordsAreEqual() {
      return north.root().equals(south.root()) && north.outcomesRoot().equals(south.outcomesRoot());
    }
  }

  /** A receipt may still come, or somebody look at a page: then there is one entry more. */
  private static Optional<Both> both(DemoContext demo) {
    long northern = demo.north().line().line().record().size();
    long southern = demo.south().line().line().record().size();
    boolean statistics =
        demo.north().line().counts().statistics().equals(demo.south().line().counts().statistics());
    Views.RecordState south = demo.south().line().line().record();
    Views.RecordState north = demo.north().line().line().record();
    boolean atOneSize =
        northern == north.size()
            && southern == south.size()
            && northern == southern
            && north.outcomesSize() == north.size()
            && south.outcomesSize() == south.size();
    return atOneSize ? Optional.of(new Both(north, south, statistics)) : Optional.empty();
  }

  @Override
  public void check(DemoContext demo, DemoChecks checks) {
    Both both = Polling.until("both records come to one size", () -> both(demo));
    checks.that(
        both.recordsAreEqual(),
        "both parties hold the same record and the same outcomes, root "
            + QuantityText.shortId(both.north().root()));
    checks.that(
        both.statisticsAreEqual(),
        "both nodes count the same: answer times, late notices, breaches");
  }
}
