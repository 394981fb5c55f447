package hotline.interop;

import hotline.cli.command.CommandProvider;
import java.util.List;

/** Provides the command that tests another implementation. */
public final class InteropCommands implements CommandProvider {
  /** Creates the provider. */
  public InteropCommands() {}

  @Override
  public List<Class<?>> commands() {
    return List.of(TestPeerCommand.class);
  }
}
