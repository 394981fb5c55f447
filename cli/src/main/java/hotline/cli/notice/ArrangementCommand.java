package hotline.cli.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.LineApi;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.FlightViews.Conflict;
import hotline.cli.command.AtOption;
import hotline.cli.command.IdLookup;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code hotline arrangement} commands, with which officers agree how two flights pass. */
@Command(
    name = "arrangement",
    description = "Agrees with another party how two conflicting flights stay apart.")
public final class ArrangementCommand {

  private static final String CONFLICT_HELP = "The conflict's name or reference.";
  private static final String ID_HELP = "The id from \"arrangement list\", or its beginning.";
  private static final int SHOWN_ID_LENGTH = 12;

  @Command(
      footer = "hotline arrangement list --data south",
      description = "Lists the conflicts that have a proposal or an arrangement.")
  int list(@Mixin NodeOptions node, @Mixin AtOption at) {
    return node.queryAndPrint(
        line ->
            at.selectView(line).conflicts().conflicts(false).stream()
                .filter(each -> arrangementsOf(each).findAny().isPresent())
                .toList(),
        ArrangementCommand::print);
  }

  private static Stream<Arrangement> arrangementsOf(Conflict conflict) {
    return Stream.concat(
        Stream.ofNullable(conflict.arrangement()), Stream.ofNullable(conflict.proposal()));
  }

  private static void print(Output output, List<Conflict> conflicts) {
    Table table = new Table("ID", "CONFLICT", "STATE", "BY", "FROM", "TO", "WHERE", "HOW");
    Instant now = Instant.now();
    for (Conflict conflict : conflicts) {
      arrangementsOf(conflict)
          .forEach(each ->
              table.addRow(
                  each.id().substring(0, SHOWN_ID_LENGTH),
                  conflict.name(),
                  QuantityText.toLowerCaseWords(each.state())
                      + (each.why() == null ? "" : ": " + each.why()),
                  each.proposedBy(),
                  QuantityText.formatTime(each.region().start(), now),
                  QuantityText.formatTime(each.region().end(), now),
                  QuantityText.formatNauticalMiles(each.region().radiusMm())
                      + " around "
                      + each.region().centre().text(),
                  each.method() + (each.caution() == null ? "" : " " + each.caution())));
    }
    output.printTable(table, "No proposals or arrangements.");
  }

  @Command(
      footer = "hotline arrangement figures --data north K472",
      description = "Shows levels and times that can be proposed for a conflict.")
  int figures(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "CONFLICT", description = CONFLICT_HELP) String conflict) {
    return node.queryAndPrint(
        line ->
            line.conflicts()
                .arrangementDraft(conflict)
                .orElseThrow(() ->
                    new RefusedException(
                        RefusalCodes.NOT_ARRANGEABLE,
                        conflict + " does not name one exact conflict. See \"conflict list\".")),
        (output, draft) -> {
          output.printLine(
              "levels  " + formatFigures(draft.ownLevel(), draft.otherLevel(), draft.levelsNote()));
          output.printLine(
              "times   " + formatFigures(draft.ownTime(), draft.otherTime(), draft.timesNote()));
        });
  }

  private static String formatFigures(
      @Nullable Object own, @Nullable Object other, @Nullable Object note) {
    return own == null
        ? String.valueOf(note)
        : own + " (ours), " + other + " (theirs)" + (note == null ? "" : ". " + note);
  }

  @Command(
      footer = "hotline arrangement propose --data north K472 levels FL150 FL140",
      description = {
        "Proposes how the two flights of a conflict stay apart.",
        "The higher level stays above, and the earlier time goes first. The proposal stays in the record."
      })
  int propose(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "CONFLICT", description = CONFLICT_HELP) String conflict,
      @Parameters(paramLabel = "FORM", description = "The form: levels, times or words.")
          String form,
      @Parameters(paramLabel = "OURS", description = "Our flight's level or time, or the words.")
          String own,
      @Parameters(
              paramLabel = "THEIRS",
              arity = "0..1",
              description = "The other flight's level or time.")
          @Nullable String other) {
    if (form.equalsIgnoreCase("words") != (other == null)) {
      throw node.usageError("Give two levels, two times, or the words in quotes.");
    }
    return node.submit(_ -> {
      ArrangementForm method = RequestEnumParser.parse(ArrangementForm.class, form);
      return switch (method) {
        case LEVELS ->
            new ArrangementRequest.Propose(conflict, method, own, other, null, null, null);
        case TIMES ->
            new ArrangementRequest.Propose(conflict, method, null, null, own, other, null);
        case WORDS -> new ArrangementRequest.Propose(conflict, method, null, null, null, null, own);
      };
    });
  }

  @Command(
      footer = "hotline arrangement agree --data south 4a1f09c2e7b3",
      description = "Agrees to the other party's proposal.")
  int agree(
      @Mixin NodeOptions node, @Parameters(paramLabel = "ID", description = ID_HELP) String id) {
    return node.submit(line -> decide(line, id, Step.AGREE));
  }

  @Command(
      footer = "hotline arrangement decline --data south 4a1f09c2e7b3",
      description = "Declines the other party's proposal.")
  int decline(
      @Mixin NodeOptions node, @Parameters(paramLabel = "ID", description = ID_HELP) String id) {
    return node.submit(line -> decide(line, id, Step.DECLINE));
  }

  @Command(
      footer = "hotline arrangement end --data south 4a1f09c2e7b3",
      description = "Ends an arrangement, which sounds in the other room.")
  int end(
      @Mixin NodeOptions node, @Parameters(paramLabel = "ID", description = ID_HELP) String id) {
    return node.submit(line -> decide(line, id, Step.END));
  }

  private static ArrangementRequest decide(LineApi line, String typed, Step step) {
    List<Arrangement> all =
        line.conflicts().conflicts(false).stream()
            .flatMap(ArrangementCommand::arrangementsOf)
            .toList();
    return new ArrangementRequest.Decide(
        IdLookup.find(all, each -> Map.entry(each.id(), each.id()), typed, "arrangement").id(),
        step);
  }
}
