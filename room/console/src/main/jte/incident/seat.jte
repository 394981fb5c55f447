<%-- The seat in the working group; preset to the one last used on this screen. --%>
@import hotline.console.incident.CaseOptions
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param Form form
!{var seats = CaseOptions.ownSeatOptions(page);}
@if(seats.isEmpty())
  <p class="soft">${page.text("group.no-seat")}</p>
@else
  !{var last = page.request().kept().getOrDefault("seat", "");}
  @template.part.select(form, "seat", page.text("group.seat"), seats, preset = last)
@endif
