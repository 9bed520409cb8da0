# Sourced by `.ci/run`: installs the programs that tests need, and exits if one is still missing.
# Without this check, the tests of a missing program would be skipped, and the run would pass.

has() { command -v "$1" > /dev/null; }

# Prints names of Debian packages.
list_missing() {
  has chromium-headless-shell || has chromium || has chromium-browser ||
    has google-chrome || has google-chrome-stable || echo chromium
  tmux -V &> /dev/null || echo tmux
  redis-server --version &> /dev/null || echo redis-server
  has initdb || compgen -G '/usr/lib/postgresql/*/bin/initdb' > /dev/null || echo postgresql
  "${PEERSCOPE_PYTHON:-python3}" -c 'import asyncio, sys; sys.exit(sys.version_info < (3, 9))' 2> /dev/null || echo python3
  has ps || echo procps
  has curl || echo curl
  has script || echo bsdutils
}

install_packages() {
  has apt-get && [ "$EUID" = 0 ] || return 0
  { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "$@"; } > /dev/null || true
}

# Any Chromium will do, but this one starts fastest.
has chromium-headless-shell || install_packages chromium-headless-shell
# Only the whole browser has a back/forward cache.
has chromium || install_packages chromium
[ -z "$(list_missing)" ] || install_packages $(list_missing)
missing=($(list_missing))

# Go must be 1.24 or newer, and Debian 12 has 1.19.
has_go() { [[ "$(go env GOVERSION 2> /dev/null)" =~ go1\.([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge 24 ]; }
go_folder="${XDG_CACHE_HOME:-$HOME/.cache}/peerscope/ci-go"
has_go || export PATH="$go_folder/bin:$PATH"
if ! has_go && has micromamba; then
  micromamba create -y -p "$go_folder" -c conda-forge go-nocgo > /dev/null || true
  has_go || missing+=(go)
elif ! has_go; then
  echo 'SKIPPED: the tests of Go programs. Install Go 1.24 or newer, or micromamba.'
fi

if [ ${#missing[@]} -gt 0 ]; then
  echo "The tests need these programs, which could not be installed: ${missing[*]}"
  echo "0 passed, ${#missing[@]} failed"
  exit 1
fi
