package hotline.node.service.common;

import hotline.airspace.HeightBand;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.line.body.Body;
import hotline.line.body.EventTime;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.Refusal;
import hotline.line.rule.Refusals;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.Terms;
import hotline.node.base.RuleRefusals;
import hotline.node.message.StatementText;
import hotline.record.merkle.Hash;
import hotline.record.statement.StatementId;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses the fields of a request that a user has entered, and submits the resulting statement if
 * all fields are valid.
 */
public final class InputParser {
  private InputParser() {}

  /**
   * Builds a statement from user input and submits it, or returns a refusal that names the invalid
   * input.
   */
  public static Reply parseAndSubmit(
      SigningContext context, Function<InputReader, Body> bodyBuilder) {
    if (context.terms().isEmpty()) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    try {
      return context.statements().submit(bodyBuilder.apply(context.inputReader()));
    } catch (RefusedException e) {
      return e.reply();
    } catch (BadInput e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence());
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, asSentence(String.valueOf(e.getMessage())));
    }
  }

  /** Turns an exception message into a sentence by capitalising it and adding a full stop. */
  private static String asSentence(String fragment) {
    return fragment.substring(0, 1).toUpperCase(Locale.ROOT)
        + fragment.substring(1)
        + (fragment.endsWith(".") ? "" : ".");
  }

  /**
   * Returns the reason that a user entered, without surrounding white space. If the reason is null
   * or blank, refuses the request with {@code missingMessage}.
   */
  public static String requireReason(@Nullable String value, Sentence missingMessage) {
    return nonBlankText(value)
        .orElseThrow(() -> new RefusedException(RefusalCodes.REASON_MISSING, missingMessage));
  }

  /** Returns the stripped text, or empty if it is null or blank. */
  public static Optional<String> nonBlankText(@Nullable String value) {
    return Optional.ofNullable(value).map(String::strip).filter(each -> !each.isEmpty());
  }

  /**
   * Parses an optional height band. The user must give both the floor and the ceiling, or neither.
   *
   * @param bandParser converts the two texts to a band, and decides whether the band may be widened
   */
  public static Optional<HeightBand> parseHeightBand(
      @Nullable String floor,
      @Nullable String ceiling,
      BiFunction<String, String, HeightBand> bandParser) {
    if (nonBlankText(floor).isPresent() != nonBlankText(ceiling).isPresent()) {
      throw new BadInput("input.both-heights");
    }
    return nonBlankText(floor)
        .map(low -> bandParser.apply(low, nonBlankText(ceiling).orElseThrow()));
  }

  /** Parses the optional height band of an event or message at an optional position. */
  public static Optional<HeightBand> parseHeightBandNear(
      @Nullable String floor,
      @Nullable String ceiling,
      @Nullable String position,
      BandReader bands) {
    return parseHeightBand(
        floor,
        ceiling,
        (low, high) ->
            bands
                .readNear(
                    low, high, nonBlankText(position).map(bands.input()::position).orElse(null))
                .band());
  }

  /** Parses the time range of an event. The end may equal the start. */
  public static EventTime parseEventTime(long fromUs, String endText, InputReader input) {
    long toUs = input.endUs(endText, fromUs);
    if (fromUs > toUs) {
      throw new BadInput("input.event-order");
    }
    return new EventTime(fromUs, toUs);
  }

  /** Parses a statement ID, and refuses the request with {@code refusal} if it is malformed. */
  public static StatementId parseStatementId(String value, Refusal refusal, Object... details) {
    return StatementText.parseId(value.strip().toLowerCase(Locale.ROOT))
        .orElseThrow(() -> RuleRefusals.toException(refusal, details));
  }

  /** Parses the ID of an item in an incident file. */
  public static StatementId parseItemId(String value) {
    return parseStatementId(value, CaseRefusals.ITEM_UNKNOWN);
  }

  /** Parses a hash of 64 hexadecimal digits. */
  public static Hash parseHash(String value) {
    try {
      return Hash.of(HexFormat.of().parseHex(value.strip().toLowerCase(Locale.ROOT)));
    } catch (IllegalArgumentException e) {
      throw new BadInput("reply.sha-256");
    }
  }

  /** Checks that exactly one of several alternative fields was given. */
  public static void requireExactlyOne(Sentence errorMessage, List<Boolean> isFieldGiven) {
    if (isFieldGiven.stream().filter(each -> each).count() != 1) {
      throw new BadInput(errorMessage);
    }
  }

  /** Returns the name of a zone that was entered as a place, or empty if the text is blank. */
  public static Optional<String> parseZone(@Nullable String text, Optional<Terms> terms) {
    return nonBlankText(text).map(name -> NonRvsmZone.requirePlace(name, terms));
  }
}
