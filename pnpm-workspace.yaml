# `pnpm sim` leaves the install to Peerscope, which takes the versions in package-lock.json.
verifyDepsBeforeRun: false
# No package needs its install script, and pnpm fails if it has to skip one unasked.
ignoreScripts: true
