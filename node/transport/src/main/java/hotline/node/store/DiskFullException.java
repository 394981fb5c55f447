package hotline.node.store;

import java.io.IOException;

/**
 * Thrown when a write fails in a way that suggests a full disk. Its message already advises the
 * operator to free space, so a caller that reports it need not add that advice.
 */
public final class DiskFullException extends IOException {
  private static final long serialVersionUID = 1;

  public DiskFullException(String message, Throwable cause) {
    super(message, cause);
  }
}
