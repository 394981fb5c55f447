<%-- Stands over a replayed page: its time, its alerts, and the steps to other times and pages. --%>
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@import hotline.api.query.Past
@import java.time.Duration
@import java.util.List
@param hotline.console.page.PageContext page
@param Past past
!{var path = page.request().path();}
!{var replay = past.replay();}
<section class="pane replayed" id="replay" aria-label="${page.text("replay.title")}">
  <p>
    <b>${page.text("replay.banner", Format.date(past.at()), past.at())}</b>
    ${page.text("replay.note", Format.party(page.line().party()), past.entries())}
  </p>
  <div class="row">
    @if(replay.previous() != null)
      <a class="btn" rel="prev" href="${path + "?at=" + replay.previous()}">${page.text("replay.previous")}</a>
    @endif
    @if(replay.next() != null)
      <a class="btn" rel="next" href="${path + "?at=" + replay.next()}">${page.text("replay.next")}</a>
    @endif
    @for(int seconds : List.of(-600, -60, -10, 10, 60, 600))
      !{var length = page.localise(Duration.ofSeconds(seconds).abs());}
      <a class="btn" href="${path + "?at=" + past.at().plusSeconds(seconds)}">${seconds < 0 ? "−" : "+"} ${length}</a>
    @endfor
  </div>
  <form class="row" method="get" action="${path}">
    <label class="field">
      ${page.text("replay.time")} <input name="at" value="${past.at().toString()}" maxlength="40" dir="auto" required>
    </label>
    <button class="btn">${page.text("replay.show")}</button>
    <a class="btn go" href="${path}">${page.text("replay.back")}</a>
  </form>
  <p class="row">
    <a href="${page.urlFor("/")}">${page.text("replay.map")}</a>
    @for(String name : List.of("flights", "messages", "traffic", "status", "terms", "incidents", "breaches", "group"))
      <a href="${page.urlFor("/" + name)}">${page.word("menu", name)}</a>
    @endfor
  </p>
  @if(replay.traffic() == null)
    <p class="note">${page.text("replay.no-traffic")}</p>
  @else
    !{var traffic = replay.traffic();}
    <p>${page.text("replay.traffic", traffic.tracks().size(), traffic.taken(), traffic.alerts().size())}</p>
    @for(var alert : TrafficText.sortActiveFirst(traffic.alerts()).stream().limit(3).toList())
      <p>
        ${page.word("traffic.alert-state", alert.state())}:
        @template.traffic.aircraft(page, alert.first()) · @template.traffic.aircraft(page, alert.second())
      </p>
    @endfor
  @endif
</section>
