package hotline.line.base;

/** Provides the rules version in force. */
public interface RulesSource {
  /** Returns the rules version that applies to the next entry. */
  RulesVersion rules();
}
