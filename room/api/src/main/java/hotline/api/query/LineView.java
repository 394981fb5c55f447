package hotline.api.query;

/**
 * The queries about a line that work both for the present and for a past instant. Each method
 * returns the query interface of one feature, such as notices or messages.
 */
public interface LineView {
  LineQueries.NoticeQueries notices();

  LineQueries.ConflictQueries conflicts();

  LineQueries.MessageQueries messages();

  LineQueries.OfferQueries restorationOffers();

  LineQueries.TermsQueries terms();

  LineQueries.RulesQueries rulesVersion();

  LineQueries.PartyStatusQueries partyStatus();

  LineQueries.ExcludedNoticeQueries noticeExclusions();

  LineQueries.WatchQueries watches();

  LineQueries.BreachQueries breachClaims();

  LineQueries.StatisticsQueries lineStatistics();

  LineQueries.IncidentQueries incidents();

  LineQueries.CaseQueries workingGroup();

  LineQueries.ThirdPartyQueries thirdPartiesAndObservers();
}
