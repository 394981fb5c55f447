@import hotline.console.incident.WaitingCounts
@import hotline.console.page.Format
@import hotline.api.request.IncidentRequest
@param hotline.console.page.PageContext page
!{var waiting = WaitingCounts.of(page);}
<main class="page side" id="main">
  @if(!page.isReadOnly())
    !{var form = page.form(IncidentRequest.Open.class);}
    <div class="openers">
      @template.part.opener("io", form, page.text("incidents.open"), body = @`
        @template.part.form(form, body = @`
          @template.part.field(form, "title", page.text("file.subject"), max = 120, required = true)
          @template.incident.eventFields(page, form)
          @template.part.area(form, "words", page.text("incident.our-version"))
          @template.part.field(form, "refers", page.text("incidents.refers"), max = 1000)
          <button class="btn big">${page.text("file.send")}</button>
        `)
      `)
      <details class="opener" open="${page.form(IncidentRequest.Seal.class).isRedisplayed()}">
        <summary class="btn">${page.text("evidence.heading")}</summary>
        @template.incident.evidence(page)
      </details>
    </div>
  @endif
  <div class="stack gap1 casework" id="incident-list" data-live>
    @template.part.table("il", page.text("incidents.list"), page.textColumns("incidents.columns"), rows = @`
      @for(var incident : page.view().incidents().allIncidents().stream().limit(200).toList())
        <tr>
          <th scope="row"><a href="${page.urlFor("/incidents/" + incident.reference())}">${Format.isolateValue(incident.reference())}</a></th>
          <td>${page.partyBadge(incident.by().party(), true)}</td>
          <td class="full">${hotline.console.incident.IncidentTitle.of(page, incident.title())}
            @if(waiting.awaitsAnswerIn(incident.reference()))<span class="tag">${page.text("waiting.tag")}</span>@endif
          </td>
          <td>@template.incident.when(page, incident.from(), incident.to())</td>
          <td>${page.time(incident.by().said())}</td>
          <td>
            ${page.text("incidents.so-far", incident.exhibits(), incident.facts())}
            @template.incident.standing(page, incident.closed(), incident.overdue())
          </td>
        </tr>
      @endfor
    `, none = page.text("incidents.none"), aside = page.text("page.newest", page.view().incidents().allIncidents().size()))
    @template.part.pane("iu", page.text("incidents.loose"), body = @`
      @for(var exhibit : page.view().incidents().unattachedExhibits())
        <article class="motion">
          <p>@template.incident.by(page, exhibit.by())</p>
          @template.incident.when(page, exhibit.from(), exhibit.to())
          @template.incident.exhibit(page, exhibit)
          @if(exhibit.by().own())@template.incident.retract(page, exhibit.by().id())@endif
        </article>
      @else
        <p class="soft">${page.text("page.empty")}</p>
      @endfor
      @template.incident.claim(page)
    `)
  </div>
</main>
