package hotline.node.config;

import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Describes one setting, as declared by a component of {@link Settings}. */
public record SettingKey(String name, Class<?> type, Setting setting) {
  /** Returns the top-level keys, with tables last as TOML requires. */
  public static List<SettingKey> topLevelKeys() {
    return keysOfSection(Settings.class);
  }

  private static List<SettingKey> keysOfSection(Class<?> section) {
    return Stream.of(section.getRecordComponents())
        .map(SettingKey::fromComponent)
        .sorted(Comparator.comparing(SettingKey::isTable))
        .toList();
  }

  private static SettingKey fromComponent(RecordComponent component) {
    String name = component.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    Setting setting = component.getAnnotation(Setting.class);
    return new SettingKey(
        name, component.getType(), Objects.requireNonNull(setting, name + " needs @Setting"));
  }

  List<SettingKey> nestedKeys() {
    return type.isRecord() ? keysOfSection(type) : List.of();
  }

  String defaultValue() {
    return isTable() ? "{}" : setting.defaultValue();
  }

  String example() {
    return setting.example().isEmpty() ? defaultValue() : setting.example();
  }

  private boolean isTable() {
    return type.isRecord() || type == Map.class;
  }
}
