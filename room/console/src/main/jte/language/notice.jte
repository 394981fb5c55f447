<%-- A notice and its conflicts in the coded phrases that an interpreter signs. --%>
@import hotline.console.present.LevelText
@import hotline.console.page.Format
@import hotline.console.page.Html
@import hotline.console.page.Phrases
@import hotline.api.view.Certainty
@import hotline.api.view.ConflictState
@import hotline.api.view.FlightViews
@import java.util.Map
@param hotline.console.page.PageContext page
@param FlightViews.Notice notice
@param java.util.List<FlightViews.Conflict> conflicts
!{var phrases = Phrases.current();}
@if(phrases.hasTranslation("notice"))
  <p class="translation">
    ${phrases.render("notice", Map.of(
      "notice", Format.isolateValue(notice.reference()),
      "party", Html.of(Format.party(notice.party())),
      "category", Format.isolateValue(notice.category()),
      "levels", LevelText.of(notice.band()),
      "start", page.time(notice.start()),
      "end", page.time(notice.end())))}
    @if(notice.late())${phrases.render("notice.late", "start", page.time(notice.start()))} @endif
    @if(notice.volumes().isEmpty())${phrases.render("notice.coarse")} @endif
    @for(var conflict : conflicts.stream().filter(one -> one.state() != ConflictState.CLEARED).limit(10).toList())
      ${phrases.render(conflict.certainty() == Certainty.EXACT ? "conflict.EXACT" : "conflict.POSSIBLE", Map.of(
        "conflict", Format.isolateValue(new hotline.console.conflict.ConflictText(page, conflict).name()),
        "own", Format.isolateValue(conflict.ownReference()),
        "other", Format.isolateValue(conflict.otherReference()),
        "levels", new hotline.console.conflict.ConflictText(page, conflict).levels(),
        "start", page.time(conflict.overlapStart()),
        "end", page.time(conflict.overlapEnd())))}
      ${phrases.render("conflict.move", "party", Html.of(Format.party(conflict.toMove())))}
    @endfor
  </p>
@endif
