package hotline.node.watch.feed;

import hotline.text.Sentence;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.FileSystemException;

/** Thrown when a traffic source cannot be read. It carries a translatable message. */
public final class FeedException extends IOException {
  private static final long serialVersionUID = 1;
  private final transient Sentence sentence;

  FeedException(Sentence sentence) {
    super(sentence.toString());
    this.sentence = sentence;
  }

  FeedException(String messageKey, Object... values) {
    this(Sentence.of(messageKey, values));
  }

  /** Returns a translatable message for any failure of a source. */
  public static Sentence describeFailure(IOException failure) {
    return switch (failure) {
      case FeedException feedException -> feedException.sentence;
      case FileSystemException file -> Sentence.of("feed.trouble.file", file.getFile());
      case ConnectException _ -> Sentence.of("feed.trouble.connect");
      default -> Sentence.of("feed.trouble.other", failure.getMessage());
    };
  }
}
