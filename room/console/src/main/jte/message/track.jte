<%-- The steps of a delivery, each in its fixed place. --%>
@import hotline.console.page.DeliveryProgress
@import hotline.console.page.Texts
@import java.util.List
@param List<DeliveryProgress.Step> steps
<ol class="track">
  @for(var step : steps)
    <li class="${step.state()}">
      <b>${step.name()}</b>
      @if(step.time().isEmpty())
        <span aria-hidden="true">–</span><span class="hide">${Texts.text("message.not-yet")}</span>
      @else
        <span dir="auto">${step.time()}</span>
      @endif
    </li>
  @endfor
</ol>
