package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.TermsViews;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the commands found a line under the newest rules. */
@GateTest
@Timeout(400)
@RealTime
class FoundingRulesTest {
  @Test
  void firstTermsCanUseTheNewestRulesAndAChangeOfHostRetainsThemWithSharedPositions(
      @TempDir Path folder) throws IOException {
    try (ThreePartyLine line = new ThreePartyLine(folder)) {
      line.foundWithoutTerms();

      line.run(
          "north",
          "terms draft --category patrol --out",
          line.path("first.cbor"),
          "--zone",
          Cli.singleArgument("low=Low=47 N 8 E;47 N 9 E;46 N 9 E=0.5 NM=250 ft=SFC to FL050"),
          "--add",
          Cli.singleArgument("shared-positions=south=east=patrol=4 s=always=pause"));
      line.run("north", "terms propose", line.path("first.cbor"));
      line.sign(line.api("north").terms().currentTerms().getFirst().hash(), "south", "east");
      assertThat(line.api("east").rulesVersion().rules().inForce()).isEqualTo(4);

      line.stop("north", "south", "east");
      line.run("south", "line continue --host south --out", line.path("south.line"));
      line.run("east", "line continue", line.file("south.line"));
      line.start("south", "east");
      line.await("east", "the new line", api -> api.line().record().size() > 0);
      assertThat(line.api("east").rulesVersion().rules().inForce()).isEqualTo(4);
      line.await("east", "the proposal", api -> !api.terms().currentTerms().isEmpty());
      TermsViews.Terms carried = line.api("east").terms().currentTerms().getFirst();
      assertThat(carried.zones().getFirst().minima())
          .isEqualTo(new TermsViews.Terms.ZoneMinima(926_000, 250, null, 5_000L));
      assertThat(carried.clauses()).anyMatch(clause -> clause.toString().startsWith("29"));
    }
  }
}
