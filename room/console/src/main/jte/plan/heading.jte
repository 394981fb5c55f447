<%-- The row with which a section of the plan's flights begins. --%>
@param hotline.console.page.PageContext page
@param hotline.console.board.BoardAxis axis
<tr class="axis"><td colspan="2" class="paging"></td>@template.lane.axis(page, axis)</tr>
