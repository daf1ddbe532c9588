// Package site is the HTTP framework of the pages: requests, sessions, errors, and the host on which features mount.
// It knows no feature.
//
//   - A [Request] reads the form, knows the language and who asks, and answers.
//   - [Auth] finds out who asks. Its middleware wraps every handler that needs a sign-in.
//   - The [Host] takes routes, menu entries and jobs. A [Slot] is a place on one feature's page that others fill.
//
// All pages lie below a language, "/vi" or "/en", and those of the staff below "/desk" there.
//
// # What is promised
//
//   - A GET changes nothing but the record of who looked; codes that are shown once are forgotten with it, and a
//     sheet is kept as it was first shown. News of a dossier counts as seen once its holder has opened it.
//     The return from the national identity or the province's address signs in
//     the browser that set out for it.
//   - A POST that changes something answers with a redirect; one that finds a fault shows the page again with the
//     values typed. A browser gets that page by a redirect too, so that Back and reload work.
//   - Every POST form bears a token, so that sending it again gets the first answer. With other values it is another
//     action ([Request.PostID]), or is held back and shown again ([Request.Once]).
//   - A form that comes after its session has ended is kept with its files, for the account that opened it alone,
//     and is shown again after the sign-in ([motcua/node/web/unsent]).
//   - A download goes on where it broke off: a paper at any time; evidence, a whole dossier or a table within an hour.
//     A bundle for a stick begins anew.
//   - A request from another site changes nothing; no page takes anything from elsewhere, and none runs a script but
//     this server's own.
//   - Staff who are signed in go before the public, which waits two seconds for its turn at most.
//   - A page from memory ([Host.Shared]) is the one that would be rendered at that moment.
//   - Every body is bounded before it is read. Nothing about a person is logged.
package site
