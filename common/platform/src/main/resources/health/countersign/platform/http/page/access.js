// Who looks: signs in at the organization's identity provider by code flow with PKCE (RFC 7636). Tokens stay in this tab.

const KEY = 'countersign.record.access';
const LOGIN = 'countersign.record.login';
/** Why this tab was signed out, for the page that loads next. */
const SIGNED_OUT = 'countersign.record.signed-out';
/** The id of the session that all tabs share, and the time of the last input. It holds no token and no user name. */
const SESSION = 'countersign.session';
/** The time at which a display was last visible. It is not input, so it never extends the session of a record page. */
const WATCHED = 'countersign.session.watched';
/** Applies to pasted tokens, where no provider is configured. */
const DEFAULT_IDLE_MILLIS = 15 * 60_000;
const CHECK_MILLIS = 1000;
const INPUT_EVENTS = ['pointerdown', 'pointermove', 'keydown', 'wheel'];
/** A token is renewed when it has less time left. */
const SOON_MILLIS = 60_000;

const base64url = (bytes) => btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
const random = () => base64url(crypto.getRandomValues(new Uint8Array(32)));
const keep = (key, value) => (value ? sessionStorage.setItem(key, JSON.stringify(value)) : sessionStorage.removeItem(key));
const kept = (key) => JSON.parse(sessionStorage.getItem(key) ?? 'null');
const sharedSession = () => JSON.parse(localStorage.getItem(SESSION) ?? 'null');
const shareSession = (id) => localStorage.setItem(SESSION, JSON.stringify({ id, activeAt: Date.now() }));
const here = () => location.origin + location.pathname;

function withQuery(endpoint, parameters) {
  const address = new URL(endpoint);
  Object.entries(parameters).filter(([, value]) => value).forEach(([name, value]) => address.searchParams.set(name, value));
  return address;
}

/** What a JWT says, for the page's own use: only the service judges whether it is true. */
function claims(token) {
  try {
    const bytes = Uint8Array.from(atob(token.split('.')[1].replaceAll('-', '+').replaceAll('_', '/')), (each) => each.charCodeAt(0));
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    return {};
  }
}

export class Access {
  /**
   * @param provider the identity provider from `sign-in.json`. It is ignored if it names no client.
   * @param options `isDisplay` is for a page that people watch without touching it. It is idle only while it is hidden.
   */
  constructor(provider, expired, { isDisplay = false } = {}) {
    this.isDisplay = isDisplay;
    this.provider = provider.client ? provider : null;
    this.expired = expired;
    this.idleMillis = provider.idleMillis ?? DEFAULT_IDLE_MILLIS;
    /** Set by `begin` if the user has just been signed out: 'user' or 'idle'. */
    this.signedOut = null;
  }

  get claims() { return claims(kept(KEY)?.token ?? ''); }

