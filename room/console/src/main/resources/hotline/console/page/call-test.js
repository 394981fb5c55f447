// The microphone test. It shows the level until it has heard speech, and then closes the
// microphone. Nothing is recorded or sent.
(() => {
  "use strict";
  const TEST_MS = 10000;
  const SPEECH_RMS = 0.01;
  const SPEECH_REPORTS = 8; // The audio thread reports ten times a second.
  const { CallAudio, isSupported, showLevel } = hotline.callAudio;
  const RESULTS = {
    listening: "script.call.test.listening",
    heard: "script.call.test.heard",
    silent: "script.call.test.silent",
    unsupported: "script.call.unsupported",
    denied: "script.call.microphone.denied",
    missing: "script.call.microphone.missing",
    lost: "script.call.microphone.missing",
  };
  let stop = () => {};

  async function runTest(box) {
    const show = (result) => {
      box.dataset.result = result ?? "";
      box.querySelector("output").textContent = result ? hotlineText(RESULTS[result]) : "";
    };
    if (!await isSupported()) return show("unsupported");
    stop();
    let [running, loudReports, timer] = [true, 0, null];
    const finish = (result) => {
      if (!running) return;
      running = false;
      clearTimeout(timer);
      audio.close();
      showLevel(box.querySelector("meter"), 0);
      show(result);
    };
    const audio = new CallAudio(() => {
      if (!running || audio.microphone === "opening") return;
      if (!audio.hasMicrophone) return finish(audio.microphone);
      timer ??= setTimeout(finish, TEST_MS, "silent");
      showLevel(box.querySelector("meter"), audio.report.inputLevel);
      if (audio.report.inputLevel > SPEECH_RMS && (loudReports += 1) >= SPEECH_REPORTS) finish("heard");
    });
    stop = () => finish(null);
    audio.configure({ transmitting: true });
    audio.ready.catch(() => finish("unsupported"));
    show("listening");
  }

  document.addEventListener("click", ({ target }) => {
    if (target.closest("[data-microphone-test]")) runTest(target.closest(".microphone-test"));
  });
  hotline.stopMicrophoneTest = () => stop();
  document.addEventListener("hotline:page", hotline.stopMicrophoneTest);
})();
