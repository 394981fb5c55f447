// Plays a call's recording. Each access is audited, so the file is fetched once, and only after a
// click. Playing it from memory also lets the listener seek. Without scripts, the link downloads
// it.
(() => {
  "use strict";
  hotline.on("click", async (event) => {
    const link = event.target.closest(".call-player > a");
    if (!link) return;
    event.preventDefault();
    if (link.ariaBusy === "true") return;
    const [player, page] = [link.parentElement, hotline.page];
    const [audio, status] = ["audio", "output"].map((name) => player.querySelector(name));
    link.ariaBusy = "true";
    status.textContent = "";
    try {
      const answer = await fetch(link.href, { cache: "no-store", signal: page });
      if (!answer.ok) throw new Error(`HTTP ${answer.status}`);
      const source = URL.createObjectURL(await answer.blob());
      page.addEventListener("abort", () => { audio.pause(); URL.revokeObjectURL(source); });
      Object.assign(audio, { src: source, hidden: false, currentTime: Number(player.dataset.startS) });
      await audio.play();
      link.hidden = true;
      audio.focus();
    } catch {
      audio.hidden = true;
      status.textContent = hotlineText("script.call.player.failed");
    } finally {
      link.ariaBusy = null;
    }
  }, true);

  // Highlights the note about a late or unconfirmed passage while that passage is playing.
  hotline.on("timeupdate", ({ target: audio }) => {
    const positionMs = audio.currentTime * 1000;
    for (const note of audio.closest(".call-player")?.querySelectorAll(".call-reception li") ?? []) {
      const { fromMs, toMs } = note.dataset;
      note.classList.toggle("call-warning", positionMs >= Number(fromMs) && positionMs < Number(toMs));
    }
  }, true);
})();
