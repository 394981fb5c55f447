@import hotline.console.conflict.ConflictText
@import hotline.console.notice.NoticePage
@import hotline.console.page.WordQuery
@import hotline.console.present.FlightText
@import hotline.api.request.Right
@import hotline.console.message.MessageText
@import hotline.console.page.Format
@import hotline.console.search.SearchResults
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
!{var found = SearchResults.of(page);}
<main class="page" id="main">
  <form class="search-form" action="/search">
    <input type="search" name="q" value="${found.query()}" maxlength="${WordQuery.LENGTH_MAX}" dir="auto"
           aria-label="${page.text("search.title")}">
    <button class="btn go">${page.text("search.submit")}</button>
  </form>
  @if(found.isEmpty())
    <p class="soft">
      @if(!found.query().isEmpty())${page.text("search.none", Format.userText(found.query()))}@endif
      ${page.text("search.hint")}
    </p>
  @endif
  @template.search.section(page, "aircraft", found.aircraft().size(), rows = @`
    @for(var track : found.aircraft())
      <li>
        <div>
          <b>${Format.isolateValue(TrafficText.displayName(track))}</b> <span class="soft">${Format.isolateValue(track.id())}</span>
          <p class="soft">${track.onGround() ? page.text("traffic.flight-state.on-ground") : TrafficText.formatLevel(track)} · ${TrafficText.describePlace(page, track)}</p>
        </div>
        @if(track.latNanodegrees() != null && !track.onGround())
          <a class="btn" href="/?view=map&amp;select=${TrafficText.selectionKey(track.id())}">${page.text("search.on-map")}</a>
        @endif
      </li>
    @endfor
  `)
  @template.search.section(page, "conflicts", found.conflicts().size(), rows = @`
    @for(var conflict : found.conflicts())
      !{var text = new ConflictText(page, conflict);}
      <li>
        <div>
          <a href="${page.noticeUrl(conflict.ownEntity())}">${text.title()}</a>
          <p class="soft">${text.levelsAndPlace()} · ${Format.periodHtml(conflict.overlapStart(), conflict.overlapEnd(), page.now())}</p>
        </div>
        @if(NoticePage.isOpen(page, conflict))<a class="btn" href="${text.mapUrl()}">${page.text("search.on-map")}</a>@endif
      </li>
    @endfor
  `)
  @template.search.section(page, "flights", found.flights().size(), rows = @`
    @for(var notice : found.flights())
      !{var flight = FlightText.of(page, notice);}
      <li>
        <div>
          ${flight.link()} <span class="soft">${page.partyBadge(notice.party(), true)} · ${flight.state()}</span>
          <p class="soft">${flight.summary()}</p>
        </div>
        @if(!NoticePage.isOver(page, notice))
          <a class="btn" href="${FlightText.mapUrl(notice.entity())}">${page.text("search.on-map")}</a>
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
          !{var text = new MessageText(page, message);}
          <p>
            @if(text.isLifting())
              ${page.text("message.lifts", text.liftedMessage().kindName(), text.liftedMessage().firstPassedAt())}
            @else
              @template.message.content(page, message, text.freeText())
            @endif
          </p>
          @for(var answer : message.answers())
            @if(answer.text() != null)<p>${page.partyBadge(answer.party(), true)} ${Format.userText(answer.text())}</p>@endif
          @endfor
        </div>
      </li>
    @endfor
  `)
  @template.search.section(page, "incidents", found.incidents().size(), rows = @`
    @for(var incident : found.incidents())
      <li>
        <div>
          <a href="/incidents/${incident.reference()}">${incident.reference()}</a> ${hotline.console.incident.IncidentTitle.of(page, incident.title())}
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
