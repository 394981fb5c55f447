package hotline.simulator.disk;

import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import org.jspecify.annotations.Nullable;

/**
 * A file store that always reports 1 GiB of free space. Even when the simulated disk is full, a
 * program finds out only when a write fails.
 */
final class SimFileStore extends FileStore {
  private static final long REPORTED_SPACE_BYTES = 1L << 30;

  @Override
  public String name() {
    return "simulated";
  }

  @Override
  public String type() {
    return name();
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public long getTotalSpace() {
    return REPORTED_SPACE_BYTES;
  }

  @Override
  public long getUsableSpace() {
    return REPORTED_SPACE_BYTES;
  }

  @Override
  public long getUnallocatedSpace() {
    return REPORTED_SPACE_BYTES;
  }

  @Override
  public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
    return false;
  }

  @Override
  public boolean supportsFileAttributeView(String name) {
    return false;
  }

  @Override
  public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
    return null;
  }

  @Override
  public Object getAttribute(String attribute) {
    throw new UnsupportedOperationException();
  }
}
