package hotline.node.service;

import hotline.node.details.ConflictTracker;
import hotline.node.details.DetailExchange;
import hotline.node.message.OpenUrgentMessages;
import hotline.node.own.PrivateStore;
import hotline.node.record.snapshot.PastStates;
import hotline.node.service.common.FlightHistory;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.conflict.ConflictViews;
import hotline.node.service.disclosure.DisclosureService;
import hotline.node.service.disclosure.VolumeDisclosure;
import hotline.node.service.incident.BreachService;
import hotline.node.service.incident.BundleService;
import hotline.node.service.incident.CaseService;
import hotline.node.service.incident.ExchangeEvidence;
import hotline.node.service.incident.IncidentAndCaseService;
import hotline.node.service.incident.IncidentService;
import hotline.node.service.incident.IncidentViews;
import hotline.node.service.incident.ReferenceResolver;
import hotline.node.service.incident.SealedFiles;
import hotline.node.service.incident.StatisticsViews;
import hotline.node.service.incident.ThirdPartyService;
import hotline.node.service.message.MessageViews;
import hotline.node.service.message.WatchService;
import hotline.node.service.notice.ExcludedNoticeViews;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.record.RecordService;
import hotline.node.service.status.PermissionService;
import hotline.node.service.status.StatusHistoryViews;
import hotline.node.service.status.StatusService;
import hotline.node.service.terms.RulesService;
import hotline.node.service.terms.TermsService;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.picture.TrafficPicture;
import java.util.function.Supplier;

/** The services that read the record, either in its current state or as of a past instant. */
final class RecordServices {
  final FlightHistory flightHistory;
  final NoticeService notices;
  final PermissionService permissions;
  final BreachService breachService;
  final IncidentViews incidents;
  final IncidentService incidentService;
  final IncidentAndCaseService fileService;
  final CaseService cases;
  final ThirdPartyService thirdParties;
  final StatisticsViews statisticsViews;
  final BundleService bundles;
  final MessageViews messageViews;
  final ConflictViews conflicts;
  final DisclosureService disclosures;
  final StatusService statuses;
  final TermsService terms;
  final RulesService rules;
  final WatchService watches;
  final RecordService recordService;
  final StatusHistoryViews statusHistory;
  final ExcludedNoticeViews excludedNoticeViews;

  RecordServices(
      ServiceContext context,
      OpenUrgentMessages urgentMessages,
      DetailExchange detailExchange,
      PrivateStore store,
      ConflictTracker conflictTracker,
      PastStates pastStates,
      Supplier<TrafficPicture> traffic,
      DangerRegister dangers) {
    flightHistory = new FlightHistory(context.record());
    notices =
        new NoticeService(context, detailExchange, store, conflictTracker, flightHistory, traffic);
    permissions = new PermissionService(context);
    ReferenceResolver referenceResolver = new ReferenceResolver(context, notices);
    SealedFiles sealedFiles = new SealedFiles(context.config().data());
    VolumeDisclosure volumeDisclosure =
        new VolumeDisclosure(context, detailExchange, store, notices, pastStates);
    breachService = new BreachService(context, notices::findLatestNoticeRef);
    incidents = new IncidentViews(context, referenceResolver, sealedFiles);
    incidentService =
        new IncidentService(
            context,
            context.changes(),
            referenceResolver,
            sealedFiles,
            volumeDisclosure,
            new ExchangeEvidence(
                store.exchanges().exchangeLog(), sealedFiles, notices::findLatestNoticeRef));
    fileService = new IncidentAndCaseService(context, referenceResolver);
    cases = new CaseService(context, referenceResolver);
    statisticsViews = new StatisticsViews(context.view());
    thirdParties = new ThirdPartyService(context, context.record(), context.host(), notices);
    bundles =
        new BundleService(
            context,
            context.record(),
            context::confirmedCheckpoint,
            referenceResolver,
            sealedFiles);
    messageViews =
        new MessageViews(context, urgentMessages, flight -> notices.ownAirspace(flight).declared());
    conflicts =
        new ConflictViews(
            context, store, conflictTracker, messageViews, notices.lives(), traffic, dangers);
    disclosures = new DisclosureService(store, notices, context.clock());
    statuses = new StatusService(context);
    terms = new TermsService(context, context.record(), context.follower());
    rules = new RulesService(context);
    watches = new WatchService(context, context.record(), store.handoverNotes());
    recordService = new RecordService(context);
    statusHistory = new StatusHistoryViews(context, recordService);
    excludedNoticeViews = new ExcludedNoticeViews(context);
  }
}
