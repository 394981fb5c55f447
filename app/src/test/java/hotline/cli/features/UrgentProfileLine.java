package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * A small line on which East, the host, has given South the urgent profile. One build writes it,
 * and another must open it. South is played by a node that sends only urgent messages. It is down
 * when East sends a keep-out, so East must still deliver that one after the change of build.
 */
final class UrgentProfileLine {
  private UrgentProfileLine() {}

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    site.foundEastSouthLine();
    site.edit("east/hotline.toml", text -> text + "[profiles]\nsouth = \"urgent\"\n");
    site.start("east", "south");
    site.agreeOnTerms("--category transit");
    stopAndAnswer(site);
    site.stop("south");
    site.run("east", "keep-out send --at '47.05 N 8.3 E' --radius 20NM");
    site.await(
        "east",
        "message open",
        all -> all.size() == 2 && all.valueStream().allMatch(each -> each.hasNonNull("index")));
    Reading.saveAll(
        site,
        List.of(
            Reading.take(site, "east", "terms show"), Reading.take(site, "east", "message open")));
    site.stop("east");
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws IOException {
    site.relocate();
    site.start("east");
    Reading.assertUnchanged(site, 2);
    assertThat(site.attempt("east", "message send text Hello.").toString())
        .contains("urgent-profile");

    site.start("south");
    // A party with this profile does not read the record, so the keep-out must be sent directly.
    site.await(
        "east", "keep-out list", all -> all.findValuesAsString("way").equals(List.of("BOTH")));
    assertThat(site.run("south", "keep-out list")).hasSize(1);
    stopAndAnswer(site);
  }

  private static void stopAndAnswer(LineSite site) throws IOException {
    String id = site.run("south", "stop Now.").get("id").asString();
    site.await("east", "message alarms", all -> all.toString().contains(id));
    site.run("east", "message answer " + id + " wilco");
    site.await(
        "south",
        "message open",
        all ->
            all.valueStream()
                .anyMatch(each ->
                    each.get("id").asString().equals(id) && !each.get("answers").isEmpty()));
  }
}
