package hotline.record.tiles;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.merkle.TlogVectors;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@Isolated("sets the default locale")
class TilePathTest {
  static LongStream seeds() {
    return Chance.seeds();
  }

  @Test
  void pathsMatchTestVectors() {
    for (JsonNode vector : TlogVectors.vectorsNamed("tile_paths")) {
      TilePath hashes =
          new TilePath(
              vector.get("level").asInt(),
              vector.get("index").asLong(),
              vector.get("width").asInt());
      TilePath entries = TilePath.ofEntryBundle(hashes.index(), hashes.width());
      assertThat(hashes).hasToString(vector.get("tile_path").asString());
      assertThat(TilePath.parse(hashes.toString())).contains(hashes);
      assertThat(entries).hasToString(vector.get("entries_path_if_level0").asString());
      assertThat(TilePath.parse(entries.toString())).contains(entries);
    }
  }

  /** Tile paths must use ASCII digits, even in a locale that has other digits. */
  @Test
  void pathIsIndependentOfDefaultLocale() {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.of("fa", "IR"));
    try {
      assertThat(new TilePath(0, 5, 1)).hasToString("tile/0/005.p/1");
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void tilesOfLargeLogMatchTestVectors() {
    List<String> edge = TileMath.partialTilePaths(70_000).stream().map(TilePath::toString).toList();
    assertThat(edge)
        .isSubsetOf(
            TlogVectors.VECTORS_JSON
                .get("size_70000")
                .get("rightmost_paths")
                .valueStream()
                .map(JsonNode::asString)
                .toList())
        .hasSize(3);
    assertThat(TileMath.hashCountAtLevel(70_000, 0) / 256).isEqualTo(273);
    assertThat(TileMath.hashCountAtLevel(70_000, 1) / 256).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tile",
        "tile/",
        "tile/0",
        "tile/0/",
        "tile/0/0",
        "tile/0/00",
        "tile/0/0000",
        "tile/00/000",
        "tile/-1/000",
        "tile/8/000",
        "tile/64/000",
        "tile/x/000",
        "tile/entry/000",
        "tile/0/x000/001",
        "tile/0/x001",
        "tile/0/001/x001",
        "tile/0/x001/x002",
        "tile/0/x001//002",
        "tile/0/000/",
        "tile/0/000.p",
        "tile/0/000.p/",
        "tile/0/000.p/0",
        "tile/0/000.p/01",
        "tile/0/000.p/256",
        "tile/0/000.p/-1",
        "tile/0/000.p/1/",
        "tile/0/000.p/1.p/1",
        "tile/0/.p/1000",
        "tile/0/../000",
        "tile/../checkpoint",
        "/tile/0/000",
        "./tile/0/000",
        "tile//0/000",
        "tile/0/%30%30%30",
        "tile/0/000\u0000",
        "tile/0/000\n",
        "tile/0/٠٠٠",
        "tile/0/x999/x999/x999/x999/x999/x999/999",
        "checkpoint",
        ".lock",
        ".staging/0"
      })
  void nonCanonicalPathsAreRejected(String path) {
    assertThat(TilePath.parse(path)).isEmpty();
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void pathRoundTripsAndMutationsParseOnlyIfCanonical(long seed) {
    Chance chance = Chance.of(seed);
    TilePath path =
        new TilePath(
            (int) chance.between(TilePath.ENTRIES, TilePath.LEVEL_MAX),
            chance.between(0, Long.MAX_VALUE) >> chance.between(TilePath.TILE_HEIGHT, 62),
            (int) chance.between(1, TilePath.FULL));
    assertThat(TilePath.parse(path.toString())).contains(path);
    StringBuilder mutated = new StringBuilder(path.toString());
    mutated.setCharAt(
        (int) chance.between(0, mutated.length() - 1), (char) chance.between(0, 0x7f));
    TilePath.parse(mutated.toString())
        .ifPresent(read -> assertThat(read).hasToString(mutated.toString()));
  }
}
