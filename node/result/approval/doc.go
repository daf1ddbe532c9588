// Package approval handles the approval of results, from the specialist's draft to the signatory's signature.
//
//   - [Templates] keeps the office's DOCX templates. One is built in.
//   - [Drafts] fills a template with the data of a dossier, takes a DOCX or PDF back, and proposes a decision.
//   - [Queue] lists what waits for a decision, signs many proposals at once, or sends one back. It also lists
//     what waits for the records clerk, and issues that. A [Direct] result is signed without a proposal.
//
// A memo to another office takes the same way: see [Case.IsMemo]. The commit that issues it also sends it,
// unless it waits for the pen: see [Drafts.UnsentMemo].
//
// # What it promises
//
//   - What is signed is what was shown. Each proposal is signed under a [Choice], whose digest covers draft, proposal,
//     dossier, signatory and day. If any of them has changed, that proposal is left unsigned and the others go on.
//   - The signed file begins with the very bytes of the PDF that was shown, if its number was typed, a records clerk
//     gives it, or the key is not at the node. Otherwise it begins with the same draft, printed again with the number
//     in its blank.
//   - A number is taken in the commit of its decision: see [motcua/node/result/outgoing].
//   - No template gives a paper that only a ministry's register issues, and none is offered for a result that the
//     catalogue does not know: see [Origin].
//   - A PIN that is wrong is tried once, however many proposals were chosen.
//   - Each decision is a commit of its own. After a crash the same choices sign what is left, and nothing twice.
//   - Drafts and proposals stay in the office: they are not events, and work offline. They are in its backups, and
//     move to the successor of an office that closes.
package approval
