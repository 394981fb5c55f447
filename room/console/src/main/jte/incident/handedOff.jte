@import hotline.console.page.Format
@import hotline.api.view.casefile.WorkingGroupViews
@import java.util.List
@param hotline.console.page.PageContext page
@param List<WorkingGroupViews.HandedOff> messages
@template.part.pane("gh", page.text("group.messages"), body = @`
  @for(var passed : messages)
    <p>
      <a href="${page.messageUrl(passed.message())}">${page.text("group.message")}</a> ${Format.userText(passed.words())}
      @template.incident.by(page, passed.by())
    </p>
  @else
    <p class="soft">${page.text("page.empty")}</p>
  @endfor
`)
