package hotline.node.service.message;

import hotline.api.RecordUnavailableException;
import hotline.line.base.NoticeRef;
import hotline.node.base.DiskThread;
import hotline.node.base.Threads;
import hotline.text.BadInput;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Looks up in the record the flights that a message names. This class is thread-safe. */
final class NamedFlights {
  private final Function<String, Optional<NoticeRef>> lookup;
  private final DiskThread reader;

  NamedFlights(Function<String, Optional<NoticeRef>> lookup, Threads threads) {
    this.lookup = lookup;
    reader = threads.newDiskThread("named flights");
  }

  /**
   * Returns the latest version of each flight, and can wait for the record.
   *
   * @throws BadInput if there is no such flight
   */
  List<NoticeRef> find(List<String> names) {
    return names.stream()
        .map(name ->
            lookup
                .apply(name)
                .orElseThrow(() -> new BadInput("message.refused.unknown-notice", name)))
        .toList();
  }

  /** Works like {@link #find}, but returns empty if the record is closed or hangs. */
  Optional<List<NoticeRef>> findPromptly(List<String> names) {
    try {
      return names.isEmpty() ? Optional.of(List.of()) : reader.call(() -> find(names));
    } catch (RecordUnavailableException _) {
      return Optional.empty();
    }
  }
}
