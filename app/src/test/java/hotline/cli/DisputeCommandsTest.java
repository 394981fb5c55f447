package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the commands for disputes between two real nodes: breaches, incidents, cases and
 * suspensions.
 */
@GateTest
class DisputeCommandsTest {
  private static final String TIME_RANGE_OPTIONS =
      "--start 2026-11-22T10:00Z --end 2026-11-22T10:10Z";

  @TempDir private static Path temp;
  private static TwoPartyLine line;
  private static Path northDir;
  private static Path southDir;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms();
    northDir = line.northData;
    southDir = line.southData;
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  /** Runs a command that submits a statement, and returns the statement's entry number. */
  private static String submitForEntryIndex(Path data, Object... command) {
    Object[] all = new Object[command.length + 2];
    System.arraycopy(command, 0, all, 0, command.length);
    all[command.length] = "--json --data";
    all[command.length + 1] = data;
    return runSuccessfully(all).outputAsJson().get("index").asString();
  }

  /** Waits until the JSON output of a command satisfies a condition. */
  private static void awaitOutput(Path data, String command, Predicate<String> condition) {
    awaitJson(data, command, shown -> condition.test(shown.toString()));
  }

  private static void awaitEntry(Path data, String entry) {
    awaitJson(data, "record show --limit 1 --from " + entry, entries -> !entries.isEmpty());
  }

  @Test
  void breachIsClaimedAnsweredNarrowedAndCounted() {
    String before = line.now().toString();
    String breach =
        submitForEntryIndex(
            northDir,
            "breach claim south --track",
            singleArgument("two fast ones"),
            TIME_RANGE_OPTIONS,
            "--floor FL300 --ceiling FL320 --zone east",
            singleArgument("They left the corridor."),
            "--at",
            singleArgument("46.3 N 6.5 E"));
    awaitEntry(southDir, breach);
    runSuccessfully(
        "breach answer --data",
        southDir,
        breach,
        "disputes",
        singleArgument("They were not ours."));
    awaitOutput(northDir, "breach show " + breach, shown -> shown.contains("DISPUTES"));
    runSuccessfully(
        "breach follow-up --data",
        northDir,
        breach,
        "narrowed",
        singleArgument("Only the first one."));
    assertThat(runSuccessfully("breach list --data", northDir).out())
        .contains("narrowed", "disputes", "two fast ones");
    assertThat(runSuccessfully("breach list --data", northDir, "--at", before).out())
        .doesNotContain("two fast ones");
    String id = runForJson(northDir, "breach show " + breach).get("by").get("id").asString();
    assertThat(runSuccessfully("breach show --data", northDir, id).out())
        .contains("north of south", "zone east", "They were not ours.", "Only the first one.");
    assertThat(runExpectingRefusal("breach show --data", northDir, breach, "--at", before).err())
        .contains("There is no claim of a breach");
    assertThat(runExpectingRefusal("breach answer --data", northDir, breach, "accepts").err())
        .contains("(breach-of-another)");
    assertThat(runExpectingRefusal("breach answer --data", southDir, "999999 accepts").err())
        .contains("no entry 999999");
    assertThat(
            runExpectingRefusal(
                    "breach claim --data",
                    northDir,
                    "south Both. --clause 15 --track x",
                    TIME_RANGE_OPTIONS)
                .err())
        .contains("exactly one subject");
    assertThat(runSuccessfully("breach statistics --data", northDir).out())
        .contains("WEEK", "south");
    awaitJson(
        northDir,
        "breach statistics",
        counted -> counted.equals(runForJson(southDir, "breach statistics")));
  }

