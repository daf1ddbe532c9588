// Package reuse implements the once-only principle: it offers people the papers, results and answers that any office
// of the province already holds of them.
//
//   - [Pointers] find the offices. Each has a secret, which it gives to other offices and never to the directory.
//     It tells the directory one keyed tag for each person of its dossiers. So nobody can try out identity numbers on
//     the directory's tables, or tell from the tags that two offices know the same person.
//   - The [Holder] answers for the dossiers of its office. A list has titles, dates and the ids of the answered
//     fields. Files and answers leave only when they are picked, and the access is logged first.
//   - The [Finder] asks the holders, makes an [Offer] for one procedure, and takes what was picked. What an account
//     has told of a person in its own dossiers needs no picking: see [Found.Recall].
//
// # Who gets what
//
// An account is offered its own dossiers. Once its identity is proved, it is also offered the accepted dossiers of its
// number and name, whoever filed them. Saying that somebody is a relative opens nothing of that person. An agent is
// offered the giver's dossiers of the mandate's matter, and the rest only if the mandate says so.
//
// # Limits
//
// A holder demands a citizen's voucher. It trusts an enrolled office about who has agreed to a use. It bounds how
// many persons an office asks for, and the person sees the access log. Whoever has both an office's secret and the
// directory's tables can try out numbers. The directory sees which tags are asked for together.
//
// A tag is HMAC-SHA-256 under the office's secret, cut to 16 bytes. Province IT can get the secrets by enrolling a
// node. An office that loses its secret makes another, and sends its tags again.
package reuse
