@import hotline.api.request.Right
@import hotline.console.map.MapData
@import hotline.console.message.MessageText
@import hotline.console.page.Format
@import hotline.console.search.SearchResults
@param hotline.console.page.PageContext page
!{var found = SearchResults.of(page);}
<main class="page" id="main">
  <form class="search-form" action="/search">
    <input type="search" name="q" value="${found.query()}" maxlength="${SearchResults.QUERY_LENGTH_MAX}" dir="auto"
           aria-label="${page.text("search.title")}">
    <button class="btn go">${page.text("search.submit")}</button>
  </form>
  @if(found.isEmpty())
    <p class="soft">
      @if(!found.query().isEmpty())${page.text("search.none", Format.userText(found.query()))}@endif
      ${page.text("search.hint")}
    </p>
  @endif
  @template.search.section(page, "flights", found.flights().size(), rows = @`
    @for(var flight : found.flights())
      <li>
        <div>
          <a href="${page.noticeUrl(flight.entity())}">${MapData.displayName(flight)}</a>
          <p class="soft">
            ${page.partyBadge(flight.party(), true)} · ${Format.isolateValue(flight.band().text())} ·
            ${Format.periodHtml(flight.start(), flight.end(), page.now())}
          </p>
        </div>
        @if(flight.end().isAfter(page.now()))
          <a class="btn" href="/?select=flight:${flight.entity()}">${page.text("search.on-map")}</a>
        @endif
      </li>
    @endfor
  `)
  @template.search.section(page, "messages", found.messages().size(), rows = @`
    @for(var message : found.messages())
      <li>
        <div>
          <a href="${page.messageUrl(message.id())}">${page.text("message.from", new MessageText(page, message).kindName(), Format.party(message.from()))}</a>
          <span class="soft">${page.time(message.signed())}</span>
          !{String words = new MessageText(page, message).freeText();}
          @if(!words.isEmpty())<p>${Format.userText(words)}</p>@endif
        </div>
      </li>
    @endfor
  `)
  @template.search.section(page, "incidents", found.incidents().size(), rows = @`
    @for(var incident : found.incidents())
      <li>
        <div>
          <a href="/incidents/${incident.reference()}">${incident.reference()}</a> ${Format.userText(incident.title())}
          <p class="soft">${Format.periodHtml(incident.from(), incident.to(), page.now())}</p>
        </div>
      </li>
    @endfor
  `)
  @template.search.section(page, "places", found.places().size(), rows = @`
    @for(var place : found.places())
      <li>
        <div>
          <b>${Format.userText(place.title())}</b>
          <p class="soft">${Format.isolateValue(Format.position(place.latNanodegrees(), place.lngNanodegrees()))}</p>
        </div>
        <a class="btn" href="${SearchResults.mapUrl(place)}">${page.text("search.on-map")}</a>
        @if(page.may(Right.SPEAK))
          <a class="btn" href="${SearchResults.newFlightUrl(place)}">${page.text("search.new-flight")}</a>
        @endif
      </li>
    @endfor
  `)
</main>
