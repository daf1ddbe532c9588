// Package credit lets money that comes by itself find its fee: a transfer of which the bank gives notice, or a payment
// on the national platform.
//
// A [Notice] is stored first, once for its transaction. Then the dossier is looked for that its text names. The
// payment, its electronic receipt and the note on the [Credit] are one commit, so no đồng is booked twice. What finds
// no fee, or is more than the fee, stays open with its reason until it does or the desk settles it. Nothing is guessed
// from names or amounts.
package credit
