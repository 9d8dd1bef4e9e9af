## Page: notices about the file of `crashpoint open`

file-followed = Each save of { $name } appears here. This page never changes the file.
file-missing = { $name } was deleted or moved. You see its last version until it is back.
file-unreadable = { $name } cannot be read; the terminal says why. You see its last version.
file-stopped = The command “crashpoint open” has ended, so this page no longer follows { $name }. Start it again and open its address to continue.
file-locked = This browser may not read the opened file. Open the whole address that “crashpoint open” has printed in the terminal.
