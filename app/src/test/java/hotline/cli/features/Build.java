package hotline.cli.features;

import hotline.cli.Cli;
import hotline.cli.Cli.CommandResult;
import hotline.cli.LineNodes;
import hotline.cli.setup.PartyFolder;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import hotline.testkit.Released;
import hotline.testkit.TestClock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** A version of Hotline that runs commands and nodes: the current one, or a release. */
interface Build {
  /** Runs a command of this build's command line. */
  CommandResult run(List<String> arguments) throws IOException;

  /** Starts a node on a data folder, and returns when it accepts requests. */
  Closeable startNode(Path data) throws IOException;

  /** Returns the clock that this build's nodes use. */
  InstantSource clock();

  /** The build under test, which runs in the test's own process. */
  record Current(InstantSource clock, LineNodes nodes) implements Build {
    /** Creates a build whose nodes run in real time. */
    Current(InstantSource clock) {
      this(clock, new LineNodes.RealNodes());
    }

    /** Returns the current build with a clock that starts when a release's data was valid. */
    static Current atTimeOf(Released release) {
      if (!TestClock.isRealTime()) {
        LineNodes nodes = LineNodes.simulatedWithRatis(release.timeAtWhichStoredDataIsValid());
        return new Current(nodes.clock(), nodes);
      }
      Duration offset = Duration.between(Instant.now(), release.timeAtWhichStoredDataIsValid());
      return new Current(Clock.offset(Clock.systemUTC(), offset));
    }

    @Override
    public CommandResult run(List<String> arguments) {
      return Cli.run(arguments.stream().map(Cli::singleArgument).toArray());
    }

    @Override
    public Closeable startNode(Path data) throws IOException {
      Node node =
          nodes.start(
              PartyFolder.open(NodeConfigFile.readFrom(data).toNodeConfig(data)).settings(), clock);
      return () -> nodes.stop(node);
    }
  }
}
