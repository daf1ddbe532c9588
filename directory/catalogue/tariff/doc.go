// Package tariff calculates fees: it proposes what a dossier costs. It is pure.
//
// There are two sources. A procedure lists its fees, each with an amount and a note. The province's [Book], an annex
// of the catalogue, has rates by date and channel, and the exemptions. A rate in force replaces the fee's own amount.
// So a new rate needs no new version of the procedure. Where both leave the amount to a rule, an office may have
// entered its own.
//
// Without a rate, the note tells whether a fee is counted by copy, page or case, and for which channel it is. If the
// package does not understand all of a note, an officer calculates that fee.
package tariff
