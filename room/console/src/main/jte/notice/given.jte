<%-- Who has been given the exact volumes of one of our flights. --%>
@import hotline.console.notice.DisclosureRows
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Notice notice
@template.notice.disclosureGap(page)
!{var given = DisclosureRows.read(page, "disclosures.flight.none", () -> page.api().disclosures().givenVolumes(notice.entity()));}
@template.part.table("ng", page.text("disclosures.flight"), page.textColumns("disclosures.flight.columns"), none = given.none(), live = "given", rows = @`
  @for(var each : given.rows())
    <tr>
      <th scope="row">${page.partyBadge(each.party(), true)}</th>
      <td>${page.word("disclosures.basis", each.basis())}</td>
      <td>${each.version()}</td>
      <td>@if(each.totalVolumes() == null)${each.volumes()}@else${page.text("disclosures.part", each.volumes(), each.totalVolumes())}@endif@if(each.broad()) · ${page.text("disclosures.blocks")}@endif</td>
      <td>${page.time(each.first())}</td>
      <td>${page.time(each.last())}</td>
    </tr>
  @endfor
`)
