// Package plots is the register of encumbrances on land: it warns a clerk of earlier certified transactions on a plot,
// and of stop notices, at any office of the province. It only warns.
//
// # Pointers
//
// For each transaction and stop notice an office makes a pointer. It has the number, the day and the kind, and a keyed
// tag for each way to name the plots. It has no plot, party or reason. Every office keeps the pointers of all offices:
// see package pointerset. A lookup first asks every office for its news, for [Patience] at most. The directory has
// only encrypted copies of stop notices, against a loss of data.
//
// # Limits
//
// The keys travel with the pointers, so an enrolled office can try out plots, and learns number, day and kind.
//
// Communes that ended before 2004 are unknown. If communes merge later, an earlier pointer is found only under the
// name that its commune had then.
package plots