  @Test
  void incidentIsInvestigatedAndExportedAsAVerifiableBundle() throws IOException {
    runSuccessfully(
        "notice declare --category transit --label OURS --floor FL310 --ceiling FL330",
        "--start 2030-01-01T10:00Z --end 2030-01-01T10:30Z --radius 5NM --data",
        northDir,
        "--at",
        singleArgument("46.3 N 6.5 E"));
    String notice = runForJson(northDir, "notice list").get(0).get("reference").asString();
    String opened =
        submit(
            northDir,
            "incident open --refers " + notice + " --floor FL300 --ceiling FL340",
            TIME_RANGE_OPTIONS,
            singleArgument("Near pass"),
            singleArgument("They came close."));
    String incident = runForJson(northDir, "incident show " + opened).get("reference").asString();
    assertThat(runSuccessfully("incident tracks --data", northDir, incident).out())
        .contains("recorded no aircraft");
    String volume = submitForEntryIndex(northDir, "incident disclose --notice " + notice, incident);
    Path track = Files.writeString(line.scratchFile("track"), "time,lat,lng\n");
    String sealed =
        submitForEntryIndex(
            northDir, "incident seal --sort track --title Track", track, "--incident", incident);
    assertThat(
            runExpectingRefusal(
                    "incident fetch --data", northDir, sealed, "--out", temp.resolve("no"))
                .err())
        .contains("There is no stored file " + sealed);
    runSuccessfully("incident keep --data", northDir, track);
    String disclosure =
        submitForEntryIndex(northDir, "incident disclose --sealed " + sealed, incident);
    Path copy = temp.resolve("copy");
    runSuccessfully("incident fetch --data", northDir, disclosure, "--out", copy);
    assertThat(copy).hasSameBinaryContentAs(track);
    assertThat(
            runExpectingRefusal("incident fetch --data", northDir, disclosure, "--out", copy).err())
        .contains("already exists");
    assertThat(
            runExpectingRefusal("incident keep --data", northDir, line.scratchFile("genesis"))
                .err())
        .contains("(not-sealed)");
    String before = line.now().toString();
    String fact =
        submitForEntryIndex(
            northDir, "incident fact --refers " + volume, incident, singleArgument("Both flew."));
    awaitEntry(southDir, fact);
    runSuccessfully(
        "incident account --data", southDir, incident, singleArgument("Nobody came close."));
    runSuccessfully(
        "incident assess --data",
        southDir,
        volume,
        "disputes --reason",
        singleArgument("Not where it was."));
    runSuccessfully("incident assess --data", southDir, sealed, "no-firm-information");
    String finding =
        submitForEntryIndex(
            southDir, "incident finding", incident, singleArgument("Too small buffers."));
    runSuccessfully("incident sign --data", southDir, fact);
    awaitEntry(northDir, finding);
    runSuccessfully(
        "incident sign --data",
        northDir,
        finding,
        "--dissent",
        singleArgument("They were as agreed."));
    String other =
        submitForEntryIndex(northDir, "incident fact", incident, singleArgument("All was well."));
    String own =
        submitForEntryIndex(
            northDir, "incident fact", incident, singleArgument("To be worded anew."));
    String due =
        submitForEntryIndex(
            northDir,
            "incident due --by 2030-02-01T10:00Z",
            incident,
            "south",
            singleArgument("The radar."));
    awaitEntry(southDir, due);
    runSuccessfully("incident veto --scope words --reason Vague. --data", southDir, other);
    runSuccessfully("incident retract --reason Unclear. --data", northDir, own);
    runSuccessfully("incident done --data", southDir, due, singleArgument("By courier."));
    awaitOutput(northDir, "incident show " + incident, shown -> shown.contains("By courier."));
    assertThat(runSuccessfully("incident show --data", northDir, incident).out())
        .contains("They came close.", "Nobody came close.", "disputes: Not where it was.")
        .contains("no firm information", "with dissent: They were as agreed.", "holds")
        .contains("vetoed", "words: Vague.", "retracted", "done", "SHA-256");
    assertThat(runSuccessfully("incident show --data", northDir, incident, "--at", before).out())
        .contains("They came close.")
        .doesNotContain("Both flew.", "Nobody came close.");
    assertThat(runSuccessfully("incident list --data", southDir).out())
        .contains(incident, "Near pass");
    assertThat(runExpectingRefusal("incident assess --data", northDir, volume, "accepts").err())
        .contains("(own-item)");
    Path bundle = temp.resolve("bundle.zip");
    awaitJson(
        northDir,
        "status show",
        shown -> {
          JsonNode record = shown.get("line").get("record");
          return record.get("size").equals(record.get("confirmedSize"));
        });
    runSuccessfully("incident export --data", northDir, incident, "--out", bundle);
    assertThat(runSuccessfully("proof verify --genesis", line.scratchFile("genesis"), bundle).out())
        .contains("holds")
        .doesNotContain("FAILS");
  }

