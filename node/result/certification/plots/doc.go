// Package plots is the register of encumbrances on land: it warns a clerk of earlier certified transactions on a plot,
// and of stop notices, at any office of the province. It only warns.
//
// # Pointers
//
// For each transaction and stop notice an office makes a pointer. It has the number, the day and the kind, and a keyed
// tag for each way to name the plots. It has no plot, party or reason. Another pointer, which is signed, ends it.
// Pointers never change and are never removed, so those of an office are a set that only grows.
//
// Every office keeps the sets of all offices, so a lookup needs no line and tells nobody which plot was looked up. The
// directory has only encrypted copies of stop notices, against a loss of data. Pointers travel in three ways:
//
//   - An office announces each of its pointers to all others, once.
//   - In the background it compares its sets with those of a few others in turn, by year, month and day, and fetches
//     what it lacks. So it also regains its own after a restore, and learns those of an office that is no more.
//   - A lookup first asks every office for its news, for [Patience] at most. After a loss of data it also asks them
//     for the pointers of this office.
//
// # Limits
//
// The keys travel with the sets, so an enrolled office can try out plots, and learns number, day and kind. It is
// trusted about the pointers that it passes on and about their age, but it cannot end those of another office.
//
// Pointers do not travel on USB drives. Communes that ended before 2004 are unknown. If communes merge later,
// an earlier pointer is found only under the name that its commune had then.
package plots
