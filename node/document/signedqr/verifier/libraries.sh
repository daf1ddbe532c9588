#!/bin/sh
# Makes libraries.js: the QR reader and the cryptography of the page, with their licences. Needs npm.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --ignore-scripts --prefix . jsqr@1.4.0 @noble/curves@1.9.7 @noble/hashes@1.8.0 esbuild@0.28.2
# The table of Japanese characters is two thirds of the reader, and no stamp has one.
sed '/^    0x[0-9A-F]*: 0x[0-9A-F]*,/d' node_modules/jsqr/dist/jsQR.js >reader.js
cat >entry.js <<'END'
export { default as jsQR } from "./reader.js";
export { p256 } from "@noble/curves/p256";
export { sha256, sha512 } from "@noble/hashes/sha2";
END
{
  echo "/* Made by libraries.sh. jsQR 1.4.0 by Cosmo Wolfe, without its Shift JIS table:"
  cat node_modules/jsqr/LICENSE
  echo "noble-curves 1.9.7 and noble-hashes 1.8.0:"
  cat node_modules/@noble/curves/LICENSE
  echo "*/"
  node_modules/.bin/esbuild entry.js --bundle --minify --global-name=libraries --target=es2020 --legal-comments=none
} | tr -d '\r' >"$here/libraries.js"
