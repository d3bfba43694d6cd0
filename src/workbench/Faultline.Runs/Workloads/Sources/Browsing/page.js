// Runs in each page before its own scripts. It lists the controls that a user could reach, and acts on them.
(() => {
  const MAX_ELEMENTS = 20000, MAX_CONTROLS = 400, FORMS_OF_FRAME = 1000, QUIET_MS = 200, LONGEST_WAIT_MS = 1600;
  const DIALOG = 'dialog,[role=dialog],[role=alertdialog],[aria-modal=true]', HEADING = 'h1,h2,h3,h4,h5,h6,legend';
  const HINTS = ['name', 'id', 'autocomplete', 'placeholder', 'accept'];
  /** @type {Record<string, string>} */
  const BY_TAG = {
    A: 'link', BUTTON: 'button', SUMMARY: 'button', SELECT: 'select', TEXTAREA: 'text', IFRAME: 'frame', FRAME: 'frame',
  };
  /** @type {Record<string, string>} */
  const BY_TYPE = {
    checkbox: 'toggle', radio: 'toggle', submit: 'button', button: 'button', image: 'button', file: 'file', hidden: '',
    reset: '', range: '',
  };
  /** @type {Record<string, string>} */
  const BY_ROLE = {
    button: 'button', link: 'link', tab: 'tab', menuitem: 'item', menuitemradio: 'item', menuitemcheckbox: 'item',
    option: 'item', treeitem: 'item', checkbox: 'toggle', radio: 'toggle', switch: 'toggle', combobox: 'chooser',
  };

  // The page may replace these.
  const later = setTimeout.bind(window), now = performance.now.bind(performance);
  const nextFrame = requestAnimationFrame.bind(window);
  /** @type {HTMLElement[]} */
  let targets = [];
  /** The controls in frames, each with its number there. Their target is the frame. @type {Map<number, number>} */
  const framed = new Map();
  let changes = 0, windows = 0, usesWebSocket = false;

  // Each frame of an animation costs as much as a click.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`*,::before,::after{animation-duration:0s!important;animation-delay:0s!important;
    caret-color:transparent!important;scroll-behavior:auto!important;backdrop-filter:none!important}`);
  document.adoptedStyleSheets = [sheet];
  new MutationObserver(noteChange).observe(document, { childList: true, subtree: true });

  window.open = () => (windows++, null);
  window.print = () => {};

  // No socket leaves the browser. One that stays silent spares the page its banners and its retries.
  class SilentSocket extends EventTarget {
    static CONNECTING = 0;
    static OPEN = 1;
    static CLOSING = 2;
    static CLOSED = 3;
    OPEN = 1;
    readyState = 0;
    /** @type {((event: Event) => void) | null} */
    onopen = null;

    constructor() {
      super();
      later(() => {
        this.readyState = 1;
        this.onopen?.(new Event('open'));
        this.dispatchEvent(new Event('open'));
      });
    }

    send() { usesWebSocket = true; }

    close() { this.readyState = 3; }
  }
  Object.assign(window, { WebSocket: SilentSocket });

  /** @param {string | null | undefined} text */
  const short = text => String(text ?? '').replace(/\s+/g, ' ').trim().slice(0, 50);

  /** @param {Element} element */
  const parentOf = element => element.parentElement ?? /** @type {ShadowRoot} */ (element.getRootNode()).host ?? null;

  /** @param {ParentNode} root @param {HTMLElement[]} all */
  function addElements(root, all) {
    for (const element of root.querySelectorAll('*')) {
      if (all.length === MAX_ELEMENTS) break;
      if (element instanceof HTMLElement || element instanceof SVGSVGElement)
        all.push(/** @type {HTMLElement} */ (element));
      if (element.shadowRoot) addElements(element.shadowRoot, all);
    }
    return all;
  }

  /** @param {HTMLElement} element */
  function roleOf(element) {
    const given = BY_ROLE[element.getAttribute('role') ?? ''];
    if (element instanceof HTMLInputElement)
      return BY_TYPE[element.type] ?? (element.readOnly || given === 'chooser' ? 'chooser' : 'text');
    if (element.isContentEditable) return element.parentElement?.isContentEditable ? '' : 'text';
    if (element instanceof HTMLButtonElement && element.getAttribute('aria-haspopup') === 'listbox') return 'chooser';
    return (element instanceof HTMLSelectElement ? '' : given) || BY_TAG[element.tagName];
  }

  /** @param {HTMLElement} element @param {Set<Element>} taken */
  function looksClickable(element, taken) {
    if (element instanceof HTMLLabelElement && element.control) return false;
    if (getComputedStyle(element).cursor !== 'pointer' && !element.onclick?.length && !element.hasAttribute('onclick'))
      return false;
    const parent = parentOf(element);
    return !parent || (getComputedStyle(parent).cursor !== 'pointer' && !taken.has(parent));
  }

  /** @param {HTMLElement} element */
  function isShown(element) {
    if (!element.checkVisibility({ visibilityProperty: true })) return false;
    const box = element.getBoundingClientRect();
    return box.width >= 2 && box.height >= 2 && box.right > 0 && box.left < innerWidth;
  }

  /** @param {Element} element */
  function centerOf(element) {
    const box = element.getBoundingClientRect();
    return [(Math.max(box.left, 0) + Math.min(box.right, innerWidth)) / 2, box.top + Math.min(box.height / 2, 100)];
  }

  /** Says whether an element is on top, is covered, or needs scrolling. @param {HTMLElement} element */
  function reachOf(element) {
    const [x, y] = centerOf(element);
    if (y <= 0 || y >= innerHeight) return 'scroll';
    const top = /** @type {Document} */ (element.getRootNode()).elementFromPoint(x, y);
    const parent = element.parentElement;
    if (top && (element.contains(top) || top === parent)) return 'top';
    const isBeside = parent?.contains(top) && parent.clientHeight < 3 * element.getBoundingClientRect().height;
    if (top && isBeside && layerOf(top) === layerOf(element)) return 'top';
    for (let outer = parentOf(element); outer; outer = parentOf(outer)) {
      if (outer.scrollHeight <= outer.clientHeight || !/auto|scroll/.test(getComputedStyle(outer).overflowY)) continue;
      const box = outer.getBoundingClientRect();
      if (y < box.top || y > box.bottom) return 'scroll';
    }
    return 'covered';
  }

  /** Gets the dialog, or else the part with a fixed position, that has an element. @param {Element} element */
  function layerOf(element) {
    /** @type {Element | null} */
    let layer = element.closest(DIALOG);
    for (let outer = /** @type {Element | null} */ (element); outer && !layer; outer = parentOf(outer))
      if (getComputedStyle(outer).position === 'fixed') layer = outer;
    return /** @type {HTMLElement | null} */ (layer);
  }

  /** @param {HTMLInputElement} element @param {boolean} isField */
  function nameOf(element, isField) {
    const labelled = document.getElementById(element.getAttribute('aria-labelledby')?.split(' ')[0] ?? '');
    let name = short(element.getAttribute('aria-label') || element.labels?.[0]?.innerText || labelled?.innerText)
      || short(isField ? element.placeholder : element.innerText || element.value || element.textContent)
      || short(element.title);
    let outer = element.parentElement;
    for (let level = 0; isField && !name && outer && level < 4; level++, outer = outer.parentElement)
      name = short(outer.innerText.replace(element.innerText, '').split('\n').find(line => /\p{L}/u.test(line)));
    const icon = element.querySelector('[data-icon],svg,i,img');
    const ofIcon = ['data-icon', 'aria-label', 'alt', 'data-testid', 'class'].map(key => icon?.getAttribute(key));
    return name || short(ofIcon.find(Boolean)) || short(element.getAttribute('class'))
      || short(icon?.querySelector('path')?.getAttribute('d')?.replace(/[^a-z]/gi, ''));
  }

  /** @param {HTMLElement} element */
  function sectionOf(element) {
    let outer = element.parentElement;
    for (let level = 0; outer && level < 6; level++, outer = outer.parentElement) {
      const heading = outer.querySelector(HEADING);
      if (heading) return short(heading.textContent);
    }
    return '';
  }

  /** @param {HTMLElement} element */
  function isPrimary(element) {
    /** @param {string} color */
    const partsOf = color => (color.match(/[\d.]+/g) ?? []).map(Number);
    /** @param {Element} one */
    const hasLightText = one => partsOf(getComputedStyle(one).color).slice(0, 3).every(part => part > 225);
    const { backgroundColor, backgroundImage } = getComputedStyle(element);
    const [red, green, blue, alpha = 1] = partsOf(backgroundColor);
    if (alpha < 0.5 && backgroundImage === 'none') return false;
    const isColored = backgroundColor.startsWith('rgb') && Math.max(red, green, blue) - Math.min(red, green, blue) > 70;
    return isColored || hasLightText(element) !== hasLightText(document.body);
  }

  /** Gets the URL of a link, unless a script handles it. @param {HTMLElement} element */
  function linkOf(element) {
    const written = element instanceof HTMLAnchorElement ? element.getAttribute('href') ?? '' : '';
    const isScripted = /^(#?$|javascript:)/.test(written)
      || element.matches('[data-method],[data-toggle],[data-bs-toggle]');
    return isScripted ? '' : /** @type {HTMLAnchorElement} */ (element).href;
  }

  /** @param {HTMLInputElement} element @param {HTMLElement} target @param {string} role */
  function describe(element, target, role) {
    const isField = /text|select|chooser|file/.test(role) || (element instanceof HTMLInputElement && role !== 'button');
    /** @param {string} key */
    const says = key => element.getAttribute(`aria-${key}`) === 'true';
    const link = linkOf(element);
    return {
      index: targets.push(target) - 1,
      role: role === 'link' && !link ? 'button' : role,
      name: nameOf(element, isField),
      type: String(element.type ?? ''),
      hint: HINTS.map(key => short(element.getAttribute(key))).join(' '),
      value: isField ? short(element.value ?? element.innerText) : '',
      link,
      form: [...document.forms].indexOf(/** @type {HTMLFormElement} */ (element.form ?? element.closest('form'))),
      family: short(`${element.tagName} ${element.getAttribute('class')}`) + short(element.parentElement?.className),
      disabled: !!element.disabled || says('disabled') || (role === 'text' && !!element.readOnly),
      checked: !!element.checked || says('checked') || says('pressed'),
      required: !!element.required || says('required'),
      invalid: says('invalid') || element.validity?.valid === false,
      primary: !isField && isPrimary(element),
      dialog: '',
      section: '',
    };
  }

  /** Gets this script in a frame; undefined if its page has another origin. @param {Element} frame @returns {any} */
  const scriptOf = frame => /** @type {any} */ (frame).contentDocument?.defaultView?.faultline;

  /**
   * An editor in a frame belongs to the form around it.
   * @param {HTMLElement} frame @returns {ReturnType<typeof describe>[]}
   */
  function describeFrame(frame) {
    const outerForm = [...document.forms].indexOf(/** @type {HTMLFormElement} */ (frame.closest('form')));
    const firstForm = FORMS_OF_FRAME * (targets.length + 1);
    /** @type {ReturnType<typeof describe>[]} */
    const controls = scriptOf(frame)?.list().controls ?? [];
    return controls.map(control => {
      framed.set(targets.length, control.index);
      const form = control.form < 0 ? outerForm : firstForm + control.form;
      return { ...control, index: targets.push(frame) - 1, form };
    });
  }

  function findControls() {
    const taken = new Set(), found = [];
    for (const element of addElements(document, [])) {
      const input = /** @type {HTMLInputElement} */ (element);
      let role = roleOf(element), target = element;
      if (role === '' || (!role && !looksClickable(element, taken))) continue;
      role ||= 'pointer';

      // Pages hide the browser's own checkboxes and choosers of files behind something that they draw.
      if (/toggle|file/.test(role) && !isShown(element)) target = input.labels?.[0] ?? element.parentElement ?? element;
      if (!isShown(target)) continue;
      taken.add(element);
      const reach = reachOf(target), layer = layerOf(target);
      found.push({ input, target: role === 'file' ? element : target, role, reach, layer });
    }
    return found;
  }

  /** @param {HTMLElement} dialog */
  const titleOf = dialog =>
    short(dialog.querySelector(HEADING)?.textContent) || short(dialog.innerText).slice(0, 20) || 'dialog';

  function list() {
    const found = findControls();
    /** @param {Element | null} layer @param {string} reach */
    const count = (layer, reach) => found.filter(one => one.layer === layer && one.reach === reach).length;
    const covered = found.filter(one => one.reach === 'covered').length;
    const top = found.filter(one => one.reach === 'top').length;
    const layers = new Map([...new Set(found.map(one => one.layer))].map(layer => {
      const coversRest = covered - count(layer, 'covered') > top - count(layer, 'top');
      const isDialog = !!layer && (layer.matches(DIALOG) || coversRest);
      const isOpen = count(layer, 'top') > count(layer, 'covered') || covered === 0;
      return [layer, { dialog: isDialog ? titleOf(layer) : '', isOpen }];
    }));

    // What is out of view counts only if its layer is not behind a dialog.
    const reached = found
      .filter(one => one.reach === 'top' || (one.reach === 'scroll' && layers.get(one.layer)?.isOpen));
    targets = [];
    framed.clear();
    const controls = reached.slice(0, MAX_CONTROLS).flatMap(({ input, target, role, layer }) => {
      const described = role === 'frame' ? describeFrame(target) : [describe(input, target, role)];
      return described.map(control => ({ ...control, dialog: control.dialog || (layers.get(layer)?.dialog ?? '') }));
    });
    for (const control of controls)
      if (controls.some(other => other !== control && other.name === control.name))
        control.section ||= sectionOf(targets[control.index]);
    return { url: location.href, controls, windows, usesWebSocket };
  }

  /** The outermost page waits for its frames too. */
  function noteChange() {
    changes++;
    /** @type {any} */ (frameElement)?.ownerDocument.defaultView.faultline?.noteChange();
  }

  /** A dialog may wait for the end of a transition. One without a duration would have no such event. */
  function finishAnimations() {
    const running = document.getAnimations()
      .filter(one => one.playState === 'running' && Number.isFinite(one.effect?.getComputedTiming().endTime));
    for (const animation of running) animation.finish();

    // The events come with a frame.
    if (running.length > 0) nextFrame(() => changes++);
  }

  /** Waits until the page no longer changes. */
  async function settle() {
    const end = now() + LONGEST_WAIT_MS;
    for (let seen = -1; (seen !== changes || document.readyState === 'loading') && now() < end;) {
      seen = changes;
      finishAnimations();
      await new Promise(done => later(done, QUIET_MS));
    }
  }

  /** @param {HTMLElement} element */
  function announceChange(element) {
    for (const name of ['input', 'change']) element.dispatchEvent(new Event(name, { bubbles: true }));
  }

  const onControls = {
    /** Brings a control into view, and returns where to click. @param {number} index */
    point(index) {
      targets[index].scrollIntoView({ block: reachOf(targets[index]) === 'top' ? 'nearest' : 'center' });
      targets[index].removeAttribute('target');
      return centerOf(targets[index]);
    },

    /** Returns whether the text has still to be typed. @param {number} index @param {string} text */
    focus(index, text) {
      const field = /** @type {HTMLInputElement} */ (targets[index]);
      field.focus();
      if (!/date|time|month|week|color/.test(field.type ?? '')) {
        if (field.isContentEditable) getSelection()?.selectAllChildren(field);
        else field.select();
        return true;
      }

      // React watches the element's own property.
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(field, text);
      announceChange(field);
      return false;
    },

    /** @param {number} index */
    refocus: index => targets[index].focus(),

    /** @param {number} index */
    choose(index) {
      const select = /** @type {HTMLSelectElement} */ (targets[index]);
      const option = [...select.options].find(one => one.value && !one.disabled && !one.selected);
      if (!option) return;
      option.selected = true;
      announceChange(select);
    },

    /** @param {number} index @param {string} name @param {string} type @param {string} text */
    upload(index, name, type, text) {
      const transfer = new DataTransfer(), input = /** @type {HTMLInputElement} */ (targets[index]);
      transfer.items.add(new File([text], name, { type }));
      input.files = transfer.files;
      announceChange(input);
    },
  };

  /** Passes an action on to the frame that has its control. @param {string} name @param {Function} action */
  const reachingFrames = (name, action) => (/** @type {number} */ index, /** @type {unknown[]} */ ...rest) => {
    if (!framed.has(index)) return action(index, ...rest);
    const frame = targets[index], result = scriptOf(frame)[name](framed.get(index), ...rest);
    if (name !== 'point') return result;
    const box = frame.getBoundingClientRect();
    return [result[0] + box.left + frame.clientLeft, result[1] + box.top + frame.clientTop];
  };

  const actions = {
    ...Object.fromEntries(Object.entries(onControls).map(([name, action]) => [name, reachingFrames(name, action)])),
    list,
    noteChange,
    look: () => settle().then(list),

    /** Lets the page's own router go to a URL, which is much cheaper than a new load. @param {string} url */
    route(url) {
      if (url.includes('#') && url.split('#')[0] === location.href.split('#')[0]) {
        location.href = url;
        return;
      }
      history.pushState(null, '', url);
      dispatchEvent(new PopStateEvent('popstate'));
    },

    save: () => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]),

    /** @param {string} saved */
    restore(saved) {
      for (const [index, storage] of [localStorage, sessionStorage].entries()) {
        storage.clear();
        Object.assign(storage, JSON.parse(saved)[index]);
      }
    },

    /** Hides what was typed, and returns the text that a picture would show. */
    conceal() {
      sheet.insertRule('input:not([type=submit],[type=button]),textarea{-webkit-text-security:disc!important}');
      const ofFrames = [...document.querySelectorAll('iframe,frame')].map(frame => scriptOf(frame)?.conceal() ?? '');
      return [document.body?.innerText ?? '', ...ofFrames].join('\n');
    },
  };
  Object.defineProperty(window, 'faultline', { value: actions });
})();
