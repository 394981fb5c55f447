package hotline.cli.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.PrivateStateApi.PrivateState;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.RequestEnumParser;
import hotline.api.request.TakeOffWords;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.cli.client.LineClient;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.command.ProgressTicker;
import hotline.cli.print.Output;
import hotline.cli.print.Table;
import hotline.node.own.FlightData;
import hotline.node.succession.CarryOver.OpenFlight;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.TextDecoder;
import hotline.text.json.JsonMappers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The commands that move this party's notices, with their exact volumes, from one line to another.
 */
abstract class NoticeTransferCommands {
  private static final JsonMapper JSON = JsonMappers.shared();
  private static final String ACCEPTED_STATE_NAME = "ACCEPTED";
  private static final long FILE_BYTES_MAX = 64 << 20;

  /**
   * Matches a length in metres with exactly three decimals, such as 123.456 m, as release 0.1.0
   * saved it. Loading appends a zero, so that the dot cannot be read as a thousands separator.
   */
  private static final Pattern AMBIGUOUS_METRES_PATTERN =
      Pattern.compile("\\b[1-9]\\d{0,2}\\.\\d{3}(?= m(?: W84)?\")");

  /** How long to wait for a notice to be recorded. */
  private static final Duration RECORDING_TIMEOUT = Duration.ofSeconds(10);

  /** A notice as it is stored in the file. Releases up to 0.9.0 saved no private state. */
  record SavedNotice(
      String reference,
      String state,
      String end,
      NoticeRequest.Declare notice,
      @Nullable PrivateState privateState) {}

  /**
   * The result for one notice.
   *
   * @param now its new reference, if it has one
   * @param lost the kinds of private data that could not be carried
   */
  record LoadResult(String reference, String now, String outcome, List<String> lost) {
    LoadResult(String reference, String now, String outcome) {
      this(reference, now, outcome, List.of());
    }
  }

  @Command(
      footer = "hotline notice save --data north --out notices.json",
      description = {
        "Writes this party's notices to a file, with their exact volumes and private data.",
        "The file is as confidential as they are. To declare them on another line, see notice load."
      })
  int save(
      @Mixin NodeOptions node,
      @Option(names = "--out", required = true, paramLabel = "FILE") Path out) {
    return node.withClient(
        line -> node.writeNewFile(out, JSON.writeValueAsBytes(ownNotices(line))));
  }

  @Command(
      footer = "hotline notice load --data north-2 notices.json",
      description = {
        "Declares the notices in a file written by notice save, each with its saved state.",
        "It names any private data that it cannot carry.",
        "Notices that are already declared are not duplicated, so the command can safely be"
            + " repeated."
      })
  int load(@Mixin NodeOptions node, @Parameters(paramLabel = "FILE") Path file) {
    SavedNotice[] saved;
    try {
      String text =
          TextDecoder.decodeStrictly(node.readFile(file, FILE_BYTES_MAX), file.toString());
      saved =
          JSON.readValue(
              AMBIGUOUS_METRES_PATTERN.matcher(text).replaceAll("$0\\0"), SavedNotice[].class);
    } catch (BadInput e) {
      throw new RefusedException(RefusalCodes.NOT_NOTICES, e.sentence().toString());
    } catch (JacksonException e) {
      throw new RefusedException(
          RefusalCodes.NOT_NOTICES, file + " was not written by notice save.");
    }
    return node.withClient(line -> {
      List<LoadResult> loaded = new ArrayList<>();
      Map<String, FlightViews.Notice> amendedCopies =
          OpenFlight.findAmendedCopies(line.notices().notices(false), line.privateStates());
      AtomicInteger done = new AtomicInteger();
      try (ProgressTicker _ =
          node.showProgress(
              () -> Sentence.of("progress.declaring", done.get(), saved.length).toString())) {
        for (SavedNotice each : saved) {
          loaded.add(loadNotice(line, each, amendedCopies));
          done.set(loaded.size());
        }
      }
      node.print(loaded, NoticeTransferCommands::printLoadResults);
      return loaded.stream().anyMatch(each -> each.now().isEmpty())
          ? ExitCode.REFUSED
          : ExitCode.SUCCESS;
    });
  }

