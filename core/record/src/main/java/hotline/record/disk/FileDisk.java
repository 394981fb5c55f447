package hotline.record.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** A {@link Disk} backed by a directory of a POSIX file system. This class is thread-safe. */
public final class FileDisk implements Disk {
  private static final int PARALLEL_SYNCS_MAX = 16;

  /**
   * The threads that run syncs. They are platform threads, because a virtual thread would block its
   * carrier.
   */
  private static final ExecutorService SYNC_EXECUTOR =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("sync").factory());

  private final Path root;

  /** Creates a disk rooted at {@code root}, without accessing the file system. */
  public FileDisk(Path root) {
    this.root = root;
  }

  /** Returns a disk rooted at {@code root}, creating the directory if necessary. */
  public static FileDisk create(Path root) throws IOException {
    return new FileDisk(Files.createDirectories(root));
  }

  private Path resolve(String path) {
    return path.isEmpty() ? root : root.resolve(path);
  }

  @Override
  public Optional<byte[]> read(String path, int bytesMax) throws IOException {
    try (InputStream in = Files.newInputStream(resolve(path))) {
      return Optional.of(in.readNBytes(bytesMax + 1));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    }
  }

  @Override
  public void write(String path, byte[] bytes) throws IOException {
    try (FileChannel file = FileChannel.open(resolve(path), CREATE, TRUNCATE_EXISTING, WRITE)) {
      ByteBuffer rest = ByteBuffer.wrap(bytes);
      while (rest.hasRemaining()) {
        file.write(rest);
      }
    }
  }

  @Override
  public void force(List<String> paths) throws IOException {
    forceInParallel(paths, WRITE);
  }

  @Override
  public void forceDirectories(List<String> paths) throws IOException {
    forceInParallel(paths, READ);
  }

  /**
   * Forces files in parallel, so that a journalling file system commits once for all. On a custom
   * file system they are forced in order.
   */
  private void forceInParallel(List<String> paths, StandardOpenOption mode) throws IOException {
    if (paths.size() == 1 || !root.getFileSystem().equals(FileSystems.getDefault())) {
      for (String path : paths) {
        forcePath(path, mode);
      }
      return;
    }
    int slice = Math.ceilDiv(paths.size(), PARALLEL_SYNCS_MAX);
    List<Callable<Boolean>> tasks = new ArrayList<>();
    for (int from = 0; from < paths.size(); from += slice) {
      List<String> group = paths.subList(from, Math.min(from + slice, paths.size()));
      tasks.add(() -> {
        for (String path : group) {
          forcePath(path, mode);
        }
        return true;
      });
    }
    try {
      for (Future<Boolean> forced : SYNC_EXECUTOR.invokeAll(tasks)) {
        forced.get();
      }
    } catch (ExecutionException failed) {
      throw new IOException("cannot sync a file to disk", failed.getCause());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while syncing files to disk");
    }
  }

  private void forcePath(String path, StandardOpenOption mode) throws IOException {
    try (FileChannel file = FileChannel.open(resolve(path), mode)) {
      file.force(true);
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Files.move(resolve(from), resolve(to), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void createDirectory(String path) throws IOException {
    try {
      Files.createDirectory(resolve(path));
    } catch (FileAlreadyExistsException exists) {
      if (!Files.isDirectory(resolve(path))) {
        throw exists;
      }
    }
  }

  @Override
  public void delete(String path) throws IOException {
    Files.deleteIfExists(resolve(path));
  }

  @Override
  public List<String> list(String path) throws IOException {
    try (Stream<Path> names = Files.list(resolve(path))) {
      return names.map(name -> String.valueOf(name.getFileName())).sorted().toList();
    } catch (NoSuchFileException absent) {
      return List.of();
    }
  }

  @Override
  public Lock lock(String path) throws IOException {
    FileChannel channel = FileChannel.open(resolve(path), CREATE, WRITE);
    try {
      FileLock held = channel.tryLock();
      if (held != null) {
        return channel::close;
      }
    } catch (OverlappingFileLockException alreadyHeld) {
      // This process already holds the lock, which is reported like any other holder.
    }
    channel.close();
    throw new IOException(resolve(path) + " is locked by another user of this folder");
  }

  /** Returns the path of the root directory. */
  @Override
  public String toString() {
    return root.toString();
  }
}
