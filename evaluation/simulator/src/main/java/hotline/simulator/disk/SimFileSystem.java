package hotline.simulator.disk;

import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;

/**
 * The file system of a simulated disk, valid from one start of its machine until the next power
 * cut. After the power cut, every access through this instance fails.
 */
final class SimFileSystem extends FileSystem {
  private final SimDisk disk;
  private final SimProvider provider = new SimProvider();
  private boolean poweredOff;

  SimFileSystem(SimDisk disk) {
    this.disk = disk;
  }

  /**
   * Returns the underlying disk, or throws {@link PowerCut} if the machine has lost power since
   * this file system was created.
   */
  SimDisk disk() {
    if (poweredOff) {
      throw new PowerCut(disk.machineName());
    }
    return disk;
  }

  void powerOff() {
    poweredOff = true;
  }

  boolean isPoweredOff() {
    return poweredOff;
  }

  @Override
  public FileSystemProvider provider() {
    return provider;
  }

  @Override
  public void close() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isOpen() {
    return !poweredOff;
  }

  @Override
  public boolean isReadOnly() {
    return false;
  }

  @Override
  public String getSeparator() {
    return "/";
  }

  @Override
  public Iterable<Path> getRootDirectories() {
    return List.of(SimPath.of(this, "/"));
  }

  @Override
  public Iterable<FileStore> getFileStores() {
    return List.of();
  }

  @Override
  public Set<String> supportedFileAttributeViews() {
    return Set.of("basic", "posix");
  }

  @Override
  public Path getPath(String first, String... more) {
    return SimPath.of(this, more.length == 0 ? first : first + "/" + String.join("/", more));
  }

  @Override
  public PathMatcher getPathMatcher(String pattern) {
    throw new UnsupportedOperationException();
  }

  @Override
  public UserPrincipalLookupService getUserPrincipalLookupService() {
    throw new UnsupportedOperationException();
  }

  @Override
  public WatchService newWatchService() {
    throw new UnsupportedOperationException();
  }
}
