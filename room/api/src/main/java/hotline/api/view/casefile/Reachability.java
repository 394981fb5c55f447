package hotline.api.view.casefile;

/** Whether a party can reach a third party. */
public enum Reachability {
  CAN,
  CANNOT,
  UNKNOWN
}
