package hotline.spreadsheet.layout;

import hotline.text.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The meanings of the words in headings and titles, in English, Russian, Turkish and Arabic. In the
 * lists of spellings, an underscore joins the words of a phrase, and an asterisk stands for an
 * ending of up to three letters.
 */
public enum Term {
  REF(
      "ref reference id no nr number serial ser # № flight_id mission_id номер п_п sıra sıra_no"
          + " رقم رقم_تسلسلي"),
  LABEL(
      "call_sign cs label flight_no flight_nr flight_number acid позывной номер_рейса çağrı_adı"
          + " çağrı_kodu çağrı_işareti uçuş_no نداء رمز_نداء علامة_نداء اسم_نداء إشارة_نداء"),
  CATEGORY("category cat категория kategori فئة"),
  ACTION("action status статус действие durum işlem حالة إجراء"),
  DATE("date day dof дата tarih tarihi تاريخ"),
  DAYS(
      "days weekday weekdays dow day_of_week days_of_week days_of_operation дни дни_недели день_недели günler* أيام أيام_أسبوع"),
  TIME("time times period время времени saat saati saatler zaman zamanı وقت توقيت ساعة"),
  TIME_ZONE("time_zone tz offset часовой_пояс saat_dilimi منطقة_زمنية"),
  DURATION(
      "duration ete flight_time flying_time продолжительность длительность время_полета süre süresi"
          + " مدة"),
  START("start begin etd take_off начал* взлет* başlangıç başlama بداية بدء إقلاع"),
  END(
      "end eta landing until till finish last конец конца окончан* посадк* bitiş iniş نهاية انتهاء هبوط"),
  FROM("from с от من"),
  TO("to до по إلى حتى"),
  ORIGIN("dep departure origin adep откуда вылет* отправлен* nereden kalkış مغادرة"),
  DESTINATION(
      "arr arrival dest destination ades куда прилет* прибыт* назначения nereye varış وصول وجهة"),
  VIA(
      "via route routing waypoint waypoints wp wpt маршрут* через ппм rota güzergah ara_nokta مسار"
          + " عبر"),
  PLACE(
      "where area position location place site coordinates coords centre center airport aerodrome"
          + " airfield район* место координат* центр* аэродром bölge konum yer yeri koordinat*"
          + " merkez meydanı منطقة موقع مكان إحداثيات مركز مطار"),
  POINT("point pt точк* пункт nokta noktası نقطة"),
  CORNER("corner vertex угол вершина köşe زاوية"),
  LATITUDE("lat latitude широта enlem enlemi خط_عرض دائرة_عرض"),
  LONGITUDE("lon lng long longitude долгота boylam boylamı خط_طول"),
  RADIUS(
      "radius radii width half_width corridor_width buffer радиус* ширина ширина_коридора yarıçap*"
          + " genişlik نصف_قطر"),
  FLOOR(
      "floor lower base bottom minimum нижн* минимальн* taban alt_limit alt_sınır alt_irtifa أدنى"),
  CEILING(
      "ceiling upper top max maximum верхн* потолок макс максимальн* tavan üst azami أعلى أقصى سقف"),
  HEIGHT(
      "level levels alt altitude altitudes height heights vertical эшелон* высот* irtifa* yükseklik*"
          + " seviye* ارتفاع ارتفاعات مستوى"),
  /** Either "minimum" or "minutes". */
  MIN("min мин"),
  MINUTES("mins minute minutes ' минут* dk dakika دقيقة دقائق"),
  SECONDS("sec secs second seconds \" '' сек секунд* sn saniye ثانية"),
  HOURS("h hr hrs hours ч час часы"),
  FEET("ft feet foot фт фут* fit قدم أقدام بالقدم بالأقدام"),
  METRES("m metre metres meter meters mtr м метр* م متر أمتار بالمتر بالأمتار"),
  FLIGHT_LEVEL("fl flight_level flight_levels"),
  NAUTICAL_MILES("nm nautical_miles морских_мил* deniz_mili ميل_بحري"),
  KILOMETRES("km kilometre kilometres kilometer kilometers км километр* كم"),
  AMSL("amsl msl asl sea_level уровнем_моря уровня_моря абс deniz_seviyesinden سطح_بحر"),
  AGL("agl above_ground над_землей уровнем_земли ист yerden سطح_أرض"),
  STD("std qne"),
  /** A word that gives a time zone or a notation, and does not change what a column describes. */
  NOTATION(
      "utc gmt z zulu local lt l cet cest mez mesz eet eest msk мск местн* yerel tsi محلي deg degrees"
          + " ° град* derece درجة decimal dms d n e s w wgs icao mgrs hhmm hh mm dd yy yyyy ddmmyy"
          + " yymmdd mmm"),
  /** A word that adds nothing to the meaning of a heading. */
  FILLER(
      "flight of the in on for at and above mean when planned scheduled estimated valid limit limits"
          + " band block cruise cruising operating полет* рейс* плановое план границ* предел в над uçuş"
          + " planlanan sınır رحلة طيران حد"),
  MISSION("mission sortie"),
  NAME("name names имя название ad adı isim اسم"),
  /** A word that shows that a column describes something other than the airspace of a flight. */
  OTHER_SUBJECT(
      "crew pilot pilots pic copilot captain commander observer operator organisation organization"
          + " leg"
          + " agency company customer unit squadron pax passenger passengers pob aboard persons seats"
          + " fuel cargo load payload weight aircraft acft a_c type model registration reg tail squawk"
          + " ssr transponder frequency freq radio contact poc phone telephone tel mobile email e_mail"
          + " remark remarks rmk note notes comment comments purpose task description priority rules"
          + " speed distance cost member members chief board total count qty kg lb lbs litres liters gal kt"
          + " kts mhz mode code details info information requested_by approved_by requester client"
          + " responsible in_command first_officer souls equipment endurance количество кол_во кг л вс"
          + " sayısı uçak hava_aracı عدد экипаж* пилот* квс командир* пассажир* топлив* груз* тип борт"
          + " бортовой телефон контакт* частота примечан* комментар* цель задача задание оператор"
          + " заказчик фио скорость mürettebat ekip pilotu yolcu yakıt yük tip tipi tescil kuyruk"
          + " telefon frekans notlar açıklama* görev amaç hız طاقم طيار ركاب وقود حمولة نوع طائرة"
          + " تسجيل هاتف تردد ملاحظات ملاحظة غرض مهمة سرعة"),
  NUMBER(""),
  UNKNOWN("");

