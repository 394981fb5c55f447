package hotline.cli.terms;

import hotline.api.RefusedException;
import hotline.api.query.LineApi;
import hotline.api.query.TermsSheetApi;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.line.base.RulesVersion;
import hotline.line.sheet.Sheet;
import hotline.line.terms.Clauses;
import hotline.node.store.DataLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Selects the newest rules that every party's node has announced for a line's first terms. */
final class AnnouncedRules {
  /** How long announcements may still be in transit when the nodes have only just started. */
  private static final Duration TRANSIT_TIME_MAX = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private AnnouncedRules() {}

  /**
   * Returns the sheet with those rules. If the folder's node cannot be asked, returns it unchanged,
   * so that the line retains the rules with which it was founded.
   */
  static Sheet applyTo(Sheet sheet, NodeOptions node, Path data) {
    List<String> versions = new ArrayList<>();
    if (isRunning(data)) {
      try {
        int _ =
            node.withClient(client -> {
              versions.addAll(awaitOfferedRules(client));
              return ExitCode.SUCCESS;
            });
      } catch (FileException | RefusedException | UncheckedIOException _) {
        return sheet;
      }
    }
    Optional<RulesVersion> rules =
        Arrays.stream(RulesVersion.values())
            .filter(each -> versions.contains(each.toString()))
            .findFirst();
    return Sheet.forFirstTerms(sheet.initialTerms().toDraft().set(Clauses.RULES, rules).build());
  }

  private static List<String> awaitOfferedRules(LineApi api) {
    long deadlineNs = System.nanoTime() + TRANSIT_TIME_MAX.toNanos();
    while (mayAnnounceSoon(api) && deadlineNs - System.nanoTime() > 0) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    TermsSheetApi.Sheet offered = api.termsSheets().termsSheet();
    return offered.clauses().stream()
        .filter(each -> offered.number() == 1 && each.name().equals(Clauses.RULES.name()))
        .flatMap(each -> each.values().stream())
        .toList();
  }

  private static boolean mayAnnounceSoon(LineApi api) {
    TermsSheetApi.Sheet offered = api.termsSheets().termsSheet();
    return offered.number() == 1
        && api.line().urgentProfile() == null
        && (api.line().record().size() == 0
            || api.rulesVersion().rules().inForce() == RulesVersion.AT_SETUP.number())
        && offered.clauses().stream()
            .anyMatch(each -> each.name().equals(Clauses.RULES.name()) && each.values().isEmpty());
  }

  private static boolean isRunning(Path data) {
    try (DataLock _ = DataLock.acquire(data)) {
      return false;
    } catch (IOException _) {
      return true;
    }
  }
}
