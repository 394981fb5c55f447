package hotline.cli.command;

import java.util.List;

/**
 * Adds commands to the command line from a module on which it does not depend. Implementations are
 * found with {@link java.util.ServiceLoader}.
 */
public interface CommandProvider {
  /** Returns the classes of the commands. */
  List<Class<?>> commands();
}