  private static final int PHRASE_WORDS_MAX = 3;
  private static final int ENDING_LENGTH_MAX = 3;
  private static final int COMPOUND_LENGTH_MAX = 24;
  private static final Map<String, Term> BY_SPELLING = new HashMap<>();

  static {
    for (Term term : values()) {
      for (String spelling : term.spellings.split(" ", -1)) {
        String key = String.join("", Words.split(spelling)) + (spelling.endsWith("*") ? "*" : "");
        BY_SPELLING.put(key, term);
      }
    }
    BY_SPELLING.remove("");
  }

  private final String spellings;

  Term(String spellings) {
    this.spellings = spellings;
  }

  /** Returns the meanings of the result of {@link Words#split}, preferring the longest phrases. */
  public static List<Term> of(List<String> words) {
    List<Term> terms = new ArrayList<>();
    int next = 0;
    while (next < words.size()) {
      int end = Math.min(words.size(), next + PHRASE_WORDS_MAX);
      while (end > next + 1 && find(words.subList(next, end)).isEmpty()) {
        end--;
      }
      String first = words.get(next);
      find(words.subList(next, end)).ifPresentOrElse(terms::add, () -> terms.addAll(split(first)));
      next = end;
    }
    return terms;
  }

  private static Optional<Term> find(List<String> phrase) {
    String spelling = String.join("", phrase);
    Term term = BY_SPELLING.get(spelling);
    // An ending belongs to the last word, and is not a word of its own.
    int endingMax = Math.min(ENDING_LENGTH_MAX, phrase.getLast().length() - 1);
    for (int ending = 0; term == null && ending <= endingMax; ending++) {
      term = BY_SPELLING.get(spelling.substring(0, spelling.length() - ending) + "*");
    }
    return Optional.ofNullable(term);
  }

  /** Returns the meanings of an unlisted word, which may be a compound such as "starttime". */
  private static List<Term> split(String word) {
    if (Character.isDigit(word.charAt(0))) {
      return List.of(NUMBER);
    }
    for (int at = 2; at <= word.length() - 2 && word.length() <= COMPOUND_LENGTH_MAX; at++) {
      Term first = BY_SPELLING.get(word.substring(0, at));
      Term second = BY_SPELLING.get(word.substring(at));
      if (first != null && second != null && first != OTHER_SUBJECT && second != OTHER_SUBJECT) {
        return List.of(first, second);
      }
    }
    return List.of(UNKNOWN);
  }
}
