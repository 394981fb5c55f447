<%-- All pages. A small screen reaches this page from "More" in its tab bar. --%>
@import hotline.console.page.Navigation
@param hotline.console.page.PageContext page
!{var waiting = hotline.console.incident.WaitingCounts.forNavigation(page);}
<main class="page all-pages" id="main">
  <div class="wide">@template.frame.search(page)</div>
  @for(var tab : Navigation.tabsFor(page))
    @if(!tab.path().equals("/"))
      <ul class="pane" id="pages-${tab.path().substring(1)}" data-live>
        @for(var entry : tab.entriesFor(page))
          <li><a href="${entry.path()}">${page.text(entry.labelKey())}@template.incident.badge(page, waiting, java.util.List.of(entry))</a></li>
        @endfor
      </ul>
    @endif
  @endfor
</main>
