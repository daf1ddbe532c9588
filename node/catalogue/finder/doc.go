// Package finder is the node's catalogue search. Portal, desk and API share one [Finder].
//
// The Finder makes a [Catalogue] from the node's copy of the directory, so searching works offline. Words and guides
// are the published annexes, or the built-in ones.
//
// [Misses] counts the searches that found nothing, and reports their words to the directory for the catalogue's
// editor. It is never given an account, an address or a session, and it keeps no time finer than the month.
package finder
