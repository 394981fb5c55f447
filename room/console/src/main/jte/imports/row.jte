<%-- The line of one item, followed by a line for each of its questions. --%>
@import hotline.console.notice.ImportRowText
@import hotline.console.notice.ImportTable
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.page.Form answers
@param ImportTable table
@param hotline.console.notice.ImportRow row
@param boolean preselects
!{var text = new ImportRowText(page, row);}
!{var remark = table.remarkOf(row).orElse(null);}
!{String theirs = row.conflictCount();}
!{String ours = row.meetingCount();}
<tbody data-row="${row.index()}" data-outlines="${ImportTable.outlinesOf(row).size()}" data-route="${row.details().route() == null ? null : "true"}"
       class="${row.details().needsAnswer() ? "asks" : null}">
  <tr>
    <td>
      @if(row.canBeTicked())
        <label>@template.imports.tick(table.listsFlights() ? "keys" : "ticked", row.item().key(), preselects && row.isPreselected(), ImportTable.Counts.of(java.util.List.of(row)), row.name())</label>
      @endif
    </td>
    <th scope="row"><a href="#as-read-${row.index()}">${Format.userText(row.name())}</a></th>
    <td class="times">${Format.isolateValue(text.times())}</td>
    <td class="route">${page.localise(text.route())}</td>
    <td class="levels"><span>${page.localise(text.levels())}</span></td>
    <td class="conflicts">
      @if(row.hasNoFlight())–
      @elseif(theirs.equals("?") && ours.equals("?"))${page.text("review.unknown")}
      @elseif(theirs.equals("0") && ours.equals("0"))<span class="soft">0</span>
      @else
        @if(!theirs.equals("0"))
          <span class="theirs">${AlarmShapes.renderShape("p2")}<bdi dir="ltr">${theirs}</bdi><span class="hide"> ${page.localise(table.describeOthers())}</span></span>
        @endif
        @if(!ours.equals("0"))
          <span class="among">${AlarmShapes.renderShape("p3")}${ours}<span class="hide"> ${page.text("review.among")}</span></span>
        @endif
      @endif
    </td>
    <td class="remark${remark != null && remark.gravity().needsAttention() ? " attention" : ""}">@if(remark != null)${page.localise(remark.brief())}@endif</td>
  </tr>
  @for(var question : table.questionsIn(row))
    <tr class="question"><td></td><td colspan="6">@template.imports.question(page, answers, question)</td></tr>
  @endfor
</tbody>
