@import hotline.api.query.IfRecordOpen
@import hotline.console.traffic.ProximityText
@param hotline.console.page.PageContext page
!{var excluded = IfRecordOpen.queryOrEmptyList(() -> page.api().proximity().proximityExclusions());}
@if(!excluded.isEmpty())
  <p class="note"><a href="/traffic#tx">${ProximityText.exclusionReminder(page, excluded)}</a></p>
@endif
!{var switches = IfRecordOpen.queryOrEmptyList(() -> page.api().boundaries().boundarySwitches());}
@if(!switches.isEmpty())
  <p class="note"><a href="/traffic#tb">@for(var each : switches.stream().limit(5).toList())${page.localise(each.words())} @endfor@if(switches.size() > 5)…@endif</a></p>
@endif
