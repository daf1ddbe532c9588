// Package credit handles payment reconciliation: it matches incoming money with its fee. The money is a transfer that
// a [Bank] or a [Feed] reports, a line of a statement, or a payment on the national platform.
//
// A [Notice] is stored first, once for its transaction. Then the package looks for the dossier that its text names.
// The payment, its electronic receipt and the note on the [Credit] are one commit, so no đồng is booked twice. Money
// that finds no fee, or exceeds the fee, stays open with its reason. It is closed when it finds a fee, or when the
// desk settles it. Nothing is guessed from names or amounts.
package credit
