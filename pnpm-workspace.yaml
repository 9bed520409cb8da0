# `pnpm sim` leaves the install to Peerscope, which takes the versions in package-lock.json.
verifyDepsBeforeRun: false