  /** Takes a token or a code out of the address, where neither must stay. @return whether somebody is signed in */
  async begin() {
    const given = new URLSearchParams(location.hash.slice(1)).get('token');
    const query = new URLSearchParams(location.search);
    this.signedOut = kept(SIGNED_OUT);
    keep(SIGNED_OUT, null);
    if (given) {
      this.take(given);
      history.replaceState(null, '', location.pathname + location.search);
    } else if (location.hash === '#sign-in') { // the identity provider's session has changed to another user
      sessionStorage.clear();
      this.signedOut = null;
      history.replaceState(null, '', location.pathname + location.search);
    } else if (query.has('state') && (query.has('code') || query.has('error'))) {
      await this.#finish(query);
    }
    if (!this.#checkSession()) await new Promise(() => {}); // the browser is leaving the page, which must not load data
    this.#watchSession();
    return kept(KEY) !== null;
  }

  take(token) { keep(KEY, { token: token.trim(), session: this.#joinSession() }); }

  /** A token that is still valid for a while, where one can be had without asking anybody. */
  async token() {
    const { token, refresh, session } = kept(KEY) ?? {};
    if (refresh && claims(token).exp * 1000 - Date.now() < SOON_MILLIS) {
      this.renewing ??= this.#exchange({ grant_type: 'refresh_token', refresh_token: refresh })
        .then((tokens) => { if (kept(KEY)?.session === session) keep(KEY, { ...kept(KEY), ...tokens }); })
        .catch(() => {}).finally(() => { this.renewing = null; });
      await this.renewing;
    }
    return kept(KEY)?.token;
  }

  /** The service did not take the token. */
  refused() { this.expired(); }

  /** Leaves the page for the identity provider, which sends people back to where they were. */
  async signIn() {
    const [verifier, state] = [random(), random()];
    const challenge = base64url(new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(verifier))));
    keep(LOGIN, { verifier, state, from: location.search });
    const wishes = { response_type: 'code', client_id: this.provider.client, redirect_uri: here(), scope: this.provider.scope, state, code_challenge: challenge, code_challenge_method: 'S256' };
    // The provider's session may be that of the previous user, who signed out or just closed the tab.
    const mayReuseSession = sharedSession() ? this.#activeSession() : this.provider.endSession;
    location.assign(withQuery(this.provider.authorize, { ...wishes, prompt: !mayReuseSession && 'login' }));
  }

  /** Drops a token that the service rejected. */
  discardToken() { keep(KEY, null); }

  /**
   * Signs out all tabs, and ends the provider's session (OpenID Connect RP-Initiated Logout 1.0).
   *
   * @param reason 'user' or 'idle'
   */
  signOut(reason = 'user') {
    const { endSession, client } = this.provider ?? {};
    const parameters = { client_id: client, id_token_hint: kept(KEY)?.idToken, post_logout_redirect_uri: here() };
    shareSession(null);
    this.#leave(reason, endSession ? withQuery(endSession, parameters) : here());
  }

  /** Removes tokens, drafts and everything on the screen at once, because the provider may be slow or unavailable. */
  #leave(reason, address) {
    sessionStorage.clear();
    keep(SIGNED_OUT, reason);
    document.body.replaceChildren();
    history.replaceState(null, '', location.pathname);
    location.replace(address);
  }

  /** The id of the shared session, unless it has ended or has been idle for too long. */
  #activeSession() {
    const { id, activeAt } = sharedSession() ?? {};
    const usedAt = this.isDisplay ? Math.max(activeAt, Number(localStorage.getItem(WATCHED))) : activeAt;
    return this.idleMillis > 0 && Date.now() - usedAt >= this.idleMillis ? null : id;
  }

  #joinSession() {
    const id = this.#activeSession() ?? random();
    this.#extendSession(id);
    return id;
  }

  #extendSession(id) {
    if (this.isDisplay && id === sharedSession()?.id) localStorage.setItem(WATCHED, Date.now());
    else shareSession(id);
  }

  /** Signs this tab out if its session is over. @return false if it did */
  #checkSession() {
    const own = kept(KEY);
    if (!own || (own.session && own.session === this.#activeSession())) return true;
    if (own.session && own.session === sharedSession()?.id) this.signOut('idle');
    else this.#leave('user', here()); // another tab ended the session, and the provider's may be the next user's by now
    return false;
  }

  #watchSession() {
    // The check comes first, so that the key press that wakes a sleeping computer does not extend the session.
    const onUse = () => {
      if (this.#checkSession() && kept(KEY) && Date.now() - sharedSession().activeAt >= CHECK_MILLIS) this.#extendSession(kept(KEY).session);
    };
    if (!this.isDisplay) INPUT_EVENTS.forEach((name) => addEventListener(name, onUse, { capture: true, passive: true }));
    setInterval(() => (this.isDisplay && !document.hidden ? onUse() : this.#checkSession()), CHECK_MILLIS);
    // The Back button can restore a page from memory, with the previous user's data on it.
    addEventListener('pageshow', (event) => {
      if (!event.persisted) return;
      document.body.replaceChildren();
      location.reload();
    });
  }

  async #finish(query) {
    const login = kept(LOGIN);
    keep(LOGIN, null);
    history.replaceState(null, '', location.pathname + (login?.from ?? ''));
    if (login?.state !== query.get('state')) throw new Error('state');
    if (query.has('error')) throw new Error(query.get('error_description') ?? query.get('error'));
    const tokens = await this.#exchange({ grant_type: 'authorization_code', code: query.get('code'), redirect_uri: here(), code_verifier: login.verifier });
    keep(KEY, { ...tokens, session: this.#joinSession() });
  }

  async #exchange(form) {
    const body = new URLSearchParams({ ...form, client_id: this.provider.client });
    // A browser would send the body, with its code or refresh token, to the target of a redirect.
    const answer = await fetch(this.provider.token, { method: 'POST', body, redirect: 'manual' });
    if (answer.type === 'opaqueredirect') throw new Error("The token endpoint responded with a redirect. Ask your administrator to correct the setting 'smart.token-endpoint'.");
    const said = await answer.json();
    if (!answer.ok) throw new Error(said.error_description ?? said.error ?? answer.status);
    return { token: said.access_token, refresh: said.refresh_token ?? form.refresh_token, ...said.id_token && { idToken: said.id_token } };
  }
}
