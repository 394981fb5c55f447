package hotline.cli.notice;

import hotline.api.query.FlightCheck;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.LevelFinding;
import hotline.api.view.NoticePreview;
import hotline.api.view.UrgentProfile;
import hotline.cli.print.Output;
import hotline.text.Sentence;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the preview and the conflict check of a flight that has not been declared yet. */
final class PreviewPrinter {
  private PreviewPrinter() {}

  static void printCheckResult(Output output, FlightCheck result, @Nullable UrgentProfile profile) {
    if (profile == null) {
      output.printLine("Checked by an enquiry to every party that has a flight nearby.");
    }
    // The summary describes the obstacles and the terrain.
    printFindings(output, result.preview().withObstacles(List.of()));
    if (profile == null) {
      printDisclosure(output, result.preview());
    }
    output.printLine(result.summary().toString());
    LevelFinding levels = result.preview().levels();
    if (result.ownLevel() == null) {
      if (levels != null && levels.withinLimits()) {
        output.printLine(Sentence.of("own-level.none-free").toString());
      }
    } else if (result.alternative() == null) {
      output.printLine(Sentence.of("own-level.free", result.ownLevel().words()).toString());
    }
  }

  static void printPreview(Output output, NoticePreview draft, @Nullable UrgentProfile profile) {
    printFindings(output, draft);
    draft.gaps().forEach(each -> output.printLine(each.toString()));
    if (draft.terrain() != null) {
      output.printLine(draft.terrain().toString());
    }
    if (profile == null) {
      printDisclosure(output, draft);
    } else {
      output.printLine(profile.sentence().toString());
    }
  }

  private static void printFindings(Output output, NoticePreview draft) {
    if (draft.route() != null) {
      output.printLine(draft.route().toString());
    }
    if (draft.crossings().isEmpty()) {
      output.printLine("It crosses no agreed line and uses no corridor.");
    }
    draft.crossings().forEach(each -> output.printLine(each.words().toString()));
    draft.conflicts().stream()
        .map(each ->
            (each.certainty() == Certainty.EXACT ? "conflict with " : "possible conflict with ")
                + each.otherReference()
                + " of "
                + each.otherParty()
                + ", "
                + each.overlapStart()
                + " to "
                + each.overlapEnd())
        .forEach(output::printLine);
    draft.obstacles().forEach(each -> output.printLine(each.describe().toString()));
    if (draft.levels() != null) {
      output.printLine(draft.levels().words().toString());
    }
  }

  private static void printDisclosure(Output output, NoticePreview draft) {
    FlightViews.Notice publicView = draft.seen();
    output.printLine(
        "The others see: %s, %s, %s to %s, %d coarse cells%s"
            .formatted(
                publicView.category(),
                publicView.band().text(),
                publicView.start(),
                publicView.end(),
                publicView.cellTokens().size(),
                publicView.late() ? ": late" : ""));
    if (draft.disclosure() != null) {
      output.printLine(draft.disclosure().toString());
    }
    if (draft.broad() != null) {
      output.printLine(Sentence.of("broad.declared", draft.broad().flight().words()).toString());
      if (draft.broad().conflictsOfBlocks() > 0) {
        output.printLine(
            Sentence.of("broad.conflicts", draft.broad().conflictsOfBlocks()).toString());
      }
      Stream.concat(draft.broad().brokenRules().stream(), draft.broad().exceptions().stream())
          .forEach(each -> output.printLine(each.toString()));
    }
    draft
        .opens()
        .forEach(each ->
            output.printLine(
                "Exact volumes that " + each.party() + " may ask for: " + each.volumes()));
  }
}
