package hotline.node.cache;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheFolderTest {
  private static final Hash RECORD_HASH = Merkle.plain(new byte[1]);
  private static final Hash OTHER_RECORD_HASH = Merkle.plain(new byte[2]);
  private static final SigningKey SIGNING_KEY = SigningKey.fromSeed(RECORD_HASH.bytes());
  private static final byte[] FILE_CONTENT = {1, 2, 3, 0};

  @TempDir Path dataFolder;

  private CacheFolder createCacheWithFile() throws IOException {
    CacheFolder cache = new CacheFolder(dataFolder, SIGNING_KEY, 8, "one");
    cache.write("file", RECORD_HASH, FILE_CONTENT);
    assertThat(cache.read("file", RECORD_HASH).orElseThrow()).isEqualTo(FILE_CONTENT);
    return cache;
  }

  @Test
  void cachedFileIsIgnoredIfVersionOrKeyOrRecordHashOrNameDiffers() throws IOException {
    CacheFolder cache = createCacheWithFile();
    Files.copy(cache.resolveFile("file"), cache.resolveFile("renamed"));
    assertThat(new CacheFolder(dataFolder, SIGNING_KEY, 8, "other").read("file", RECORD_HASH))
        .isEmpty();
    assertThat(
            new CacheFolder(dataFolder, SigningKey.fromSeed(OTHER_RECORD_HASH.bytes()), 8, "one")
                .read("file", RECORD_HASH))
        .isEmpty();
    assertThat(cache.read("file", OTHER_RECORD_HASH)).isEmpty();
    assertThat(cache.read("renamed", RECORD_HASH)).isEmpty();
  }

  @Test
  void anyChangeOfContentOrLengthIsDetected() throws IOException {
    CacheFolder cache = createCacheWithFile();
    byte[] original = Files.readAllBytes(cache.resolveFile("file"));
    for (int offset = 0; offset < original.length; offset++) {
      byte[] changed = original.clone();
      changed[offset] ^= 1;
      for (byte[] each :
          List.of(
              changed,
              Arrays.copyOf(original, offset),
              Arrays.copyOf(original, original.length + offset + 1))) {
        Files.delete(cache.resolveFile("file"));
        Files.write(cache.resolveFile("file"), each);
        assertThat(cache.read("file", RECORD_HASH)).as("byte %d", offset).isEmpty();
      }
    }
  }

  @Test
  void discardedCacheIgnoresLaterWrites() throws IOException {
    CacheFolder cache = createCacheWithFile();
    cache.discard();
    cache.write("late", RECORD_HASH, FILE_CONTENT);
    assertThat(dataFolder.resolve("cache")).isEmptyDirectory();
  }
}
