// Package payment handles payments: an office's bank account, cash and receipts. Charging and paying are acts on a
// dossier, in package office.
//
//   - [Service] has the bank account, the book of payments, and the numbers of electronic receipts.
//   - A [Drawer] takes money. A receipt gets its number and is stored in the commit of its payment.
//   - A [Correction] changes a bill and settles the difference, with a replacement for a receipt.
//   - [Receipts] signs them afterwards, and gives them out. No payment waits for the token or the line.
//   - Where a provider gives the numbers, the payment gets a collection code, and [Receipts.Order] asks for them.
//   - [Reporter] makes the day's summary for the tax office, and keeps it until that has answered.
//   - [Cash] closes a cashier's day. Closing and taking over are signed by the node and entered in its log.
//   - [Books] reads all that for this office or a former one. An [Extract] stands in for a destroyed dossier.
//
// # Packages
//
// Begin with the type [Service]. Online payment is in [motcua/node/integration/national/checkout].
//
//   - receipt: electronic receipts, their providers, and the tax office.
//   - reconcile: matches incoming transfers with fees.
//   - bankfeed, statement: a bank's notices, and its statements.
//   - unpaid: withholds a result while its fee is owed.
package payment
