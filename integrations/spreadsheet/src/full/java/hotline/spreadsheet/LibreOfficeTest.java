package hotline.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.testkit.LongTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the workbooks of {@link RandomPlanTest} after LibreOffice has opened and saved them. */
@LongTest
class LibreOfficeTest {
  private static final int WORKBOOKS = 40;

  @Test
  void everyFlightIsRightOrNotPreselectedAndMostAreRight(@TempDir Path folder) throws Exception {
    Path saved = folder.resolve("saved");
    List<String> command =
        new ArrayList<>(
            List.of(
                "soffice",
                "-env:UserInstallation=" + folder.resolve("profile").toUri(),
                "--headless",
                "--convert-to",
                "xlsx",
                "--outdir",
                saved.toString()));
    long[] seeds = Chance.seeds().limit(WORKBOOKS).toArray();
    List<RandomPlan> plans = new ArrayList<>();
    for (long seed : seeds) {
      Chance random = Chance.of(seed);
      plans.add(new RandomPlan(random));
      byte[] workbook = new RandomLayout(random, plans.getLast(), true).write();
      command.add(Files.write(folder.resolve(seed + ".xlsx"), workbook).toString());
    }
    Path log = folder.resolve("soffice.log");
    Process office =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(office.waitFor(10, TimeUnit.MINUTES)).isTrue();
      assertThat(office.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      office.descendants().forEach(ProcessHandle::destroy);
      office.destroy();
    }

    RandomPlan.Score score = new RandomPlan.Score(0, 0);
    for (int i = 0; i < seeds.length; i++) {
      byte[] workbook = Files.readAllBytes(saved.resolve(seeds[i] + ".xlsx"));
      score = score.plus(plans.get(i).check(workbook, "seed " + seeds[i]));
    }
    assertThat(100 * score.right()).as("%s", score).isGreaterThanOrEqualTo(95 * score.total());
  }
}
