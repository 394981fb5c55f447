package hotline.cli;

import hotline.atlas.BaseMap;
import hotline.cli.admin.FolderAdministration;
import hotline.cli.command.ServerOptions;
import hotline.cli.setup.PartyFolder;
import hotline.console.Console;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import hotline.text.Languages;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts a node with its console, for {@code hotline up} and {@code hotline trial}.
 *
 * @param settings reads the settings again for a reload
 */
record NodeLauncher(Path dataFolder, Node.SettingsSource settings, PrintWriter err) {
  /** Starts the node, and passes it to {@code announce} once it can be stopped in order. */
  ServerOptions.RunningServer start(NodeConfig config, Consumer<Node> announce) throws IOException {
    Languages languages = Languages.BUILT_IN.withLanguagesFrom(dataFolder.resolve("languages"));
    languages.problems().forEach(err::println);
    FolderAdministration administration = new FolderAdministration(config, readAdminPageSetting());
    Node node =
        Node.startWithDiskReserve(
            config,
            api -> {
              administration.attach(api);
              return new Console(api, languages, openBaseMap(), administration);
            });
    return new ServerOptions.RunningServer(
        node::close, () -> announce.accept(node), () -> reload(node, administration));
  }

  /** Reloads the settings. The administration page changes only if the node accepts all of them. */
  private void reload(Node node, FolderAdministration administration) {
    AtomicBoolean hasAdminPage = new AtomicBoolean();
    node.reload(
        () -> {
          hasAdminPage.set(readAdminPageSetting());
          return PartyFolder.withPeerAddresses(settings.read());
        },
        applied -> administration.applySettings(applied, hasAdminPage.get()));
  }

  private boolean readAdminPageSetting() throws IOException {
    return NodeConfigFile.readFrom(dataFolder).hasAdminPage();
  }

  /** Opens the party's own base map. A faulty file is reported, but must not stop the node. */
  private @Nullable BaseMap openBaseMap() {
    try {
      Optional<Path> file = NodeConfigFile.readFrom(dataFolder).baseMapFile(dataFolder);
      return file.isPresent() ? BaseMap.open(file.get()) : null;
    } catch (IOException | IllegalArgumentException e) {
      err.println("base-map: " + e.getMessage() + " It is not shown.");
      return null;
    }
  }
}
