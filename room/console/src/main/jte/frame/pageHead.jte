<%-- A page's heading, and the links to the other pages of its tab. The watch page hides its heading. --%>
@import hotline.console.page.Navigation
@param hotline.console.page.PageContext page
@param String title
@param Navigation.Tab tab
<div class="${tab != null && tab.path().equals("/") ? "page-head hide" : "page-head"}">
  <h1>${title}</h1>
  @if(page.request().path().equals(hotline.console.notice.FlightBoard.PATH) && page.api().urgentOnly().isEmpty())@template.lane.counts(page)@endif
  @if(tab != null && tab.entriesFor(page).size() > 1)
    <nav class="subnav" id="subnav" aria-label="${page.text("frame.section")}" data-live>
      @for(var entry : tab.entriesFor(page))
        <a href="${entry.path()}" aria-current="${entry.path().equals(page.request().path()) ? "page" : null}">${page.text(entry.labelKey())}@template.incident.badge(page, hotline.console.incident.WaitingCounts.forNavigation(page), java.util.List.of(entry))</a>
      @endfor
    </nav>
  @endif
</div>
