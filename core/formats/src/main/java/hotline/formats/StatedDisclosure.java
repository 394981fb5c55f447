package hotline.formats;

import hotline.text.DisclosureWords;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an imported item says about being exact or broad.
 *
 * @param isBroad the choice in the property {@code disclosure} or {@code action}, or null if there
 *     is none. If the properties disagree, broad applies.
 * @param doubt another property or a text that may ask for a broad flight, or null
 */
public record StatedDisclosure(@Nullable Boolean isBroad, @Nullable String doubt) {
  /** Reads the statements of an item. A NOTAM is published, so it makes none. */
  public static StatedDisclosure of(AirspaceItem item) {
    if (item.isNotam) {
      return new StatedDisclosure(null, null);
    }
    List<Boolean> choices =
        item.properties.entrySet().stream()
            .filter(each -> namesChoice(each.getKey()) || each.getKey().equalsIgnoreCase("action"))
            .map(each -> DisclosureWords.isBroad(each.getValue()))
            .filter(Objects::nonNull)
            .toList();
    String doubt =
        item.properties.entrySet().stream()
            .filter(StatedDisclosure::isDoubtful)
            .map(each -> each.getKey() + " = " + each.getValue())
            .findFirst()
            .orElse(item.textThatMentionsBroad);
    return new StatedDisclosure(choices.isEmpty() ? null : choices.contains(true), doubt);
  }

  /** Returns whether a property announces the choice. Nested properties have dots in their name. */
  private static boolean namesChoice(String name) {
    return DisclosureWords.namesChoice(name.substring(name.lastIndexOf('.') + 1));
  }

  private static boolean isDoubtful(Map.Entry<String, String> property) {
    String value = property.getValue();
    return DisclosureWords.mayAskForBroad(property.getKey(), value)
        || (namesChoice(property.getKey())
            && !value.isEmpty()
            && DisclosureWords.isBroad(value) == null);
  }
}
