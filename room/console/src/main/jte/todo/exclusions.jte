@import hotline.api.query.IfRecordOpen
@import hotline.console.traffic.ProximityText
@param hotline.console.page.PageContext page
!{var excluded = IfRecordOpen.queryOrEmptyList(() -> page.api().proximity().proximityExclusions());}
@if(!excluded.isEmpty())
  <p class="note"><a href="/traffic#tx">${ProximityText.exclusionReminder(page, excluded)}</a></p>
@endif
