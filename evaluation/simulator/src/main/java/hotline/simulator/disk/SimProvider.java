package hotline.simulator.disk;

import hotline.simulator.disk.Inode.Folder;
import hotline.simulator.disk.Inode.RegularFile;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Implements the JDK's file operations, such as opening, moving and deleting, on a simulated disk.
 */
final class SimProvider extends FileSystemProvider {
  private static SimPath toSimPath(Path path) {
    return (SimPath) path.toAbsolutePath();
  }

  private static SimDisk diskOf(SimPath path) {
    return path.getFileSystem().disk();
  }

  @Override
  public String getScheme() {
    return "sim";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> settings) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path getPath(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    SimPath simPath = toSimPath(path);
    SimDisk disk = diskOf(simPath);
    Optional<Inode> found = disk.findInode(simPath);
    boolean create =
        options.contains(StandardOpenOption.CREATE_NEW)
            || (found.isEmpty() && options.contains(StandardOpenOption.CREATE));
    Inode node =
        create
            ? disk.addDirectoryEntry(simPath, applyPermissions(new RegularFile(), attributes))
            : disk.requireInode(simPath);
    if (node instanceof RegularFile file
        && options.contains(StandardOpenOption.TRUNCATE_EXISTING)
        && file.size() > 0) {
      disk.truncate(file, 0);
    }
    SimChannel channel = new SimChannel(simPath, node);
    return options.contains(StandardOpenOption.APPEND) ? channel.position(channel.size()) : channel;
  }

  private static <N extends Inode> N applyPermissions(N node, FileAttribute<?>... attributes) {
    for (FileAttribute<?> each : attributes) {
      if (each.name().equals("posix:permissions") && each.value() instanceof Set<?> permissions) {
        node.setPermissions(
            Set.copyOf(permissions.stream().map(PosixFilePermission.class::cast).toList()));
      }
    }
    return node;
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path folder, DirectoryStream.Filter<? super Path> filter) throws IOException {
    SimPath simPath = toSimPath(folder);
    List<Path> names = new ArrayList<>();
    for (String name : diskOf(simPath).requireFolder(simPath).entries.keySet()) {
      Path each = folder.resolve(name);
      if (filter.accept(each)) {
        names.add(each);
      }
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return names.iterator();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
    SimPath simPath = toSimPath(folder);
    Folder _ =
        diskOf(simPath).addDirectoryEntry(simPath, applyPermissions(new Folder(), attributes));
  }

  @Override
  public void delete(Path path) throws IOException {
    SimPath simPath = toSimPath(path);
    diskOf(simPath).delete(simPath);
  }

  @Override
  public void copy(Path from, Path to, CopyOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void move(Path from, Path to, CopyOption... options) throws IOException {
    SimPath simPath = toSimPath(from);
    diskOf(simPath).move(simPath, toSimPath(to));
  }

  @Override
  public boolean isSameFile(Path one, Path other) {
    return toSimPath(one).equals(toSimPath(other));
  }

  @Override
  public boolean isHidden(Path path) {
    return false;
  }

  @Override
  public FileStore getFileStore(Path path) {
    return new SimFileStore();
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    SimPath simPath = toSimPath(path);
    Inode _ = diskOf(simPath).requireInode(simPath);
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    if (!type.isAssignableFrom(PosixFileAttributeView.class)) {
      throw new UnsupportedOperationException(type.getName());
    }
    return type.cast(new SimAttributes.View(toSimPath(path)));
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    SimPath simPath = toSimPath(path);
    return type.cast(new SimAttributes(diskOf(simPath).requireInode(simPath)));
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) {
    throw new UnsupportedOperationException(names);
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options) {
    throw new UnsupportedOperationException(name);
  }
}
