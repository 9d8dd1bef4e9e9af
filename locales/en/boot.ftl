## Error page, shown if the program does not load or panics (`page/boot.js`): one line each, no arguments

boot-load = Crashpoint could not start
boot-load-about = The program did not load, or this browser cannot run it. Your link is unchanged.
boot-panic = Crashpoint has stopped
boot-panic-about = An internal error occurred. The address bar still contains your scenario.
boot-reload = Reload
boot-leave = Start without the link
boot-details = Details
