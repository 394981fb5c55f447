package hotline.bench;

import static hotline.bench.LoopbackLine.await;
import static hotline.bench.LoopbackLine.requireDone;

import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.PlanViews;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/**
 * Measures a workbook of 200 flights from the file until they are declared and deconflicted, and
 * then the reading of 200 and of 2,000 rows. Two nodes run in this process. South's flights are
 * circles on a grid, and every fifth conflicts with a flight that North has already declared.
 */
public final class DayPlan {
  private static final int FLIGHTS = 200;
  private static final int CONFLICTS = 40;
  private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);
  private static final String HEADINGS =
      "ref,call sign,date,start (UTC),end (UTC),where,radius,floor,ceiling";

  private DayPlan() {}

  /**
   * Usage: {@code DayPlan FOLDER [review]}, where the folder does not exist yet. With {@code
   * review}, only the review of all pages of 2,000 rows is measured, in a JVM that is not warm.
   */
  public static void main(String[] args) throws IOException {
    try (LoopbackLine line = LoopbackLine.open(Path.of(args[0]), true)) {
      LineApi north = line.north().api();
      LineApi south = line.node(LoopbackLine.SOUTH).api();
      if (args.length > 1) {
        measureWholeReview(south, workbook(10 * FLIGHTS, 1));
        return;
      }
      declare(north, review(north, workbook(CONFLICTS, FLIGHTS / CONFLICTS)));
      await(() -> south.notices().notices(false).size() == CONFLICTS);
      measureDay(south, workbook(FLIGHTS, 1));
      // The first reading warms up the JVM.
      for (int rows : List.of(10 * FLIGHTS, FLIGHTS, 10 * FLIGHTS)) {
        measureReading(south, workbook(rows, 1), rows);
      }
    }
  }

  private static void measureDay(LineApi api, byte[] file) {
    long startNs = System.nanoTime();
    ImportReview review = review(api, file);
    report("reviewed", startNs);
    declare(api, review);
    await(() -> api.notices().notices(false).size() == FLIGHTS + CONFLICTS, TIMEOUT_NS);
    report("declared, with " + countConflicts(api) + " open conflicts", startNs);
    requireDone(api.submit(new PlanRequest.Resolve(null)));
    PlanViews.Plan plan = awaitPlan(api);
    report("planned " + plan.moves().size() + " moves", startNs);
    requireDone(api.submit(new PlanRequest.Apply(plan.id(), null)));
    awaitPlan(api);
    await(() -> countConflicts(api) == 0, TIMEOUT_NS);
    report("deconflicted", startNs);
  }

  private static int countConflicts(LineApi api) {
    return api.conflicts().conflicts(false).size();
  }

  private static PlanViews.Plan awaitPlan(LineApi api) {
    await(() -> !api.planner().plan().orElseThrow().state().inProgress(), TIMEOUT_NS);
    return api.planner().plan().orElseThrow();
  }

  /** Measures parsing and comparing all rows. The search matches none, so none is previewed. */
  private static void measureReading(LineApi api, byte[] file, int rows) {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long allocatedBefore = threads.getCurrentThreadAllocatedBytes();
    long startNs = System.nanoTime();
    String id = api.imports().importFile(file).file();
    int count = api.imports().reviewImport(new ImportQuery(id, null, "no such row", null)).count();
    if (count != rows) {
      throw new IllegalStateException("read " + count + " of " + rows + " rows");
    }
    long allocatedMib = (threads.getCurrentThreadAllocatedBytes() - allocatedBefore) >> 20;
    report("read " + rows + " rows, allocating " + allocatedMib + " MiB", startNs);
  }

  private static void measureWholeReview(LineApi api, byte[] file) throws IOException {
    var system =
        (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long cpuBeforeNs = system.getProcessCpuTime();
    long startNs = System.nanoTime();
    ImportReview page = review(api, file);
    int rows = page.items().size();
    while (page.next() != null) {
      page = api.imports().reviewImport(new ImportQuery(page.file(), null, null, page.next()));
      rows += page.items().size();
    }
    double cpuSeconds = (system.getProcessCpuTime() - cpuBeforeNs) / 1e9;
    report("reviewed %d rows in %.1f s of processor time".formatted(rows, cpuSeconds), startNs);
    Path status = Path.of("/proc/self/status");
    if (Files.exists(status)) {
      Files.readAllLines(status).stream()
          .filter(line -> line.startsWith("VmHWM"))
          .forEach(line ->
              System.out.println("peak resident memory: " + line.replaceAll("\\D*(\\d.*)", "$1")));
    }
  }

  private static void report(String step, long startNs) {
    System.out.printf("%6.2f s  %s%n", (System.nanoTime() - startNs) / 1e9, step);
  }

  private static ImportReview review(LineApi api, byte[] file) {
    String id = api.imports().importFile(file).file();
    return api.imports().reviewImport(new ImportQuery(id, null, null, null));
  }

  private static void declare(LineApi api, ImportReview review) {
    List<String> keys = Objects.requireNonNull(review.spreadsheet()).preselected();
    requireDone(api.submit(new NoticeRequest.DeclareImported(review.file(), keys)));
  }

  /** Returns a workbook of tomorrow's flights at every {@code step}-th point of the grid. */
  private static byte[] workbook(int rows, int step) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook workbook = new Workbook(bytes, "Hotline", "1.0")) {
      Worksheet sheet = workbook.newWorksheet("Plan");
      writeRow(sheet, 0, HEADINGS);
      for (int row = 1; row <= rows; row++) {
        int point = row * step;
        LocalTime start = LocalTime.of(6 + point % 12, 0);
        writeRow(
            sheet,
            row,
            "%s,RLF%s,%s,%s,%s,%sN %sE,3 NM,FL100,FL110"
                .formatted(
                    row,
                    row,
                    LocalDate.now(ZoneOffset.UTC).plusDays(1),
                    start,
                    start.plusMinutes(20),
                    10 + point / 40,
                    10 + point % 40));
      }
    }
    return bytes.toByteArray();
  }

  private static void writeRow(Worksheet sheet, int row, String commaSeparated) {
    String[] values = commaSeparated.split(",", -1);
    for (int column = 0; column < values.length; column++) {
      sheet.value(row, column, values[column]);
    }
  }
}
