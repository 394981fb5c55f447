<%-- The crossings of the agreed lines, and the warnings that are switched off. --%>
@import hotline.alarms.CrossingItems
@import hotline.api.request.BoundaryRequest
@import hotline.api.view.BoundaryViews.BoundaryWatch
@import hotline.console.page.Format
@import hotline.console.present.PlaceName
@import hotline.console.traffic.BoundaryLinks
@import hotline.console.traffic.ProximityText
@param hotline.console.page.PageContext page
!{var counts = page.api().boundaries().crossingCounts();}
!{var crossings = page.api().boundaries().crossings(100);}
<div id="tb" class="stack" data-live>
  @for(var count : counts)
    @template.part.table("tb-" + count.line(), page.localise(CrossingItems.describe(count)), page.textColumns("boundary.columns"), rows = @`
      @for(var crossing : crossings.stream().filter(each -> each.line().equals(count.line())).toList())
        <tr>
          <th scope="row">${page.localise(crossing.words())}</th>
          <td>${page.localise(CrossingItems.sideName(crossing.toLeft() ? count.left() : count.right(), crossing.toLeft()))}</td>
          <td>${PlaceName.withCoordinates(page, crossing.place())}</td>
          <td class="full">
            <div class="row">
              @if(!crossing.own())@template.traffic.whose(page, crossing.track(), crossing.at(), "/ask/crossing-" + crossing.number())@endif
              @if(BoundaryLinks.canOpenIncident(page))<a class="btn" href="/event/crossing-${crossing.number()}">${page.text("incidents.open")}</a>@endif
              <a href="/?at=${crossing.at().toString()}">${page.text("incident.replay")}</a>
            </div>
          </td>
        </tr>
      @endfor
    `, none = page.text("boundary.none"), aside = page.text("boundary.count.note"))
    @template.traffic.toggle(page, BoundaryWatch.CROSSING_SOUND, count.line(), !count.sounds(), page.text(count.sounds() ? "boundary.sound.off" : "boundary.sound.on"))
  @endfor
  @for(var each : page.api().boundaries().boundarySwitches())
    <div class="row">
      <p>${page.localise(each.words())} <span class="note">${Format.userText(each.by())}, ${Format.timeToTheSecond(each.since(), page.now())}</span></p>
      @template.traffic.toggle(page, each.watch(), each.subject(), true, page.text("proximity.on.button"))
    </div>
  @endfor
</div>
@if(!counts.isEmpty())
  !{var form = page.form(BoundaryRequest.SwitchWatch.class).withId("line-warning");}
  @template.part.fold(form, page.text("boundary.off.form"), body = @`
    @template.message.post(form)
    @template.part.hidden(form, "watch", BoundaryWatch.LINE_WARNING)
    @template.part.select(form, "subject", page.text("boundary.off.which"), ProximityText.ownFlightOptions(page), none = page.text("page.choose"))
    <button class="btn big">${page.text("proximity.off.button")}</button>
  `)
@endif
