#!/bin/sh
# Behind ./build.sh install: installs the Debian packages that tests/Runner names, system-wide. Tests start their own
# servers, so no service is started or enabled.
set -eu
if [ "$(id -u)" != 0 ]; then
    [ -t 0 ] || exec sudo -n sh "$0" "$@" # Without a terminal, sudo must not ask for a password.
    exec sudo sh "$0" "$@"
fi

# A policy that the machine has already is kept.
policy=/usr/sbin/policy-rc.d
if [ ! -e $policy ] && [ ! -L $policy ]; then
    trap 'rm -f $policy' EXIT
    trap 'exit 1' HUP INT TERM
    printf '#!/bin/sh\nexit 101\n' > $policy
    chmod +x $policy
fi

export DEBIAN_FRONTEND=noninteractive
apt-get -q -y update
# MariaDB must not replace a MySQL that is installed. A machine for one run of CI need not survive a power cut.
apt-get -q -y --no-remove --no-install-recommends ${CI:+-o Dpkg::Options::=--force-unsafe-io} install "$@"
command -v systemctl >/dev/null || exit 0
for package; do
    case $package in
        etcd-server | mariadb-server | postgresql | patroni | prometheus | nginx) systemctl disable "${package%-server}" ;;
    esac
done
