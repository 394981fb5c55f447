<%-- Rows of an incident's timeline. A plan is set apart, because it need not have happened. --%>
@import gg.jte.Content
@import hotline.console.incident.IncidentTimeline
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String id
@param Content heading
@param java.util.List<IncidentTimeline.Row> rows
@param Content aside = null
<div class="timeline">
  @template.part.table(id, heading, page.textColumns("timeline.columns"), none = page.text("page.empty"), aside = aside,
      live = id + "-rows", rows = @`
    @for(var row : rows)
      <tr data-basis="${row.basis().name().toLowerCase(java.util.Locale.ROOT)}">
        <th scope="row">${Format.timeToTheSecond(row.occurredAt(), page.now())}</th>
        <td><span class="tag">${page.word("timeline.basis", row.basis())}</span></td>
        <td>${page.partyBadge(row.party(), true)}</td>
        <td class="full"><a href="${row.url()}">${row.name()}</a> ${Format.userText(row.description())}</td>
        <td class="soft">${Format.timeToTheSecond(row.entered(), page.now())}</td>
      </tr>
    @endfor
  `)
</div>
