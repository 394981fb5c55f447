package hotline.cli.client;

import java.net.http.HttpClient;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The external dependencies of a command, which tests replace in order to call simulated nodes.
 *
 * @param clock supplies the times in what a command signs or drafts for a node
 * @param clientFactory creates the client of a node's API from its settings
 */
public record CommandEnvironment(
    InstantSource clock, Function<HttpClient.Builder, HttpClient> clientFactory) {
  private static final CommandEnvironment PRODUCTION =
      new CommandEnvironment(InstantSource.system(), HttpClient.Builder::build);

  private static final ScopedValue<CommandEnvironment> CURRENT = ScopedValue.newInstance();

  /** Returns the environment of the command on the calling thread. */
  public static CommandEnvironment current() {
    return CURRENT.orElse(PRODUCTION);
  }

  /** Runs a command in this environment. */
  public <T> T call(Supplier<T> command) {
    return ScopedValue.where(CURRENT, this).call(command::get);
  }
}
