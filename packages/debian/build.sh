# A part of packages/build: the Debian package.

# Prints a template with the version, maintainer and date filled in.
fill_in() { # file
    local text
    text=$(< "$1")
    text=${text//@VERSION@/"${version/-/\~}"}
    # The project has no contact address, so the default is a placeholder in a reserved domain.
    text=${text//@MAINTAINER@/"${DEBFULLNAME:-The authors of kvstore} <${DEBEMAIL:-kvstore@example.org}>"}
    echo "${text//@DATE@/"$(date --utc --rfc-email --date "@$SOURCE_DATE_EPOCH")"}"
}

make_deb() { # file
    say "packing ${1##*/}"
    local root=$work/deb glibc
    mkdir -p "$root/usr/lib" "$root/usr/bin" "$root/DEBIAN"
    cp -al "$program" "$root/usr/lib/kvstore"
    ln -s ../lib/kvstore/bin/kv "$root/usr/bin/kv"
    install -D -m 644 -t "$root/lib/systemd/system" "$here"/systemd/*.service
    install -D -m 644 -t "$root/etc/kvstore" "$here/systemd/serve.conf"
    install -D -m 644 "$here/debian/needrestart.conf" "$root/etc/needrestart/conf.d/kvstore.conf"
    install -D -m 644 -t "$root/usr/share/doc/kvstore" "$here/debian/copyright"
    fill_in "$here/debian/changelog" | gzip -9n > "$root/usr/share/doc/kvstore/changelog.gz"
    install -D -m 644 "$here/debian/lintian-overrides" "$root/usr/share/lintian/overrides/kvstore"

    # The runtime needs as new a C library as the JDK that it was taken from.
    glibc=$(grep -raoh --include='*.so' --include=java 'GLIBC_2\.[0-9]*' "$program/runtime" | sort -uV | tail -n 1)
    fill_in "$here/debian/control" | sed -e "s/@ARCHITECTURE@/$architecture/; s/@GLIBC@/${glibc#GLIBC_}/" \
        -e "s/@KILOBYTES@/$(find "$root" -type f -printf '%s\n' | awk '{ bytes += $1 } END { print int(bytes / 1024) }')/" \
        > "$root/DEBIAN/control"
    install -m 755 -t "$root/DEBIAN" "$here"/debian/{postinst,prerm,postrm}
    find "$root/etc" -type f -printf '/etc/%P\n' | sort > "$root/DEBIAN/conffiles"
    (cd "$root" && find lib usr -type f | sort | xargs md5sum) > "$root/DEBIAN/md5sums"

    find "$root" -exec touch --no-dereference --date "@$SOURCE_DATE_EPOCH" {} +
    # A third of it is the jar, which is compressed already. So xz would take ten times as long, and save little.
    dpkg-deb --root-owner-group -Zgzip -z6 --build "$root" "$1" > /dev/null
}
