package hotline.node.store;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Thrown when a file is not an intact database, as opposed to a failure that may pass. */
public final class DamagedDatabaseException extends IOException {
  private static final long serialVersionUID = 1L;

  DamagedDatabaseException(Path file, @Nullable SQLException cause) {
    super(
        file
            + " is damaged. Move it away and keep it, replace it with a backup if you have one,"
            + " and start the node again.",
        cause);
  }
}
