<%-- The watch page beside the list: the map, the time bar, and the side view or the strips.
     The table of the next flights appears only on paper, without scripts, and in a replay. --%>
@import hotline.console.message.MessageList
@import gg.jte.Content
@import hotline.console.watch.WatchPage
@import hotline.api.view.FlightViews
@import java.util.List
@param hotline.console.page.PageContext page
@param Content map
@param List<FlightViews.Notice> flights
<main class="air-picture${page.isReplay() ? " replayed-picture" : ""}" id="main">
  ${map}
  @template.map.timeBar(page)
  @template.watch.sideView(page)
  @if(!page.isReplay())@template.watch.strips(page)@endif
  <div class="${page.isReplay() ? "stack" : "still"}">
    @template.notice.briefTable(page,
        page.text("flights.next"), flights.stream().limit(WatchPage.UPCOMING_FLIGHTS_MAX).toList(), aside = @`
      <a class="btn" href="${page.urlFor("/flights")}">${page.text("flights.all", flights.size())}</a>
    `)
    @if(page.isReplay())@template.message.thread(page, MessageList.of(page))@endif
  </div>
</main>
