<%-- The number of items that wait for this party on some pages, for a link in the navigation. --%>
@import hotline.console.incident.WaitingCounts
@import hotline.console.page.Navigation
@import java.util.List
@param hotline.console.page.PageContext page
@param WaitingCounts waiting
@param List<Navigation.Entry> entries
!{int count = entries.stream().mapToInt(entry -> waiting.forPage(entry.path().substring(1))).sum();}
@if(count > 0) <span class="badge" title="${page.text("waiting.tag").toPlainText()}">${count}</span>@endif
