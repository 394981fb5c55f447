package hotline.cli.check;

import hotline.line.base.UtcText;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.TermsBody;
import hotline.line.message.KeepOutText;
import hotline.line.message.MessageMeaning;
import hotline.line.terms.Terms;
import hotline.node.urgent.UnreadableContent;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBool;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborInt;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborText;
import hotline.record.cbor.CborValue;
import hotline.record.statement.Basis;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Malformed;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a statement, and whether a node would accept its content. The verdict covers only
 * what the bytes alone decide, and therefore neither the signature nor the state of a line.
 *
 * @param fields the fields under their names in spec/format.md; empty if the envelope is malformed
 * @param fault why every node would refuse the statement, or null if nothing is wrong with it
 */
public record StatementExplanation(List<NamedValue> fields, @Nullable String fault) {
  /** A field, with its value in CBOR's diagnostic notation or in words. */
  public record NamedValue(String name, String value) {}

  /** Returns the bytes that a file spells in hexadecimal digits, or else the file itself. */
  public static byte[] decodeIfHexadecimal(byte[] file) {
    String digits = new String(file, StandardCharsets.ISO_8859_1).replaceAll("\\s", "");
    return digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit)
        ? HexFormat.of().parseHex(digits)
        : file;
  }

  /** Explains untrusted bytes. */
  public static StatementExplanation of(byte[] bytes) {
    return switch (Statements.parse(bytes)) {
      case Malformed malformed ->
          new StatementExplanation(
              List.of(), "This is not a statement: " + malformed.sentence() + ".");
      case Statement statement ->
          new StatementExplanation(listFields(statement), findFault(statement).orElse(null));
    };
  }

  private static Optional<String> findFault(Statement statement) {
    Header header = statement.header();
    Kind kind = Kind.ofCode(header.kind()).orElse(null);
    if (kind == null) {
      return Optional.of("Field kind: " + header.kind() + " is not a kind of statement.");
    }
    boolean isUrgent = header.chain().lane() == Lane.URGENT;
    if (kind.allowedLanes() == (isUrgent ? Kind.Lanes.ROUTINE : Kind.Lanes.URGENT)) {
      return Optional.of(
          "Field lane: a %s must have lane %d.".formatted(kind.displayName(), isUrgent ? 1 : 0));
    }
    Body body = Body.of(statement).orElse(null);
    if (body == null) {
      return Optional.of(UnreadableContent.describe(kind, statement));
    }
    if (kind.isAboutKeys() && KeyBody.of(statement).isEmpty()) {
      return Optional.of("Field node: a " + kind.displayName() + " must be signed as root.");
    }
    if (!isUrgent && (kind == Kind.BEGIN) != (header.sequence() == 0)) {
      return Optional.of("Field sequence: in lane 1, a BEGIN and only a BEGIN has the number 0.");
    }
    if (!isUrgent && (header.sequence() == 0) != (header.previous() == null)) {
      return Optional.of("Field previous: in lane 1, it is null in a BEGIN and only there.");
    }
    return body instanceof TermsBody.Propose proposal
        ? Terms.decode(proposal.terms().bytes()).fault().map(why -> "Field terms: " + why + ".")
        : Optional.empty();
  }

  private static List<NamedValue> listFields(Statement statement) {
    Header header = statement.header();
    Optional<Kind> kind = Kind.ofCode(header.kind());
    Basis basis = header.basis();
    List<NamedValue> fields = new ArrayList<>();
    add(fields, "id", statement.id());
    add(fields, "alg", statement.algorithm().cose() + " (" + statement.algorithm() + ")");
    add(fields, "kid", statement.keyId());
    add(fields, "line", HexFormat.of().formatHex(header.line().bytes()));
    add(fields, "party", header.chain().party());
    add(fields, "node", header.chain().node());
    add(fields, "incarnation", HexFormat.of().formatHex(header.chain().incarnation().bytes()));
    add(fields, "lane", withName(header.chain().lane().code(), header.chain().lane()));
    add(fields, "sequence", header.sequence());
    add(fields, "previous", header.previous());
    add(fields, "basis", basis == null ? null : basis.size() + ", " + basis.root().hex());
    add(fields, "terms", header.terms() == null ? null : header.terms().hex());
    add(fields, "mode", withName(header.mode().code(), header.mode()));
    add(fields, "kind", header.kind() + " (" + kind.map(Kind::displayName).orElse("unknown") + ")");
    add(fields, "timeUs", withTime(header.timeUs()));
    for (long key : statement.content().keys()) {
      String name = kind.flatMap(known -> nameOfKey(known, key)).orElse("(unknown)");
      CborValue value = statement.content().get(key).orElseThrow();
      add(
          fields,
          "content " + key + " " + name,
          name.endsWith("Us") && value instanceof CborInt(long us) ? withTime(us) : format(value));
    }
    add(fields, "officer", statement.officer().map(each -> "key " + each.keyId()).orElse(null));
    add(fields, "signature", HexFormat.of().formatHex(statement.signature()));
    Body.of(statement, MessageBody.Message.class)
        .flatMap(StatementExplanation::describeMeaning)
        .ifPresent(meaning -> add(fields, "meaning", meaning));
    return fields;
  }

  private static Optional<String> describeMeaning(MessageBody.Message message) {
    return switch (MessageMeaning.of(message)) {
      case MessageMeaning.KeepOut _ -> Optional.of("a keep-out");
      case MessageMeaning.Lifting _ -> Optional.of("a lifting");
      case MessageMeaning.ArrangementProposal _ -> Optional.of("the proposal of an arrangement");
      case MessageMeaning.ArrangementEnd _ -> Optional.of("the end of an arrangement");
      default ->
          message
              .text()
              .filter(text -> text.startsWith(KeepOutText.PREFIX) || text.startsWith("LIFTED:"))
              .map(_ ->
                  "a plain %s, because it does not have the exact form of a keep-out or a lifting"
                      .formatted(message.kind().displayName()));
    };
  }

  private static void add(List<NamedValue> fields, String name, @Nullable Object value) {
    fields.add(new NamedValue(name, Objects.toString(value)));
  }

  /** Returns the name that the specification's table of kinds gives to a key of the content. */
  private static Optional<String> nameOfKey(Kind kind, long key) {
    return Arrays.stream(kind.contentFormatNotation().split("; "))
        .filter(field -> field.startsWith(key + " "))
        .map(field -> field.replaceFirst("^\\d+ ([A-Za-z][\\w-]*(?: [a-z]+)*).*", "$1"))
        .findFirst();
  }

  private static String withName(int code, Enum<?> constant) {
    return code + " (" + constant.name().toLowerCase(Locale.ROOT) + ")";
  }

  private static String withTime(long us) {
    return us < 0 || us > Header.TIME_US_MAX
        ? Long.toString(us)
        : us + " (" + UtcText.toInstant(us) + ")";
  }

  private static String format(CborValue value) {
    return switch (value) {
      case CborInt(long number) -> Long.toString(number);
      case CborText(String text) -> quote(text);
      case CborBytes bytes -> "h'" + HexFormat.of().formatHex(bytes.bytes()) + "'";
      case CborNull _ -> "null";
      case CborBool bool -> bool.name().toLowerCase(Locale.ROOT);
      case CborArray array ->
          array.items().stream()
              .map(StatementExplanation::format)
              .collect(Collectors.joining(", ", "[", "]"));
      case CborMap map ->
          Arrays.stream(map.keys())
              .mapToObj(key -> key + ": " + format(map.get(key).orElseThrow()))
              .collect(Collectors.joining(", ", "{", "}"));
    };
  }

  /** Quotes a text, and escapes the characters that are invisible or could control a terminal. */
  private static String quote(String text) {
    return text.codePoints()
        .mapToObj(each ->
            Character.isISOControl(each) || Character.getType(each) == Character.FORMAT
                ? "\\u{%x}".formatted(each)
                : (each == '"' || each == '\\' ? "\\" : "") + Character.toString(each))
        .collect(Collectors.joining("", "\"", "\""));
  }
}
