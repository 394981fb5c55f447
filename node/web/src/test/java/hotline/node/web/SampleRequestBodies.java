package hotline.node.web;

import java.util.Map;

/** A valid request body for each POST operation, for {@link ApiContractTest}. */
final class SampleRequestBodies {
  static final Map<String, String> BY_OPERATION_ID =
      Map.ofEntries(
          Map.entry(
              "post-notices",
              """
              {"entity": null, "category": "patrol", "label": "DLH4YK", "answers": null, "volumes": [
                {"outline": ["N 47 0 E 8 0"], "radius": "5 NM", "floor": "FL100", "ceiling": "FL120",
                 "start": "+20min", "end": "+40min", "path": null}]}\
              """),
          Map.entry(
              "post-notices-draft",
              """
              {"entity": null, "category": "patrol", "label": null, "answers": null, "volumes": [
                {"outline": ["N 47 0 E 8 0"], "radius": "5 NM", "floor": "FL100", "ceiling": "FL120",
                 "start": "+20min", "end": "+40min", "path": null}]}\
              """),
          Map.entry(
              "post-notices-check",
              """
              {"category": "patrol", "route": {"points": ["N 47 0 E 8 0", "N 46 0 E 7 0"],
                "level": "FL200", "start": "+20min", "speed": "250 kt"}}\
              """),
          Map.entry("post-notices-batch", "{\"flights\": [{\"category\": \"patrol\"}]}"),
          Map.entry("post-notices-shift", "{\"verticalFeet\": 500}"),
          Map.entry("post-notices-exact", "{}"),
          Map.entry("post-notices-retime", "{\"seconds\": 420}"),
          Map.entry("post-notices-meeting", "{\"other\": \"N-23456\", \"intended\": true}"),
          Map.entry(
              "post-notices-private-state",
              "{\"former\": \"00\", \"items\": [{\"kind\": \"legs\", \"value\": \"\"}]}"),
          Map.entry("post-notices-ready", ""),
          Map.entry("post-notices-take-off-time", "{\"at\": \"1230Z\"}"),
          Map.entry("post-notices-change", "{\"change\": \"STAY\", \"minutes\": 5}"),
          Map.entry(
              "post-notices-scramble", "{\"strip\": 1, \"place\": \"LSMP\", \"level\": \"FL160\"}"),
          Map.entry("post-notices-take-off", "{\"choice\": \"WAIT\"}"),
          Map.entry("post-notices-find-shift", ""),
          Map.entry("post-notices-find-moves", ""),
          Map.entry("post-notices-reschedule", "{\"seconds\": 1500}"),
          Map.entry("post-notices-lock", "{\"level\": true}"),
          Map.entry("post-plan", "{\"twiceAsFar\": true}"),
          Map.entry("post-plan-apply", "{\"notices\": [\"N-23456\"]}"),
          Map.entry("post-plan-unable", ""),
          Map.entry("post-undeclared-flights-accept", ""),
          Map.entry("post-pilot-instructions-confirm", "{\"ids\": [\"00.2\"]}"),
          Map.entry("post-past-flights-end", "{\"entities\": [\"00\"]}"),
          Map.entry("post-notices-state", "{\"state\": \"ENDED\"}"),
          Map.entry(
              "post-disputes", "{\"entity\": \"00\", \"ground\": \"OTHER\", \"reason\": \"x\"}"),
          Map.entry(
              "post-messages",
              """
              {"kind": "TEXT", "to": ["south"], "text": "hello", "language": "en", "position": null,
               "floor": null, "ceiling": null, "notices": [], "replyWithinSeconds": 60,
               "passed": "14:02Z"}\
              """),
          Map.entry("post-messages-displayed", "{\"post\": \"ops\"}"),
          Map.entry(
              "post-floods-accept", "{\"through\": 1, \"post\": \"ops\", \"officer\": \"o\"}"),
          Map.entry("post-messages-accept", "{\"post\": \"ops\", \"officer\": \"M. Okafor\"}"),
          Map.entry("post-messages-answer", "{\"word\": \"WILCO\", \"text\": null}"),
          Map.entry("post-calls", "{\"party\": \"south\", \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-calls-answer", "{\"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-calls-decline", ""),
          Map.entry("post-calls-hang-up", ""),
          Map.entry("post-calls-summaries", "{\"text\": \"t\"}"),
          Map.entry("post-calls-attach", "{\"incident\": \"I-KQWM\"}"),
          Map.entry("post-stop", ""),
          Map.entry("post-messages-lift", ""),
          Map.entry("post-messages-details", "{\"text\": \"t\"}"),
          Map.entry("post-keep-out", "{\"volume\": {\"outline\": [\"Bern to Chur\"]}}"),
          Map.entry("post-keep-out-preview", "{\"volume\": {\"outline\": [\"Bern to Chur\"]}}"),
          Map.entry("post-keep-outs-change", "{\"volume\": {\"outline\": [\"Bern to Chur\"]}}"),
          Map.entry("post-keep-outs-checking", "{\"checked\": false, \"officer\": \"o\"}"),
          Map.entry("post-watch-take", "{\"officer\": \"M. Okafor\"}"),
          Map.entry("post-watch-handover", "{\"toOfficer\": \"B\", \"openItems\": [\"00\"]}"),
          Map.entry("post-watch-sounding", ""),
          Map.entry(
              "post-status",
              """
              {"state": "SUSPENDED", "effective": null, "words": "why", "condition":
                {"words": "only", "rules": [{"category": "rescue", "zone": null}]}}\
              """),
          Map.entry(
              "post-offers", "{\"condition\": null, \"words\": \"w\", \"lapsesInSeconds\": 60}"),
          Map.entry("post-offers-accept", ""),
          Map.entry("post-offers-refuse", "{\"reason\": \"no\"}"),
          Map.entry("post-offers-withdraw", "{}"),
          Map.entry("post-terms", "terms"),
          Map.entry("post-terms-sheet-check", "{\"after\": null, \"hash\": null, \"clauses\": []}"),
          Map.entry(
              "post-terms-sheet",
              """
              {"after": null, "hash": null, "clauses": [{"name": "reply-by", "values": ["2 min"]}]}\
              """),
          Map.entry("post-keys", "statement"),
          Map.entry("post-keys-requests", "{\"officer\": \"Anna\", \"key\": \"0188\"}"),
          Map.entry(
              "post-reviews", "{\"wordings\": [\"00\"], \"stands\": true, \"officer\": \"Anna\"}"),
          Map.entry("post-rules-propose", ""),
          Map.entry("post-terms-sign", ""),
          Map.entry("post-terms-refuse", "{\"reason\": \"no\", \"scope\": \"the area\"}"),
          Map.entry("post-terms-withdraw", ""),
          Map.entry("post-terms-begin", "{}"),
          Map.entry(
              "post-breaches",
              """
              {"party": "south", "clause": null, "notice": "N-23456", "track": null, "from": "1200Z",
               "to": "1230Z", "position": null, "floor": null, "ceiling": null, "zone": null,
               "words": "w"}\
              """),
          Map.entry(
              "post-breaches-answer",
              "{\"word\": \"NEEDS_TIME\", \"until\": \"+2h\", \"text\": null}"),
          Map.entry("post-breaches-follow-up", "{\"step\": \"COMMENT\", \"words\": \"w\"}"),
          Map.entry(
              "post-incidents",
              """
              {"title": "t", "from": "1200Z", "to": "1230Z", "position": null, "floor": null,
               "ceiling": null, "words": "w", "refers": ["00"]}\
              """),
          Map.entry("post-incidents-account", "{\"words\": \"w\"}"),
          Map.entry("post-incidents-from", "{\"alert\": 1, \"message\": null}"),
          Map.entry(
              "post-incidents-from-event", "{\"event\": \"crossing:1\", \"version\": \"1-0\"}"),
          Map.entry(
              "post-boundary-switches",
              "{\"watch\": \"CROSSING_SOUND\", \"subject\": \"river\", \"on\": true, \"post\":"
                  + " \"p\", \"officer\": \"o\"}"),
          Map.entry("post-waiting-items-seen", ""),
          Map.entry("post-warnings-close", ""),
          Map.entry(
              "post-incidents-disclosures",
              "{\"notice\": \"N-23456\", \"version\": 1, \"item\": 0, \"evidence\": null}"),
          Map.entry("post-incidents-tracks", "{\"aircraft\": [\"4b1805\"]}"),
          Map.entry(
              "post-incidents-cancel-transfer", "{\"evidence\": \"00\", \"party\": \"south\"}"),
          Map.entry("post-incidents-delete-received", "{\"evidence\": \"00\"}"),
          Map.entry("post-incidents-transfers", "{\"evidence\": [\"00\"], \"party\": \"south\"}"),
          Map.entry("post-items-decline", "{\"reason\": \"no\"}"),
          Map.entry("post-incidents-attach", "{\"item\": \"00\"}"),
          Map.entry("post-incidents-exchanges", "{\"notice\": \"N-23456\", \"exchange\": null}"),
          Map.entry("post-incidents-facts", "{\"words\": \"w\", \"refers\": []}"),
          Map.entry("post-incidents-close", "{\"words\": \"\", \"seat\": null}"),
          Map.entry("post-incidents-reopen", "{\"words\": \"w\"}"),
          Map.entry("post-cases-close", "{\"words\": \"w\", \"seat\": \"chair\"}"),
          Map.entry("post-cases-reopen", "{\"words\": \"w\", \"seat\": \"chair\"}"),
          Map.entry("post-incidents-findings", "{\"words\": \"w\", \"refers\": [\"00\"]}"),
          Map.entry(
              "post-incidents-dues", "{\"party\": \"south\", \"words\": \"w\", \"due\": \"+2h\"}"),
          Map.entry(
              "post-evidence",
              """
              {"sort": "TRACK", "title": "t", "sha256": "00", "bytes": 9, "from": null, "to": null,
               "incident": null}\
              """),
          Map.entry("post-evidence-bytes", "bytes"),
          Map.entry("post-stick", "file"),
          Map.entry("post-arrangements-agree", ""),
          Map.entry("post-arrangements-decline", ""),
          Map.entry("post-arrangements-end", ""),
          Map.entry(
              "post-conflicts-arrangement", "{\"separation\": \"WORDS\", \"words\": \"West.\"}"),
          Map.entry("post-import", "file"),
          Map.entry("post-import-remember", "{\"file\": \"00\", \"settings\": [\"point-WIL\"]}"),
          Map.entry("post-points", "{\"name\": \"WIL\", \"position\": \"47N 8E\"}"),
          Map.entry("post-points-stretches", "{\"name\": \"WIL G5 FRI\", \"via\": \"DCT\"}"),
          Map.entry("post-points-mark", "{\"name\": \"WIL\", \"airfield\": true}"),
          Map.entry("post-points-remove", "{\"name\": \"WIL\"}"),
          Map.entry("post-points-load", "file"),
          Map.entry("post-import-review", "{\"file\": \"00\"}"),
          Map.entry("post-import-repeat", "{\"day\": \"today\", \"on\": \"tomorrow\"}"),
          Map.entry("post-import-declare", "{\"file\": \"00\", \"keys\": [\"k\"]}"),
          Map.entry(
              "post-claims",
              "{\"words\": \"w\", \"from\": \"+1h\", \"to\": \"+2h\", \"narrows\": null}"),
          Map.entry("post-items-assess", "{\"word\": \"DISPUTES\", \"reason\": \"r\"}"),
          Map.entry("post-items-agree", "{\"dissent\": null, \"seat\": \"chair\"}"),
          Map.entry("post-items-veto", "{\"scope\": \"s\", \"reason\": \"r\", \"seat\": null}"),
          Map.entry("post-items-retract", "{\"reason\": \"r\"}"),
          Map.entry("post-dues-done", "{\"words\": \"w\"}"),
          Map.entry(
              "post-cases",
              "{\"title\": \"t\", \"agenda\": [\"a\"], \"refers\": [], \"seat\": \"chair\"}"),
          Map.entry("post-cases-positions", "{\"item\": 1, \"words\": \"w\", \"seat\": \"chair\"}"),
          Map.entry(
              "post-cases-proposals",
              "{\"words\": \"w\", \"narrows\": \"00\", \"seat\": \"chair\"}"),
          Map.entry(
              "post-cases-minutes", "{\"words\": \"w\", \"next\": null, \"seat\": \"chair\"}"),
          Map.entry("post-cases-facts", "{\"words\": \"w\", \"refers\": []}"),
          Map.entry(
              "post-cases-dues", "{\"party\": \"south\", \"words\": \"w\", \"due\": \"+2h\"}"),
          Map.entry("post-messages-hand-off", "{\"file\": null, \"words\": \"w\"}"),
          Map.entry("post-third-parties-reach", "{\"can\": true, \"words\": \"w\"}"),
          Map.entry(
              "post-relays",
              "{\"message\": \"00\", \"to\": \"aid\", \"state\": \"HANDED_ON\", \"words\": \"w\"}"),
          Map.entry(
              "post-alerts-accept", "{\"numbers\": [1], \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry(
              "post-todo-acknowledge",
              "{\"items\": [\"a:\"], \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry(
              "post-alerts-nuisance", "{\"nuisance\": true, \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-alerts-join", "{\"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry(
              "post-strips-release", "{\"strips\": [1], \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-strips-release-expected", "{\"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry(
              "post-notices-end-and-release",
              "{\"strips\": [1], \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-alerts-warn", "{\"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-proximity-accept", "{\"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry(
              "post-proximity-switch",
              "{\"category\": \"c\", \"on\": false, \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-positions-sending", "{\"party\": \"south\", \"on\": false}"),
          Map.entry("post-positions-receiving", "{\"party\": \"south\", \"on\": false}"),
          Map.entry("post-connectors-test", ""),
          Map.entry("post-layers", "{\"name\": \"gis\", \"exact\": true, \"officer\": \"o\"}"),
          Map.entry("post-layers-revoke", ""),
          Map.entry("post-feeds-run", "{\"running\": true}"),
          Map.entry(
              "post-notices-flown-by",
              "{\"callsign\": \"SWR12AB\", \"address\": null, \"squawk\": null, \"track\": null}"),
          Map.entry("post-host-sequencer", "{\"running\": false}"),
          Map.entry("post-tickets", ""));

  private SampleRequestBodies() {}
}
