package hotline.node.config;

import hotline.connectors.ConnectorPlan;
import hotline.connectors.tak.TakSettings;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The unparsed {@code [connectors.NAME]} tables of the settings file. They are validated only when
 * a node starts or reloads, because they name files that other readers of the settings do not need.
 *
 * @param tables the keys and values of each table, by the name of its connector
 */
public record ConnectorsConfig(Map<String, Map<String, Object>> tables) {
  public static final ConnectorsConfig NONE = new ConnectorsConfig(Map.of());

  public ConnectorsConfig {
    tables = Collections.unmodifiableMap(new LinkedHashMap<>(tables));
  }

  /** Validates the settings, and reads the files that they name. */
  public List<ConnectorPlan> load(Path dataFolder) {
    return ConnectorPlan.parseAll(tables, dataFolder);
  }

  /** Returns the name of a pager that cannot be started with its settings and files. */
  public Optional<String> findInvalidPager(Path dataFolder) {
    return load(dataFolder).stream()
        .filter(each -> each.error().isPresent())
        .map(ConnectorPlan::name)
        .filter(pagerNames()::contains)
        .findFirst();
  }

  /** Returns the names of the connectors that send pages or heartbeats. */
  public List<String> pagerNames() {
    return tables.entrySet().stream()
        .filter(table -> !TakSettings.KIND.equals(table.getValue().get("kind")))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns whether a connector pages alarms, as opposed to sending only heartbeats. */
  public boolean pagesAlarms() {
    return pagerNames().stream()
        .map(tables::get)
        .anyMatch(table -> !List.of().equals(table.get("alarms")));
  }

  public boolean sendsHeartbeat() {
    return tables.values().stream().anyMatch(table -> table.containsKey("heartbeat"));
  }

  /** Returns only the connectors' names, because the values can be secrets. */
  @Override
  public String toString() {
    return tables.keySet().toString();
  }
}