  @Test
  void advanceClaimIsNarrowedAndAttachedToAnIncident() {
    String when = "--start 2030-03-01T10:00Z --end 2030-03-01T12:00Z";
    String wide =
        submitForEntryIndex(northDir, "incident claim", when, singleArgument("They will jam us."));
    String narrow =
        submitForEntryIndex(
            northDir,
            "incident claim --narrows " + wide,
            when,
            singleArgument("They will jam channel 5."));
    assertThat(runSuccessfully("incident unattached --data", northDir).out())
        .contains("narrowed: They will jam us.", "They will jam channel 5.");
    String opened =
        submit(
            northDir,
            "incident open",
            TIME_RANGE_OPTIONS,
            singleArgument("Jamming"),
            singleArgument("It came so."));
    runSuccessfully("incident attach --data", northDir, opened, narrow);
    assertThat(runSuccessfully("incident show --data", northDir, opened).out())
        .contains("jam channel 5");
    assertThat(runExpectingRefusal("incident show --data", northDir, "I-22222").err())
        .contains("There is no incident I-22222");
    assertThat(runExpectingRefusal("incident account --data", northDir, "I-22222 What?").err())
        .contains("(file-unknown)");
  }

  @Test
  @LongTest
  void vetoedProposalIsReplacedByANarrowerOne() {
    String opened =
        submit(
            northDir,
            "group open --seat delegate --agenda Buffers --agenda Heights",
            singleArgument("After the near pass"));
    String file = runForJson(northDir, "group show " + opened).get("reference").asString();
    runSuccessfully(
        "group position --seat delegate --data",
        northDir,
        file,
        "1",
        singleArgument("Wider ones."));
    String wide =
        submitForEntryIndex(
            northDir, "group propose --seat delegate", file, singleArgument("10 NM more."));
    awaitEntry(southDir, wide);
    runSuccessfully(
        "group position --seat delegate --data",
        southDir,
        file,
        "1",
        singleArgument("As they are."));
    runSuccessfully(
        "group veto --seat delegate --scope east --reason Wide. --data", southDir, wide);
    awaitOutput(northDir, "group show " + file, shown -> shown.contains("VETOED"));
    String narrow =
        submitForEntryIndex(
            northDir,
            "group propose --seat delegate --narrows " + wide,
            file,
            singleArgument("5 NM more."));
    awaitEntry(southDir, narrow);
    runSuccessfully("group sign --seat delegate --data", southDir, narrow);
    String minutes =
        submitForEntryIndex(
            southDir,
            "group minutes --seat delegate --next 2030-02-01T09:00Z",
            file,
            singleArgument("5 NM it is."));
    awaitEntry(northDir, minutes);
    runSuccessfully("group sign --seat delegate --data", northDir, minutes);
    String fact =
        submitForEntryIndex(northDir, "group fact", file, singleArgument("Both were there."));
    String due =
        submitForEntryIndex(northDir, "group due --by 2030-01-20T12:00Z", file, "north Terms.");
    runSuccessfully("group done --data", northDir, due, "Proposed.");
    awaitEntry(southDir, fact);
    runSuccessfully("group sign --data", southDir, fact, "--seat delegate");
    String message =
        submit(southDir, "message send text", singleArgument("On the seats of the group."));
    awaitJson(
        northDir, "message list", all -> TwoPartyLine.hasElementWithField(all, "id", message));
    runSuccessfully(
        "group hand-off --data",
        northDir,
        message,
        singleArgument("Not for the watch."),
        "--case",
        file);
    String stray = submit(southDir, "message send text", singleArgument("Another one."));
    awaitJson(northDir, "message list", all -> TwoPartyLine.hasElementWithField(all, "id", stray));
    runSuccessfully("group hand-off --data", northDir, stray, singleArgument("For the group."));
    assertThat(runSuccessfully("group handed-off --data", northDir).out())
        .contains("For the group.");
    awaitOutput(northDir, "group show " + file, shown -> shown.contains("\"next\":\"2030-02-01"));
    assertThat(runSuccessfully("group show --data", northDir, file).out())
        .containsSubsequence("Agreed", "5 NM more.", "Not agreed", "10 NM more.", "Agenda")
        .contains("1. Buffers", "As they are. (delegate)", "vetoed", "east: Wide.", "5 NM it is.")
        .contains("2030-02-01 09:00:00Z", "Not for the watch.", "Proposed.");
    assertThat(runSuccessfully("group list --data", southDir).out())
        .contains(file, "After the near pass");
    assertThat(runExpectingRefusal("group sign --data", southDir, narrow).err())
        .contains("(seat-missing)");
    assertThat(
            runExpectingRefusal("group position --seat king --data", southDir, file, "1 Mine.")
                .err())
        .contains("(seat-unknown)");
  }

