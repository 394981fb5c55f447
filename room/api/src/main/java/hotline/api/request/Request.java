package hotline.api.request;

/**
 * A request from a party to its own node. Each implementing record is one operation, and its {@link
 * Operation} annotation gives its path and the required right. Text fields hold the user's input
 * unchanged. The node parses them, and refuses invalid input with an explanation.
 */
public sealed interface Request
    permits AlertRequest,
        ArrangementRequest,
        BoundaryRequest,
        BreachRequest,
        CallRequest,
        CaseRequest,
        ConnectorRequest,
        FileRequest,
        IncidentRequest,
        KeepOutRequest,
        KeyRequest,
        LayerRequest,
        MessageRequest,
        NoticeRequest,
        PlanRequest,
        PointRequest,
        PositionRequest,
        ProximityRequest,
        RecordRequest,
        ReviewRequest,
        StatusRequest,
        StripRequest,
        TermsRequest,
        ThirdPartyRequest,
        TodoRequest,
        TrafficRequest,
        WaitingItemRequest,
        WatchRequest {}
