<%-- This party's own picture of the traffic, live or replayed. --%>
@import hotline.console.traffic.AircraftTable
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
!{var traffic = page.traffic().orElse(null);}
!{var shared = page.sharedTraffic().orElse(null);}
<main class="page" id="main">
  @if(traffic == null)
    @template.part.pane("tn", page.text("traffic.title"), body = @`<p>${page.text("replay.no-traffic")}</p>`)
  @else
    @if(!page.isReplay())@template.traffic.summary(page)@endif
    @template.traffic.alerts(page, page.isReplay() ? traffic.alerts() : page.api().alerts().alerts(true))
    @if(!page.isReplay())@template.traffic.proximity(page)@endif
  @endif
  @if(traffic != null || shared != null)@template.traffic.table(page, new AircraftTable(page, traffic, shared))@endif
  @if(page.isReplay() && traffic != null)<p class="note">${page.text("script.map.banner.tracks", traffic.taken())}</p>@endif
  @if(!page.isReplay())
    @template.boundary.lines(page)
    @template.traffic.exclusions(page)
  @endif
  @if(shared != null)@template.traffic.shared(page, shared)@endif
  @if(!page.isReplay())
    @template.part.table("tfh", page.text("traffic.feeds"), page.textColumns("traffic.feeds.columns"), rows = @`
      @for(var feed : page.api().traffic().feeds())
        <tr>
          <th scope="row">${feed.name()} <span class="note">${feed.kind().toString()}</span></th>
          <td>${page.word("traffic.feed-state", feed.state())}</td>
          <td>${TrafficText.formatAge(feed.silentMs())}</td>
          <td>${feed.perSecond()}</td>
          <td>
            @for(var rejected : feed.rejects())
              <p>${rejected.count()} ${page.word("feed.reason", rejected.reason())}</p>
            @else
              0
            @endfor
          </td>
          <td>${feed.dropped()}</td>
          <td class="full">${page.localise(feed.trouble())}</td>
        </tr>
      @endfor
    `, none = page.text("traffic.feeds.none"), live = "tf")
  @endif
</main>
