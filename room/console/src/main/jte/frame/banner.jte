<%-- The rows of incoming STOPs and DISTRESS messages. The alarm stream delivers them with the to-do list. --%>
@param hotline.console.page.PageContext page
@param hotline.console.todo.AlarmBanner banner
<div id="alarm-banner" data-live>
  @if(!banner.rows().isEmpty())
    <ol aria-label="${page.word("todo.section", hotline.api.alarm.TodoSection.ACT_NOW)}">@for(var item : banner.rows())${banner.renderRow(page, item)}@endfor</ol>
  @endif
</div>
