package hotline.demo;

import hotline.cli.client.FileException;
import hotline.cli.print.Output;
import hotline.demo.chapter.SummaryChapter;
import hotline.demo.stage.Commentary;
import hotline.demo.stage.DemoException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code hotline demo} command, which shows a new user the line in operation. */
@Command(
    footer = "hotline demo --fast",
    name = "demo",
    description = {
      "Demonstrates a line between two parties, using real recorded traffic. Its story takes"
          + " about two minutes.",
      "Each party's node runs as a separate process on this machine. One link shows both duty"
          + " rooms, with a caption for each step."
    })
public final class DemoCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--fast",
      description =
          "Run the story and all further chapters without pauses. The exit code is 0 only if every"
              + " check passes.")
  private boolean fast;

  @Option(
      names = "--verbose",
      description = "Print every event with its time, and every check, instead of the short story.")
  private boolean verbose;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description =
          "Keep the parties' data in DIR/north and DIR/south, and the incident, if its chapter is"
              + " played, in DIR/incident-1.zip.")
  private @Nullable Path keepFolder;

  @Option(
      names = "--only",
      paramLabel = "PART",
      split = ",",
      completionCandidates = PartWords.class,
      description = "Play only these chapters: ${COMPLETION-CANDIDATES}.")
  private List<String> onlyParts = List.of();

  /** The names of all parts, for the help. */
  static final class PartWords implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return DemoPart.named().stream().map(DemoPart::word).iterator();
    }
  }

  @Override
  public Integer call() {
    List<DemoPart> only = DemoPart.playedFor(onlyParts.stream().map(this::parsePart).toList());
    Output output =
        new Output(spec.commandLine().getOut(), Output.isColourEnabled(System.getenv()));
    boolean keepNodesRunning = !fast && Output.isOnTerminal();
    try (DemoRun run =
        DemoRun.open(
            keepFolder == null ? createTemporaryFolder() : requireEmptyFolder(keepFolder),
            keepFolder == null)) {
      return run.runDemo(new Commentary(output, fast, verbose), only, endState(keepNodesRunning))
          ? 0
          : 1;
    } catch (DemoException e) {
      spec.commandLine().getErr().println("hotline: " + e.getMessage());
      spec.commandLine().getErr().flush();
      return 1;
    } catch (IOException e) {
      throw new FileException(
          "The demo cannot write its data at "
              + e.getMessage()
              + ". Give a new, writable folder with --keep DIR.");
    }
  }

  private DemoPart parsePart(String word) {
    for (DemoPart part : DemoPart.named()) {
      if (part.word().equals(word)) {
        return part;
      }
    }
    throw new ParameterException(
        spec.commandLine(), "The demo has no part " + word + ". hotline demo --help lists them.");
  }

  private SummaryChapter.EndState endState(boolean keepNodesRunning) {
    if (keepNodesRunning) {
      return SummaryChapter.EndState.NODES_STAY;
    }
    return keepFolder == null
        ? SummaryChapter.EndState.NOTHING_STAYS
        : SummaryChapter.EndState.DATA_STAY;
  }

  private static Path createTemporaryFolder() throws IOException {
    return Files.createTempDirectory("hotline-demo-");
  }

  private Path requireEmptyFolder(Path given) throws IOException {
    Path folder = given.toAbsolutePath().normalize();
    Files.createDirectories(folder);
    try (Stream<Path> entries = Files.list(folder)) {
      if (entries.findAny().isPresent()) {
        throw new ParameterException(
            spec.commandLine(), folder + " is not empty: give a new folder to keep the data in.");
      }
    }
    return folder;
  }
}
