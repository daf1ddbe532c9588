// Renews the screens of the waiting hall, but only when their server answers: a browser's error page would stay for
// ever. The browser of a television is never updated, so this file is ECMAScript 5 and uses no fetch.
(function () {
  "use strict";
  var every = document.body.getAttribute("data-renew") * 1000;
  var to = document.body.getAttribute("data-to");
  function renew() {
    var probe = new XMLHttpRequest();
    probe.open("HEAD", to);
    probe.timeout = 15000;
    probe.onload = function () {
      if (probe.status < 500) location.replace(to);
    };
    probe.send();
  }
  if (every) setInterval(renew, every);
  if (document.querySelector("[data-print]")) window.print(); // a kiosk gives its number on paper
})();
