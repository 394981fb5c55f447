package hotline.node.service.imports;

import static hotline.api.query.ImportApi.ENCODING_SETTING_NAME;

import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.ImportApi.ImportSetting;
import hotline.api.view.BroadViews.FlightCounts;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.api.view.SpreadsheetViews.SpreadsheetSummary;
import hotline.formats.UnsupportedFormats;
import hotline.text.BadInput;
import hotline.text.EncodedText;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Settles the encoding of an imported text before any parser sees it, so that the question is the
 * same for every format. It holds the most recent files that are not in Unicode, because their
 * answer can be changed. This class is thread-safe.
 */
final class EncodedImports {
  private static final int FILES_MAX = 8;
  private static final int WAITING_SETTINGS_MAX = 1_000;
  private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

  /**
   * A file and its encoding, which is empty while the question is open.
   *
   * @param waiting the other settings that were given while the question was open
   */
  private record Source(EncodedText text, String encoding, List<String> waiting) {}

  private final EncodingMemory memory;
  private final BiConsumer<String, byte[]> parser;
  private final SequencedMap<String, Source> sourcesById = new LinkedHashMap<>();

  /**
   * Creates the stage.
   *
   * @param parser receives the id of a file and its text in UTF-8, whenever that has changed
   */
  EncodedImports(EncodingMemory memory, BiConsumer<String, byte[]> parser) {
    this.memory = memory;
    this.parser = parser;
  }

  /** Takes an uploaded file if it is a text that is not in Unicode, and otherwise returns false. */
  boolean accept(String id, byte[] bytes) {
    EncodedText text = EncodedText.of(bytes).orElse(null);
    if (text == null) {
      return false;
    }
    UnsupportedFormats.rejectByMagicNumber(bytes);
    Optional<String> evident = text.evidentEncoding();
    if (evident.isEmpty() && bytes.length > BYTES_MAX) {
      throw new BadInput("import.too-little-memory", 1);
    }
    Optional<String> known = evident.or(() -> memory.recall(text));
    known.ifPresent(encoding -> parser.accept(id, text.toUtf8(encoding)));
    if (evident.isEmpty()) {
      hold(id, new Source(text, known.orElse(""), List.of()));
    }
    return true;
  }

  private synchronized void hold(String id, Source source) {
    sourcesById.putLast(id, source);
    while (sourcesById.size() > FILES_MAX
        || sourcesById.values().stream().mapToLong(each -> each.text.length()).sum() > BYTES_MAX) {
      sourcesById.pollFirstEntry();
    }
  }

  private synchronized Optional<Source> find(String id) {
    return Optional.ofNullable(sourcesById.get(id));
  }

  /**
   * Applies the setting {@code encoding} of a query.
   *
   * @return the query with its other settings, or empty if the question is open
   */
  Optional<ImportQuery> applyAnswer(ImportQuery query) {
    Optional<Source> source = find(query.file());
    String before = source.map(Source::encoding).orElse("");
    String encoding = before;
    List<String> others = new ArrayList<>(source.map(Source::waiting).orElse(List.of()));
    for (String change : Objects.requireNonNullElse(query.mapping(), List.<String>of())) {
      String[] pair = change.split("=", 2);
      if (pair.length == 2 && pair[0].strip().equals(ENCODING_SETTING_NAME)) {
        encoding = pair[1].isBlank() ? "" : EncodedText.canonicalName(pair[1]);
      } else {
        others.remove(change);
        others.add(change);
      }
    }
    if (source.isPresent()) {
      EncodedText text = source.get().text;
      if (encoding.isEmpty()) {
        if (others.size() > WAITING_SETTINGS_MAX) {
          throw new BadInput("import.too-many-items", WAITING_SETTINGS_MAX);
        }
        hold(query.file(), new Source(text, "", List.copyOf(others)));
        return Optional.empty();
      }
      if (!encoding.equals(before)) {
        parser.accept(query.file(), text.toUtf8(encoding));
        memory.remember(text, encoding);
        hold(query.file(), new Source(text, encoding, List.of()));
      }
    }
    return Optional.of(
        new ImportQuery(query.file(), others, query.find(), query.from(), query.setAside()));
  }

  /** Returns the review of a file whose question is open. It has nothing but that question. */
  ImportReview ask(String id) {
    EncodedText text = find(id).orElseThrow(() -> new BadInput("import.file-gone")).text;
    var question =
        new ImportQuestion(
            ENCODING_SETTING_NAME,
            Sentence.of("spreadsheet.ask.encoding"),
            text.choices(),
            text.choices().stream().map(text::preview).toList());
    var summary =
        new SpreadsheetSummary(
            List.of(question), List.of(), List.of(), List.of(), List.of(), new FlightCounts(0, 0));
    return new ImportReview(
        id, "text", false, 0, 0, List.of(), List.of(), List.of(), List.of(), null, summary);
  }

  /** Adds the encoding in which a file was read to its review. */
  ImportReview annotate(ImportReview review) {
    Source source = find(review.file()).orElse(null);
    if (source == null || source.encoding.isEmpty()) {
      return review;
    }
    var setting = new ImportSetting(ENCODING_SETTING_NAME, source.encoding, List.of());
    Sentence note =
        Sentence.of("import.read-as", source.encoding, source.text.preview(source.encoding));
    SpreadsheetSummary sheet = review.spreadsheet();
    return new ImportReview(
        review.file(),
        review.format(),
        source.encoding.equals("windows-1252"),
        review.count(),
        review.setAside(),
        review.properties(),
        review.categories(),
        Stream.concat(review.mapping().stream(), Stream.of(setting)).toList(),
        review.items(),
        review.next(),
        sheet == null
            ? null
            : new SpreadsheetSummary(
                sheet.questions(),
                Stream.concat(Stream.of(note), sheet.notes().stream()).toList(),
                sheet.counts(),
                sheet.preselected(),
                sheet.unread(),
                sheet.flights()));
  }
}
