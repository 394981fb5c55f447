package hotline.api.view;

/** Why a notice is disputed. */
public enum DisputeGround {
  CONDITION,
  POSITION,
  TIME,
  OTHER
}
