<%-- The keep-outs of all parties that have been neither lifted nor replaced. --%>
@import hotline.api.request.Right
@import hotline.api.view.KeepOutViews.KeepOutPeriod
@import hotline.console.keepout.KeepOutDisplay
@import hotline.console.page.Format
@import hotline.console.present.KeepOutPhrases
@param hotline.console.page.PageContext page
<main class="page" id="main">
  @template.part.table("kl", page.text("keepouts.heading"), page.textColumns("keepouts.columns"), live = "keep-out-list", rows = @`
    @for(var keepOut : page.keepOuts())
      !{var label = keepOut.area().label();}
      !{var title = page.localise(hotline.alarms.KeepOutTitles.of(keepOut.from(), keepOut.own(), label));}
      <tr data-key="${keepOut.id()}">
        <th scope="row" class="wrap-ok">
          @if(keepOut.message() == null)${title}@else<a href="${page.messageUrl(keepOut.id())}">${title}</a>@endif
        </th>
        <td class="full">
          ${page.localise(label.where())}
          <p class="row">
            <a href="/?view=map&amp;select=message:${keepOut.id()}">${page.text("todo.show-on-map")}</a>
            @if(keepOut.message() != null && page.may(Right.URGENT) && KeepOutDisplay.canChange(page, keepOut.message()))
              <a href="${KeepOutDisplay.changeUrl(keepOut.id())}">${page.text("keep-out.form.change-title")}</a>
            @endif
          </p>
        </td>
        <td>${Format.isolateValue(label.levels())}</td>
        <td class="${keepOut.period() == KeepOutPeriod.OVER ? "wrap-ok soft" : "wrap-ok"}">${page.localise(KeepOutPhrases.period(keepOut.area(), page.now()))}</td>
        <td class="full">@template.keepout.effect(page, keepOut.affected(), keepOut.summary(), 5)</td>
      </tr>
    @endfor
  `, none = page.text("keepouts.none"))
</main>
