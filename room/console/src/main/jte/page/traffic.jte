<%-- This party's own picture of the traffic, live or replayed. --%>
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
!{var traffic = page.traffic().orElse(null);}
<main class="page" id="main">
  @if(traffic == null)
    @template.part.pane("tn", page.text("traffic.title"), body = @`<p>${page.text("replay.no-traffic")}</p>`)
  @else
    @if(!page.isReplay())@template.traffic.summary(page)@endif
    @template.traffic.alerts(page, page.isReplay() ? traffic.alerts() : page.api().alerts().alerts(true))
    @if(!page.isReplay())
      @template.traffic.proximity(page)
      @template.boundary.lines(page)
      @template.traffic.strips(page)
      @template.traffic.flights(page, page.api().ownAircraft().conformance())
      @template.traffic.exclusions(page)
    @endif
    !{var tracks = TrafficText.tracksToList(traffic);}
    @template.part.table("tth", page.text("traffic.tracks"), page.textColumns("traffic.tracks.columns"), rows = @`
      @for(var track : tracks)@template.traffic.track(page, track, TrafficText.formatPosition(track))@endfor
    `, none = page.text("traffic.tracks.none"), live = "tt", aside = @`
      ${page.text("traffic.tracks.listed", tracks.size(), Format.timeToTheSecond(traffic.taken(), page.now()))}
      @if(tracks.size() < traffic.tracks().size())${page.text("traffic.tracks.more")}@endif
      @if(!page.isReplay())
        !{var sky = page.api().traffic().trafficSummary();}
        ${page.text("traffic.sky", sky.live(), sky.coasting(), sky.lost(), sky.watched())}
        @if(!sky.whole())<b class="v warn">${page.text("traffic.overload")}</b>@endif
      @endif
    `)
  @endif
  !{var shared = page.sharedTraffic().orElse(null);}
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
