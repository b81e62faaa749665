#!/bin/sh
# Installs MySQL, which Debian lacks, into the folder that tests/Runner names.
set -eu
echo "Installing MySQL 8.4 …"
if ! micromamba create -q -y -p "$1" --override-channels -c conda-forge mysql-server=8.4 mysql-client=8.4; then
    rm -f "$1/bin/mysqld" # Half a server must not count as installed.
    exit 1
fi
