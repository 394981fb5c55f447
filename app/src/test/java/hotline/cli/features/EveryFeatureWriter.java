package hotline.cli.features;

import static hotline.cli.features.LineSite.freeAddress;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.DtedWriter;
import hotline.testkit.FakeTakServer;
import hotline.testkit.MockIdentityProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * Uses every feature that stores data on a small line, and saves what the build then shows. {@link
 * EveryFeatureCheck} verifies that another build opens the result.
 *
 * <p>North hosts a line with South and East, and then leaves. South becomes the host, and uses the
 * features. The class relies only on the command line and on HTTP, so that it can drive a release
 * as well as the current build. Add each new kind of stored data here.
 */
final class EveryFeatureWriter {
  private final LineSite site;
  private final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);
  private final String times = " --start %sT10:00Z --end %sT10:30Z".formatted(day, day);
  private final List<Reading> readings = new ArrayList<>();

  private EveryFeatureWriter(LineSite site) {
    this.site = site;
  }

  /** Writes the line into the empty folder of a site, and stops its nodes. */
  static void write(LineSite site) throws Exception {
    EveryFeatureWriter writer = new EveryFeatureWriter(site);
    writer.foundLine();
    writer.useFirstLine();
    String terms = writer.changeHost();
    try (FakeTakServer tak = new FakeTakServer(site.path("south"))) {
      writer.configure(tak);
      site.start("south", "east");
      writer.sign(terms, "east");
      site.run("south", "terms save --out FOLDER/second.terms " + terms);
      assertThat(site.run("south", "terms show").toString()).contains("Levels east: FL400-410");
      writer.declareFlights();
      writer.useMessagesAndConnectors();
      writer.useKeepOutsAndPilotInstructions();
      writer.useStrips(tak);
      writer.grantAndRevokeAccess();
      writer.saveReadingsAndBackup();
      site.stop("east", "south");
    }
  }

  private void foundLine() throws Exception {
    String host = freeAddress();
    for (String party : List.of("north", "south", "east")) {
      String role =
          party.equals("north") ? host : freeAddress() + " --host north --follow https://" + host;
      site.run(
          party,
          "setup --disclosure exact --party %s --address 127.0.0.1 --listen %s --peer-listen %s --out FOLDER/%s.party"
              .formatted(party, freeAddress(), role, party));
    }
    site.run(
        "north",
        "setup --out FOLDER/north.line" + withPhrase("south.party") + withPhrase("east.party"));
    writeSecret("password.txt", SiteVisitor.PASSWORD);
    for (String party : List.of("south", "east")) {
      site.run(party, "setup" + withPhrase("north.line"));
      site.run(party, "officer add duty --role supervisor --password-file FOLDER/password.txt");
    }
    site.start("north", "south", "east");
    site.run(
        "north",
        "terms draft --category patrol --category transit --out FOLDER/first.terms"
            + " --zone 'alps=Alps=47.7 N 9.0 E;47.7 N 10.6 E;46.1 N 10.6 E;46.1 N 9.0 E'"
            // This zone allocates levels.
            + " --zone 'levels-1=Levels east: FL400-410=47.7 N 9.0 E;47.7 N 10.6 E;46.1 N 10.6"
            + " E;46.1 N 9.0 E'");
    site.run("north", "terms propose FOLDER/first.terms");
    sign(site.sha256("first.terms"), "south", "east");
  }

  private void useFirstLine() throws Exception {
    site.run("south", "status restore");
    site.run("east", "status restore");
    declare("south", "--label CARRIED --at '46.9 N 7.5 E' --floor FL310 --ceiling FL330");
    makeCall("first");
    Files.copy(site.path("south/genesis.cbor"), site.path("first.genesis"));
    site.run("north", "stop 'Sent by the former host.'");
    site.await("south", "message list", all -> all.toString().contains("the former host"));
    site.awaitConfirmedRecord();
  }

  /** Makes South the host of a new line, and returns the hash of the terms that it proposes. */
  private String changeHost() throws Exception {
    String formerId = site.run("south", "line show").get("id").asString();
    site.stop("east", "south", "north");
    JsonNode result = site.run("south", "line continue --host south --out FOLDER/south.line");
    site.run("east", "line continue" + withPhrase("south.line"));
    addReading("", "record verify FOLDER/south/former/" + formerId.substring(0, 16));
    return result.get("terms").asString();
  }

  private void configure(FakeTakServer tak) throws IOException {
    DtedWriter.write(site.path("south/dted"), 46, 8, (column, _) -> 1_000 + column);
    writeSecret("south/sso.secret", MockIdentityProvider.CLIENT_SECRET);
    writeSecret("south/pager.secret", "whsec_" + "test".repeat(8));
    Files.writeString(site.path("south/blocked-passwords.txt"), "a-blocked-password\n");
    Files.writeString(site.path("pager.txt"), site.pager.url().replace("http://", ""));
    String listen = readAddress("south", "listen");
    String tables =
        """

        [peers]
        east = "https://%s"

        [terrain]
        folder = "dted"

        [sso]
        issuer = "%s"
        client-id = "hotline"
        client-secret-file = "sso.secret"

        [sso.roles]
        hotline-officer = "officer"

        [connectors.pager]
        kind = "webhook"
        url = "%s/page"
        secret-file = "pager.secret"

        [connectors.tak]
        kind = "tak"
        server = "%s"
        certificate = "loopback.p12"
        truststore = "loopback.p12"
        password = "for-tests"
        position = "46.95 N 7.45 E"

        [feeds.tak]
        kind = "tak"
        at = "tak"
        """
            .formatted(
                readAddress("east", "peer-listen"),
                site.provider.issuer(),
                site.pager.url(),
                tak.settings().get("server"));
    site.edit(
        "south/hotline.toml",
        text -> "public-url = \"http://" + listen + "\"\nadmin-page = true\n" + text + tables);
  }

  private String readAddress(String party, String key) throws IOException {
    return site.read(party + "/hotline.toml")
        .replaceFirst("(?s).*\n" + key + " = .([\\d.:]+).*", "$1");
  }

  private void declareFlights() throws Exception {
    site.await("south", "notice list", all -> all.size() == 1);
    site.awaitConfirmedRecord();
    String aboveGround = "--label LOW --at '46.5 N 8.5 E' --floor GND --ceiling '1000 ft AGL'";
    declare("south", aboveGround);
    addReading("south", "notice draft --category transit --radius 5NM " + aboveGround + times);
    declare("east", "--at '46.9 N 7.5 E' --floor FL310 --ceiling FL330");
    Files.writeString(
        site.path("plan.csv"),
        "ref;call sign;category;date;start;end;where;radius;floor;ceiling;crew\n"
            + "1;SHEET;transit;%s;14:00;14:30;47.4 N 8.3 E;5 NM;FL080;FL100;2\n".formatted(day));
    site.run(
        "south",
        "notice import --declare --tick 1 --map zone=+02:00 --map ignore=crew FOLDER/plan.csv");
    JsonNode flights = site.await("south", "notice list", all -> all.size() == 4);
    site.await(
        "south", "conflict list", all -> all.findValuesAsString("certainty").contains("EXACT"));
    site.run("south", "notice export --out FOLDER/day.xlsx --day " + day);
    JsonNode own =
        flights.valueStream().filter(each -> each.get("own").asBoolean()).toList().getFirst();
    site.run("south", "conflict lock --level --stays " + own.get("reference").asString());
    List<String> references =
        flights
            .valueStream()
            .filter(each -> each.get("own").asBoolean())
            .map(each -> each.get("reference").asString())
            .toList();
    site.run("south", "notice intend " + references.getFirst() + " " + references.getLast());
    site.run("south", "point set WIL 4711N00754E");
    site.run("south", "proximity off --category patrol");
    site.run("south", "positions stop east");
    site.run("south", "positions ignore east");
    site.run("south", "status suspend --zone alps Exercise.");
    addReading("south", "notice import FOLDER/plan.csv");
    addReading("south", "notice import FOLDER/day.xlsx");
  }

  private void useMessagesAndConnectors() throws Exception {
    site.run("south", "watch take duty duty");
    String call = makeCall("second");
    Files.writeString(site.path("call.txt"), call);
    site.run("south", "call summarise " + call + " 'Hold at FL120.'");
    String stop = site.run("east", "stop 'Still in effect.'").get("id").asString();
    site.run("east", "message details " + stop + " 'With details.'");
    site.await(
        "south", "message list", _ -> site.pager.requests().toString().contains("from east"));
    site.awaitConfirmedRecord();
    site.run("south", "incident open-from --message " + stop);
    JsonNode incidents = site.await("south", "incident list", all -> !all.isEmpty());
    String incident = incidents.at("/0/reference").asString();
    site.run("south", "call attach " + call + " " + incident);
    handOverEvidence(incident);
    site.run("south", "watch handover duty relief --note 'A private note.' --open " + stop);
    site.await("south", "connector test tak", _ -> true);
    site.awaitConfirmedRecord();
    site.run("south", "incident export --include-withheld --out FOLDER/incident.zip " + incident);
    addReading("south", "incident show " + incident);
    addReading("south", "call summaries " + call);
    addReading("east", "call show " + call);
    addReading("", "proof verify FOLDER/incident.zip --genesis FOLDER/south/genesis.cbor");
    addReading(
        "",
        "proof verify FOLDER/first.proof --genesis FOLDER/first.genesis --terms"
            + " FOLDER/first.terms");
    addReading(
        "",
        "proof verify FOLDER/second.proof --genesis FOLDER/south/genesis.cbor --terms"
            + " FOLDER/second.terms");
  }

  /** Sends a file in each direction, and declines a finding. */
  private void handOverEvidence(String incident) throws IOException {
    site.awaitConfirmedRecord();
    String other =
        site.run(
                "south",
                "incident open --start %1$s --end %1$s Transfers Files."
                    .formatted(Instant.now().minusSeconds(60)))
            .get("id")
            .asString();
    site.awaitConfirmedRecord();
    for (List<String> parties : List.of(List.of("south", "east"), List.of("east", "south"))) {
      String from = parties.getFirst();
      Files.writeString(site.path(from + ".log.txt"), "The log of " + from);
      String file = " FOLDER/" + from + ".log.txt";
      String seal =
          site.run(from, "incident seal --sort file --incident " + other + file)
              .get("id")
              .asString();
      site.awaitConfirmedRecord();
      site.run(from, "incident keep" + file);
      site.run(from, "incident hand-over --to %s %s %s".formatted(parties.getLast(), other, seal));
      site.await(from, "incident transfers " + other, all -> all.toString().contains("DELIVERED"));
    }
    String finding =
        site.run("east", "incident finding " + incident + " Declined.").get("id").asString();
    site.awaitConfirmedRecord();
    site.run("south", "incident decline " + finding + " 'Not so.'");
  }

  /** Leaves a keep-out unchecked, one pilot's instruction confirmed, and another one open. */
  private void useKeepOutsAndPilotInstructions() throws Exception {
    String area = " --at '45 N 5 E' --radius 5NM";
    String batch =
        """
        {"flights": [{"category": "transit", "label": "SOON", "volumes": [{"outline": ["45 N 5 E"],
          "radius": "5 NM", "floor": "FL100", "ceiling": "FL120", "start": "+14", "end": "+99"}]}]}
        """;
    site.visit("south")
        .call(site.read("south/api.token"), "notices/batch", batch, "Idempotency-Key", "a-batch");
    String keepOut = site.run("east", "keep-out send" + area).get("id").asString();
    JsonNode instruction =
        site.await("south", "notice instructions", all -> all.size() == 1).get(0);
    site.run("south", "notice told " + instruction.get("id").asString());
    site.run("south", "notice shift --feet 1000 " + instruction.get("entity").asString());
    site.await("south", "notice instructions", all -> all.size() == 1);
    site.run("south", "keep-out stop-checking --officer Ann " + keepOut);
    takeOffEarly();
  }

  /** Accepts the answer of a take-off check. */
  private void takeOffEarly() throws Exception {
    site.run(
        "south",
        "notice declare --category transit --label READY --at '44 N 4 E' --radius 5NM"
            + " --floor FL100 --ceiling FL120 --start +10 --end +99");
    String flight =
        site.await("south", "notice list", all -> all.toString().contains("READY"))
            .valueStream()
            .filter(each -> each.path("label").asString("").equals("READY"))
            .toList()
            .getFirst()
            .get("reference")
            .asString();
    site.run("south", "notice ready " + flight);
    site.run("south", "notice take-off " + flight + " now");
  }

  /** Leaves one aircraft released, and another one airborne. */
  private void useStrips(FakeTakServer tak) throws Exception {
    site.await(
        "south",
        "aircraft list",
        all -> {
          try {
            tak.send(FakeTakServer.airTrack("one", "SHEET", Instant.now(), 8.5));
            tak.send(FakeTakServer.airTrack("two", "CARRIED", Instant.now(), 10.5));
          } catch (IOException _) {
            // The node has not connected yet.
          }
          return Collections.frequency(all.findValuesAsString("state"), "AIRBORNE") == 2;
        });
    site.run("south", "aircraft release SHEET");
    site.await("south", "aircraft releases", all -> all.size() == 1);
  }

  /** Makes a call in which both parties speak, and exports its audio and its proof. */
  private String makeCall(String name) throws Exception {
    List<SiteVisitor> desks = List.of(site.visit("south"), site.visit("east"));
    for (SiteVisitor desk : desks) {
      assertThat(desk.signIn("duty")).isTrue();
    }
    String call = site.run("south", "call ring east").get("id").asString();
    site.await("east", "call list", all -> all.toString().contains(call));
    site.run("east", "call answer " + call);
    site.await("south", "call show " + call, each -> each.hasNonNull("answered"));
    for (var socket : desks.stream().map(desk -> desk.speak(call)).toList()) {
      assertThat(socket.heard).succeedsWithin(Duration.ofMinutes(1));
    }
    site.run("south", "call hang-up " + call);
    for (String party : List.of("south", "east")) {
      site.await(party, "call show " + call, each -> each.hasNonNull("recording"));
    }
    site.run("south", "call export --out FOLDER/" + name + ".opus " + call);
    site.run("south", "call prove --out FOLDER/" + name + ".proof " + call);
    return call;
  }

  private void grantAndRevokeAccess() throws Exception {
    site.run("south", "token create reader --scope read --out FOLDER/reader.token");
    site.run("south", "token create revoked --scope read --out FOLDER/revoked.token");
    site.run("south", "token revoke revoked");
    Files.copy(site.path("south/api.token"), site.path("rotated.token"));
    site.run("south", "token rotate");
    for (String name : List.of("liaison", "revoked")) {
      String url = site.run("south", "layer create " + name).get("id").asString();
      Files.writeString(site.path(name + ".layer"), URI.create(url).getPath());
    }
    site.run("south", "layer revoke revoked");
    site.run("south", "officer add disabled --role officer --password-file FOLDER/password.txt");
    site.run("south", "officer disable disabled");
    for (String name : List.of("admitted", "barred", "signed-out")) {
      SiteVisitor desk = site.visit("south");
      assertThat(desk.signInAtProvider(site, name)).as(name).isTrue();
      Files.writeString(site.path(name + ".cookies"), desk.cookieHeader());
    }
    site.run("south", "officer disable sso-barred");
    site.run("south", "officer sign-out sso-signed-out");
  }

  private void saveReadingsAndBackup() throws IOException {
    site.awaitConfirmedRecord();
    for (String command :
        List.of(
            "line show",
            "terms show",
            "notice list --all",
            "conflict locks",
            "proximity exclusions",
            "message open",
            "status words",
            "watch show",
            "call list",
            "officer list",
            "token list",
            "layer list")) {
      addReading("south", command);
    }
    addReading("east", "notice list --all");
    List<Reading> taken = new ArrayList<>();
    for (Reading each : readings) {
      taken.add(Reading.take(site, each.party(), each.command()));
    }
    Reading.saveAll(site, taken);
    site.run("south", "backup --out FOLDER/south.zip.gpg --passphrase-file FOLDER/password.txt");
  }

  /** Notes a command whose output is saved when the line is complete. */
  private void addReading(String party, String command) {
    readings.add(new Reading(party, command, NullNode.getInstance()));
  }

  private void declare(String party, String options) throws IOException {
    site.run(party, "notice declare --category transit --radius 5NM " + options + times);
  }

  private void sign(String terms, String... parties) throws IOException {
    for (String party : parties) {
      site.await(party, "terms show", all -> all.toString().contains(terms));
      site.run(party, "terms sign " + terms);
    }
    site.awaitConfirmedRecord();
  }

  private void writeSecret(String name, String text) throws IOException {
    Path file = Files.writeString(site.path(name), text + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private String withPhrase(String name) throws Exception {
    return " FOLDER/" + name + " --phrase " + site.sha256(name);
  }
}
