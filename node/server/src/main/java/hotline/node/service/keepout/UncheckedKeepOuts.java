package hotline.node.service.keepout;

import hotline.node.keys.OwnerOnlyJsonFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores which keep-outs an officer has stopped checking. If the file is lost, they are checked
 * again. This class is thread-safe, and reading never waits for the disk.
 */
final class UncheckedKeepOuts {
  private static final Logger LOG = LoggerFactory.getLogger(UncheckedKeepOuts.class);
  private static final int STORED_MAX = 1_000;

  record Entry(String id, String officer) {}

  /** The contents of {@code keep-outs.json}, the newest entry last. */
  record Stored(List<Entry> unchecked) {
    Stored {
      unchecked = List.copyOf(unchecked);
    }
  }

  private final OwnerOnlyJsonFile<Stored> file;
  private volatile List<Entry> entries = List.of();

  UncheckedKeepOuts(Path dataFolder) {
    file =
        new OwnerOnlyJsonFile<>(
            dataFolder.resolve("keep-outs.json"), Stored.class, "All keep-outs are checked.");
    try {
      entries = file.read().map(Stored::unchecked).orElse(List.of());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the list of unchecked keep-outs cannot be read");
    }
  }

  /** Returns the officer who stopped checking a keep-out. */
  Optional<String> stoppedBy(String id) {
    return entries.stream().filter(each -> each.id().equals(id)).map(Entry::officer).findFirst();
  }

  /** Durably stops checking a keep-out or, if {@code officer} is null, resumes checking it. */
  synchronized void set(String id, @Nullable String officer) throws IOException {
    List<Entry> next = new ArrayList<>(entries);
    next.removeIf(each -> each.id().equals(id));
    if (officer != null) {
      next.add(new Entry(id, officer));
    }
    Stored stored = new Stored(next.subList(Math.max(0, next.size() - STORED_MAX), next.size()));
    file.write(stored);
    entries = stored.unchecked();
  }
}
