package hotline.simulator.disk;

import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;

/** A simulated file's attributes. Owners and timestamps are not modelled. */
record SimAttributes(Inode node) implements PosixFileAttributes {
  private static final FileTime EPOCH = FileTime.fromMillis(0);

  @Override
  public UserPrincipal owner() {
    throw new UnsupportedOperationException();
  }

  @Override
  public GroupPrincipal group() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Set<PosixFilePermission> permissions() {
    return node.permissions();
  }

  @Override
  public FileTime lastModifiedTime() {
    return EPOCH;
  }

  @Override
  public FileTime lastAccessTime() {
    return EPOCH;
  }

  @Override
  public FileTime creationTime() {
    return EPOCH;
  }

  @Override
  public boolean isRegularFile() {
    return node instanceof Inode.RegularFile;
  }

  @Override
  public boolean isDirectory() {
    return node instanceof Inode.Folder;
  }

  @Override
  public boolean isSymbolicLink() {
    return false;
  }

  @Override
  public boolean isOther() {
    return false;
  }

  @Override
  public long size() {
    return node instanceof Inode.RegularFile file ? file.size() : 0;
  }

  @Override
  public Object fileKey() {
    return node;
  }

  /**
   * The attribute view through which the POSIX permissions of a simulated file are read and set.
   */
  record View(SimPath path) implements PosixFileAttributeView {
    private Inode requireInode() throws IOException {
      return path.getFileSystem().disk().requireInode(path);
    }

    @Override
    public String name() {
      return "posix";
    }

    @Override
    public PosixFileAttributes readAttributes() throws IOException {
      return new SimAttributes(requireInode());
    }

    @Override
    public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
      requireInode().setPermissions(permissions);
    }

    @Override
    public void setGroup(GroupPrincipal group) {
      throw new UnsupportedOperationException();
    }

    @Override
    public UserPrincipal getOwner() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void setOwner(UserPrincipal owner) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void setTimes(FileTime modified, FileTime accessed, FileTime created) {}
  }
}
