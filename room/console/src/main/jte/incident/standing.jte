@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param boolean closed
@param int overdue
@if(closed)<b>${page.text("file.closed")}</b>@endif
@if(overdue > 0)${AlarmShapes.renderLabelledShape("p3", page.text("file.overdue-count", overdue))}@endif
