package hotline.api;

/** Thrown to refuse a request from a method that does not return a {@link Reply}. */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Reply reply;

  public RefusedException(Reply reply) {
    super(reply.sentence().toString());
    this.reply = reply;
  }

  public RefusedException(String code, CharSequence sentence) {
    this(Reply.refused(code, sentence));
  }

  public Reply reply() {
    return reply;
  }

  public String code() {
    return reply.code();
  }
}
