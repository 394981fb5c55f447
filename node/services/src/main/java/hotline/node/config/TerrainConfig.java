package hotline.node.config;

import static hotline.node.base.SettingChecks.require;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings for heights above sea level and above the ground.
 *
 * @param folder the folder of DTED files, or null if the node has none
 * @param allowanceFt the altimeter error by which each converted floor and ceiling is widened
 */
public record TerrainConfig(@Nullable Path folder, int allowanceFt) {
  /** The default settings, which have no terrain. */
  public static final TerrainConfig DEFAULT = new TerrainConfig(null, 100);

  public TerrainConfig {
    require(
        allowanceFt >= 50 && allowanceFt <= 3_000,
        "terrain: altimeter-allowance: must be from 50ft to 3000ft");
  }
}
