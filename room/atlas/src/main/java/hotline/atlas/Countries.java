package hotline.atlas;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of the countries. The table is built on first use, and is immutable. */
final class Countries {
  private static final List<String> LANGUAGES = List.of("en", "ru", "ar", "tr");

  /** Names in common use that the JDK does not list, by ISO 3166 code. */
  private static final String OTHER_NAMES =
      """
      AE UAE|Emirates|ОАЭ|BAE|الإمارات
      BA Bosnia
      CD DRC|DR Congo|Congo|Democratic Republic of the Congo|ДРК
      CF CAR|ЦАР
      CG Congo|Republic of the Congo
      CI Ivory Coast
      CV Cabo Verde|Cape Verde
      CZ Czech Republic
      GB UK|Great Britain|Britain|England|Scotland|Wales|Northern Ireland|Англия|İngiltere|بريطانيا
      HK Hong Kong
      KP DPRK
      KR Korea|Republic of Korea
      MK Macedonia
      MM Myanmar|Burma
      NL Holland
      PS Palestine|Палестина|Filistin|فلسطين
      RU Russian Federation|РФ
      SA KSA|السعودية
      SY Syrian Arab Republic|سورية
      SZ Swaziland
      TL East Timor
      TR Turkey|Türkiye
      US United States of America|США|ABD|أمريكا
      VN Viet Nam
      """;

  /** Each entry is a country's code, followed by one of its names in search form. */
  private static final Set<String> CODES_WITH_NAMES = build();

  private Countries() {}

  /** Returns whether a name, in the form of {@link NameIndex#fold}, denotes the given country. */
  static boolean isNamed(String code, String foldedName) {
    return CODES_WITH_NAMES.contains(code + foldedName.replaceFirst("^THE ", ""));
  }

  private static Set<String> build() {
    Map<String, String> others =
        OTHER_NAMES.lines().collect(Collectors.toMap(l -> l.substring(0, 2), l -> l.substring(3)));
    Set<String> all = new HashSet<>();
    for (String code : Locale.getISOCountries()) {
      addDisplayNames(code, all);
      all.add(code + Locale.of("", code).getISO3Country());
    }
    // GeoNames uses this code for Kosovo, although ISO 3166 does not assign it.
    addDisplayNames("XK", all);
    others.forEach((code, names) ->
        Stream.of(names.split("\\|", -1)).forEach(name -> all.add(code + NameIndex.fold(name))));
    return Set.copyOf(all);
  }

  private static void addDisplayNames(String code, Set<String> all) {
    for (String language : LANGUAGES) {
      String name = Locale.of("", code).getDisplayCountry(Locale.of(language));
      all.add(code + NameIndex.fold(name));
      all.add(code + NameIndex.fold(name.replace("&", "and")));
    }
  }
}
