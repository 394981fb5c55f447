<%-- For the form that answers a CONFLICT: the version of the own flight that the officer sees. --%>
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param MessagingViews.Message message
@if(message.kind() == hotline.api.view.MessageKind.CONFLICT)
  @for(var notice : message.notices().stream().flatMap(each -> page.findNotice(each).stream()).toList())
    @if(notice.own())<input type="hidden" name="version" value="${notice.version()}">@endif
  @endfor
@endif
