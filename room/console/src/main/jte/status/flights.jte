<%-- Flights that a party's status does not allow, or did not, with each reason. --%>
@import hotline.console.present.FlightText
@import gg.jte.Content
@import hotline.console.page.Format
@import hotline.api.view.TermsViews
@import java.util.List
@param hotline.console.page.PageContext page
@param String id
@param Content heading
@param Content aside
@param List<TermsViews.OutsideNotice> flights
@if(!flights.isEmpty())
  @template.part.table(id, heading, page.textColumns("status.outside.columns"), aside = aside, rows = @`
    @for(var flight : flights.stream().limit(200).toList())
      <tr>
        <th scope="row">${FlightText.link(page, flight.entity(), flight.reference())}</th>
        <td>${page.partyBadge(flight.party(), true)}</td>
        <td>
          ${page.word("notice.state", flight.state())} · ${Format.describeStart(flight.start(), flight.end(), page.now())}
        </td>
        <td>${Format.periodHtml(flight.start(), flight.end(), page.now())}</td>
        <td class="full">
          @for(var reason : flight.reasons())
            <p>${page.partyBadge(reason.party(), true)} ${page.time(reason.effective())} ${page.localise(hotline.api.input.FamiliarNotation.of(reason.why()))}</p>
          @endfor
        </td>
      </tr>
    @endfor
  `)
@endif
