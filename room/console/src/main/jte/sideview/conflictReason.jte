<%-- Why a conflict is listed: the minima that apply, and the reason if the paths keep them. --%>
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
@param boolean showsMinima = true
@if(showsMinima && conflict.minima() != null)
  ${page.text("minima.used", page.localise(conflict.minima().text()))}
@endif
@if(conflict.quiet())
  ${page.text("minima.margins")}
@elseif(conflict.marginsOnly() && conflict.state() == hotline.api.view.ConflictState.OPEN)
  <b>${page.text("minima.margins.left")}</b>
@elseif(conflict.pathsKeepMinima())
  ${page.text("minima.margins.small")}
@endif
