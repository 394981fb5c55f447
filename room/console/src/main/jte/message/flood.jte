<%-- The messages of a flood, oldest first, one page at a time. --%>
@param hotline.console.page.PageContext page
!{int size = 50;}
!{String key = page.request().queryParameter("key");}
!{String typed = page.request().queryParameter("offset");}
!{long offset = typed.matches("[0-9]{1,15}") ? Long.parseLong(typed) : 0;}
!{var messages = page.api().messages().floodMessages(key, offset, size + 1);}
<main class="page" id="main">
  @template.part.pane("fl", page.text("message.flood.title"), live = "flood", flush = true, body = @`
    <ol>
      @for(var message : messages.subList(0, Math.min(size, messages.size())))
        @template.message.item(page, message, false)
      @endfor
    </ol>
  `)
  @if(messages.isEmpty())
    <p>${page.text("message.refused.flood-unknown")}</p>
  @elseif(messages.size() > size)
    <p><a class="btn" href="/messages/flood?key=${key}&amp;offset=${offset + size}">${page.text("message.flood.next")}</a></p>
  @endif
</main>
