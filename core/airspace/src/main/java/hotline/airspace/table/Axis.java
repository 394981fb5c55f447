package hotline.airspace.table;

import hotline.text.Words;
import java.util.regex.Pattern;

/** The latitude or the longitude, with its hemispheres in English, Russian, Turkish and Arabic. */
public enum Axis {
  LATITUDE(
      "NS",
      "n|north(ern)?|с|сш|север\\p{L}*|k|kuzey|ش|(ال)?شمال\\p{L}{0,2}",
      "s|south(ern)?|ю|юш|юг|южн\\p{L}*|g|guney|ج|(ال)?جنوب\\p{L}{0,2}"),
  LONGITUDE(
      "EW",
      "e|east(ern)?|в|вд|восто\\p{L}*|d|dogu|[قش]|(ال)?شرق\\p{L}{0,2}",
      "w|west(ern)?|з|зд|запад\\p{L}*|b|bati|غ|(ال)?غرب\\p{L}{0,2}");

  private final String letters;
  private final Pattern positive;
  private final Pattern negative;

  Axis(String letters, String positive, String negative) {
    this.letters = letters;
    this.positive = Pattern.compile(positive);
    this.negative = Pattern.compile(negative);
  }

  /** Returns whether a cell holds nothing but a hemisphere of this axis. */
  public boolean isHemisphere(String cell) {
    return signOf(toWord(cell)) != 0;
  }

  /** Folds a text, and removes the points and spaces of an abbreviation. */
  static String toWord(String text) {
    return Words.fold(text).replace(".", "").replace(" ", "");
  }

  /** Returns 1 for north or east, -1 for south or west, and 0 for any other folded word. */
  int signOf(String word) {
    return positive.matcher(word).matches() ? 1 : negative.matcher(word).matches() ? -1 : 0;
  }

  char letterOf(int sign) {
    return letters.charAt(sign < 0 ? 1 : 0);
  }

  Axis other() {
    return this == LATITUDE ? LONGITUDE : LATITUDE;
  }
}
