<%-- Where, how high, when and what a flight is: lines of a <dl>. --%>
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.present.FlightText flight
<dt>${page.text("notice.field.where")}</dt>
<dd>
  ${flight.where()}
  @for(var disclosed : flight.disclosedPart().stream().toList())<p>${disclosed}</p>@endfor
</dd>
@template.part.fact(page.text("notice.field.levels"), flight.levels())
<dt>${page.text("notice.field.when")}</dt>
<dd>
  ${flight.times()}
  @if(!flight.hasEnded())· ${Format.describeStart(flight.start(), flight.end(), page.now())}@endif
  @if(flight.notice().late())${AlarmShapes.renderLabelledShape("p3", page.text("notice.late"))}@endif
</dd>
@template.part.fact(page.text("flight.speed"), flight.speed().map(Format::isolateValue).orElse(null))
@template.part.fact(page.text("flight.tolerances"), flight.tolerances().map(page::localise).orElse(null))
@template.part.fact(page.text("notice.field.category"), flight.notice().category())
