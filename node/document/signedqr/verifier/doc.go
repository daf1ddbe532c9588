// Package verifier is the offline verifier: a page that a phone keeps, to check printed sheets without a network. It
// is pure.
//
// The page is one file: the offices' keys, the recalls known when it was made, a QR reader and the check of package
// stamp. Its policy forbids every request, so nothing of a sheet leaves the phone. It works from a saved file. Where a
// portal has HTTPS, a service worker also keeps it under its address and renews it whenever there is a network.
//
// Browsers offer their own cryptography only to secure pages. A saved file on Android and a portal on an office's
// network do not count as secure. So the page brings a library: see libraries.sh.
package verifier
