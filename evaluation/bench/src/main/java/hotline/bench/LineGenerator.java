package hotline.bench;

import hotline.api.view.Views;
import hotline.line.party.Genesis;
import hotline.node.cache.CacheFolder;
import hotline.node.cache.Snapshots;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.record.LocalRecord;
import hotline.node.record.RecordCache;
import hotline.node.record.host.RecordMachine;
import hotline.record.merkle.Hash;
import hotline.record.note.Checkpoint;
import hotline.record.note.NoteSigner;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Basis;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Writes the data folders of a line with a long record, without running its nodes. Every entry is
 * signed, and evaluated by the rules. If the folders already exist, the generator appends to their
 * record. If the record is already long enough, it only regenerates the cache, which is necessary
 * after a new build.
 */
public final class LineGenerator {
  private static final int BATCH_SIZE = 1 << 16;

  private final LoopbackLine line;
  private final Path northFolder;
  private final Path southFolder;
  private final Genesis genesis;
  private final PartyKeys northKeys;

  private LineGenerator(Path folder) throws IOException {
    line = LoopbackLine.reopen(folder, 1);
    northFolder = folder.resolve(LoopbackLine.NORTH);
    southFolder = folder.resolve(LoopbackLine.SOUTH);
    genesis = new LineFolder(northFolder).readGenesis().orElseThrow();
    northKeys = line.northKeys();
  }

  /**
   * Generates a line with ENTRIES entries in FOLDER. Usage: {@code LineGenerator FOLDER ENTRIES}.
   */
  public static void main(String[] args) throws IOException {
    generate(Path.of(args[0]), Integer.parseInt(args[1]));
  }

  static void generate(Path folder, int entries) throws IOException {
    if (!Files.exists(folder.resolve(LoopbackLine.NORTH))) {
      try (LoopbackLine founded = LoopbackLine.open(folder, true)) {
        LoopbackLine.await(() -> {
          Views.RecordState record = founded.north().api().line().record();
          return record.confirmedSize() == record.size();
        });
      }
    }
    new LineGenerator(folder).generate(entries);
  }

  private void generate(int entries) throws IOException {
    CacheFolder cache =
        RecordCache.open(northFolder, northKeys.outcome(), CacheFolder.SNAPSHOT_INTERVAL_ENTRIES);
    try (LocalRecord record =
        LocalRecord.open(northFolder, line.id(), InstantSource.system(), cache)) {
      record.replayTo(record.outcomes().size(), false);
      appendSignedEntries(record, entries);
      while (record.size() < record.entries().size()) {
        record.replayTo(Math.min(record.size() + BATCH_SIZE, record.entries().size()), false);
        publishCheckpoint(record.outcomes(), genesis.outcomeLogOrigin(), northKeys.outcome());
      }
      advanceSequencer(record);
      copyToSouth(record, cache);
    }
  }

  private void appendSignedEntries(LocalRecord record, int entries) throws IOException {
    LogStore log = record.entries();
    long basisSize =
        record.read(state -> state.agreement().termsInForce().orElseThrow().index()) + 1;
    LineFiller filler =
        new LineFiller(
            line,
            new Basis(basisSize, log.rootAt(basisSize)),
            record.read(state -> state.terms().orElseThrow().hash()));
    while (log.size() < entries) {
      int first = (int) log.size();
      List<byte[]> signed = new ArrayList<>();
      ByteBuffer times = ByteBuffer.allocate(BATCH_SIZE * Long.BYTES);
      filler.signChain(
          first,
          Math.min(BATCH_SIZE, entries - first),
          statement -> {
            signed.add(statement.bytes());
            times.putLong(statement.header().timeUs());
          });
      for (byte[] each : signed) {
        long _ = log.append(each);
      }
      try (FileChannel received =
          FileChannel.open(northFolder.resolve("received"), StandardOpenOption.WRITE)) {
        received.write(times.flip(), (long) first * Long.BYTES);
      }
      publishCheckpoint(log, genesis.recordLogOrigin(), northKeys.log());
    }
  }

  private static void publishCheckpoint(LogStore log, String origin, SigningKey key)
      throws IOException {
    long size = log.sync();
    log.publish(
        NoteSigner.log(origin, key).sign(new Checkpoint(origin, size, log.rootAt(size))).bytes());
  }

  /** Rewrites the sequencer's snapshots to show that it has ordered all entries. */
  private void advanceSequencer(LocalRecord record) throws IOException {
    for (Path file : listFilesRecursively(northFolder.resolve("order"))) {
      if (file.getFileName().toString().matches("snapshot\\.\\d+_\\d+")) {
        Files.write(
            file,
            RecordMachine.encodeSnapshot(
                record.entries().frontier(), record.outcomes().frontier()));
        MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
      }
    }
  }

  /**
   * Copies North's record to South's data folder. The log files are hard-linked. The id filters and
   * the latest snapshot are rewritten under South's own key.
   */
  private void copyToSouth(LocalRecord record, CacheFolder cache) throws IOException {
    CacheFolder copy =
        RecordCache.open(
            southFolder, line.keys(LoopbackLine.SOUTH).outcome(), cache.snapshotIntervalEntries());
    for (Path file : listFilesRecursively(northFolder)) {
      String path = northFolder.relativize(file).toString();
      String name = file.getFileName().toString();
      if (path.matches("(record|outcomes).(checkpoint|tile.*)|cache.ids-.*")) {
        Path link = southFolder.resolve(path);
        Files.createDirectories(link.resolveSibling(""));
        Files.deleteIfExists(link);
        Files.createLink(link, file);
      } else if (name.startsWith("filter-")) {
        Hash root = record.entries().rootAt(Long.parseLong(name.replaceFirst(".*-", "")));
        Optional<byte[]> filter = cache.read(name, root);
        if (filter.isPresent()) {
          copy.write(name, root, filter.get());
        }
      }
    }
    Files.copy(
        northFolder.resolve("received"),
        southFolder.resolve("received"),
        StandardCopyOption.REPLACE_EXISTING);
    long size = record.size() - record.size() % cache.snapshotIntervalEntries();
    Optional<byte[]> state = new Snapshots(cache, record.entries(), record.outcomes()).read(size);
    if (state.isPresent()) {
      new Snapshots(copy, record.entries(), record.outcomes()).write(size, state.get());
    }
  }

  private static List<Path> listFilesRecursively(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      return paths.filter(Files::isRegularFile).toList();
    }
  }
}
