package hotline.simulator.disk;

import java.net.URI;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A POSIX-style path on a simulated disk. */
final class SimPath implements Path {
  private final SimFileSystem fileSystem;
  private final boolean absolute;
  private final List<String> names;

  private SimPath(SimFileSystem fileSystem, boolean absolute, List<String> names) {
    this.fileSystem = fileSystem;
    this.absolute = absolute;
    this.names = List.copyOf(names);
  }

  static SimPath of(SimFileSystem fileSystem, String text) {
    List<String> names = new ArrayList<>();
    for (String name : text.split("/", -1)) {
      if (!name.isEmpty()) {
        names.add(name);
      }
    }
    return new SimPath(fileSystem, text.startsWith("/"), names);
  }

  List<String> names() {
    return names;
  }

  private SimPath withNames(List<String> newNames) {
    return new SimPath(fileSystem, absolute, newNames);
  }

  private static SimPath toSimPath(Path path) {
    return (SimPath) path;
  }

  @Override
  public SimFileSystem getFileSystem() {
    return fileSystem;
  }

  @Override
  public boolean isAbsolute() {
    return absolute;
  }

  @Override
  public @Nullable Path getRoot() {
    return absolute ? withNames(List.of()) : null;
  }

  @Override
  public @Nullable Path getFileName() {
    return names.isEmpty() ? null : new SimPath(fileSystem, false, List.of(names.getLast()));
  }

  @Override
  public @Nullable Path getParent() {
    return names.isEmpty() || (names.size() == 1 && !absolute)
        ? null
        : withNames(names.subList(0, names.size() - 1));
  }

  @Override
  public int getNameCount() {
    return names.size();
  }

  @Override
  public Path getName(int index) {
    return new SimPath(fileSystem, false, List.of(names.get(index)));
  }

  @Override
  public Path subpath(int from, int to) {
    return new SimPath(fileSystem, false, names.subList(from, to));
  }

  @Override
  public boolean startsWith(Path other) {
    SimPath prefix = toSimPath(other);
    return prefix.absolute == absolute
        && prefix.names.size() <= names.size()
        && names.subList(0, prefix.names.size()).equals(prefix.names);
  }

  @Override
  public boolean endsWith(Path other) {
    SimPath suffix = toSimPath(other);
    int from = names.size() - suffix.names.size();
    return from >= 0 && names.subList(from, names.size()).equals(suffix.names);
  }

  @Override
  public Path normalize() {
    return this;
  }

  @Override
  public Path resolve(Path other) {
    SimPath child = toSimPath(other);
    if (child.absolute) {
      return child;
    }
    List<String> combinedNames = new ArrayList<>(names);
    combinedNames.addAll(child.names);
    return withNames(combinedNames);
  }

  @Override
  public Path relativize(Path other) {
    if (!other.startsWith(this)) {
      throw new IllegalArgumentException(other + " is not below " + this);
    }
    return new SimPath(
        fileSystem, false, toSimPath(other).names.subList(names.size(), other.getNameCount()));
  }

  @Override
  public URI toUri() {
    return URI.create("sim:" + this);
  }

  @Override
  public Path toAbsolutePath() {
    return new SimPath(fileSystem, true, names);
  }

  @Override
  public Path toRealPath(LinkOption... options) {
    return toAbsolutePath();
  }

  @Override
  public WatchKey register(
      WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int compareTo(Path other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SimPath path
        && path.fileSystem == fileSystem
        && path.absolute == absolute
        && path.names.equals(names);
  }

  @Override
  public int hashCode() {
    return Objects.hash(absolute, names);
  }

  @Override
  public String toString() {
    return (absolute ? "/" : "") + String.join("/", names);
  }
}
