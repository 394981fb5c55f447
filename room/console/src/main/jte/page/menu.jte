<%-- All pages. A small screen reaches this page from "More" in its tab bar. --%>
@import hotline.console.page.Navigation
@param hotline.console.page.PageContext page
<main class="page all-pages" id="main">
  <div class="wide">@template.frame.search(page)</div>
  @for(var tab : Navigation.tabsFor(page))
    @if(!tab.path().equals("/"))
      <ul class="pane">
        @for(var entry : tab.entriesFor(page))
          <li><a href="${entry.path()}">${page.text(entry.labelKey())}</a></li>
        @endfor
      </ul>
    @endif
  @endfor
</main>
