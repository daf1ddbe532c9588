// Package reconcile handles payment reconciliation: it matches incoming money with its fee. The money is a transfer
// that a [Bank] or a [Feed] reports, a line of a statement, or a payment on the national platform.
//
// A [Notice] is stored first, once for its transaction. Then the package looks for the dossier that its text names.
// The payment, its electronic receipt and the note on the [Credit] are one commit, so no đồng is booked twice. Money
// that finds no fee, or exceeds the fee, stays open with its reason. It is closed when it finds a fee, or when the
// desk settles it. Nothing is guessed from names or amounts, and a reference needs the check letters of its slip.
// A credit whose payment is taken back is open again, and only a person books it: see [Reopen].
//
// Statements may overlap each other and a feed. A line is a repeat if a transfer of the same amount has its number
// within three days, or its text on the same day. Between a statement and a feed, the same dossier code on the same
// day is enough. Each known transfer accounts for one line, so two equal payments stay two.
package reconcile
