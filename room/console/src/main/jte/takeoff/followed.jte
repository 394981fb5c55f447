<%-- What the node has declared for a flight by itself, or has failed to declare. --%>
@param hotline.console.page.PageContext page
@param hotline.api.query.FlightAttentionApi.FollowedFlight flight
@for(var warning : flight.warnings())<p><b>${page.localise(warning)}</b></p>@endfor
@for(var step : flight.steps())<p>${page.localise(step)}</p>@endfor
@if(!flight.recorded())<p>${page.text("follow.failed.do")}</p>@endif
<a href="${page.noticeUrl(flight.entity())}">${page.text("todo.details")}</a>
