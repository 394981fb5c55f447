<%-- When a statement was signed, and its entry: never the time of the event. --%>
@import hotline.api.view.casefile.CaseViews
@param hotline.console.page.PageContext page
@param CaseViews.By by
@param String seat = null
@if(by != null)
  <span class="soft xs">
    ${page.text("file.signed", by.said(), by.index())}
    @if(!by.confirmed())· ${page.text("file.unconfirmed")}@endif
    @if(seat != null && !seat.isEmpty())· ${page.text("file.seat", seat)}@endif
  </span>
@endif
