// The slider of a drill's report. It follows picture.js in one script element.

(() => {
  const picture = /** @type {HTMLElement} */ (document.getElementById("cluster"));
  const slider = /** @type {HTMLInputElement} */ (document.getElementById("time"));
  const label = /** @type {Element} */ (slider.nextElementSibling);
  /** @type {unknown} */
  const run = JSON.parse(picture.dataset.run ?? "");
  const { regions, samples } = /** @type {DrillRun} */ (run);

  function show() {
    /** @type {Map<string, DrawnServer>} */
    const servers = new Map();
    for (const sample of samples) {
      if (sample.atMs <= 1000 * slider.valueAsNumber || !servers.has(sample.name)) {
        const [region, role] = /** @type {[string, ServerRole]} */ (sample.name.split("/"));
        servers.set(sample.name, { ...sample, region, role });
      }
    }
    label.textContent = `${slider.value} s`;
    window.drawCluster(picture, { regions, servers: [...servers.values()] });
  }
  slider.addEventListener("input", show);
  show();
})();
