package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.page.Pages;
import hotline.console.Console;
import hotline.node.config.NodeConfigFile;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests typed values and saved files in various encodings, through the commands and the import page
 * of a real node.
 */
@GateTest
class InputFilesTest {
  private static final String ZONE_GEOJSON =
      """
      {"properties": {"name": "<img src=x>", "radius": "5 NM", "lower": "GND", "upper": "2500 ft AMSL",
        "start": "+60", "end": "for 1 h"}, "geometry": {"type": "Point", "coordinates": [8.5, 47.5]}}
      """;

  @TempDir private static Path temp;
  private static TwoPartyLine line;
  private static Console console;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(temp);
    console = new Console(line.startNode(line.northData).api());
    line.startNode(line.southData);
    line.agreeOnFirstTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static Path copyResource(String name, Path to) throws IOException {
    try (var in =
        Objects.requireNonNull(InputFilesTest.class.getResourceAsStream("typed/" + name))) {
      return Files.write(to, in.readAllBytes());
    }
  }

  private static Path saveWithWindowsLineEndings(String text, String charset) throws IOException {
    return Files.write(
        line.scratchFile("saved"), text.replace("\n", "\r\n").getBytes(Charset.forName(charset)));
  }

  @Test
  void ambiguousHeightIsRefused() {
    var flight =
        new Cli.ArgumentGroup(
            "--data",
            line.northData,
            "--category patrol --start +20 --end +60 --at",
            singleArgument("0,9 km around Zurich"),
            "--ceiling FL120 --floor");
    assertThat(runExpectingRefusal("notice declare", flight, singleArgument("10.000 ft STD")).err())
        .contains("not-understood", "10000 or 10");
    assertThat(runSuccessfully("notice draft", flight, singleArgument("10 000 ft STD")).out())
        .contains("FL100");
  }

  @Test
  void sheetIsReadInUnicodeAndRefusedInAnsi() throws IOException {
    String sheet =
        runSuccessfully("terms sheet --data", line.northData)
            .out()
            .replace("= East =", "= Östlicher Sektor =");
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
      assertThat(
              runSuccessfully(
                      "terms check --data",
                      line.northData,
                      saveWithWindowsLineEndings("\ufeff" + sheet, charset))
                  .out())
          .contains("Östlicher Sektor");
    }
    assertThat(
            runExpectingRefusal(
                    "terms propose --data",
                    line.northData,
                    saveWithWindowsLineEndings(sheet, "windows-1252"))
                .err())
        .contains("saved.file, line ", "column", "ANSI");
    runSuccessfully(
        "terms propose --data", line.northData, saveWithWindowsLineEndings(sheet, "UTF-16"));
  }

  @Test
  void encodingsOfSettingsVolumesAndTokensAreDetected(@TempDir Path data) throws IOException {
    String settings = "party = \"east\"\nlisten = \"127.0.0.1:28409\"\nofficer = \"Zoë K.\"\n";
    Files.write(data.resolve("hotline.toml"), settings.getBytes(Charset.forName("windows-1252")));
    assertThatThrownBy(() -> NodeConfigFile.readFrom(data))
        .hasMessageContainingAll("hotline.toml, line 3, column 14", "ANSI");
    Path volumes = copyResource("volumes-bom.json", line.scratchFile("volumes"));
    Files.writeString(volumes, Files.readString(volumes).replace("2030", "2090"));
    Path token =
        saveWithWindowsLineEndings(Files.readString(line.northData.resolve("api.token")), "UTF-16");
    assertThat(
            runSuccessfully(
                    "notice draft --category patrol --node",
                    TwoPartyLine.apiAddress(line.northData),
                    "--token-file",
                    token,
                    "--volumes",
                    volumes)
                .out())
        .contains("FL100", "FL220");
    Files.writeString(volumes, Files.readString(volumes).replace("FL220", "FL190"));
    assertThat(
            runExpectingRefusal(
                    "notice draft --category patrol --data", line.northData, "--volumes", volumes)
                .err())
        .contains("impossible-volume", "Volume 2: ");
  }

  @Test
  void importCommandListsAllItemsAndDeclaresNone() throws IOException {
    Path file = saveWithWindowsLineEndings(ZONE_GEOJSON.repeat(60), "UTF-16");
    Cli.CommandResult unmapped = Cli.run("notice import --data", line.southData, file);
    assertThat(unmapped.code()).isEqualTo(1);
    assertThat(unmapped.out())
        .contains("mapping floor=lower", "item 60, line 119", "Category: missing");
    assertThat(
            runSuccessfully(
                    "notice import --map category-default=patrol --data", line.southData, file)
                .out())
        .contains("patrol, at 47.5 N 8.5 E, GND to 2500 ft AMSL", "widened by");
    assertThat(
            TwoPartyLine.hasElementWithField(
                TwoPartyLine.runForJson(line.southData, "notice list"), "party", "south"))
        .isFalse();
    assertThat(
            runExpectingRefusal(
                    "notice import --data",
                    line.southData,
                    saveWithWindowsLineEndings("{", "UTF-8"))
                .err())
        .contains("Line 1, column");
  }

  private static String postImportForm(int status, Map<String, String> fields) {
    Map<String, List<String>> form = new HashMap<>();
    fields.forEach((name, value) -> form.put(name, List.of(value)));
    Pages.Response response =
        console.renderPage(
            new Pages.Request("POST", "/act/import", Map.of(), form, "token", Map.of()));
    assertThat(response.status()).isEqualTo(status);
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  private static String formFieldValue(String page, String name) {
    return Pattern.compile("name=\"" + name + "\" value=\"(\\w+)")
        .matcher(page)
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  @Test
  void importPageDeclaresOnlyWhatItHasShown() {
    assertThat(postImportForm(422, Map.of("form", "paste", "pasted", "no airspace here")))
        .contains("no airspace here</textarea>");
    String read =
        postImportForm(
            200, Map.of("pasted", ZONE_GEOJSON + ZONE_GEOJSON.replace("8.5, 47.5", "47.5, 8.5")));
    assertThat(read)
        .contains("drafted", "&lt;img", "swapped")
        .doesNotContain("<img src=x", "name=\"ticked\"");
    String id = formFieldValue(read, "id");
    String patrol =
        postImportForm(200, Map.of("do", "map", "id", id, "map-category-default", "patrol"));
    assertThat(Pattern.compile("name=\"ticked\"[^>]*checked").matcher(patrol).results())
        .as("the distant item is not ticked")
        .hasSize(1);
    String transit =
        postImportForm(200, Map.of("do", "map", "id", id, "map-category-default", "transit"));
    assertThat(
            postImportForm(
                422, Map.of("do", "declare", "id", id, "ticked", formFieldValue(patrol, "ticked"))))
        .contains("have changed");
    assertThat(TwoPartyLine.runForJson(line.northData, "notice list")).isEmpty();
    postImportForm(
        303, Map.of("do", "declare", "id", id, "ticked", formFieldValue(transit, "ticked")));
    assertThat(
            TwoPartyLine.awaitJson(
                line.southData,
                "notice list",
                all -> TwoPartyLine.hasElementWithField(all, "category", "transit")))
        .hasSize(1);
  }
}
