package hotline.node.scenario.casefile;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.bundle.Archive;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies a bundle with an independent implementation, src/full/go/bundlecheck. That program uses
 * Go's note and tlog modules, and is given only the root keys.
 */
@LongTest
class IndependentBundleVerifierTest {
  @TempDir Path folder;

  private record ProcessResult(int exitCode, String output) {}

  private static ProcessResult runCommand(Path directory, List<String> command)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new ProcessResult(process.waitFor(), output);
  }

  @Test
  void independentVerifierAcceptsBundleAndNamesModifiedFile() throws Exception {
    byte[] archive;
    try (TwoNodes line = new TwoNodes(folder).start()) {
      archive = BundleTest.createIncidentBundle(line);
    }
    Path tool = folder.resolve("bundlecheck");
    ProcessResult built =
        runCommand(
            Path.of("src/full/go/bundlecheck").toAbsolutePath(),
            List.of("go", "build", "-o", tool.toString(), "."));
    assertThat(built.exitCode()).as(built.output()).isZero();
    Path file = folder.resolve("incident.zip");
    List<String> command = new ArrayList<>(List.of(tool.toString(), file.toString()));
    for (var root : BundleTest.rootKeys(folder).entrySet()) {
      command.add(root.getKey() + "=" + HexFormat.of().formatHex(root.getValue().encoded()));
    }
    Files.write(file, archive);
    ProcessResult intact = runCommand(folder, command);
    assertThat(intact.output()).startsWith("holds");
    assertThat(intact.exitCode()).isZero();

    SortedMap<String, byte[]> files = Archive.unpack(archive);
    for (String name : List.of("genesis.cbor", files.tailMap("entries/").firstKey())) {
      byte[] bytes = files.get(name).clone();
      bytes[bytes.length / 2] ^= 1;
      var changed = new java.util.TreeMap<>(files);
      changed.put(name, bytes);
      Files.write(file, Archive.pack(changed));
      ProcessResult tampered = runCommand(folder, command);
      assertThat(tampered.exitCode()).isEqualTo(1);
      assertThat(tampered.output()).contains("FAILS " + name);
    }
  }
}
