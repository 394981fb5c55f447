package hotline.spreadsheet.layout;

import hotline.text.Words;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Classifies free text. No list of the words that change a flight can be complete, so a remark that
 * has none of them is still not harmless until an officer has accepted it.
 */
public final class Remarks {
  private static final Pattern HEADING_PATTERN =
      Pattern.compile(
          "remark|rmk|\\bnotes?\\b|comment|detail|info|descr|observation|purpose|task|mission"
              + "|примечан|комментар|задач|задани|цель|notlar|aciklama|gorev|ملاحظ|مهمه");

  /** Matches the beginnings of words, or whole words, about days, repetitions and changes. */
  private static final Pattern CHANGE_PATTERN =
      Pattern.compile(
          "(?<!\\p{L})(?:(?:mon|tues|wednes|thurs|fri|satur|sun)day|week|every|tonight|today|night"
              + "|morning|afternoon|evening|noon|midnight|dawn|dusk|sunrise|sunset|repeat|recurr"
              + "|twice|again|return|round[- ]?trip|rotation|shuttle|inbound|onward|continu|mov[ei]"
              + "|shift|chang|amend|revis|replac|instead|earl[iy]|advanc|defer|longer|shorter|climb"
              + "|descen|angels|higher|above|below|altern|rerout|detour|deviat|orbit|loiter|hold"
              + "|forward|land[si]|refuel"
              + "|stand ?by|tentativ|provisional|unconfirm|possibl|grounded|north|south|east|west"
              + "|понедельник|вторник|сред[ау]|четверг|пятниц|суббот|воскресен|недел|будн|кажд|повтор"
              + "|обратн|возвра|измен|позже|раньше|набор|снижен|выше|ниже|утр[оа]|вечер|ноч|сегодня"
              + "|pazar|sali|carsamba|persembe|cuma|hafta|tekrar|donus|degis|erken|tirman|alcal|yarin"
              + "|(?:[بلو]?ال|[بلو])?(?:اثنين|ثلاثاء|اربعاء|خميس|جمعه|سبت|احد|اسبوع|تكرار|عوده|تغيير|نقل"
              + "|صعود|غدا)"
              + "|(?:mon|tues?|wed|thu(?:rs?)?|fri|sat|sun|back|land|now|rtb|rtn|later?|off|not|also|then|only"
              + "|if|unless|tb[acd]|legs?|stops?|stopover|miles?|hour|high|low|пн|вт|ср|чт|пт|сб|вс"
              + "|не)(?!\\p{L}))");

  private static final Pattern COUNT_PATTERN =
      Pattern.compile(
          "(?:\\d{1,5} ?(?:pax|passengers?|pob|persons|crew|seats|kg|lbs?|кг|пассажир\\p{L}*|yolcu|ركاب)"
              + "[ ,.+]*){1,4}");

  private static final Set<Term> AIRSPACE_TERMS =
      EnumSet.of(
          Term.DATE,
          Term.TIME,
          Term.TIME_ZONE,
          Term.DURATION,
          Term.START,
          Term.END,
          Term.DESTINATION,
          Term.VIA,
          Term.RADIUS,
          Term.CEILING,
          Term.HEIGHT,
          Term.FLIGHT_LEVEL);

  private Remarks() {}

  /** Returns whether a heading announces free text, as "Remarks" does. */
  static boolean isHeading(String heading) {
    return HEADING_PATTERN.matcher(Words.fold(heading)).find();
  }

  /** Returns whether a text resembles a time, a height or a position, or mentions a change. */
  public static boolean hasWordOfChange(String text) {
    return CellShapes.mayDescribeFlight(text) || CHANGE_PATTERN.matcher(Words.fold(text)).find();
  }

  /** Returns whether a remark only counts what is aboard, as {@code 12 pax} does. */
  public static boolean isCount(String remark) {
    return COUNT_PATTERN.matcher(Words.fold(remark)).matches();
  }

  /** Returns whether a remark has a number or a word that may concern a time, height or place. */
  public static boolean mayChangeFlight(String remark) {
    if (hasWordOfChange(remark)) {
      return true;
    }
    List<Term> terms = Term.of(Words.split(remark));
    for (int i = 0; i < terms.size(); i++) {
      // A number is harmless if the next word says what it counts, as in "12 pax".
      boolean isExplained = i + 1 < terms.size() && terms.get(i + 1) == Term.OTHER_SUBJECT;
      if (AIRSPACE_TERMS.contains(terms.get(i)) || (terms.get(i) == Term.NUMBER && !isExplained)) {
        return true;
      }
    }
    return false;
  }
}
