<%-- A pane of texts for all parties to sign. --%>
@import gg.jte.Content
@import hotline.api.view.casefile.CaseViews
@import java.util.List
@param hotline.console.page.PageContext page
@param String id
@param Content heading
@param List<CaseViews.Motion> motions
@param boolean seats = false
@param boolean closed = false
@template.part.pane(id, heading, body = @`
  @for(var motion : motions)
    @template.incident.motion(page, motion, seats, closed)
  @else
    <p class="soft">${page.text("page.empty")}</p>
  @endfor
`)
