// Package bankfeed has the bank feed clients: it reads an office's incoming transfers from SePay and from Casso.
//
// Both services list the transactions of a range of days in pages. A [Feed] makes one request in each turn:
//
//   - Usually it reads the first page, which has the newest transactions.
//   - Every half hour it sweeps all pages, back to three days before the last sweep. So it finds what the bank has
//     reported late, and what came while the line was cut. During a sweep every other request is for the first page.
//
// New transactions push older ones to later pages, so a sweep may read one twice but skips none. Package reconcile
// ignores repeats. SePay's since_id is not used: a list that is sorted by date can leave a late transaction behind it.
//
// SePay takes three requests a second from one address, and a province may have one address for all its offices. So
// the offices take turns by the clock, half a second apart, and need not talk to each other.
//
// Neither client has met the real service.
//
// SePay's client follows version 2 of the documentation at developer.sepay.vn, with parameter names from public
// clients. It does not read virtual accounts. Casso's follows public clients of oauth.casso.vn/v2/transactions; its
// rate limit is unknown.
package bankfeed
