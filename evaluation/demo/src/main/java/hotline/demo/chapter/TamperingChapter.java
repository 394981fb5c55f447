package hotline.demo.chapter;

import hotline.api.view.Views;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.ChildProgram.ProcessResult;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import hotline.line.body.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which the ceiling of South's keep-out is changed in a copy of the record, and
 * {@code record verify} identifies the entry.
 */
public final class TamperingChapter implements Chapter {
  private @Nullable ForgeryTrial trial;

  @Override
  public String title() {
    return "Tampering: one changed byte is detected";
  }

  private ForgeryTrial trial() {
    return Objects.requireNonNull(trial);
  }

  @Override
  public void perform(DemoContext demo) {
    trial = ForgeryTrial.start(demo, findKeepOut(demo).orElseGet(() -> addKeepOut(demo)));
    String page = "/messages/" + trial().keepOutId();
    demo.showWhile(
        Caption.of(
                "Somebody wants the record to say that South's keep-out reached only %s."
                    .formatted(ForgeryTrial.FORGED_CEILING),
                "In a copy of North's data, they change the %s of entry %d."
                    .formatted(KeepOutScene.CEILING, trial().entryIndex()))
            .showing(DemoNames.NORTH, page)
            .showing(DemoNames.SOUTH, page)
            .pointingAt(DemoNames.NORTH, RoomElements.MESSAGE_PANE, KeepOutScene.CEILING),
        () -> {
          demo.reportActivity("Verifying three copies of the record…");
          trial().awaitResults();
        });
    demo.narrate(
        "In a copy of North's data, someone changes entry %s.".formatted(trial().entryIndex()));
    demo.showCommand("record verify, the copy", trial().resultOfCopy());
    for (DemoParty side : demo.parties()) {
      demo.showCommand("record verify, " + side.displayName() + "'s own", trial().resultOf(side));
    }
    demo.show(
        Caption.of(
                "Verification catches the change, and names the entry.",
                "Both sides signed the record, so South can prove that it said %s."
                    .formatted(KeepOutScene.CEILING))
            .pointingAt(DemoNames.SOUTH, RoomElements.MESSAGE_PANE, KeepOutScene.CEILING)
            .withTable(
                List.of(
                    List.of("Record", "Says", "Result"),
                    verdictRow("North's", KeepOutScene.CEILING, trial().resultOf(demo.north())),
                    verdictRow("South's", KeepOutScene.CEILING, trial().resultOf(demo.south())),
                    verdictRow("Altered", ForgeryTrial.FORGED_CEILING, trial().resultOfCopy()))));
  }

  private List<String> verdictRow(String record, String ceiling, ProcessResult result) {
    String place =
        result.exitCode() != 0 && namesEntry(result) ? " at entry " + trial().entryIndex() : "";
    return List.of(record, ceiling, result.describeVerdict() + place);
  }

  private boolean namesEntry(ProcessResult result) {
    return result
        .output()
        .toLowerCase(Locale.ROOT)
        .matches("(?s).*\\bentry " + trial().entryIndex() + "\\b.*");
  }

  private static Optional<String> findKeepOut(DemoContext demo) {
    return WholeRecord.readAllEntries(demo.north()).stream()
        .filter(entry -> entry.kind().equals(Kind.STOP.displayName()))
        .filter(entry -> entry.party().equals(DemoNames.SOUTH))
        .map(Views.Entry::id)
        .filter(id ->
            demo.north()
                .message(id)
                .filter(each -> String.valueOf(each.text()).contains("to " + KeepOutScene.CEILING))
                .isPresent())
        .findFirst();
  }

  /** Supplies the keep-out when this chapter is played without the suspension. */
  private static String addKeepOut(DemoContext demo) {
    TimedStop keepOut = KeepOutScene.send(demo);
    keepOut.acknowledgeAndAnswer("WILCO", "");
    keepOut.lift();
    return keepOut.id();
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    ProcessResult edited = trial().resultOfCopy();
    checks.recordCheck(
        edited.exitCode() == 1 && namesEntry(edited),
        "the edited copy fails and entry " + trial().entryIndex() + " is named");
    checks.recordCheck(
        demo.parties().stream().allMatch(side -> trial().resultOf(side).exitCode() == 0),
        "the originals of both parties verify");
  }
}
