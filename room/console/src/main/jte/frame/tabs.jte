<%-- Either the tabs of the daily work, or Settings and Help. --%>
@import hotline.console.page.Navigation
@param hotline.console.page.PageContext page
@param Navigation.Tab current
@param boolean utility
!{var waiting = hotline.console.incident.WaitingCounts.forNavigation(page);}
<nav class="tabs" id="${utility ? "utility-tabs" : "tabs"}" aria-label="${page.text(utility ? "frame.more" : "frame.pages")}" data-live>
  @for(var tab : Navigation.tabsFor(page))
    @if(tab.isUtility() == utility)
      <a href="${tab.path()}" aria-current="${tab.equals(current) ? "page" : null}">${page.text(tab.labelKey())}@template.incident.badge(page, waiting, tab.entries())</a>
    @endif
  @endfor
</nav>
