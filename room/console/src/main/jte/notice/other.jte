<%-- The forms about another party's flight. --%>
@import hotline.console.map.LocationText
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.Option
@import hotline.api.input.FieldReader
@import hotline.api.request.NoticeRequest
@import hotline.api.view.FlightViews
@import java.util.List
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param FlightViews.Notice notice
!{var read = Form.forAction(page, "/act/notices/" + notice.entity() + "/read-back").withFields("position", "floor", "ceiling");}
!{var dispute = page.form(NoticeRequest.Dispute.class);}
!{var permissions = page.permissionsFor(notice.entity());}
!{var band = notice.band();}
!{var levels = List.of(band.text().split("–", 2));}
<%-- GND and UNL name no datum, so the floor of a W84 band is given as a number. --%>
!{var floor = band.startsAtGround() && !band.atStandardPressure() ? FieldReader.formatLevel(band.datum(), band.floor()) : levels.getFirst();}
!{var grounds = Option.of(List.of("CONDITION", "POSITION", "TIME", "OTHER"), each -> page.word("notice.ground", each));}
<div class="contents casework" id="flight-forms" data-live>
  @template.part.pane("nr", page.text("read-back.title"), body = @`
    <p class="soft">${page.text("read-back.hint", Format.party(notice.party()))}</p>
    @if(permissions.allows(LineAction.QUERY))
      @template.part.form(read, body = @`
        @template.part.field(read, "position", page.text("read-back.place"), 80, true, LocationText.formatPosition(notice))
        @template.part.field(read, "floor", page.text("condition.floor"), 24, true, floor)
        @template.part.field(read, "ceiling", page.text("condition.ceiling"), 24, true, levels.getLast())
        <button class="btn big">${page.text("read-back.send", Format.party(notice.party()))}</button>
      `)
    @else
      @template.part.refused(page, LineAction.QUERY, permissions)
    @endif
  `)
  @template.part.pane("nd", page.text("notice.dispute"), aside = page.text("notice.dispute.limit"), body = @`
    @if(permissions.allows(LineAction.DISPUTE))
      @template.part.form(dispute, body = @`
        @template.part.hidden(dispute, "entity", notice.entity())
        @template.part.hidden(dispute, "version", notice.version())
        @template.part.select(dispute, "ground", page.text("notice.dispute.ground"), grounds)
        @template.part.area(dispute, "reason", page.text("notice.dispute.reason"), max = 500)
        <button class="btn big">${page.text("notice.dispute")}</button>
      `)
    @else
      @template.part.refused(page, LineAction.DISPUTE, permissions)
    @endif
  `)
</div>
