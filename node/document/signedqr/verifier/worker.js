// Keeps the page that checks sheets. It answers from the copy at once, and renews the copy for the next time.
"use strict";
const page = location.pathname.replace(/\.js$/, "");
const renew = async () => (await caches.open("pocket")).add(page);

addEventListener("install", event => event.waitUntil(renew().then(() => skipWaiting())));

addEventListener("fetch", event => {
  if (event.request.url.split("#")[0] !== location.origin + page) return;
  event.respondWith(caches.match(page, { ignoreVary: true }).then(kept => kept || fetch(page)));
  event.waitUntil(renew().catch(() => {})); // without a network the copy stays
});
