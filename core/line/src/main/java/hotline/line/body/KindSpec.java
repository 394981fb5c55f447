package hotline.line.body;

import hotline.line.base.RulesVersion;
import hotline.record.cbor.RecordCodec;
import java.util.function.Function;

/**
 * The properties of a statement {@link Kind}. By default, a kind uses the routine lane, is accepted
 * while the line is suspended, and exists from rules version 1.
 */
record KindSpec(
    Class<? extends Body> type,
    Function<Kind, RecordCodec<? extends Body>> codec,
    Kind.Lanes lanes,
    Kind.Survival survival,
    RulesVersion since) {
  private KindSpec(Class<? extends Body> type, Function<Kind, RecordCodec<? extends Body>> codec) {
    this(type, codec, Kind.Lanes.ROUTINE, Kind.Survival.ALWAYS, RulesVersion.ONE);
  }

  static <B extends Body> KindSpec forBody(Class<B> type, RecordCodec<B> codec) {
    return new KindSpec(type, _ -> codec);
  }

  static KindSpec forMessage() {
    return new KindSpec(MessageBody.Message.class, MessageBody.Message::codec);
  }

  KindSpec inUrgentLane() {
    return new KindSpec(type, codec, Kind.Lanes.URGENT, survival, since);
  }

  /**
   * Returns a copy of this specification, changed so that the kind of statement is a reply. A reply
   * uses the same lane as the message that it answers.
   */
  KindSpec asReply() {
    return new KindSpec(type, codec, Kind.Lanes.AS_THE_MESSAGE, survival, since);
  }

  /**
   * Returns a copy of this specification, changed so that the kind of statement is accepted during
   * a suspension only if the terms allow it.
   */
  KindSpec asSuspendable() {
    return new KindSpec(type, codec, lanes, Kind.Survival.BY_TERMS, since);
  }

  /**
   * Returns a copy of this specification with the first rules version that supports the kind. Every
   * newly added kind must set this, because earlier rules versions must continue to refuse it as
   * unknown.
   */
  KindSpec withFirstRulesVersion(RulesVersion rules) {
    return new KindSpec(type, codec, lanes, survival, rules);
  }
}
