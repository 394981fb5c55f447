package hotline.record.statement;

/** The result of parsing a statement. */
public sealed interface Parsed permits Statement, Malformed {}
