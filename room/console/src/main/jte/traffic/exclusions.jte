<%-- The categories and flights for which the area proximity warning is switched off, and the form that adds one. --%>
@import hotline.console.page.Format
@import hotline.console.page.Option
@import hotline.console.traffic.ProximityText
@import hotline.api.request.ProximityRequest
@import java.util.Objects
@param hotline.console.page.PageContext page
!{var exclusions = page.api().proximity().proximityExclusions();}
<div id="tx" data-live>
  @if(!exclusions.isEmpty())
    @template.part.table("txh", page.text("proximity.off.title"), page.textColumns("proximity.off.columns"), rows = @`
      @for(var exclusion : exclusions)
        !{var on = page.form(ProximityRequest.Switch.class);}
        <tr>
          <th scope="row">${Format.isolateValue(exclusion.name())}</th>
          <td>${Format.timeToTheSecond(exclusion.since(), page.now())}</td>
          <td>${Format.userText(exclusion.by())}</td>
          <td class="full">
            @template.traffic.press(page, on, body = @`
              @template.part.hidden(on, "category", Objects.toString(exclusion.category(), ""))
              @template.part.hidden(on, "notice", Objects.toString(exclusion.entity(), ""))
              @template.part.button(on, "on", "yes", page.text("proximity.on.button"), "btn")
            `)
          </td>
        </tr>
      @endfor
    `, aside = page.text("proximity.off.note"))
  @endif
</div>
!{var form = page.form(ProximityRequest.Switch.class);}
@template.part.fold(form, page.text("proximity.off.form"), body = @`
  <p class="note">${page.text("proximity.off.note")}</p>
  @template.part.hidden(form, "post", page.currentPost().map(post -> post.post()).orElse(""))
  @template.part.hidden(form, "officer", page.currentPost().map(post -> post.officer()).orElse(""))
  @template.part.select(form, "category", page.text("proximity.off.category"),
    Option.of(page.fromCurrentTerms(terms -> terms.categories()), name -> name), none = @`–`)
  @template.part.select(form, "notice", page.text("proximity.off.notice"), ProximityText.ownFlightOptions(page), none = @`–`)
  <button class="btn big">${page.text("proximity.off.button")}</button>
`)
