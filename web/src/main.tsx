import { computed, effect } from "@preact/signals";
import { render } from "preact";
import { useEffect } from "preact/hooks";
import { get } from "./requests/client";
import { linkSecret } from "./requests/library";
import { isConfirmed } from "./requests/offline";
import type { Setup } from "./api/types";
import { useLoad } from "./ui/use_load";
import { openViewer } from "./items/open_viewer";
import { endMedia, watchAccess } from "./player/access_watch";
import { keepOutputChosen } from "./player/choice";
import { redirectFilms } from "./player/commands";
import { connectMediaSession, film } from "./player/media_session";
import { keepMixFilled } from "./player/mix";
import { current } from "./player/output";
import * as player from "./player/player";
import { keepQueueAtHome } from "./player/saved_queue";
import { connectViewer } from "./player/slide_viewer";
import { connectSpaceBar } from "./player/space_bar";
import { SharedPage } from "./pages/shared";
import { LockedScreen, SignInScreen } from "./pages/sign_in";
import { Shell } from "./shell";
import { keepAppCopy, opensOffline } from "./state/app_copy";
import "./state/invitation";
import { tell } from "./state/notices";
import { go, replace, route } from "./state/router";
import { can, connectionError, isSignedIn, lastPage, loadSession, session } from "./state/session";
import { keepWifiChecked } from "./state/wifi";
import { allCopies } from "./store/copies";
import { keeps } from "./store/keeps";
import { Overlays } from "./ui/dialog";
import { Failure, lazy, Loading, Solo } from "./ui/states";
import { WayToHome } from "./ui/way_to_home";
import { t } from "./words/words";
import "./styles/base.css";
import "./styles/dialogs.css";
import "./styles/layout.css";
import "./styles/library.css";
import "./styles/row_editor.css";
import "./styles/music.css";
import "./styles/continue.css";
import "./styles/player.css";
import "./styles/films.css";
import "./styles/large_text.css";

const FirstRun = lazy(async () => (await import("./settings/first_run")).FirstRun);

function SignedIn() {
  const setup = useLoad(async () => can("setup") && (await get<Setup>("/setup")).firstRun);
  // A remembered login may have ended, and then the invitation is needed.
  const isAtSignIn = route.value.parts[0] === "signin" && isConfirmed.value;
  useEffect(() => {
    if (!isAtSignIn) return;
    const { continues } = route.peek().query;
    replace("#/");
    if (continues) return;
    // The code may be meant for another person than the one who is signed in.
    tell(t("This browser is signed in already. To use the code, first sign out under Settings."));
  }, [isAtSignIn]);
  useEffect(
    () => () => {
      player.pause();
      endMedia({ music: session.peek() !== "locked", pictures: true });
    },
    [],
  );
  if (can("setup") && setup.value === undefined && !setup.error) return <Loading />;
  return setup.value ? <FirstRun onDone={setup.reload} /> : <Shell />;
}

function App() {
  const [name, secret] = route.value.parts;
  if (lastPage.value) return lastPage.value;
  if (session.value === "locked") return <LockedScreen />;
  if (!session.value) {
    const error = connectionError.value;
    return (
      <Solo title="Hearth">
        {error ? <Failure error={error} retry={loadSession} /> : <Loading />}
        <WayToHome />
      </Solo>
    );
  }
  if (isSignedIn.value) return <SignedIn />;
  return <SignInScreen secret={name === "signin" ? secret : undefined} />;
}

/** "/" goes to the search. */
function onKeyDown(event: KeyboardEvent): void {
  const target = event.target as HTMLElement;
  if (event.ctrlKey || event.metaKey || event.altKey || target.matches("input, select, video"))
    return;
  if (event.key === "/" && isSignedIn.value) {
    event.preventDefault();
    go("#/search");
    document.querySelector<HTMLElement>("[type=search]")?.focus();
  }
}

const hasKeeps = computed(() => keeps.value.length > 0);
const usesStore = computed(
  () => hasKeeps.value || allCopies().size > 0 || player.state.value === "playing",
);

/** The parts that play what is kept. A tunnel may come while the app has no copy of itself. */
const loadOfflineParts = () =>
  Promise.all([
    import("./pages/kept"),
    import("./pages/film"),
    import("./pages/book"),
    import("./pages/search"),
    import("./pages/watch"),
    import("./items/keep_dialog"),
    import("./items/dialogs"),
    import("./player_controls/full_player"),
  ]);

effect(() => void (usesStore.value && !linkSecret && import("./keeping/main").catch(() => {})));
effect(() => void (hasKeeps.value && isConfirmed.value && loadOfflineParts().catch(() => {})));
effect(() => void (current.value?.resumeFromMs && import("./player/way_back").catch(() => {})));
addEventListener("keydown", onKeyDown);
connectViewer(openViewer);
connectMediaSession();
connectSpaceBar();
keepMixFilled();
redirectFilms();
keepWifiChecked();
watchAccess();
if (!linkSecret) keepOutputChosen();
if (!linkSecret) keepQueueAtHome();
if (!linkSecret && opensOffline) keepAppCopy(() => player.isPlaying.peek() || !!film.peek());
render(
  <>
    {linkSecret ? <SharedPage /> : <App />}
    <Overlays />
  </>,
  document.getElementById("app") ?? document.body,
);
