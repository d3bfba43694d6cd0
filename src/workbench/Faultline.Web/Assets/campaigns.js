// Keeps the page of campaigns up to date, without touching its form.
const PAUSE = 2000;

async function refresh() {
  try {
    const page = new DOMParser().parseFromString(await (await fetch(location.href)).text(), 'text/html');
    const [shown, fresh] = [document, page].map(one => one.getElementById('farm'));
    if (fresh && fresh.innerHTML !== shown.innerHTML) shown.replaceChildren(...fresh.childNodes);
  } catch {
    // The workbench has been stopped, and the page keeps its last state.
  }
  setTimeout(refresh, PAUSE);
}

setTimeout(refresh, PAUSE);
