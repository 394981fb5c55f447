package hotline.node;

import hotline.line.base.UnsupportedRulesException;
import hotline.node.base.Causes;
import hotline.node.store.DiskFullException;
import hotline.text.Sentence;

/** Explains why the record could not be opened. */
final class RecordOpenFailures {
  private RecordOpenFailures() {}

  static Sentence describe(Throwable failure) {
    if (failure instanceof UnsupportedRulesException) {
      return Sentence.of("warning.urgent-only-rules", failure.getMessage());
    }
    String reason = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    // A full disk causes many different errors, and not all of them mention the disk.
    return Sentence.of(
        "warning.urgent-only-damaged",
        reason.replaceFirst("\\.$", ""),
        Causes.find(failure, DiskFullException.class).isPresent()
            ? Sentence.of("warning.retried")
            : Sentence.of("warning.check-space").followedBy(Sentence.of("warning.retried")));
  }
}
