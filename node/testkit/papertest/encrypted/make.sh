#!/bin/sh
# Makes the files beside it with qpdf, of two scanned pages. Those named owner-* open without a password.
set -e
while read -r name streams how; do
  layout=$([ "$name" = linearized ] && echo --linearize || true)
  for kind in owner user; do
    password=$([ $kind = user ] && echo secret || true)
    # shellcheck disable=SC2086
    qpdf --allow-weak-crypto --object-streams="$streams" $layout --encrypt "$password" boss $how -- \
      ../../../document/scan/testdata/fax.pdf "$kind-$name.pdf"
  done
done <<EOF
rc4-40 disable 40 --modify=n
rc4-128 generate 128 --use-aes=n --modify=none
aes-128 disable 128 --use-aes=y --modify=none
aes-128-metadata generate 128 --use-aes=y --cleartext-metadata --modify=none
aes-256-r5 disable 256 --force-R5 --modify=none
aes-256-r6 generate 256 --modify=none
linearized generate 256 --modify=none
EOF
