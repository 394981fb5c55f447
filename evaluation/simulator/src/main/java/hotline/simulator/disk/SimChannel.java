package hotline.simulator.disk;

import hotline.simulator.disk.Inode.RegularFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/**
 * A channel to an open file or folder on a simulated disk. A folder's channel supports only
 * syncing.
 */
final class SimChannel extends FileChannel {
  private final SimFileSystem fileSystem;
  private final SimPath path;
  private final Inode inode;
  private int position;

  SimChannel(SimPath path, Inode inode) {
    this.fileSystem = path.getFileSystem();
    this.path = path;
    this.inode = inode;
  }

  private SimDisk requireOpenDisk() throws IOException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
    return fileSystem.disk();
  }

  private RegularFile requireRegularFile() {
    if (inode instanceof RegularFile file) {
      return file;
    }
    throw new NonReadableChannelException();
  }

  @Override
  public int read(ByteBuffer destination) throws IOException {
    int read = read(destination, position);
    position += Math.max(0, read);
    return read;
  }

  @Override
  public int read(ByteBuffer destination, long offset) throws IOException {
    var _ = requireOpenDisk();
    byte[] bytes = requireRegularFile().read(Math.toIntExact(offset), destination.remaining());
    destination.put(bytes);
    return bytes.length == 0 && destination.hasRemaining() ? -1 : bytes.length;
  }

  @Override
  public long read(ByteBuffer[] destination, int from, int count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int write(ByteBuffer bytes) throws IOException {
    int written = write(bytes, position);
    position += written;
    return written;
  }

  @Override
  public int write(ByteBuffer bytes, long offset) throws IOException {
    byte[] data = new byte[bytes.remaining()];
    bytes.get(data);
    requireOpenDisk().write(path, requireRegularFile(), Math.toIntExact(offset), data);
    return data.length;
  }

  @Override
  public long write(ByteBuffer[] bytes, int from, int count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public FileChannel position(long offset) {
    position = Math.toIntExact(offset);
    return this;
  }

  @Override
  public long size() throws IOException {
    var _ = requireOpenDisk();
    return inode instanceof RegularFile file ? file.size() : 0;
  }

  @Override
  public FileChannel truncate(long length) throws IOException {
    requireOpenDisk().truncate(requireRegularFile(), Math.toIntExact(length));
    position = Math.min(position, Math.toIntExact(length));
    return this;
  }

  @Override
  public void force(boolean includeMetadata) throws IOException {
    requireOpenDisk().sync(path, inode);
  }

  @Override
  public long transferTo(long from, long count, WritableByteChannel to) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferFrom(ReadableByteChannel from, long offset, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long from, long length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock lock(long from, long length, boolean shared) {
    return new AlwaysGrantedLock(this);
  }

  /** Grants the file lock unconditionally, because a simulated machine runs only one process. */
  @Override
  public FileLock tryLock(long from, long length, boolean shared) {
    return new AlwaysGrantedLock(this);
  }

  @Override
  protected void implCloseChannel() {}

  private static final class AlwaysGrantedLock extends FileLock {
    AlwaysGrantedLock(FileChannel channel) {
      super(channel, 0, Long.MAX_VALUE, false);
    }

    @Override
    public boolean isValid() {
      return channel().isOpen();
    }

    @Override
    public void release() {}
  }
}
