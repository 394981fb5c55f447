package hotline.node.api;

/**
 * Something that a party asks of its own node. Texts are as typed: the node reads them, keeps the
 * original where it counts, and refuses with one clear sentence. One record is one operation;
 * {@link Operation} says where and by whom it is asked for.
 */
public sealed interface Request
    permits AlertRequest,
        BreachRequest,
        CaseRequest,
        FileRequest,
        IncidentRequest,
        KeyRequest,
        MessageRequest,
        NoticeRequest,
        PlanRequest,
        ProximityRequest,
        RecordRequest,
        ReviewRequest,
        StatusRequest,
        TermsRequest,
        ThirdPartyRequest,
        TrafficRequest,
        WatchRequest {}