  private static void printLoadResults(Output output, List<LoadResult> loaded) {
    Table table = new Table("WAS", "IS", "OUTCOME");
    for (LoadResult each : loaded) {
      String lost =
          each.lost().isEmpty()
              ? ""
              : ". " + Sentence.of("private-state.lost", FlightData.describe(each.lost()));
      table.addRow(each.reference(), each.now(), each.outcome() + lost);
    }
    output.printTable(table, "There is no notice in the file.");
  }

  private static LoadResult loadNotice(
      LineClient line, SavedNotice saved, Map<String, FlightViews.Notice> amendedCopies) {
    if (!Instant.parse(saved.end()).isAfter(line.line().now())) {
      return new LoadResult(saved.reference(), "-", "over");
    }
    if (saved.notice().volumes().isEmpty() && saved.notice().route() == null) {
      String reason = RefusalCodes.VOLUMES_MISSING + ": " + Sentence.of("notice.volumes-lost");
      return new LoadResult(saved.reference(), "", reason);
    }
    PrivateState state = saved.privateState();
    Optional<FlightViews.Notice> existing =
        Optional.ofNullable(state)
            .map(it -> amendedCopies.get(it.entity()))
            .or(() -> findIdenticalNotice(line, saved.notice()));
    if (existing.isEmpty()) {
      Reply reply =
          line.submit(OpenFlight.requestFor(saved.notice(), state == null ? null : state.legs()));
      if (!reply.done()) {
        return new LoadResult(saved.reference(), "", reply.code() + ": " + reply.sentence());
      }
      existing = awaitRecorded(line, saved.notice());
    }
    if (existing.isEmpty()) {
      return new LoadResult(saved.reference(), "", "not recorded yet: run this command again");
    }
    FlightViews.Notice notice = existing.get();
    List<Request> requests = new ArrayList<>();
    if (state != null) {
      requests.add(
          new NoticeRequest.RestorePrivateState(notice.entity(), state.entity(), state.items()));
    }
    boolean changesState =
        notice.state() == NoticeStatus.ACCEPTED && !saved.state().equals(ACCEPTED_STATE_NAME);
    if (changesState) {
      requests.add(
          new NoticeRequest.ChangeState(
              notice.entity(),
              RequestEnumParser.parse(NoticeStatus.class, saved.state()),
              null,
              TakeOffWords.COPIED));
    }
    for (Reply reply : requests.stream().map(line::submit).toList()) {
      if (!reply.done()) {
        return new LoadResult(saved.reference(), "", reply.code() + ": " + reply.sentence());
      }
    }
    return new LoadResult(
        saved.reference(),
        notice.reference(),
        changesState ? "declared, " + saved.state() : "declared",
        line.privateStates()
            .privateState(notice.entity())
            .map(PrivateState::lost)
            .orElse(List.of()));
  }

  private static Optional<FlightViews.Notice> awaitRecorded(
      LineClient line, NoticeRequest.Declare notice) {
    Instant end = Instant.now().plus(RECORDING_TIMEOUT);
    Optional<FlightViews.Notice> existing = findIdenticalNotice(line, notice);
    while (existing.isEmpty() && Instant.now().isBefore(end)) {
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
      existing = findIdenticalNotice(line, notice);
    }
    return existing;
  }

  private static Optional<FlightViews.Notice> findIdenticalNotice(
      LineClient line, NoticeRequest.Declare notice) {
    return line.notices().notices(false).stream()
        .filter(each -> each.own() && OpenFlight.declarationOf(each).equals(notice))
        .findFirst();
  }

  private static List<SavedNotice> ownNotices(LineClient line) {
    return line.notices().notices(false).stream()
        .filter(FlightViews.Notice::own)
        .map(each ->
            new SavedNotice(
                each.reference(),
                each.state().name(),
                each.end().toString(),
                OpenFlight.declarationOf(each),
                line.privateStates().privateState(each.entity()).orElse(null)))
        .toList();
  }
}