  @Test
  @LongTest
  void zoneIsSuspendedAndRestoredByACounterOffer() {
    for (Path data : new Path[] {northDir, southDir}) {
      runSuccessfully("status restore --data", data, "Open.");
    }
    TwoPartyLine.awaitStatus(northDir, "south", "IN_FORCE");
    TwoPartyLine.awaitStatus(southDir, "north", "IN_FORCE");
    String before = line.now().toString();
    String past = line.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS).toString();
    runSuccessfully(
        "status suspend --zone east --effective",
        past,
        "--data",
        southDir,
        singleArgument("A near pass."));
    String rule = "any:east, 22:00-06:00, FL300 to FL330";
    String first =
        submit(southDir, "status offer --zone east --only", singleArgument(rule), "Nights.");
    String second =
        submit(
            southDir,
            "status offer --zone east --category patrol --lapses-in 900",
            singleArgument("Patrols, always."));
    awaitJson(
        northDir,
        "status show",
        shown -> TwoPartyLine.hasElementWithField(shown.get("offers"), "id", second));
    String counter =
        submit(
            northDir,
            "status offer --zone east --counters",
            first.substring(0, 12),
            "--only",
            singleArgument("any:east, 20:00-08:00"),
            singleArgument("Longer nights."));
    awaitJson(
        southDir,
        "status show",
        shown -> TwoPartyLine.hasElementWithField(shown.get("offers"), "id", counter));
    assertThat(runSuccessfully("status show --data", southDir).out())
        .contains(
            "of patrol in east", "of everything in east", "counters " + first.substring(0, 12))
        .contains(
            "any category in east, 22:00-06:00 UTC, 30000 ft STD to 33000 ft STD",
            "of a party's own earlier status");
    assertThat(runSuccessfully("status outside --data", northDir).out()).isNotBlank();
    runSuccessfully(
        "status refuse --data", northDir, second, "--reason", singleArgument("Not those."));
    runSuccessfully("status accept --data", southDir, counter);
    awaitOutput(
        northDir,
        "status words",
        shown -> shown.contains("Longer nights.") && !shown.contains("A near pass."));
    assertThat(runSuccessfully("status words --data", southDir).out())
        .contains("everything in east");
    assertThat(runSuccessfully("status contradictions --data", southDir).out())
        .contains("south, for the period from", "first stated", "later stated", "A near pass.");
    assertThat(runSuccessfully("status show --data", southDir, "--at", before).out())
        .contains("As this node knew it at", "in force")
        .doesNotContain(counter.substring(0, 12));
    runSuccessfully("status suspend --data", southDir, singleArgument("All of it."));
    TwoPartyLine.awaitStatus(northDir, "south", "SUSPENDED");
    String ended = submit(northDir, "message send line-check");
    runSuccessfully("status restore --data", southDir, singleArgument("Open again."));
    TwoPartyLine.awaitStatus(northDir, "south", "IN_FORCE");
    assertThat(runSuccessfully("status reconciliation --data", northDir).out())
        .contains("Suspended by south", "restored in entry", "LINE-CHECK", ended.substring(0, 12));
    runSuccessfully("status restore --zone east --data", southDir, "Open.");
    runSuccessfully("status restore --zone east --data", northDir, "Open.");
    for (String invalid : new String[] {"east", "any:", "any:east,FL300", "a:b,1,2,3"}) {
      Cli.CommandResult result =
          Cli.run("status offer Words --data", northDir, "--only", singleArgument(invalid));
      assertThat(result.code()).as(invalid).isEqualTo(ExitCode.USAGE);
      assertThat(result.err()).contains("22:00-06:00, FL300 to FL330");
    }
  }

  @Test
  void atOptionRequiresAUtcInstantAndACommandThatSupportsIt() {
    Cli.CommandResult vague = Cli.run("breach list --at yesterday --data", northDir);
    assertThat(vague.err()).contains("2026-11-22T19:04:05Z");
    Cli.CommandResult unsupported =
        Cli.run("record show --at 2026-11-22T19:04:05Z --data", northDir);
    assertThat(unsupported.code()).isEqualTo(vague.code()).isEqualTo(ExitCode.USAGE);
    assertThat(unsupported.err())
        .contains("hotline record show does not support --at")
        .hasLineCount(1);
  }
}
