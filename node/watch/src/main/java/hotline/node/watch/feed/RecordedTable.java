package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedKind;
import hotline.traffic.csv.RecordingReader;
import hotline.traffic.report.TargetReport;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A table of positions, played as a feed. Tables are often exported by aircraft or in no order, so
 * the rows are sorted by time within a window of bounded size.
 */
final class RecordedTable extends RecordedFeed {
  private static final int WINDOW_ROWS = 500_000;
  private static final int NOTED_CELLS_MAX = 3;
  private static final long DISORDER_MAX_US = 60_000_000;
  private static final Comparator<TargetReport> ORDER =
      Comparator.comparingLong(TargetReport::timeUs)
          .thenComparing(each -> String.valueOf(each.aircraft()));

  private final PriorityQueue<TargetReport> window = new PriorityQueue<>(ORDER);
  private final Map<String, Long> skipped = new TreeMap<>();
  private final Supplier<@Nullable TargetReport> rows;
  private final String name;
  private String firstProblem = "";
  private int notedCellCount;
  private long readCount;
  private long latestUs;
  private boolean isAtEnd;

  RecordedTable(RecordingFile file, boolean isOpenSky) {
    super(file);
    name = file.name();
    rows =
        isOpenSky
            ? new OpenSkyRows(file.lines(), this::skip, this::noteCell)::nextReport
            : new RecordingReader(file.lines(), this::skip, this::noteCell)::nextReport;
    fillWindow();
    if (skipped.getOrDefault(RecordingReader.Reject.MALFORMED.name(), 0L)
        >= Math.max(1, readCount)) {
      throw refusal(firstProblem);
    }
  }

  private void skip(RecordingReader.Problem problem) {
    if (problem.reason() == RecordingReader.Reject.HEADER) {
      throw refusal(problem.in(name).toString());
    }
    skipped.merge(problem.reason().name(), 1L, Long::sum);
    if (problem.reason() != RecordingReader.Reject.NO_PLACE) {
      String note = problem.in(name).toString();
      firstProblem = firstProblem.isEmpty() ? note : firstProblem;
      addNote(note);
    }
  }

  private void noteCell(RecordingReader.Problem problem) {
    if (notedCellCount < NOTED_CELLS_MAX) {
      notedCellCount++;
      addNote("Taken as unknown: " + problem.in(name));
    }
  }

  private void fillWindow() {
    while (!isAtEnd && window.size() < WINDOW_ROWS) {
      TargetReport report = rows.get();
      isAtEnd = report == null;
      if (report != null) {
        window.add(report);
        readCount++;
      }
    }
  }

  @Override
  @Nullable RecordedInput next() {
    fillWindow();
    TargetReport report = window.poll();
    if (report == null) {
      return null;
    }
    if (report.timeUs() < latestUs - DISORDER_MAX_US) {
      throw refusal(name + " is too long to be sorted here. Sort its rows by time.");
    }
    latestUs = Math.max(latestUs, report.timeUs());
    // A table may count its seconds from 0, which would mean that a piece has no time.
    long timeUs =
        report.timeUs()
            + (RecordedInput.isDated(report.timeUs()) ? 0 : RecordedInput.UNDATED_ORIGIN_US);
    return new RecordedInput(FeedKind.CSV, timeUs, new byte[0], report.at(timeUs));
  }

  @Override
  public double progress() {
    return super.progress() * (1 - window.size() / Math.max(1.0, (double) readCount));
  }

  @Override
  public Map<String, Long> skipped() {
    return skipped;
  }
}
