#!/bin/sh
# usage: install-conda.sh FOLDER PROGRAM PACKAGE...
# Installs what Debian lacks from conda-forge, as tests/Runner names it.
set -eu
folder=$1 program=$2
shift 2
echo "Installing $* …"
if ! micromamba create -q -y -p "$folder" --override-channels -c conda-forge "$@"; then
    rm -f "$folder/bin/$program" # Half a server must not count as installed.
    exit 1
fi
