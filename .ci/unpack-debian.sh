#!/bin/sh
# usage: unpack-debian.sh CACHE PROGRAM PACKAGE...
# Unpacks Debian packages and their missing dependencies into CACHE/debian/PROGRAM, and writes launchers to CACHE/bin.
# It needs no root and does not change the system: apt works on private lists, and no package script runs.
set -eu
cache=$1 name=$2
shift 2
apt=$cache/debian/apt root=$cache/debian/$name
[ "$name" != etcd-current ] || apt=$apt-unstable
mkdir -p "$apt/lists/partial" "$cache/bin"

# Several checkouts share the cache. The program's launcher is written last, so an interrupted run is repeated.
exec 9>"$apt/unpack.lock"
flock 9
[ ! -e "$cache/bin/$name" ] || [ ! -d "$root" ] || exit 0

cat >"$apt/apt.conf" <<END
Dir::State::Lists "$apt/lists";
Dir::Cache "$apt";
Debug::NoLocking "true";
Acquire::Languages "none";
APT::Sandbox::User "$(id -un)";
#clear APT::Update;
APT::Update::Error-Mode "any";
END

# A current etcd comes from Debian unstable, through the mirror that the system uses.
if [ "$name" = etcd-current ]; then
    # shellcheck disable=SC2016 # apt expands the field.
    mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | grep '/debian/$' | head -n 1)
    [ -n "$mirror" ] || { echo "This system has no Debian mirror."; exit 1; }
    keys=/usr/share/keyrings/debian-archive-keyring.gpg
    echo "deb [signed-by=$keys target=Packages] $mirror sid main" >"$apt/sources.list"
    echo "Dir::Etc { SourceList \"$apt/sources.list\"; SourceParts \"-\"; };" >>"$apt/apt.conf"
fi

private_apt() { LC_ALL=C apt-get -q -c "$apt/apt.conf" "$@"; }

# Only a complete update is reused. A source that is unreachable is not fatal: the package may come from another.
[ -n "$(find "$apt" -maxdepth 1 -name updated -mmin -10)" ] || { private_apt update && touch "$apt/updated"; } || true

# The C library has to stay the one that belongs to the system's loader. The libraries of unstable would need a
# newer one, and etcd needs none of them.
plan=
[ "$name" = etcd-current ] || plan=$(private_apt --simulate --no-install-recommends install "$@")
dependencies=$(echo "$plan" | awk '$1 == "Inst" && $2 !~ /^libc6|^libc-/ { print $2 }')

rm -rf "$root"
mkdir -p "$root/debs"
# shellcheck disable=SC2046,SC2086 # Package names have no spaces.
(cd "$root/debs" && private_apt download $(printf '%s\n' "$@" $dependencies | sort -u))
find "$root/debs" -name '*.deb' -print0 | xargs -0 -P 2 -I {} dpkg-deb --extract {} "$root"
rm -r "$root/debs"

# launcher PROGRAM FILE [COMMAND]: COMMAND replaces the launcher's last line, which runs FILE.
launcher() {
    command=${3:-"exec \"\$root/$2\" \"\$@\""}
    libraries="\$root/usr/lib:"
    for folder in "$root"/lib/*-linux-* "$root"/usr/lib/*-linux-* "$root"/usr/lib/*-linux-*/pulseaudio; do
        [ ! -d "$folder" ] || libraries="$libraries\$root${folder#"$root"}:"
    done
    cat >"$cache/bin/.$1" <<END
#!/bin/sh
root=\${0%/*}/../debian/$name
export LD_LIBRARY_PATH="${libraries%:}\${LD_LIBRARY_PATH:+:\$LD_LIBRARY_PATH}"
export XDG_DATA_HOME="\$root/usr/share" # Where fontconfig finds the unpacked fonts.
[ -e /etc/fonts/fonts.conf ] || export FONTCONFIG_PATH="\$root/etc/fonts"
$command
END
    chmod +x "$cache/bin/.$1"
    if LD_LIBRARY_PATH=$(echo "$libraries" | sed "s|\$root|$root|g") ldd "$root/$2" 2>&1 | grep 'not found'; then
        echo "$1 needs libraries that are missing or too old."
        exit 1
    fi
    mv "$cache/bin/.$1" "$cache/bin/$1"
}

# shellcheck disable=SC2016 # The launcher expands its own $root.
case $name in
    etcd)
        launcher etcdctl usr/bin/etcdctl
        launcher etcd usr/bin/etcd ;;
    etcd-current) launcher etcd-current usr/bin/etcd ;;
    mariadbd)
        for client in mariadb mariadb-binlog mariadb-dump; do launcher $client usr/bin/$client; done
        # MariaDB wants --no-defaults first, and its script cannot handle a space in --basedir.
        launcher mariadb-install-db usr/bin/mariadb-install-db \
            'cd "$root/usr" && exec bin/mariadb-install-db "$@" --basedir=.'
        launcher mariadbd usr/sbin/mariadbd 'exec "$root/usr/sbin/mariadbd" "$@" --basedir="$root/usr"' ;;
    nginx) launcher nginx usr/sbin/nginx ;;
    chromium) launcher chromium usr/lib/chromium/chromium ;;
    *) launcher "$name" "usr/bin/$name" ;;
esac
