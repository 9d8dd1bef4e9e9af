## Error page, shown if the program does not load or panics (`page/boot.js`): one line each, no arguments

boot-load = Crashpoint could not start
boot-load-about = The program did not load, or this browser cannot run it. Your link is unchanged.
boot-panic = Crashpoint has stopped
boot-panic-about = An internal error occurred. The address bar still contains your scenario.
boot-reload = Reload
boot-leave = Start without the link
boot-details = Details

## Notice while an action waits for the second part of the program

boot-waiting-late = The rest of Crashpoint is still loading. Your action follows as soon as it is here.
boot-waiting-failed = The rest of Crashpoint did not load, so your action is waiting. Your input is kept, and the page keeps trying.
boot-waiting-gone = The server no longer has the rest of this version of Crashpoint. Reload the page to get the new version, then repeat your action.
boot-retry = Try again now
